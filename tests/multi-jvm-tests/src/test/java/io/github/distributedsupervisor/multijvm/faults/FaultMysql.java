package io.github.distributedsupervisor.multijvm.faults;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** An empty database in the MariaDB or MySQL that {@code .ci/mariadb --namespace} runs in a network namespace. */
final class FaultMysql extends FaultDatabase {

    static final String PROPERTY = "mariadb.namespace";

    /** The checks are written in standard SQL, must lock no gaps, and need indexes on their subqueries. */
    private static final String SESSION = "use " + NAME
            + "; set sql_mode = concat(@@sql_mode, ',PIPES_AS_CONCAT'), optimizer_switch = 'derived_merge=off';"
            + " set session transaction isolation level read committed;\n";

    private final String product = System.getProperty("mariadb.product");
    private final Path folder;
    private final String login;

    FaultMysql() throws IOException, InterruptedException {
        this(Path.of(System.getProperty("mariadb.folder")));
        send("create database " + NAME);
    }

    /** Uses the server in this folder, and creates no database. */
    FaultMysql(Path folder) {
        this.folder = folder;
        this.login = " --no-defaults -uroot -S " + folder.resolve("data/socket") + " ";
    }

    /** Without TLS, like the other servers. */
    @Override
    String url() {
        return "jdbc:" + product + "://" + FaultNetwork.DATABASE_ADDRESS + "/" + NAME + "?user=shop&sslMode=DISABLED";
    }

    List<String> send(String sql) throws IOException, InterruptedException {
        return FaultNetwork.run(product + login + "-BN", sql)
                .replace('\t', '|')
                .lines()
                .toList();
    }

    @Override
    List<String> query(String sql) throws IOException, InterruptedException {
        return send(SESSION + sql);
    }

    @Override
    List<String> awaitLocks(String query) throws IOException, InterruptedException {
        return query("set innodb_lock_wait_timeout = 60; " + query);
    }

    @Override
    boolean endSessions(Sessions which) throws IOException, InterruptedException {
        List<String> kills =
                send("select concat('kill ', id, ';') from information_schema.processlist where user = 'shop'"
                        + (which == Sessions.ALL ? "" : " and state = 'User sleep'"));
        String errors = FaultNetwork.run(
                product + login + "--force", String.join("\n", kills) + "do 1;"); // some may have ended
        return errors.lines().filter(line -> line.startsWith("ERROR")).count() < kills.size();
    }

    @Override
    void restartAfter(Duration outage) throws IOException, InterruptedException {
        Path flag = Files.createFile(folder.resolve("outage"));
        ProcessHandle server = ProcessHandle.of(Long.parseLong(
                        Files.readString(folder.resolve("data/pid")).strip()))
                .orElseThrow();
        server.destroyForcibly();
        server.onExit().join();
        Thread.sleep(outage.toMillis());
        Files.delete(flag);
        await("the server")
                .atMost(BookingClients.PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(() -> number("select 1") == 1);
    }

    @Override
    String backUp() throws IOException, InterruptedException {
        return FaultNetwork.run(
                (product.equals("mysql") ? "mysqldump" + login + "--set-gtid-purged=OFF " : "mariadb-dump" + login)
                        + "--single-transaction --no-create-info --compact --hex-blob " + NAME,
                "");
    }

    /** Dumps MariaDB's database with its position in the binary log. */
    String dumpForReplica() throws IOException, InterruptedException {
        return FaultNetwork.run(
                "mariadb-dump" + login + "--single-transaction --master-data --hex-blob --databases " + NAME, "");
    }

    @Override
    void restore(String backup) throws IOException, InterruptedException {
        List<String> tables = query("show tables");
        execute("set autocommit = 0; lock tables " + String.join(" write, ", tables) + " write; delete from "
                + String.join("; delete from ", tables) + ";\n" + backup + "commit; unlock tables;");
    }

    @Override
    void drop() throws IOException, InterruptedException {
        endSessions(Sessions.ALL);
        send("drop database " + NAME);
    }
}
