package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.benchmarks.BacklogListeners.Failing;
import io.github.distributedsupervisor.benchmarks.BacklogListeners.ForFifty;
import io.github.distributedsupervisor.benchmarks.BacklogListeners.ForFive;
import io.github.distributedsupervisor.benchmarks.BacklogListeners.Fresh;
import io.github.distributedsupervisor.benchmarks.BacklogListeners.Limited;
import io.github.distributedsupervisor.exception.SupervisorException;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Measures work beside backlogs, at a usual size and at ten times that. SQL makes each backlog from a message that the
 * library has written. It needs a PostgreSQL that has loaded {@code pg_stat_statements}.
 */
public final class BacklogBenchmark {

    static final String PROFILE = "backlogs";

    private static final String READS = "SELECT.*FROM.*supervised_message";
    private static final String READS_OF_EVENTS = "SELECT.*content.*FROM.*supervised_message";

    // the columns receiver, attempts, retry_at and failure of a copy
    private static final String NEW = "receiver, 0, 0, NULL";
    private static final String DUE_RETRY = "receiver, 1, due_since, 'failed'";
    private static final String RETRY_IN_AN_HOUR = "receiver || n, 1, due_since + 3600000, 'failed'";

    private final ApplicationContext context;
    private final DistributedSupervisor supervisor;
    private final JdbcTemplate jdbc;
    private final Semaphore handled;
    private int failedCalls;

    private BacklogBenchmark(ApplicationContext context) {
        this.context = context;
        supervisor = context.getBean(DistributedSupervisor.class);
        jdbc = context.getBean(JdbcTemplate.class);
        handled = context.getBean(BacklogListeners.class).handled;
    }

    public static void main(String[] arguments) {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        SupervisedCarts.database().execute("CREATE EXTENSION pg_stat_statements");
        new BacklogBenchmark(Deposits.start(Application.class, PROFILE)).print();
        HostProcess.end();
    }

    @EnableAutoConfiguration
    @Import(BacklogListeners.class)
    static class Application {}

    private void print() {
        context.publishEvent(new ForFifty());
        Rounds.until(() ->
                jdbc.queryForList("SELECT 1 FROM supervised_message LIMIT 1").isEmpty());
        Costs.millis(Costs.scaled(200), this::firstCall);
        double alone = millisOfFirstCall();
        Figures.print("a first call, ms", alone);
        Costs.sizes(200).forEach(this::waitingMessages);
        Costs.sizes(200).forEach(this::limitedListener);
        Costs.sizes(20_000).forEach(this::newEvents);
        for (int retries : Costs.sizes(20_000)) {
            fill(() -> context.publishEvent(new Failing()), retries / 5, DUE_RETRY);
            firstCalls(retries + " due retries of five listeners", alone);
        }
        fill(() -> context.publishEvent(new ForFive()), Costs.scaled(40_000), NEW);
        firstCalls("5 busy listeners", alone);
        fill(() -> context.publishEvent(new ForFifty()), Costs.scaled(4_000), NEW);
        firstCalls("50 busy listeners", alone);
    }

    /** Replaces all messages with copies of those that an action sends, and lets the node find them. */
    private void fill(Runnable send, int copies, String columns) {
        jdbc.execute("TRUNCATE supervised_message");
        context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            send.run();
            jdbc.update(
                    "WITH sent AS (DELETE FROM supervised_message RETURNING *) INSERT INTO supervised_message"
                            + " (cluster_name, supervisor_name, due_at, due_since, content,"
                            + " receiver, attempts, retry_at, failure)"
                            + " SELECT cluster_name, supervisor_name, 0, due_since, content, " + columns
                            + " FROM sent, generate_series(1, ?) n ORDER BY n",
                    copies);
            jdbc.execute("ANALYZE supervised_message");
        });
        pause(1_000);
        handled.drainPermits();
        Costs.resetStatements();
    }

    private static void pause(int millis) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        Rounds.until(() -> System.nanoTime() - end >= 0);
    }

    private void waitingMessages(int count) {
        fill(
                () -> supervisor
                        .messages()
                        .to("visitor", "waiting", Runnable.class)
                        .run(),
                count,
                RETRY_IN_AN_HOUR);
        int millis = 2_000 * Costs.scaled(4);
        pause(millis);
        Figures.print(
                count + " messages wait for a retry, rows read each second", Costs.sum("rows", READS) * 1e3 / millis);
    }

    private void limitedListener(int backlog) {
        int events = Costs.scaled(16);
        fill(() -> context.publishEvent(new Limited()), backlog, NEW);
        handled.acquireUninterruptibly(events);
        Figures.print(
                backlog + " events at 2/s, rows read for each (target 3)", Costs.sum("rows", READS_OF_EVENTS) / events);
    }

    private void newEvents(int retries) {
        fill(() -> context.publishEvent(new Fresh(true)), retries, DUE_RETRY);
        double millis = Costs.millis(Costs.scaled(30), () -> {
            context.publishEvent(new Fresh(false));
            handled.acquireUninterruptibly(1);
        });
        String name = "a new event beside " + retries + " due retries";
        Figures.print(name + ", ms", millis);
        Figures.print(
                name + ", pages for each read",
                Costs.sum("shared_blks_hit + shared_blks_read", READS_OF_EVENTS) / Costs.sum("calls", READS_OF_EVENTS));
    }

    private void firstCalls(String beside, double alone) {
        failedCalls = 0;
        String name = "first calls beside " + beside;
        Figures.print(name + ", ratio of the time (target 3)", millisOfFirstCall() / alone);
        Figures.print(name + ", failures (target 0)", failedCalls);
        if (jdbc.queryForList("SELECT 1 FROM supervised_message WHERE due_at = 0 LIMIT 1")
                .isEmpty()) {
            System.out.println("The backlog has ended before these calls, so their figures are too low.");
        }
    }

    private double millisOfFirstCall() {
        return Costs.median(41, () -> Costs.millis(1, this::firstCall));
    }

    private void firstCall() {
        try {
            supervisor
                    .entity("visitor", UUID.randomUUID().toString(), Runnable.class)
                    .run();
        } catch (SupervisorException e) {
            System.err.println("A call has failed: " + e);
            failedCalls++;
        }
    }

    @Profile(PROFILE)
    @SupervisedEntity("visitor")
    static class VisitorEntity extends EntityChild<Long> implements Runnable {

        VisitorEntity() {
            super(0L);
        }

        @Override
        public void run() {
            setState(state() + 1);
        }
    }
}
