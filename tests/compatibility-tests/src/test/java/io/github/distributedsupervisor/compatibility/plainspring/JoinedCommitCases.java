package io.github.distributedsupervisor.compatibility.plainspring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On PostgreSQL, the commit of a turn is sent with its row. The server must then make the checks of the library. */
abstract class JoinedCommitCases {

    private final Office office;
    private final Script script = new Script();
    private final Desk child;

    JoinedCommitCases(Office office) {
        this.office = office;
        this.child = office.child(script);
    }

    /** A slow first transaction would send its commit separately. */
    @BeforeEach
    void warmUp() throws Exception {
        Script other = new Script();
        office.child(other).runWithoutKey(other.id);
        assertThat(child.count()).isZero();
    }

    private static Object run(Desk desk, Script script, String manager) throws Exception {
        return manager.equals(Office.JPA) ? desk.runWithoutKey(script.id) : desk.runRepeatably(script.id);
    }

    /** Returns the name of its function. */
    private String function(String statements) {
        String name = "of_" + script.id.replace("-", "");
        office.database.sql.execute("create function " + name + "() returns trigger language plpgsql as $$ begin "
                + statements + "; return null; end $$");
        return name;
    }

    private void afterEachWriteOfTheRow(String statements) {
        office.database.sql.execute(("create trigger # after update on supervised_child for each row"
                        + " when (new.child_name = 'desk:" + script.id + "') execute function #()")
                .replace("#", function(statements)));
    }

    @ParameterizedTest
    @ValueSource(strings = {Office.JDBC, Office.JPA})
    void theRowIsWrittenByAStatementThatChecksItself(String manager) {
        afterEachWriteOfTheRow("insert into note values ('" + script.id + "', left(current_query(), 13))");

        Office.await().untilAsserted(() -> {
            run(child, script, manager);
            assertThat(office.database.notes(script)).anyMatch(query -> query.contains("WITH changed"));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {Office.JDBC, Office.JPA})
    void aReplacedInstanceCommitsNothing(String manager) {
        script.method = () -> {
            office.database.sql.update(
                    "update supervised_child set incarnation = incarnation + 1 where child_name = ?",
                    "desk:" + script.id);
            return office.note(script, "too late");
        };

        assertThatThrownBy(() -> run(child, script, manager))
                .isInstanceOf(RetryLaterException.class)
                .hasMessageContaining("another node has taken the child");

        assertThat(office.database.notes(script)).isEmpty();
    }

    @Test
    void aMessageThatWasDiscardedMeanwhileCommitsNothing() throws Exception {
        script.method = () -> {
            office.database.sql.update("delete from supervised_message where receiver = ?", "desk:" + script.id);
            return office.note(script, "discarded");
        };

        office.messagesTo(script).runMessage(script.id);

        Office.await().until(() -> !script.runs.isEmpty());
        office.assertCommitted(script, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {Office.JDBC, Office.JPA})
    void aRefusedRowIsNoFailedCommit(String manager) {
        afterEachWriteOfTheRow("if current_setting('app.refuses', true) = 'on' then raise 'frozen'; end if");
        script.method = () -> {
            office.jdbc.execute("set local app.refuses = 'on'");
            return office.note(script, "refused");
        };

        assertThatThrownBy(() -> run(child, script, manager))
                .isInstanceOf(RetryLaterException.class)
                .hasMessageContaining("has refused to change its row");

        office.assertCommitted(script, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {Office.JDBC, Office.JPA})
    void springSeesARefusedCommitAsInABean(String manager) {
        Callable<Object> method = atTheCommit("raise unique_violation");

        assertThat(callbacksOfFailure(child, method, manager))
                .isEqualTo(callbacksOfFailure(office.bean, method, manager));
        assertThat(child.count()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {Office.JDBC, Office.JPA})
    void aCommitThatLosesItsConnectionHasAnUnknownOutcome(String manager) {
        script.method = atTheCommit("perform pg_terminate_backend(pg_backend_pid()); perform pg_sleep(5)");

        assertThatThrownBy(() -> run(child, script, manager)).isInstanceOf(OutcomeUnknownException.class);

        assertThat(child.count()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {Office.JDBC, Office.JPA})
    void aLongTransactionThatHasLostItsConnectionIsKnownToHaveFailed(String manager) {
        script.method = () -> {
            Integer session = office.jdbc.queryForObject("select pg_backend_pid() from pg_sleep(0.6)", Integer.class);
            return office.database
                    .column("select pg_terminate_backend(?, 10000)", session)
                    .size();
        };

        assertThatThrownBy(() -> run(child, script, manager)).isInstanceOf(RetryLaterException.class);
    }

    private Callable<Object> atTheCommit(String statements) {
        String name = function(statements);
        office.database.sql.execute(("create table # (); create constraint trigger # after insert on #"
                        + " initially deferred for each row execute function #()")
                .replace("#", name));
        return () -> office.jdbc.update("insert into " + name + " default values");
    }

    /** The last one has the class of the exception. */
    private static List<String> callbacksOfFailure(Desk desk, Callable<Object> method, String manager) {
        Script failing = new Script();
        failing.method = method;
        assertThatThrownBy(() -> run(desk, failing, manager));
        return failing.trace;
    }
}
