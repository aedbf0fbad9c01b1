package io.github.distributedsupervisor.multijvm.faults;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.springframework.util.FileSystemUtils;

/** A PostgreSQL with a synchronous replica, in the network namespace of the {@link FaultDatabase}. */
final class ReplicatedDatabase implements AutoCloseable {

    static final String URL = "jdbc:postgresql://%1$s:5433,%1$s:5434/postgres?user=postgres&targetServerType=primary"
            .formatted(FaultNetwork.DATABASE_ADDRESS);

    private final Path folder;
    private final Thread hook = new Thread(this::stop);

    ReplicatedDatabase() throws IOException, InterruptedException {
        folder = Files.createTempDirectory("replicated");
        Runtime.getRuntime().addShutdownHook(hook);
        FaultNetwork.run("chown postgres " + folder, "");
        run("""
                initdb -D primary -A trust -E UTF8 --no-locale --no-sync
                echo 'host all all samenet trust' >> primary/pg_hba.conf
                start primary '-p 5433 -c synchronous_standby_names=walreceiver'
                pg_basebackup -h 127.0.0.1 -p 5433 -D replica -R -c fast --no-sync
                start replica '-p 5434'
                """);
    }

    /** Commits then wait, and only the primary has them. */
    void stopReplica() throws IOException, InterruptedException {
        run("pg_ctl -D replica -m immediate -w stop");
    }

    /** Lets the waiting commits succeed with a warning, so that others can read what the promotion will lose. */
    void cancelWaitingCommits() throws IOException, InterruptedException {
        run(
                "psql -X -h 127.0.0.1 -p 5433 -c \"select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'\"");
    }

    void losePrimaryAndPromote() throws IOException, InterruptedException {
        run("pg_ctl -D primary -m immediate -w stop; start replica '-p 5434'; pg_ctl -D replica -w promote");
    }

    /** The column {@code nodes} of the promoted replica. */
    String list() throws IOException, InterruptedException {
        return run(
                "psql -XAt -h 127.0.0.1 -p 5434 -c \"select nodes from supervisor_group where cluster_name not like '~%'\"");
    }

    /** Asks the server that is the primary now. */
    List<String> query(String sql) throws IOException, InterruptedException {
        return run("psql -XAt -v ON_ERROR_STOP=1 'host=127.0.0.1,127.0.0.1 port=5433,5434 target_session_attrs=read-write' <<'END'\n"
                        + sql + "\nEND")
                .lines()
                .toList();
    }

    private String run(String script) throws IOException, InterruptedException {
        return FaultPostgres.run("""
                cd %s
                start() { pg_ctl -D $1 -l $1.log -w start -o "-h 0.0.0.0 -k $PWD $2"; }
                %s
                """.formatted(folder, script));
    }

    private void stop() {
        try {
            run("for each in replica primary; do pg_ctl -D $each -m immediate -w stop || true; done");
            FileSystemUtils.deleteRecursively(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        stop();
        Runtime.getRuntime().removeShutdownHook(hook);
    }
}
