package io.github.distributedsupervisor.boot.programs;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.programs.Program.Kind;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.sql.Connection;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs programs through the starter, on two nodes with a real database. */
final class ClusterRunner extends StarterRunner implements AutoCloseable {

    final SupervisorCluster cluster;
    final JdbcTemplate jdbc;

    /** That of the library's tables, with a dot. The connections of a tenant have another one. */
    final String schema;

    final Loans jobs = new Loans(Jobs.BEANS);
    private final Loans bookers = new Loans(Listeners.forLoan(Kind.TRANSACTIONAL_LISTENER));
    private final Loans mailers = new Loans(Listeners.forLoan(Kind.LISTENER));
    private final Bystanders bystanders = new Bystanders(this);
    private final String clusterName;

    ClusterRunner(int nodes, List<String> database, String... overrides) {
        cluster = Stage.start(nodes, database, overrides);
        jdbc = cluster.node(0).applicationContext().getBean(JdbcTemplate.class);
        schema = jdbc.execute((Connection connection) ->
                Objects.requireNonNullElse(connection.getSchema(), connection.getCatalog()) + ".");
        clusterName = cluster.node(0)
                .applicationContext()
                .getEnvironment()
                .getRequiredProperty("distributed-supervisor.cluster.name");
    }

    static void assertProgramsHold(List<String> database, int usualCount) {
        try (ClusterRunner runner = new ClusterRunner(1, database, "history-size=0")) {
            runner.assertProgramsHold(usualCount);
        }
    }

    static void assertPairsHold(List<String> database, int usualCount) {
        assertProgramsHold(
                Stream.concat(database.stream(), Stream.of(Tenants.ON)).toList(), usualCount);
    }

    /** Lets the second node join. Later, its rebalance would end the timers and streams of other programs. */
    @Override
    void prepare(Search search) {
        if (hasBystanders()) {
            for (List<Long> seeds : search.seedsOfJoins()) {
                boolean again = cluster.nodes().size() > 1;
                if (again) {
                    cluster.stop(1);
                }
                Join join = new Join(() -> again ? cluster.start(1) : cluster.start(), seeds.size());
                bystanders.during(join, () -> search.checkDuringJoin(seeds));
            }
        }
        if (cluster.nodes().size() == 1) {
            Clusters.withoutWeb(cluster::start);
        }
        cluster.awaitSettled();
    }

    @Override
    public boolean hasBystanders() {
        return !hasTenants(); // the other tenant takes their place
    }

    @Override
    void take(Kind kind, Subject subject, Script.Cue cue, Map<Aspect, Object> seen) {
        if (cue.step.ending() != Step.Ending.RESULT && hasBystanders()) {
            bystanders.accompany(kind, subject, cue, seen);
        } else {
            subject.take(cue.step, seen);
        }
    }

    @Override
    ApplicationContext context() {
        return cluster.node(0).applicationContext();
    }

    @Override
    ApplicationContext contextOfHost(Script script) {
        return cluster.node(host(script)).applicationContext();
    }

    /** The host would answer from a copy, which follows a moment later. */
    @Override
    Optional<SupervisorOperations> ofOtherNode(Script script) {
        return Optional.of(cluster.supervisor(1 - host(script)).operations());
    }

    private int host(Script script) {
        return cluster.node(0).name().equals(script.node) ? 0 : 1;
    }

    @Override
    Subject beanSubject(Program program, Script script) {
        Kind kind = program.kind();
        return kind.isJob()
                ? new JobSubject(this, kind, script)
                : new ListenerSubject(this, program, script, kind.isTransactional() ? bookers : mailers);
    }

    @Override
    void awaitUntil(String what, Callable<Boolean> condition) {
        until(what, condition);
    }

    @Override
    void endDelays(String receiver) {
        // by id, because a change by range can deadlock in InnoDB
        context()
                .getBean(TransactionTemplate.class)
                .executeWithoutResult(together -> delayedTo(receiver)
                        .forEach(id -> jdbc.update(
                                "update " + schema + "supervised_message set due_at = 0 where id = ?", id)));
    }

    private List<Long> delayedTo(String receiver) {
        return jdbc.queryForList(
                "select id from " + schema + "supervised_message where receiver = ? and due_at > 0 order by id",
                Long.class,
                receiver);
    }

    @Override
    void awaitEndOfOwnMessages(String name) {
        until("its own messages have ended with it", () -> delayedTo(name).isEmpty());
    }

    /** A sleeping row changes only when its expiry is decided, and that of a child with a reminder is not due. */
    @Override
    void awaitExpiry(String name, boolean hasReminders) {
        Set<Object> asleep = new HashSet<>();
        until("the expiry is decided", () -> {
            Map<String, Object> row = rowOf(name);
            if (row.get("phase").equals("PASSIVE")) {
                asleep.add(row.get("revision"));
            }
            return row.get("phase").equals("REMOVED") || asleep.size() > (hasReminders ? 0 : 1);
        });
    }

    @Override
    void awaitSchedulers() {
        Stage.awaitSchedulers(cluster);
    }

    @Override
    void awaitMessages(String receiver) {
        Supplier<List<Long>> due = () -> jdbc.queryForList(
                "select id from " + schema + "supervised_message"
                        + " where cluster_name = ? and supervisor_name = 'default' and receiver = ? and due_at = 0",
                Long.class,
                clusterName,
                receiver);
        List<Long> first = due.get();
        until("the messages are delivered", () -> first.isEmpty() || Collections.disjoint(first, due.get()));
    }

    @Override
    boolean discardRefused(String receiver) {
        return jdbc
                        .queryForList(
                                "select id from " + schema
                                        + "supervised_message where cluster_name = ? and supervisor_name = 'default'"
                                        + " and failure is not null and receiver = ? and due_at = -1",
                                Long.class,
                                clusterName,
                                receiver)
                        .stream()
                        .mapToInt(id -> jdbc.update("delete from " + schema + "supervised_message where id = ?", id))
                        .sum()
                > 0;
    }

    Map<String, Object> rowOf(String child) {
        return jdbc.queryForMap(
                "select phase, revision from " + schema
                        + "supervised_child where cluster_name = ? and supervisor_name = 'default' and child_name = ?",
                clusterName,
                child);
    }

    @Override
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
        bystanders.close();
        cluster.close();
    }
}
