package io.github.distributedsupervisor.compatibility.plainspring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.operations.FailedMessage;
import jakarta.persistence.LockModeType;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Hibernate, Envers, jOOQ and MyBatis in the transaction of a child, and the cost and the failures of sends. */
@ExtendWith(OutputCaptureExtension.class)
abstract class LibraryCases {

    private final Office office;
    private final Script script = new Script();
    private final Desk child;

    LibraryCases(Office office) {
        this.office = office;
        this.child = office.child(script);
    }

    @Test
    void theResultHasAVersionThatHibernateRaisesAfterItsFlush() throws Exception {
        office.addItem(script.id);
        script.method = () -> office.entities.find(Item.class, script.id, LockModeType.OPTIMISTIC_FORCE_INCREMENT);

        assertThat(child.runWithJpa(script.id)).hasToString("0 points in version 1");
        assertThat(child.runWithJpa(script.id)).as("the receipt").hasToString("0 points in version 1");
    }

    @Test
    void aFailureOfEnversUsesAnAttemptOfAMessage() throws Exception {
        script.method = () -> office.entities.merge(new Item(script.id, script.id));
        script.at(Point.ENVERS_REVISION, () -> {
            throw new ClassCastException("not our principal");
        });

        office.messagesTo(script).runMessage(script.id);

        assertThat(office.awaitMessage(script, FailedMessage.Status.DEAD_LETTER).cause())
                .contains("not our principal");
        assertThat(script.runs).hasSize(4);
    }

    @Test
    void theTimeoutOfHibernateIsNoCrash() {
        script.method = () -> {
            while (true) {
                office.entities.find(Item.class, script.id);
            }
        };

        assertThatThrownBy(() -> child.runWithinASecond(script.id)).isInstanceOf(RetryLaterException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"55P03", "40P01", "08006"})
    void aBusinessExceptionCountsWhateverItsCause(String state) throws Exception {
        script.method = () -> {
            throw new Desk.Refused(new SQLException("of the database", state));
        };

        assertThatThrownBy(() -> child.runWithJdbc(script.id)).isInstanceOf(Desk.Refused.class);
        office.messagesTo(script).runMessage(script.id);

        office.awaitMessage(script, FailedMessage.Status.REFUSED);
        assertThat(script.runs).hasSize(2);
    }

    @Test
    void aRollbackByJooqSavesNothingAndIsNotRetried() throws Exception {
        script.method = () -> {
            office.note(script, "before");
            assertThatThrownBy(() ->
                            onConnection().transaction(inner -> inner.dsl().execute("no SQL")))
                    .hasMessageContaining("no SQL");
            return office.note(script, "after");
        };

        assertThatThrownBy(() -> child.runWithJdbc(script.id)).hasMessageContaining("rolled back the connection");
        office.messagesTo(script).runMessage(script.id);

        office.awaitMessage(script, FailedMessage.Status.DEAD_LETTER);
        assertThat(script.runs).hasSize(2);
        office.assertCommitted(script, 0);
    }

    @Test
    void aCommitByJooqWaitsForTheTurn() throws Exception {
        script.method = () -> {
            onConnection().transaction(inner -> office.note(script, "jOOQ"));
            return 1 / (script.runs.size() - 1);
        };

        assertThatThrownBy(() -> child.runWithJdbc(script.id)).hasMessageContaining("by zero");
        office.assertCommitted(script, 0);
        child.runWithoutKey(script.id);
        office.assertCommitted(script, 1);
    }

    private DSLContext onConnection() {
        return DSL.using(DataSourceUtils.getConnection(office.jdbc.getDataSource()), SQLDialect.DEFAULT);
    }

    @Test
    void aWriteOfJooqWithoutATransactionIsReported(CapturedOutput log) throws Exception {
        script.method = () -> office.context
                .getBean(DSLContext.class)
                .execute("/* audit */ insert into note values (?, 'jOOQ')", script.id);

        child.runWithoutTransaction(script.id);

        assertThat(log).contains(script.id + "' has written to a database without a transaction");
    }

