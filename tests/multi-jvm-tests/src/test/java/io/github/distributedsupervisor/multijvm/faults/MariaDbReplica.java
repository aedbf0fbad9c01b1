package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.springframework.util.FileSystemUtils;

/** A second MariaDB that replicates the {@link FaultMysql}, in the same network namespace. */
final class MariaDbReplica implements AutoCloseable {

    private static final int PRIMARY_PORT = 3306;
    private static final int PORT = 3307;

    private final Path folder = Path.of(System.getProperty("mariadb.folder"), "replica");
    private final FaultMysql replica = new FaultMysql(folder);
    private final FaultMysql primary;
    private final NodeProcess server;

    MariaDbReplica(FaultMysql primary) throws IOException, InterruptedException {
        this.primary = primary;
        Path data = Files.createDirectories(folder.resolve("data"));
        FaultNetwork.run("chown mysql " + data, "");
        String options = " --no-defaults --user=mysql --datadir=" + data;
        FaultNetwork.run("mariadb-install-db" + options + " --auth-root-authentication-method=normal", "");
        String command = "ip netns exec " + System.getProperty(FaultMysql.PROPERTY) + " mariadbd" + options
                + " --server-id=2 --bind-address=0.0.0.0 --skip-name-resolve --log-bin=log --sync-binlog=1 --port="
                + PORT + " --socket=" + data.resolve("socket");
        server = NodeProcess.launch("mariadb-replica", List.of(command.split(" ", -1)), Path.of("target/faults"));
    }

    /** Copies the database, and begins to replicate it. */
    FaultDatabase start() throws IOException, InterruptedException {
        Shop.patiently("the replica")
                .ignoreExceptions()
                .until(() -> !replica.send("select 1").isEmpty());
        replica.send("create user shop; grant all on shop.* to shop;"
                + " change master to master_host = '127.0.0.1', master_user = 'root';\n" + primary.dumpForReplica()
                + "start slave;");
        return replica;
    }

    /** Makes the primary read-only, and leads new connections to the replica once that has every commit. */
    void promote(FaultNetwork network) throws IOException, InterruptedException {
        String position = primary.send("set global read_only = 1; select @@gtid_binlog_pos")
                .get(0);
        assertThat(replica.number("select master_gtid_wait('" + position + "', 15)"))
                .as("the wait for the last commit")
                .isZero();
        replica.send("stop slave; reset slave all");
        network.redirectNewDatabaseConnections(PRIMARY_PORT, PORT);
    }

    @Override
    public void close() throws IOException {
        server.kill();
        FileSystemUtils.deleteRecursively(folder);
        try {
            primary.send("set global read_only = 0");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
