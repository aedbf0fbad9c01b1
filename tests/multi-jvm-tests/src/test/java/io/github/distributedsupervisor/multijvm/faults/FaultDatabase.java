package io.github.distributedsupervisor.multijvm.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** An empty database in the server that {@code .ci/postgresql} or {@code .ci/mariadb} runs with {@code --namespace}. */
abstract class FaultDatabase implements AutoCloseable {

    static final String NAME = "shop";

    enum Sessions {
        ALL,
        IN_SLOW_COMMIT
    }

    /** Creates the database, and connects it to the network. Without a server, the test is skipped. */
    static FaultDatabase in(FaultNetwork network) throws IOException, InterruptedException {
        String ofMysql = System.getProperty(FaultMysql.PROPERTY);
        if (ofMysql != null) {
            network.connectDatabase(ofMysql);
            return new FaultMysql();
        }
        if (FaultPostgres.NAMESPACE.isEmpty()) {
            FaultNetwork.missing("no PostgreSQL: run Maven through .ci/postgresql --namespace");
        }
        network.connectDatabase(FaultPostgres.NAMESPACE);
        return new FaultPostgres();
    }

    /** How the nodes reach it. */
    abstract String url();

    /** One line for each row, with a bar between its columns. */
    abstract List<String> query(String sql) throws IOException, InterruptedException;

    void execute(String sql) throws IOException, InterruptedException {
        query(sql);
    }

    long number(String sql) throws IOException, InterruptedException {
        return Long.parseLong(query(sql).get(0));
    }

    /** Runs a query that may wait a minute for its locks. */
    abstract List<String> awaitLocks(String query) throws IOException, InterruptedException;

    /** Returns whether there was one. */
    abstract boolean endSessions(Sessions which) throws IOException, InterruptedException;

    /** Ends the server as a crash does, and starts it again. */
    void restart() throws IOException, InterruptedException {
        restartAfter(Duration.ZERO);
    }

    abstract void restartAfter(Duration outage) throws IOException, InterruptedException;

    /** The rows of all tables. Sequences are left out, so they never go back. */
    abstract String backUp() throws IOException, InterruptedException;

    /** Takes all tables back in one transaction, and ends no session. It outlasts deadlocks, which others may lose. */
    abstract void restore(String backup) throws IOException, InterruptedException;

    abstract void drop() throws IOException, InterruptedException;

    @Override
    public void close() throws IOException {
        try {
            drop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
