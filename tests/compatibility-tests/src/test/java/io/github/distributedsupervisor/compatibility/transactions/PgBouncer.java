package io.github.distributedsupervisor.compatibility.transactions;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A PgBouncer in transaction mode before the database of a shop. */
final class PgBouncer implements AutoCloseable {

    final String url;
    private final Process process;

    PgBouncer(Shop shop) throws IOException {
        int port = Shop.freePort();
        url = "jdbc:postgresql://127.0.0.1:" + port + "/" + shop.database + "?prepareThreshold=0";
        Path settings = Files.writeString(Path.of("target", shop.database + ".ini"), """
                [databases]
                %s = host=%s port=%d user=postgres
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = transaction
                default_pool_size = 8
                server_round_robin = 1
                ignore_startup_parameters = extra_float_digits
                """.formatted(
                        shop.database, shop.server.getHost(), shop.server.getPort(), port));
        // Debian keeps it out of the PATH of other users, and it refuses to run as root
        List<String> command = new ArrayList<>(
                List.of(Files.exists(Path.of("/usr/sbin/pgbouncer")) ? "/usr/sbin/pgbouncer" : "pgbouncer"));
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("-u", "postgres"));
        }
        command.add(settings.toString());
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", shop.database + ".log").toFile())
                .start();
        JdbcTemplate pooled = new JdbcTemplate(new DriverManagerDataSource(url, "postgres", ""));
        await().atMost(Shop.PATIENCE).ignoreExceptions().untilAsserted(() -> pooled.execute("select 1"));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
