package io.github.distributedsupervisor.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** A reverse proxy that serves a node below {@code /shop}. Files in its folder switch its faults on. */
final class Nginx implements AutoCloseable {

    private static final Path PROGRAM = Path.of("/usr/sbin/nginx");
    private static final String CONFIGURATION = """
            daemon off;
            master_process off;
            pid FOLDER/pid;
            events {}
            http {
              access_log off;
              client_body_temp_path FOLDER; proxy_temp_path FOLDER; fastcgi_temp_path FOLDER;
              uwsgi_temp_path FOLDER; scgi_temp_path FOLDER;
              server {
                listen 127.0.0.1:PORT;
                location ~ ^/shop(?<rest>/.*?(?<last>[^/]*))$ {
                  set $node 127.0.0.1:NODE;
                  if (-f FOLDER/all.fault) { set $node unix:FOLDER/nobody:; }
                  if (-f FOLDER/$last.fault) { set $node unix:FOLDER/nobody:; }
                  if (-f FOLDER/login.fault) { return 302 /login; }
                  proxy_set_header Host $http_host;
                  proxy_pass http://$node$rest$is_args$args;
                }
              }
            }
            """;

    private final Path folder;
    private final int port = Shops.freePort();
    private final Process process;

    /** Skips the test when nginx is not installed, or fails if {@code CI=true} is set. */
    Nginx(Path folder, int nodePort) throws IOException {
        if (!Files.isExecutable(PROGRAM)) {
            assertThat(System.getenv("CI")).as("no nginx").isNotEqualTo("true");
            Assumptions.abort("no nginx");
        }
        this.folder = folder;
        Path configuration = Files.writeString(
                folder.resolve("nginx.conf"),
                CONFIGURATION
                        .replace("PORT", Integer.toString(port))
                        .replace("NODE", Integer.toString(nodePort))
                        .replace("FOLDER", folder.toString()));
        process = new ProcessBuilder(PROGRAM.toString(), "-e", "stderr", "-c", configuration.toString())
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "nginx.log").toFile())
                .start();
        await().ignoreExceptions().untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
    }

    String address() {
        return "http://localhost:" + port + "/shop";
    }

    /** Begins a fault: {@code login}, or a node that cannot be reached, for {@code all} paths or for one last part. */
    void fail(String what) throws IOException {
        Files.createFile(folder.resolve(what + ".fault"));
    }

    void repair() throws IOException {
        try (DirectoryStream<Path> faults = Files.newDirectoryStream(folder, "*.fault")) {
            for (Path fault : faults) {
                Files.delete(fault);
            }
        }
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
