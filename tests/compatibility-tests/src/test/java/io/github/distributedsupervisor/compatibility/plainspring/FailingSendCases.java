package io.github.distributedsupervisor.compatibility.plainspring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A send fails at its place, with the exception that {@code JdbcTemplate} gives for an {@code INSERT} there. */
abstract class FailingSendCases {

    private static final String ON_SERVER =
            "io.github.distributedsupervisor.compatibility.plainspring.FailingSendCases#isOnServer";
    private static final String CHANGE = "update item set points = points + 1 where id = ";

    private final Office office;
    private final JdbcTemplate other;
    private final Script script = new Script();
    private final Script earlier = new Script();
    private final String receiver = "'inbox:" + script.id + "'";

    FailingSendCases(Office office) {
        this.office = office;
        this.other = office.database.sql;
    }

    static boolean isOnServer() {
        return !Database.platform().equals("h2");
    }

    @Test
    void aViolatedConstraint() {
        other.execute("alter table supervised_message add constraint refusal check (receiver <> " + receiver + ")");
        try {
            assertThat(compare(this::failureOf)).hasMessageContaining(receiver);
            if (!Database.MYSQL) { // MySQL gives this error no state
                compare(insert -> catchThrowable(insert::run));
            }
        } finally {
            other.execute("alter table supervised_message drop constraint refusal");
        }
    }

    @Test
    void aTransactionWhoseTimeIsOver() {
        assertThat(compare(insert -> failureOf(() -> {
                    holder().setTimeoutInMillis(-1);
                    insert.run();
                })))
                .isInstanceOf(TransactionTimedOutException.class);
    }

    @Test
    @EnabledIf(ON_SERVER)
    void aLockThatIsNotGrantedInTime() {
        withTriggerThatLocksTheItem(() -> whileTheItemIsLocked(() -> {}, () -> {
            Throwable inTransaction = compare(insert -> failureOf(() -> {
                office.jdbc.execute(
                        Database.MYSQL ? "set innodb_lock_wait_timeout = 1" : "set local lock_timeout = 50");
                try {
                    insert.run();
                } finally {
                    if (Database.MYSQL) {
                        office.jdbc.execute("set innodb_lock_wait_timeout = default");
                    }
                }
            }));
            assertThatThrownBy(() -> office.send(script, "alone")).hasSameClassAs(inTransaction);
            compare(insert -> failureOf(() -> {
                holder().setTimeoutInSeconds(1);
                insert.run();
            }));
        }));
    }

    /** InnoDB ends the transaction that has changed fewer rows, and PostgreSQL the one that looks for a cycle. */
    @Test
    @EnabledIf(ON_SERVER)
    void aDeadlock() {
        office.addItem(earlier.id);
        Runnable winner = () -> other.update(CHANGE + "?", earlier.id);
        withTriggerThatLocksTheItem(() -> assertThat(compare(insert -> failureOf(() -> {
                    office.jdbc.update(CHANGE + "?", earlier.id);
                    whileTheItemIsLocked(winner, () -> {
                        Office.await()
                                .until(() -> Database.MYSQL
                                        || !office.database
                                                .column("select pid from pg_locks where not granted")
                                                .isEmpty());
                        insert.run();
                    });
                })))
                .isInstanceOf(ConcurrencyFailureException.class));
    }

    /** Returns the exception of the send. */
    private Throwable compare(Function<Runnable, Throwable> failing) {
        Throwable plain = failing.apply(() -> office.jdbc.update(
                "insert into supervised_message (cluster_name, supervisor_name, receiver, due_at, due_since, content)"
                        + " values ('', '', " + receiver + ", 0, 0, ?)",
                (Object) new byte[0]));
        Throwable ofSend = failing.apply(() -> office.send(script, "refused"));
        assertThat(ofSend).hasSameClassAs(plain);
        return ofSend;
    }

    /** Runs a statement late in a transaction with many sends. */
    private Throwable failureOf(Runnable statement) {
        return new TransactionTemplate(office.context.getBean(Office.JPA, PlatformTransactionManager.class))
                .execute(status -> {
                    status.setRollbackOnly();
                    IntStream.range(0, 10).forEach(i -> office.send(earlier, i));
                    return catchThrowable(statement::run);
                });
    }

    private ConnectionHolder holder() {
        return (ConnectionHolder)
                TransactionSynchronizationManager.getResource(office.context.getBean(DataSource.class));
    }

    private void withTriggerThatLocksTheItem(Runnable test) {
        office.addItem(script.id);
        String body = "if new.receiver = " + receiver + " then " + CHANGE + "'" + script.id + "'; end if";
        String trigger = "create trigger locker before insert on supervised_message for each row ";
        other.execute(
                Database.MYSQL
                        ? trigger + body
                        : "create function locker() returns trigger language plpgsql as $$ begin " + body
                                + "; return new; end $$; " + trigger + "execute function locker()");
        try {
            test.run();
        } finally {
            other.execute(Database.MYSQL ? "drop trigger locker" : "drop function locker cascade");
        }
    }

    private void whileTheItemIsLocked(Runnable ofHolder, Runnable test) {
        CompletableFuture<Integer> locked = new CompletableFuture<>();
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        TransactionTemplate apart = new TransactionTemplate(new JdbcTransactionManager(other.getDataSource()));
        Runnable holding = () -> apart.executeWithoutResult(status -> {
            status.setRollbackOnly();
            other.execute(
                    Database.MYSQL
                            ? "insert into note values ('', '')" + ", ('', '')".repeat(200)
                            : "set local deadlock_timeout = '1min'");
            locked.complete(other.update(CHANGE + "?", script.id));
            ofHolder.run();
            done.join();
        });
        CompletableFuture.anyOf(locked, CompletableFuture.runAsync(holding, task -> new Thread(task).start()))
                .join();
        try {
            test.run();
        } finally {
            done.complete(true);
        }
    }
}
