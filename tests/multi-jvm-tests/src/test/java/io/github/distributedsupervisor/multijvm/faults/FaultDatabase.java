package io.github.distributedsupervisor.multijvm.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** An empty database in the PostgreSQL that {@code .ci/postgresql --namespace} runs in a network namespace. */
final class FaultDatabase implements AutoCloseable {

    static final String NAMESPACE = System.getProperty("postgresql.namespace", "");
    static final String NAME = "shop";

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

    /** Ends the server as a crash does, and starts it again. */
    void restart() throws IOException, InterruptedException {
        restartAfter(Duration.ZERO);
    }

    void restartAfter(Duration outage) throws IOException, InterruptedException {
        run("""
                cd "$(psql -XAt -c 'show data_directory')/.."
                pg_ctl -D data -m immediate -w stop
                sleep %d
                pg_ctl -D data -l log -w restart
                """.formatted(outage.toSeconds()));
    }

    /** The rows of all tables. Sequences are left out, so they never go back. */
    String backUp() throws IOException, InterruptedException {
        return run("pg_dump --data-only --exclude-table-data='*_seq' " + NAME);
    }

    /** Takes all tables back in one transaction, and ends no session. In a deadlock, the other side loses. */
    void restore(String backup) throws IOException, InterruptedException {
        String tables =
                String.join(", ", query("select tablename from pg_tables where schemaname = 'public' order by 1"));
        execute("\\set QUIET\nbegin; set deadlock_timeout = '1min'; truncate " + tables + ";\n" + backup + "commit;");
    }

    /** Runs a script in the namespace, as the owner of the server and with its programs. */
    static String run(String script) throws IOException, InterruptedException {
        return FaultNetwork.run(
                "ip netns exec " + NAMESPACE + " setpriv --reuid postgres --regid postgres --init-groups sh -e",
                """
                cd /
                PATH=$PATH:/usr/sbin:$(ls -d /usr/lib/postgresql/*/bin | sort -V | tail -1)
                export PGHOST=127.0.0.1 PGUSER=postgres
                """ + script);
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
