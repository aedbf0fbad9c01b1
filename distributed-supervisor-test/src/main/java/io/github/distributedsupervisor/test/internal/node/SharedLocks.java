package io.github.distributedsupervisor.test.internal.node;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** The temporary folder of the lock files that the nodes of a cluster without a database share. */
public final class SharedLocks implements AutoCloseable {

    private final Path folder;

    /** Creates the folder. */
    public SharedLocks() {
        try {
            folder = Files.createTempDirectory("supervisor-locks");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The folder. */
    public Path folder() {
        return folder;
    }

    /** Leaves a file behind if the system cannot delete it while it is locked. */
    @Override
    public void close() {
        for (File file : Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0])) {
            var unused = file.delete();
        }
        var unused = folder.toFile().delete();
    }
}