    @Test
    void receiversWhoseIdsDifferInCaseAccentsOrTrailingSpacesStayApart() throws Exception {
        List<String> ids = Stream.of("e", "E", "é", "e ", "e  ")
                .map(end -> script.id + end)
                .toList();

        for (String id : ids) {
            office.supervisor.messages().to("desk", id, Desk.class).runMessage(script.id);
        }

        Office.await()
                .untilAsserted(() -> assertThat(ids)
                        .allMatch(id ->
                                office.supervisor.entity("desk", id, Desk.class).count() == 1));
    }

    @Test
    void anEntityMayReadInTheTransactionOfABeanButNotWrite() throws Exception {
        TransactionTemplate ofBean = new TransactionTemplate(office.context.getBean(JdbcTransactionManager.class));
        script.annotations = true;
        script.method = () -> ofBean.execute(status -> script.runs.size() == 1
                ? office.note(script, "apart")
                : office.jdbc.queryForList("select distinct content from note").size());

        assertThatThrownBy(() -> office.child(script).runWithoutTransaction(script.id))
                .hasMessageContaining("would commit apart");
        office.child(script).runWithoutTransaction(script.id);

        assertThat(office.database.notes(script)).isEmpty();
    }

    @Test
    void theCacheOfMyBatisKeepsNothingOfAFailedCommit() {
        OfficeApplication.Notes notes = office.context.getBean(OfficeApplication.Notes.class);
        script.method = () -> {
            office.database.sql.update(
                    "update supervised_child set revision = revision - 1 where child_name = ?", "desk:" + script.id);
            notes.add(script.id);
            return notes.count(script.id);
        };

        assertThatThrownBy(() -> child.runWithoutKey(script.id)).isInstanceOf(RetryLaterException.class);

        assertThat(notes.count(script.id)).isZero();
    }

    @Test
    void anOutsideEffectHappensOnceWithoutAPrimaryTransactionManager() throws Exception {
        script.method = () -> office.send(script, "done");

        office.messagesTo(script).runWithoutTransaction(script.id);

        Office.await()
                .until(() -> script.runs.size() > 1 || !office.received(script).isEmpty());
        assertThat(script.runs).hasSize(1);
    }

    @Test
    void anOutsideEffectIsRetriedWithGrowingPauses() throws Exception {
        script.method = () -> {
            if (script.runs.size() < 4) {
                throw new QueryTimeoutException("after the mail");
            }
            return null;
        };

        office.messagesTo(script).runWithoutTransaction(script.id);

        office.assertGrowingPauses(script);
    }

    @Test
    void furtherSendsAddNoSynchronization() throws Exception {
        script.method = () -> IntStream.range(0, 50)
                .map(i -> {
                    office.send(script, i);
                    return TransactionSynchronizationManager.getSynchronizations()
                            .size();
                })
                .distinct()
                .count();

        assertThat(office.bean.runWithJdbc(script.id)).isEqualTo(1L);

        assertThat(office.received(script))
                .isEqualTo(IntStream.range(0, 50).mapToObj(Integer::toString).toList());
    }

    @Test
    void aSendWithASequenceThatIsBehindFails() throws Exception {
        assumeFalse(Database.MYSQL, "AUTO_INCREMENT cannot be set below the highest id");
        office.supervisor
                .messages()
                .after(Duration.ofDays(1))
                .to("desk", script.id, Desk.class)
                .runMessage(script.id);
        String used =
                office.database.column("select max(id) from supervised_message").get(0);
        office.database.sql.execute("alter table supervised_message alter column id restart with " + used);

        assertThatThrownBy(() -> office.send(script, "first")).hasMessageContainingAll("sequence", "RESTART WITH");

        office.send(script, "second");
        assertThat(office.received(script)).containsExactly("second");
    }
}
