package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Prepares the folder in which nodes lock the files that tell their successors that they have died. */
public final class LockDirectory {

    private static final Logger LOGGER = LogText.logger(LockDirectory.class);
    private static final String PROPERTY = "distributed-supervisor.cluster.lock-directory";

    private LockDirectory() {}

    /** Returns null when no folder is configured and the default cannot be used. */
    public static @Nullable Path prepare(@Nullable String configured) {
        if (configured == null) {
            return ofThisUserIn(Path.of(System.getProperty("java.io.tmpdir")));
        }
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

    /** Others must not own it: with a file of theirs, a node that is only cut off would count as dead. */
    public static @Nullable Path ofThisUserIn(Path temporary) {
        String user = System.getProperty("user.name", "unknown").replaceAll("[^A-Za-z0-9._-]", "_");
        Path folder = temporary.resolve("distributed-supervisor-" + user).toAbsolutePath();
        try {
            boolean posix = folder.getFileSystem().supportedFileAttributeViews().contains("posix");
            if (posix) {
                Files.createDirectories(
                        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            } else {
                Files.createDirectories(folder);
            }
            Path probe = Files.createTempFile(folder, "probe", null);
            try {
                if (Files.isSymbolicLink(folder)
                        || (posix
                                && !Files.getOwner(probe).equals(Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS)))) {
                    throw new IOException("it is a link, or belongs to another user");
                }
            } finally {
                Files.delete(probe);
            }
            return folder;
        } catch (IOException e) {
            LOGGER.warn(
                    "The folder {} cannot be used for lock files: {}. After a crash of the last active node, this one"
                            + " waits for the whole outage-tolerance. Set {} to a writable folder on a local disk.",
                    folder,
                    e.toString(),
                    PROPERTY);
            return null;
        }
    }
}
