package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.CartNode.Command;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Compares durable calls and wakings on two nodes with plain updates, and with Pekko's durable state on the same PostgreSQL. */
public final class DurableBenchmark {

    private static final int WARM_UP = Integer.getInteger("warm-up", 8);
    private static final int ROUNDS = Integer.getInteger("rounds", 5);
    private static final int WOKEN = 3_000;
    private static final long UNTIL_ASLEEP_MILLIS = 7_000;
    private static final String PEER = ", peer";

    private DurableBenchmark() {}

    /** With the argument {@code local}, it only compares local calls with plain updates. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        String classPath = System.getProperty("java.class.path");
        createTables(SupervisedCarts.database());
        Figures figures = new Figures();
        try (MeasuredCluster own = new MeasuredCluster(classPath, CartNode.Kind.SUPERVISOR, 2)) {
            if (List.of(arguments).contains("local")) {
                calls(own, null, figures);
            } else {
                try (MeasuredCluster pekko = new MeasuredCluster(classPath, CartNode.Kind.PEKKO, 2)) {
                    calls(own, pekko, figures);
                    wakings(own, pekko, figures);
                }
            }
        }
        for (String name : figures.names()) {
            Figures.print(name, Rounds.median(figures.of(name)));
            if (!name.endsWith(PEER)) {
                Figures.print(name + ", ratio", Figures.ratio(figures.of(name), figures.of(name + PEER)));
            }
        }
    }

    private static void calls(MeasuredCluster own, @Nullable MeasuredCluster pekko, Figures figures)
            throws IOException {
        for (int round = -WARM_UP; round < ROUNDS; round++) {
            Figures kept = round < 0 ? new Figures() : figures;
            for (int callers : List.of(1, CartNode.CALLERS)) {
                add(
                        kept,
                        "local calls/s beside UPDATE, callers " + callers,
                        own.ask(Command.LOCAL, callers),
                        own.ask(Command.UPDATE, callers));
                if (pekko != null) {
                    add(
                            kept,
                            "remote calls/s beside Pekko, callers " + callers,
                            own.ask(Command.REMOTE, callers),
                            pekko.ask(Command.REMOTE, callers));
                }
            }
        }
    }

    private static void wakings(MeasuredCluster own, MeasuredCluster pekko, Figures figures)
            throws IOException, InterruptedException {
        for (int round = -WARM_UP; round < ROUNDS; round++) {
            add(
                    round < 0 ? new Figures() : figures,
                    "wakings/s beside Pekko",
                    wake(own),
                    pekko.ask(Command.EACH, WOKEN));
        }
    }

    /** Also waits until the children have left the memory again, so that this work does not slow down Pekko. */
    private static double[] wake(MeasuredCluster own) throws IOException, InterruptedException {
        double[] rate = own.ask(Command.EACH, WOKEN);
        Thread.sleep(UNTIL_ASLEEP_MILLIS);
        return rate;
    }

    private static void add(Figures figures, String name, double[] own, double[] peer) {
        figures.add(name, own[0]);
        figures.add(name + PEER, peer[0]);
    }

    private static void createTables(JdbcTemplate jdbc) {
        new ResourceDatabasePopulator(new ClassPathResource("schema/postgres/postgres-create-schema.sql"))
                .execute(Objects.requireNonNull(jdbc.getDataSource()));
        jdbc.execute("CREATE TABLE plain (id INT PRIMARY KEY, revision BIGINT, content BYTEA)");
        jdbc.update("INSERT INTO plain SELECT generate_series(0, ?), 0, ''", CartNode.CALLERS);
    }
}
