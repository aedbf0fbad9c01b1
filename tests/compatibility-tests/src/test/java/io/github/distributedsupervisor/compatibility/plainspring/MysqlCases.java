package io.github.distributedsupervisor.compatibility.plainspring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.mysql.cj.jdbc.JdbcConnection;
import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.operations.FailedMessage;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** What only MySQL and MariaDB can show: transactions that end unnoticed, settings of sessions, and locks on gaps. */
abstract class MysqlCases {

    private static final String CHANGE = "update item set points = points + 1 where id = ?";

    /** Of its own, because some tests take and change all connections of its pool. */
    private static Office office;

    private final Script script = new Script();
    private final Desk child = office.child(script);
    private final JdbcTemplate other = office.database.sql;

    @BeforeAll
    static void start() {
        office = new Office(new Database(), context -> {});
    }

    @AfterAll
    static void stop() {
        office.close();
    }

    @BeforeEach
    void addItem() {
        office.addItem(script.id);
    }

    @Test
    void aCaughtDeadlockSavesNothingAndIsNotRetried() throws Exception {
        script.method = () -> catchThrowable(this::loseADeadlock).toString();

        assertThatThrownBy(() -> child.runWithJdbc(script.id)).hasMessageContaining("caught a deadlock");
        office.messagesTo(script).runMessage(script.id);

        office.awaitMessage(script, FailedMessage.Status.DEAD_LETTER);
        assertThat(script.runs).hasSize(2);
        office.assertCommitted(script, 0);
    }

    /** Shows that the test above can fail. */
    @Test
    void withoutTheCheckOfTheSavepointAStateCommitsWithoutItsSql() throws Exception {
        script.method = () -> {
            assertThatThrownBy(this::loseADeadlock).hasMessageContaining("Deadlock");
            return office.jdbc.update("savepoint distributed_supervisor_turn");
        };

        child.runWithJdbc(script.id);

        assertThat(child.count()).isOne();
        assertThat(office.database.notes(script)).isEmpty();
    }

    @Test
    void aDeadlockThatPassesIsRetried() throws Exception {
        script.method = () -> script.runs.size() == 1 ? loseADeadlock() : office.note(script, "second");

        child.runWithJpa(script.id);

        assertThat(office.database.notes(script)).containsExactly("second");
        office.assertCommitted(script, 1);
    }

    @Test
    void aDeadlockInANestedTransactionIsRetried() throws Exception {
        TransactionTemplate nested = transactionOn(office.context.getBean(DataSource.class));
        nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        script.method = () ->
                script.runs.size() == 1 ? nested.execute(status -> loseADeadlock()) : office.note(script, "second");

        child.runWithJdbc(script.id);

        office.assertCommitted(script, 1);
    }

    @Test
    void aCaughtFailureOfASendCommitsNothing() {
        other.execute(
                "create trigger refusal before insert on supervised_message for each row signal sqlstate '45000'");
        script.method = () -> office.note(script, "lost")
                + catchThrowable(() -> office.send(script, "refused")).getMessage();
        try {
            assertThatThrownBy(() -> office.bean.runWithJdbc(script.id)).hasMessageContaining("send a message");
            assertThatThrownBy(() -> office.bean.runWithJpa(script.id)).hasMessageContaining("send a message");
            assertThatThrownBy(() -> child.runWithoutKey(script.id)).hasMessageContaining("send a message");
        } finally {
            other.execute("drop trigger refusal");
        }
        office.assertCommitted(script, 0);
    }

    /** Each round has another data source, and so another order in Spring's map. */
    @Test
    void aMessageCommitsWithTheInnermostTransactionOnItsServer() {
        script.method = () -> {
            office.send(script, "inner");
            return "sent";
        };
        try (Database reporting = new Database()) {
            for (int round = 0; round < 10; round++) {
                transactionOn(new DelegatingDataSource(reporting.sql.getDataSource()))
                        .executeWithoutResult(outer -> {
                            assertThat(catchThrowable(() -> office.bean.runWithJdbc(script.id)))
                                    .isNull();
                            outer.setRollbackOnly();
                        });
            }
        }
        assertThat(office.received(script)).hasSize(10);
    }

    @Test
    void withLazyConnectionsAnEntityMayReadThroughABeanButNotWrite() {
        Database database = new Database();
        DataSource source = new LazyConnectionDataSourceProxy(database.sql.getDataSource());
        try (Office lazy =
                new Office(database, context -> context.registerBean("dataSource", DataSource.class, () -> source))) {
            Script ofBean = new Script();
            script.annotations = true;
            script.method = () -> lazy.bean.runWithJpa(ofBean.id);
            ThrowingCallable call = () -> lazy.child(script).runWithoutTransaction(script.id);

            ofBean.method = () -> lazy.jdbc.queryForList("select id from item");
            assertThat(catchThrowable(call)).isNull();
            ofBean.method = () -> lazy.note(script, "apart");
            assertThatThrownBy(call).hasMessageContaining("has tried to write");
        }
    }

