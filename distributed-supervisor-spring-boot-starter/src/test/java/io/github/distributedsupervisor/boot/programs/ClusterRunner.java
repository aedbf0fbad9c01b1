package io.github.distributedsupervisor.boot.programs;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.programs.Step.Effect;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.jdbc.core.JdbcTemplate;

/** Runs programs through the starter, on two nodes with a real database. */
final class ClusterRunner implements Runner, AutoCloseable {

    final SupervisorCluster cluster;
    final JdbcTemplate jdbc;

    private final Queue<String> freeJobs = new ConcurrentLinkedQueue<>(Jobs.BEANS);
    private final Semaphore jobPermits = new Semaphore(Jobs.BEANS.size());
    private final String clusterName;

    /** The child or job of one program. */
    interface Subject extends AutoCloseable {

        /** Returns when the step is over, with all its repetitions. */
        void take(Step step, Map<Aspect, Object> seen);

        @Override
        void close();
    }

    ClusterRunner(List<String> database, String... overrides) {
        cluster = Stage.start(2, database, overrides);
        jdbc = cluster.node(0).applicationContext().getBean(JdbcTemplate.class);
        clusterName = cluster.node(0)
                .applicationContext()
                .getEnvironment()
                .getRequiredProperty("distributed-supervisor.cluster.name");
    }

    /** Runs random programs without the log, in which each of their crashes would have a stack trace. */
    static void assertProgramsHold(List<String> database, int usualCount) {
        try (ClusterRunner runner = new ClusterRunner(database, "history-size=0")) {
            LoggingSystem logging = runner.cluster.node(0).applicationContext().getBean(LoggingSystem.class);
            String library = "io.github.distributedsupervisor";
            LogLevel before = logging.getLoggerConfiguration(library).getConfiguredLevel();
            logging.setLogLevel(library, Long.getLong("programs.seed") == null ? LogLevel.OFF : LogLevel.INFO);
            try {
                new Search(runner).assertProgramsHold(usualCount);
            } finally {
                logging.setLogLevel(library, before);
            }
        }
    }

    @Override
    public List<Map<Aspect, Object>> run(Program program) {
        Script script = new Script(program.steps().get(0));
        List<Map<Aspect, Object>> run = new ArrayList<>();
        try (Subject subject = program.kind().isJob()
                ? new JobSubject(this, program.kind(), script)
                : program.kind().isBean()
                        ? new Listeners.Subject(this, script)
                        : new ChildSubject(this, program.kind(), script)) {
            for (Step step : program.steps()) {
                Map<Aspect, Object> seen = new EnumMap<>(Aspect.class);
                run.add(seen);
                Script.Cue cue = new Script.Cue(step);
                script.cue = cue;
                subject.take(step, seen);
                readMarks(script, run.size() == program.steps().size() ? program.steps() : List.of(step), seen);
                seen.put(Aspect.ATTEMPTS, cue.attempts.get());
                seen.put(Aspect.SEND_REFUSED, cue.sendRefused);
            }
        } catch (RuntimeException e) {
            run.set(run.size() - 1, Map.of(Aspect.TROUBLE, e.toString()));
        }
        return run;
    }

    /** Asks the database only for what these steps can have written. */
    private void readMarks(Script script, List<Step> steps, Map<Aspect, Object> seen) {
        if (steps.stream().anyMatch(step -> step.has(Effect.SQL))) {
            seen.put(Aspect.ROWS, Stage.marks(jdbc, script.id, Aspect.ROWS));
        }
        if (steps.stream().anyMatch(step -> step.has(Effect.SEND))) {
            awaitMessages("receiver:" + script.receiver());
            seen.put(Aspect.RECEIVED, Stage.marks(jdbc, script.id, Aspect.RECEIVED));
        }
        if (steps.stream().anyMatch(step -> step.has(Effect.PUBLISH))) {
            awaitMessages("hearer:events");
            seen.put(Aspect.HEARD, Stage.marks(jdbc, script.id, Aspect.HEARD));
        }
    }

    /** Waits until the messages that are now due for a child have taken effect or are refused. */
    void awaitMessages(String receiver) {
        Supplier<List<Long>> due = () -> jdbc.queryForList(
                "select id from supervised_message"
                        + " where cluster_name = ? and supervisor_name = 'default' and receiver = ? and due_at = 0",
                Long.class,
                clusterName,
                receiver);
        List<Long> first = due.get();
        until("the messages are delivered", () -> first.isEmpty() || Collections.disjoint(first, due.get()));
    }

    /** Returns whether the child had a refused message. */
    boolean discardRefused(String receiver) {
        return jdbc.update(
                        "delete from supervised_message where cluster_name = ? and supervisor_name = 'default'"
                                + " and failure is not null and receiver = ? and due_at = -1",
                        clusterName,
                        receiver)
                > 0;
    }

    Map<String, Object> rowOf(String child) {
        return jdbc.queryForMap(
                "select phase, revision from supervised_child where cluster_name = ? and supervisor_name = 'default' and child_name = ?",
                clusterName,
                child);
    }

    void moveAway(String child, String from) {
        DistributedSupervisor supervisor = cluster.supervisor(0);
        SupervisorNode other = supervisor.nodes().stream()
                .filter(node -> !node.name().equals(from))
                .findFirst()
                .orElseThrow();
        if (!supervisor.operations().move(child, other)) {
            throw new IllegalStateException("there is no child to move");
        }
    }

    String borrowJobs() {
        jobPermits.acquireUninterruptibly();
        return freeJobs.remove();
    }

    void giveBack(String jobs) {
        freeJobs.add(jobs);
        jobPermits.release();
    }

    /** Needs no further thread, and leaves the JVM's handler of uncaught exceptions alone, because many wait at once. */
    static void until(String what, Callable<Boolean> condition) {
        await(what)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(40))
                .until(condition);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
