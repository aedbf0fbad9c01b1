package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.CartNode.Command;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;

/** Measures many sleeping children on two nodes of 256 MB. Arguments: {@code calls}, {@code reminders} or {@code rows}, and their number. */
public final class SleepersBenchmark {

    private static final int ROUNDS = Integer.getInteger("rounds", 3);
    private static final int IDLE_SECONDS = 30;
    private static final String STATES_OF_2_KB = "-Dcarts.bytes=2000";

    private final JdbcTemplate jdbc = SupervisedCarts.database();

    private SleepersBenchmark() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        int count = Integer.parseInt(arguments[1]);
        switch (arguments[0]) {
            case "calls" -> madeByCalls(count);
            case "reminders" -> reminders(count);
            case "rows" -> new SleepersBenchmark().madeBySql(count);
            default -> throw new IllegalArgumentException("the first argument is calls, reminders or rows");
        }
    }

    private static MeasuredCluster start(int nodes, String... options) throws IOException {
        String[] all = Stream.concat(Stream.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError"), Stream.of(options))
                .toArray(String[]::new);
        return new MeasuredCluster(System.getProperty("java.class.path"), CartNode.Kind.SUPERVISOR, nodes, all);
    }

    /** The first tenth fills the buffers of a fixed size, such as the history. */
    private static void madeByCalls(int count) throws IOException, InterruptedException {
        try (MeasuredCluster cluster = start(2, STATES_OF_2_KB)) {
            cluster.ask(Command.EACH, count / 10);
            double before = cluster.sum(Command.HEAP);
            Figures.print("first calls/s", cluster.ask(Command.EACH, count)[0]);
            double after = cluster.sum(Command.HEAP);
            Figures.print("heap of both nodes, MB", after / 1e6);
            Figures.print("heap for a sleeping child, bytes (target: at most 100)", (after - before) / (0.9 * count));
            use(cluster, count);
        }
    }

    /** These children would stay awake for two minutes, and not all of them fit into the heap. */
    private static void reminders(int count) throws IOException, InterruptedException {
        try (MeasuredCluster cluster = start(2, STATES_OF_2_KB, "-Dcarts.idle=2m")) {
            cluster.ask(Command.EACH, count / 5);
            remind(cluster, count);
        }
    }

    private static void remind(MeasuredCluster cluster, int count) throws IOException, InterruptedException {
        Figures.print("seconds from the last call to the first reminder", cluster.ask(Command.REMIND, count)[0]);
        while (cluster.sum(Command.REMINDED) < count) {
            Thread.sleep(1_000);
        }
        Figures.print("reminders run of " + count, cluster.sum(Command.REMINDED));
        Figures.print(
                "latest reminder, seconds late",
                cluster.askAll(Command.REMINDED, 0).stream()
                        .mapToDouble(node -> node[1])
                        .max()
                        .orElseThrow());
    }

    private static void use(MeasuredCluster cluster, int count) throws IOException, InterruptedException {
        Figures.print("wakings/s", cluster.ask(Command.EACH, 1_000)[0]);
        remind(cluster, 100);
        double[] console = awaitCounted(cluster, count);
        Figures.print("sleeping children counted", console[0]);
        Figures.print("page, ms", console[1]);
        Figures.print("search for the last name, ms", console[2]);
    }

    private static double[] awaitCounted(MeasuredCluster cluster, int count) throws IOException, InterruptedException {
        while (cluster.ask(Command.COUNTED, 0)[0] < count) {
            Thread.sleep(2_000);
        }
        return cluster.ask(Command.CONSOLE, count - 1);
    }

    private void madeBySql(int count) throws IOException, InterruptedException {
        try (MeasuredCluster cluster = start(1, "-Dcarts.bytes=8")) {
            cluster.ask(Command.ONE, 0);
            cluster.ask(Command.HEAP, 0);
            cluster.ask(Command.CLOSE, 0);
        }
        Figures few = measureWith(1, count / 100);
        Figures many = measureWith(count / 100, count);
        for (String name : few.names()) {
            Figures.print(name + " with " + count / 100 + " rows", Rounds.median(few.of(name)));
            Figures.print(name + " with " + count + " rows", Rounds.median(many.of(name)));
            Figures.print(
                    name + ", ratio (target: at most 1.5)", Rounds.median(many.of(name)) / Rounds.median(few.of(name)));
        }
    }

    private Figures measureWith(int present, int count) throws IOException, InterruptedException {
        jdbc.update("""
                INSERT INTO supervised_child
                SELECT cluster_name, supervisor_name, 'cart:' || n, child_type, phase, removed, incarnation, revision, updated_at,
                  overlay(content PLACING ('cart:' || n)::bytea FROM position(child_name::bytea IN content)), due_at
                FROM supervised_child, generate_series(100000000 + ?, 100000000 + ?) n WHERE child_name = ?
                """, present, count - 1, SupervisedCarts.name(0));
        jdbc.execute("VACUUM ANALYZE supervised_child");
        Figures figures = new Figures();
        for (int round = 0; round < ROUNDS; round++) {
            try (MeasuredCluster cluster = start(1)) {
                figures.add("first answer after a start, s", cluster.ask(Command.ONE, count - 1)[0]);
                cluster.ask(Command.HEAP, 0);
                cluster.ask(Command.CLOSE, 0);
            }
        }
        try (MeasuredCluster cluster = start(2)) {
            cluster.ask(Command.HEAP, 0);
            awaitCounted(cluster, count);
            figures.add("idle load, rows read/s", idleRows());
            use(cluster, count);
            for (int round = 0; round < ROUNDS; round++) {
                cluster.fill();
                cluster.ask(Command.AWAKE, 0);
                Thread.sleep(15_000); // children move to the new node
                cluster.killOne();
                figures.add("failover, s", cluster.ask(Command.AWAKE, 0)[0]);
            }
            cluster.ask(Command.CLOSE, 0);
        }
        jdbc.update("DELETE FROM supervised_child WHERE child_name LIKE 'awake-%'");
        return figures;
    }

    /** Waits first, because PostgreSQL publishes its statistics late. */
    private double idleRows() throws InterruptedException {
        String sql = "SELECT tup_returned FROM pg_stat_database WHERE datname = current_database()";
        TimeUnit.SECONDS.sleep(IDLE_SECONDS / 2);
        long before = Objects.requireNonNull(jdbc.queryForObject(sql, Long.class));
        TimeUnit.SECONDS.sleep(IDLE_SECONDS);
        return (double) (Objects.requireNonNull(jdbc.queryForObject(sql, Long.class)) - before) / IDLE_SECONDS;
    }
}
