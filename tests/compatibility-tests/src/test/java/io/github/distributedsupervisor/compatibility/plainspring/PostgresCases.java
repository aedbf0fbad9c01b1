package io.github.distributedsupervisor.compatibility.plainspring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;
import org.springframework.jdbc.datasource.DataSourceUtils;

/** What only PostgreSQL can show: snapshots, roles, settings and failed commits. */
abstract class PostgresCases {

    private final Office office;
    private final Script script = new Script();
    private final Desk child;

    PostgresCases(Office office) {
        this.office = office;
        this.child = office.child(script);
    }

    @Test
    void aLockOfTheTableComesBeforeTheSnapshot() throws Exception {
        script.method = () -> {
            office.database.sql.update("insert into note values (?, 'of the last holder')", script.id);
            office.jdbc.execute("lock table note");
            return office.jdbc.queryForObject("select count(*) from note where subject = ?", Integer.class, script.id);
        };

        assertThat(office.bean.runRepeatably(script.id)).isEqualTo(1);
        assertThat(child.runRepeatably(script.id)).isEqualTo(2);
    }

    @Test
    void theMethodMayChooseItsIsolationLevelItself() throws Exception {
        script.method = () -> {
            office.jdbc.execute("set transaction isolation level repeatable read");
            return show("transaction_isolation");
        };

        assertThat(child.runWithJdbc(script.id)).isEqualTo("repeatable read");
    }

    @Test
    void aListenerMayRunTheFirstQuery() throws Exception {
        script.at(
                Point.LISTENER_AFTER_BEGIN, () -> office.jdbc.execute("select set_config('app.tenant', 'acme', true)"));
        script.method = () -> show("transaction_isolation") + " for " + show("app.tenant");

        assertThat(child.runRepeatably(script.id)).isEqualTo("repeatable read for acme");
    }

    @Test
    void aRollbackInSqlSavesNothing() {
        script.method = () -> {
            office.note(script, "before");
            office.jdbc.execute("rollback");
            return office.note(script, "after");
        };

        assertThatThrownBy(() -> child.runWithJpa(script.id)).hasMessageContaining("rolled back the connection");

        office.assertCommitted(script, 0);
    }

    @Test
    void aCheckedExceptionMayReplaceThatOfAStatement() {
        script.method = () -> {
            office.note(script, "lost");
            throw new IOException(
                    catchThrowable(() -> office.jdbc.execute("select 1 / 0")).getMessage());
        };

        assertThatThrownBy(() -> office.bean.runWithJdbc(script.id)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> child.runWithJdbc(script.id)).isInstanceOf(IOException.class);

        office.assertCommitted(script, 0);
    }

    @Test
    void aRoleNeedsTheGrantsOfTheManual() throws Exception {
        String role = office.database.name;
        office.database.sql.execute("create role " + role + "; grant all on note to " + role);
        script.method = () -> {
            office.jdbc.execute("set local role " + role);
            office.note(script, "as a tenant");
            return script.runs.size() == 1 ? "" : office.send(script, "as a tenant");
        };
        assertThatThrownBy(() -> child.runWithoutKey(script.id)).hasMessageContaining("needs SELECT and UPDATE");
        assertThatThrownBy(() -> office.bean.runWithJpa(script.id)).hasMessageContaining("Grant INSERT");

        Files.readAllLines(Path.of("../../docs/reference/tenants.md")).stream()
                .filter(line -> line.startsWith("GRANT"))
                .forEach(grant -> office.database.sql.execute(grant.replace("tenant_role", role)));
        office.messagesTo(script).runMessage(script.id);

        Office.await().until(() -> office.received(script).size() == 1);
        office.assertCommitted(script, 1);
    }

    @Test
    void aSendMakesItsCommitSynchronous() throws Exception {
        script.method = () -> {
            office.jdbc.execute("set local synchronous_commit = off");
            office.send(script, "mail");
            return show("synchronous_commit");
        };

        assertThat(office.bean.runWithJdbc(script.id)).isEqualTo("on");
    }

    @Test
    void aHostThatStopsReadingALargeResultLosesItsLocks() {
        office.addItem(script.id);
        String change = "update item set points = points + 1 where id = '" + script.id + "'";
        script.method = () -> {
            office.jdbc.execute(change);
            PGConnection connection =
                    DataSourceUtils.getConnection(office.jdbc.getDataSource()).unwrap(PGConnection.class);
            CopyOut rows = connection
                    .getCopyAPI()
                    .copyOut("copy (select repeat('x', 10000) from generate_series(1, 10000)) to stdout");
            Throwable blocked =
                    catchThrowable(() -> office.database.sql.execute("set lock_timeout = '15s'; " + change));
            script.trace.add("blocked by " + blocked);
            ((Connection) connection).abort(Runnable::run);
            return rows.readFromCopy();
        };

        assertThatThrownBy(() -> child.runWithinASecond(script.id)).isInstanceOf(RetryLaterException.class);

        assertThat(script.trace).contains("blocked by null");
    }

    @Test
    void theTransactionTimeoutOfNewerServersIsNoCrash() {
        script.method = () -> office.jdbc.update("do $$ begin raise sqlstate '25P04'; end $$");

        assertThatThrownBy(() -> child.runWithoutKey(script.id)).isInstanceOf(RetryLaterException.class);
    }

    @Test
    void aTriggerThatRefusesTheCommitIsNoUnknownOutcome() {
        script.method = atTheCommit("raise 'not balanced' using errcode = 'U0001'");

        assertThatThrownBy(() -> child.runWithJdbc(script.id)).isInstanceOf(ChildInvocationException.class);

        assertThat(script.runs).hasSize(1);
    }

    @Test
    void aMessageIsRetriedWithGrowingPausesAfterUnknownOutcomes() throws Exception {
        Callable<Object> lost = atTheCommit("perform pg_terminate_backend(pg_backend_pid()); perform pg_sleep(5)");
        script.method = () -> script.runs.size() < 4 ? lost.call() : office.note(script, "at last");

        office.messagesTo(script).runMessage(script.id);

        office.assertGrowingPauses(script);
        Office.await().untilAsserted(() -> office.assertCommitted(script, 1));
    }

    private Callable<Object> atTheCommit(String statements) {
        String name = "late_" + script.id.replace("-", "");
        office.database.sql.execute(
                ("create table # (); create function #() returns trigger language plpgsql as $$ begin "
                                + statements
                                + "; return null; end $$; create constraint trigger # after insert on # initially deferred"
                                + " for each row execute function #()")
                        .replace("#", name));
        return () -> office.jdbc.update("insert into " + name + " default values");
    }

    private String show(String setting) {
        return office.jdbc.queryForObject("show " + setting, String.class);
    }
}
