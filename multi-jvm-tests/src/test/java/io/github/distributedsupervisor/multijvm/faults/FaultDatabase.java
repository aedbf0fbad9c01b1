package io.github.distributedsupervisor.multijvm.faults;

import java.io.IOException;
import java.util.List;

/** An empty database in the PostgreSQL that {@code .ci/postgresql --namespace} runs in a network namespace. */
final class FaultDatabase implements AutoCloseable {

    static final String NAMESPACE = System.getProperty("postgresql.namespace", "");
    private static final String NAME = "shop";

    private FaultDatabase() {}

    /** Creates the database, and connects it to the network. Without PostgreSQL, the test is skipped. */
    static FaultDatabase in(FaultNetwork network) throws IOException, InterruptedException {
        if (NAMESPACE.isEmpty()) {
            FaultNetwork.missing("no PostgreSQL: run Maven through .ci/postgresql --namespace");
        }
        network.connectDatabase(NAMESPACE);
        execute("postgres", "create database " + NAME);
        return new FaultDatabase();
    }

    /** How the nodes reach it. */
    String url() {
        return "jdbc:postgresql://" + FaultNetwork.DATABASE_ADDRESS + "/" + NAME + "?user=postgres";
    }

    void execute(String sql) throws IOException, InterruptedException {
        execute(NAME, sql);
    }

    List<String> query(String sql) throws IOException, InterruptedException {
        return execute(NAME, sql).lines().toList();
    }

    long number(String sql) throws IOException, InterruptedException {
        return Long.parseLong(query(sql).get(0));
    }

    private static String execute(String database, String sql) throws IOException, InterruptedException {
        return FaultNetwork.run(
                "ip netns exec " + NAMESPACE + " psql -XAt -v ON_ERROR_STOP=1 -h 127.0.0.1 -p 5432 -U postgres "
                        + database,
                sql);
    }

    @Override
    public void close() throws IOException {
        try {
            execute("postgres", "drop database " + NAME + " with (force)");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