    private static TransactionTemplate transactionOn(DataSource source) {
        return new TransactionTemplate(new JdbcTransactionManager(source));
    }

    /** InnoDB rolls back the transaction that has changed fewer rows. */
    private int loseADeadlock() {
        String second = UUID.randomUUID().toString();
        office.addItem(second);
        office.note(script, "before the deadlock");
        office.jdbc.update(CHANGE, script.id);
        CompletableFuture<Integer> locked = new CompletableFuture<>();
        CompletableFuture<?> winner = inOtherTransaction(() -> {
            other.update("insert into note values ('', '')" + ", ('', '')".repeat(50));
            locked.complete(other.update(CHANGE, second));
            other.update(CHANGE, script.id);
        });
        CompletableFuture.anyOf(locked, winner).join();
        return office.jdbc.update(CHANGE, second);
    }

    private CompletableFuture<?> inOtherTransaction(Runnable work) {
        return CompletableFuture.runAsync(
                () -> transactionOn(other.getDataSource()).executeWithoutResult(status -> work.run()),
                task -> new Thread(task).start());
    }

    @ParameterizedTest
    @CsvSource({"rollback, 0", "start transaction, 1", "analyze table note, 1", "drop table if exists nothing, 1"})
    void aStatementThatEndsTheTransactionIsNamedAndNotRetried(String statement, int committed) {
        script.method = () -> {
            office.note(script, "before");
            office.jdbc.execute(statement);
            return office.note(script, "after");
        };

        assertThatThrownBy(() -> child.runWithJpa(script.id))
                .hasMessageContainingAll("rolled back the connection", "TRUNCATE");

        assertThat(office.database.notes(script)).hasSize(committed).doesNotContain("after");
        assertThat(child.count()).isZero();
    }

    @Test
    void aTemporaryTableAndACaughtDuplicateOrLockLeaveTheTransactionIntact() {
        script.method = () -> {
            office.note(script, "kept");
            office.jdbc.execute("create temporary table scratch (id int primary key)");
            assertThatThrownBy(() -> office.jdbc.update("insert into scratch values (1), (1)"))
                    .hasMessageContaining("Duplicate");
            office.jdbc.execute("drop temporary table scratch");
            office.jdbc.execute("set innodb_lock_wait_timeout = 1");
            assertThatThrownBy(() -> office.jdbc.update(CHANGE, script.id)).hasMessageContaining("Lock wait");
            return "done";
        };

        assertThat(whileTheItemIsLocked(() -> child.runWithJdbc(script.id))).isNull();

        office.assertCommitted(script, 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select id from item where id = ? for update nowait",
                "select id from item where id = ? for update",
                "/*M! set statement max_statement_time = 0.1 for */ select /*+ MAX_EXECUTION_TIME(100) */ id from item where id = ? and sleep(0.5) + sleep(0.5) < 9 union all select id from item"
            })
    void aLockOrATimeLimitIsNoCrash(String query) {
        script.method = () -> office.jdbc.queryForList(query, script.id);

        assertThat(whileTheItemIsLocked(() -> child.runWithinASecond(script.id)))
                .isInstanceOf(RetryLaterException.class);
    }

    private Throwable whileTheItemIsLocked(ThrowingCallable call) {
        AtomicReference<Throwable> thrown = new AtomicReference<>();
        inOtherTransaction(() -> {
                    other.update(CHANGE, script.id);
                    thrown.set(CompletableFuture.supplyAsync(() -> catchThrowable(call))
                            .join());
                })
                .join();
        return thrown.get();
    }

    @Test
    void aSignalOfTheApplicationIsNoOutage() {
        script.method = () -> office.jdbc.update("signal sqlstate '45000' set message_text = 'not balanced'");

        assertThatThrownBy(() -> child.runWithoutKey(script.id)).isInstanceOf(ChildInvocationException.class);
    }

    @Test
    void theFirstQueryOfTheMethodTakesTheSnapshot() throws Exception {
        script.method = () -> {
            other.update(CHANGE, script.id);
            return office.jdbc.queryForObject("select points from item where id = ?", Integer.class, script.id);
        };

        assertThat(child.runRepeatably(script.id)).isEqualTo(1);
    }

    @Test
    void theSnapshotDoesNotHideThatTheRowHasChanged() {
        script.method = () -> {
            office.jdbc.queryForList("select revision from supervised_child");
            other.update(
                    "update supervised_child set revision = revision - 1 where child_name = ?", "desk:" + script.id);
            return office.note(script, "lost");
        };

        assertThatThrownBy(() -> child.runRepeatably(script.id)).isInstanceOf(RetryLaterException.class);

        assertThat(office.database.notes(script)).isEmpty();
    }

