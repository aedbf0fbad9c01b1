package io.github.distributedsupervisor.multijvm.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** An empty database in the PostgreSQL that {@code .ci/postgresql --namespace} runs in a network namespace. */
final class FaultPostgres extends FaultDatabase {

    static final String NAMESPACE = System.getProperty("postgresql.namespace", "");

    FaultPostgres() throws IOException, InterruptedException {
        execute("postgres", "create database " + NAME);
    }

    @Override
    String url() {
        return "jdbc:postgresql://" + FaultNetwork.DATABASE_ADDRESS + "/" + NAME + "?user=postgres";
    }

    @Override
    List<String> query(String sql) throws IOException, InterruptedException {
        return execute(NAME, sql).lines().toList();
    }

    @Override
    List<String> awaitLocks(String query) throws IOException, InterruptedException {
        return query("set lock_timeout = '60s'; " + query);
    }

    @Override
    boolean endSessions(Sessions which) throws IOException, InterruptedException {
        return query(
                        "select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()"
                                + (which == Sessions.ALL ? "" : " and wait_event = 'PgSleep'"))
                .contains("t");
    }

    @Override
    void restartAfter(Duration outage) throws IOException, InterruptedException {
        run("""
                cd "$(psql -XAt -c 'show data_directory')/.."
                pg_ctl -D data -m immediate -w stop
                sleep %d
                pg_ctl -D data -l log -w restart
                """.formatted(outage.toSeconds()));
    }

    @Override
    String backUp() throws IOException, InterruptedException {
        return run("pg_dump --data-only --exclude-table-data='*_seq' " + NAME);
    }

    @Override
    void restore(String backup) throws IOException, InterruptedException {
        String tables =
                String.join(", ", query("select tablename from pg_tables where schemaname = 'public' order by 1"));
        // A session looks for a deadlock only once, so this one loses if it closes the circle after the others looked.
        execute("""
                \\set QUIET
                begin; set deadlock_timeout = '2s'; set statement_timeout = '2min';
                do $$ begin loop
                  begin truncate %s; exit; exception when deadlock_detected then null; end;
                end loop; end $$;
                %s
                commit;
                """.formatted(tables, backup));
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
    void drop() throws IOException, InterruptedException {
        execute("postgres", "drop database " + NAME + " with (force)");
    }
}
