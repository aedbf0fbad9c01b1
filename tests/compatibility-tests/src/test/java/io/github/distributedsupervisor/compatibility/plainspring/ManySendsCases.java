package io.github.distributedsupervisor.compatibility.plainspring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Session;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/** The sends of a large transaction behave like an {@code INSERT} at each of their places. */
abstract class ManySendsCases {

    private final Office office;
    private final Script script = new Script();
    private final List<String> sent = new ArrayList<>();

    enum Way {
        SPRING,
        SQL,
        CONNECTION,
        CONNECTION_FROM_BEFORE,
        CONNECTION_WITH_JPA,
        HIBERNATE_SQL,
        HIBERNATE_WORK,
        HIBERNATE_WORK_FROM_BEFORE
    }

    ManySendsCases(Office office) {
        this.office = office;
    }

    static Stream<Arguments> ways() {
        return Stream.of(Way.values()).flatMap(way -> Stream.of(Arguments.of(way, false), Arguments.of(way, true)));
    }

    @ParameterizedTest
    @MethodSource("ways")
    void eachWayToRollBackToASavepointKeepsTheOtherMessagesInOrder(Way way, boolean inChild) throws Exception {
        script.method = () -> {
            send(way.name().endsWith("FROM_BEFORE") ? 0 : 10);
            rollBackSome(way);
            return send(2);
        };
        Desk desk = inChild ? office.child(script) : office.bean;

        assertThat(
                        way.compareTo(Way.CONNECTION_WITH_JPA) < 0
                                ? desk.runWithJdbc(script.id)
                                : desk.runWithJpa(script.id))
                .isEqualTo("sent");

        assertThat(office.received(script)).isEqualTo(sent);
    }

    @Test
    void aQuerySeesAllMessagesAndTheLastFlushAddsToThem() throws Exception {
        office.addItem(script.id);
        script.at(Point.PRE_UPDATE, () -> send(3));
        script.method = () -> {
            send(220);
            Object seen = office.jdbc.queryForObject(
                    "select count(*) from supervised_message where receiver = ?", Integer.class, "inbox:" + script.id);
            send(2);
            office.entities.find(Item.class, script.id).points++;
            return seen;
        };

        assertThat(office.bean.runWithJpa(script.id)).isEqualTo(220);

        assertThat(office.received(script)).hasSize(225).isEqualTo(sent);
    }

    /** A send comes after each order has asked for its id, so it must not change that answer. */
    @ParameterizedTest
    @CsvSource({"bean, events, JPA", "bean, messages, JDBC", "child, events, JDBC", "child, messages, JPA"})
    void generatedIdsAndRowCountsBetweenSendsAreThoseOfTheApplication(String sender, String sends, String manager)
            throws Exception {
        String table = "order_" + sender + "_" + sends;
        String id = Database.MYSQL
                ? "auto_increment primary key) auto_increment = 900000"
                : "generated always as identity (start with 900000))";
        office.database.sql.execute("create table " + table + " (amount int, id bigint " + id);
        List<String> ids = new ArrayList<>();
        List<Integer> counts = new ArrayList<>();
        script.annotations = sends.equals("events");
        script.method = () -> {
            for (int order = 0; order < 50; order++) {
                ids.add(insertOrder(table, order));
                send(1);
                int changed = office.jdbc.update("update " + table + " set amount = amount + ?", 1);
                counts.add(Database.MYSQL ? office.jdbc.queryForObject("select row_count()", Integer.class) : changed);
                send(1);
            }
            return "sent";
        };
        Desk desk = sender.equals("bean") ? office.bean : office.child(script);

        assertThat(manager.equals("JPA") ? desk.runWithJpa(script.id) : desk.runWithJdbc(script.id))
                .isEqualTo("sent");

        assertThat(ids).isEqualTo(office.database.column("select id from " + table + " order by id"));
        assertThat(counts).isEqualTo(IntStream.rangeClosed(1, 50).boxed().toList());
        assertThat(office.received(script)).containsExactlyInAnyOrderElementsOf(sent);
    }

    /** The largest id is beyond a {@code long}. */
    @ParameterizedTest
    @CsvSource({"bean, events, 900000", "bean, messages, 18446744073709551000", "child, events, 900000"})
    void theLastInsertIdAfterASendIsThatOfTheApplication(String sender, String sends, String first) throws Exception {
        assumeTrue(Database.MYSQL, "only MySQL and MariaDB can set it");
        String table = "parcel_" + sender + "_" + sends;
        office.database.sql.execute(
                "create table " + table + " (id bigint unsigned auto_increment primary key) auto_increment = " + first);
        script.annotations = sends.equals("events");
        script.method = () -> {
            office.jdbc.update("insert into " + table + " values (null)");
            String withoutSend = office.jdbc.queryForObject("select last_insert_id()", String.class);
            send(2);
            return List.of(withoutSend, office.jdbc.queryForObject("select last_insert_id()", String.class));
        };
        Desk desk = sender.equals("bean") ? office.bean : office.child(script);

        assertThat(desk.runWithJpa(script.id)).isEqualTo(List.of(first, first));
        assertThat(office.received(script)).containsExactlyInAnyOrderElementsOf(sent);
    }

    /** Returns the generated id. H2 has a function for it only in its modes for other databases. */
    private String insertOrder(String table, int amount) {
        String insert = "insert into " + table + " (amount) values (?)";
        if (Database.platform().equals("h2")) {
            return office.jdbc.queryForObject("select id from final table (" + insert + ")", String.class, amount);
        }
        office.jdbc.update(insert, amount);
        return office.jdbc.queryForObject(
                Database.MYSQL ? "select last_insert_id()" : "select lastval()", String.class);
    }

    private String send(int count) {
        for (int i = 0; i < count; i++) {
            sent.add("kept " + sent.size());
            office.send(script, sent.get(sent.size() - 1));
        }
        return "sent";
    }

    private void rollBackSome(Way way) {
        switch (way) {
            case SPRING -> {
                TransactionStatus status = TransactionAspectSupport.currentTransactionStatus();
                Object savepoint = status.createSavepoint();
                sendAndFail();
                status.rollbackToSavepoint(savepoint);
            }
            case SQL -> rollBackSomeBy(office.jdbc::execute);
            case HIBERNATE_SQL ->
                rollBackSomeBy(sql -> office.entities.createNativeQuery(sql).executeUpdate());
            case CONNECTION, CONNECTION_FROM_BEFORE, CONNECTION_WITH_JPA ->
                office.jdbc.execute((ConnectionCallback<?>) this::rollBackSomeOn);
            case HIBERNATE_WORK, HIBERNATE_WORK_FROM_BEFORE ->
                office.entities.unwrap(Session.class).doWork(this::rollBackSomeOn);
        }
    }

    private void rollBackSomeBy(Consumer<String> sql) {
        sql.accept("savepoint part");
        sendAndFail();
        sql.accept("rollback to savepoint part");
    }

    private Object rollBackSomeOn(Connection connection) throws SQLException {
        send(10);
        Savepoint savepoint = connection.setSavepoint();
        sendAndFail();
        connection.rollback(savepoint);
        return savepoint;
    }

    private void sendAndFail() {
        office.send(script, "rolled back");
        office.send(script, "rolled back too");
        assertThatThrownBy(() -> office.jdbc.update("insert into nowhere values (?)", 1))
                .isInstanceOf(DataAccessException.class);
    }
}
