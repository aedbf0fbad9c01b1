package io.github.distributedsupervisor.boot.internal.jdbc.members;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.cluster.database.LockFiles;
import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Prepares the folder in which nodes lock the files that tell the others that they have died. */
public final class LockDirectory {

    private static final Logger LOGGER = LogText.logger(LockDirectory.class);
    private static final String PROPERTY = "distributed-supervisor.cluster.lock-directory";

    private LockDirectory() {}

    /** Returns null when no folder is configured and the default cannot be used. */
    public static @Nullable Path prepare(@Nullable String configured) {
        return configured == null
                ? ofThisUserIn(Path.of(System.getProperty("java.io.tmpdir")))
                : configured(configured);
    }

    /** Creates the folder that the property names, and fails if it is not writable. */
    public static Path configured(String configured) {
        try {
            Path folder = Files.createDirectories(Path.of(configured).toAbsolutePath());
            Files.delete(Files.createTempFile(folder, "probe", null));
            return folder;
        } catch (IOException | InvalidPathException e) {
            throw new InvalidSupervisorSetupException(
                    PROPERTY + " is '" + configured + "', but no file can be created there: " + e,
                    "Name a writable folder on a local disk, such as an emptyDir in Kubernetes.",
                    e);
        }
    }

    /** Null when the default folder cannot be used. */
    public static @Nullable Path ofThisUserIn(Path temporary) {
        try {
            return LockFiles.folderOfThisUserIn(temporary);
        } catch (IOException e) {
            LOGGER.warn(
                    "The folder in {} cannot be used for lock files: {}. After a crash of the last active node, this one"
                            + " waits for the whole outage-tolerance. Set {} to a writable folder on a local disk.",
                    temporary,
                    e.toString(),
                    PROPERTY);
            return null;
        }
    }
}
