package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.PgBouncerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A PgBouncer in transaction mode before the {@link FaultDatabase}, in its network namespace. */
final class FaultPooler implements AutoCloseable {

    private static final int PORT = 6432;
    private static final int CONNECTIONS = 16;

    static final String URL = "jdbc:postgresql://%s:%d/%s?user=postgres&prepareThreshold=0"
            .formatted(FaultNetwork.DATABASE_ADDRESS, PORT, FaultDatabase.NAME);

    private final Path folder = Path.of(FaultPostgres.run("mktemp -d").strip());
    private final Thread hook = new Thread(this::stop);

    FaultPooler() throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(hook);
        Files.writeString(
                folder.resolve("pgbouncer.ini"),
                PgBouncerSettings.of(
                        FaultDatabase.NAME,
                        "user=postgres port=5432",
                        FaultNetwork.DATABASE_ADDRESS,
                        PORT,
                        CONNECTIONS));
        FaultPostgres.run("cd " + folder + "; pgbouncer -d -q pgbouncer.ini");
    }

    private void stop() {
        try {
            FaultPostgres.run("kill -9 $(cat %1$s/pgbouncer.pid) || true; rm -r %1$s".formatted(folder));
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
