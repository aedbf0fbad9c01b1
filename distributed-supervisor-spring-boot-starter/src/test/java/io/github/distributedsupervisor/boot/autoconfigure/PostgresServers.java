package io.github.distributedsupervisor.boot.autoconfigure;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.PgBouncerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.FileSystemUtils;

/** A PostgreSQL of one test on the loopback address, with a replica and a PgBouncer if it asks for them. */
public final class PostgresServers implements AutoCloseable {

    final int port = Shell.freePort();
    final int replicaPort = Shell.freePort();
    private final Path folder;
    private final Thread hook = new Thread(this::stop);

    public PostgresServers() {
        try {
            folder = Files.setPosixFilePermissions(
                    Files.createTempDirectory("postgresql"), PosixFilePermissions.fromString("rwxrwxrwx"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Runtime.getRuntime().addShutdownHook(hook);
        run("initdb -D primary -U postgres -A trust -E UTF8 --no-locale --no-sync");
        start("primary", port, "");
        admin("postgres").sql().execute("CREATE USER shop");
    }

    /** Debian keeps the programs out of the PATH, and they refuse to run as root. */
    void run(String command) {
        String script =
                "PATH=$PATH:/usr/sbin:$(ls -d /usr/lib/postgresql/*/bin | sort -V | tail -1); export PGHOST=127.0.0.1 PGUSER=postgres PGPORT="
                        + port + "; " + command;
        if (System.getProperty("user.name").equals("root")) {
            Shell.run(folder, "setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "sh", "-c", script);
        } else {
            Shell.run(folder, "sh", "-c", script);
        }
    }

    private void start(String server, int at, String options) {
        run("pg_ctl -D " + server + " -l " + server + ".log -w start -o '-h 127.0.0.1 -k " + folder + " -p " + at + " "
                + options + "'");
    }

    public void restart(String options) {
        run("pg_ctl -D primary -m fast -w stop");
        start("primary", port, options);
    }

    /** The URL of the first database, whose user is {@code postgres}. */
    public String url() {
        return admin("postgres").url();
    }

    TestDatabase admin(String name) {
        return new TestDatabase("jdbc:postgresql://127.0.0.1:" + port + "/" + name, "postgres", "");
    }

    /** An empty database, for a user without special rights. */
    TestDatabase create(String name) {
        admin("postgres").sql().execute("CREATE DATABASE " + name + " OWNER shop");
        return new TestDatabase(admin(name).url(), "shop", "");
    }

    void addSynchronousReplica() {
        run("pg_basebackup -D replica -R -c fast --no-sync");
        startReplica();
        JdbcTemplate sql = admin("postgres").sql();
        sql.execute("ALTER SYSTEM SET synchronous_standby_names = '*'");
        sql.execute("SELECT pg_reload_conf()");
        await().until(() -> sql.queryForList("SELECT sync_state FROM pg_stat_replication", String.class)
                .contains("sync"));
    }

    void startReplica() {
        start("replica", replicaPort, "");
    }

    /** Starts a PgBouncer in transaction mode, and returns the way through it. */
    TestDatabase pooled(String name, int connections) throws IOException {
        int at = Shell.freePort();
        Files.writeString(
                folder.resolve("pgbouncer.ini"),
                PgBouncerSettings.of(name, "user=shop port=" + port, "127.0.0.1", at, connections));
        run("pgbouncer -d -q pgbouncer.ini");
        TestDatabase database =
                new TestDatabase("jdbc:postgresql://127.0.0.1:" + at + "/" + name + "?prepareThreshold=0", "shop", "");
        await().ignoreExceptions().untilAsserted(() -> database.sql().execute("SELECT 1"));
        return database;
    }

    private void stop() {
        run(
                "kill -9 $(cat pgbouncer.pid); for each in replica primary; do pg_ctl -D $each -m immediate -w stop; done; true");
        FileSystemUtils.deleteRecursively(folder.toFile());
    }

    @Override
    public void close() {
        stop();
        Runtime.getRuntime().removeShutdownHook(hook);
    }
}