    /** The other connection waits for 50 s, which is less than the server's own limits. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHostThatIsSilentOrStopsReadingLosesItsLocks(boolean inLargeResult) {
        script.method = () -> {
            office.jdbc.update(CHANGE, script.id);
            Connection connection = DataSourceUtils.getConnection(office.jdbc.getDataSource());
            if (inLargeResult) {
                beginLargeResult(connection);
            }
            script.trace.add("blocked by " + catchThrowable(() -> other.update(CHANGE, script.id)));
            connection.abort(Runnable::run);
            return "late";
        };

        assertThatThrownBy(() -> child.runWithinASecond(script.id)).isInstanceOf(RetryLaterException.class);

        assertThat(script.trace).contains("blocked by null");
        office.assertCommitted(script, 0);
    }

    private static void beginLargeResult(Connection connection) throws SQLException {
        boolean ofMysql = connection.isWrapperFor(JdbcConnection.class);
        if (ofMysql) { // as the manual asks
            connection
                    .unwrap(JdbcConnection.class)
                    .getPropertySet()
                    .getIntegerProperty("netTimeoutForStreamingResults")
                    .setValue(0);
        }
        Statement statement = connection.createStatement();
        statement.setFetchSize(ofMysql ? Integer.MIN_VALUE : 1);
        statement.executeQuery(
                "with recursive n (i) as (select 1 union all select i + 1 from n where i < 900) select repeat('x', 100000) from n");
    }

    @ParameterizedTest
    @CsvSource({
        "commit, false",
        "commit, true",
        "rollback, false",
        "rollback, true",
        "broken, false",
        "broken, true",
        "checked exception of a callback, false",
        "checked exception of a callback, true"
    })
    void connectionsReturnToThePoolWithTheirSettings(String ending, boolean withJpa) throws Exception {
        onAllConnections(each -> each.update(
                "set wait_timeout = 777, lock_wait_timeout = 66 /*M! , idle_write_transaction_timeout = 555 */"));
        Function<JdbcTemplate, Object> settings = each -> each.queryForList("show variables like '%timeout'");
        List<Object> before = onAllConnections(settings);
        script.method = () -> {
            script.trace.add("limit " + office.jdbc.queryForObject("select @@wait_timeout", Integer.class));
            if (ending.equals("rollback")) {
                throw new Desk.Refused(null);
            }
            if (ending.endsWith("callback")) {
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        Script.throwUndeclared(new IOException("checked"));
                    }
                });
            }
            return office.jdbc.update(ending.equals("broken") ? "rollback" : "do 1");
        };

        Callable<Object> call = () -> withJpa ? child.runWithoutKey(script.id) : child.runRepeatably(script.id);
        assertThat(catchThrowable(call::call) == null).isEqualTo(ending.equals("commit"));
        Script withoutMethod = new Script();
        office.messagesTo(script).runWithoutTransaction(withoutMethod.id);
        office.awaitMessagesTo("desk:" + script.id);

        assertThat(script.trace).contains("limit 10");
        assertThat(onAllConnections(settings)).containsExactlyInAnyOrderElementsOf(before);
    }

    private List<Object> onAllConnections(Function<JdbcTemplate, Object> work) throws SQLException {
        HikariDataSource pool = office.context.getBean(HikariDataSource.class);
        List<Connection> all = new ArrayList<>();
        try {
            while (all.size() < pool.getMaximumPoolSize()) {
                all.add(pool.getConnection());
            }
            return all.stream()
                    .map(each -> work.apply(new JdbcTemplate(new SingleConnectionDataSource(each, true))))
                    .toList();
        } finally {
            all.forEach(JdbcUtils::closeConnection);
        }
    }

    @Test
    void aCallbackAfterTheCommitHasNoShortLimit() throws Exception {
        Supplier<String> limit =
                () -> "limited " + office.jdbc.queryForObject("select @@wait_timeout < 60", Boolean.class);
        script.at(Point.AFTER_COMMIT, () -> script.trace.add(limit.get()));
        script.method = () -> {
            TransactionSynchronizationManager.registerSynchronization(office.context.getBean(Callbacks.class));
            return limit.get();
        };

        assertThat(child.runWithJdbc(script.id)).isEqualTo("limited true");

        assertThat(script.trace).contains("limited false");
    }

    @Test
    void anOpenSenderHoldsUpNoOtherMessage() throws Exception {
        Inbox delayed = office.supervisor.messages().after(Duration.ofMillis(1)).to("inbox", script.id, Inbox.class);
        script.method = () -> {
            delayed.receive(script.id, "open");
            office.send(script, "open");
            CompletableFuture.runAsync(() -> IntStream.range(0, 20).forEach(i -> delayed.receive(script.id, "alone")))
                    .join();
            return office.received(script).size();
        };

        assertThat(office.bean.runWithJdbc(script.id)).isEqualTo(20);

        assertThat(office.received(script)).hasSize(22);
    }
}
