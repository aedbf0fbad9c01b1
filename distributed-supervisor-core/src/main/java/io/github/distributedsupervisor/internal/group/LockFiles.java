package io.github.distributedsupervisor.internal.group;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Each node locks a file that is named after its id, and the operating system frees the lock when the process ends. So
 * a node is dead when its file exists and can be locked. The file stays after a normal stop too, because a backup
 * of the database may list the node. For one thread.
 */
public final class LockFiles implements Successors {

    private static final Logger LOG = LogText.logger(LockFiles.class);
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}\\.lock");
    private static final Duration KEPT = Duration.ofDays(35);

    /**
     * The files that this process has locked, by their real paths. They are never opened a second time, because closing any channel
     * of a file can free all locks that the process has on it.
     */
    private static final Map<Path, FileChannel> LOCKED = new ConcurrentHashMap<>();

    private final Path directory;
    private @Nullable Path own;

    public LockFiles(Path directory) {
        this.directory = directory;
    }

    private static String nameOf(String node) {
        return node.substring(0, Math.max(0, node.indexOf('@'))) + ".lock";
    }

    @Override
    public void begin(String self) {
        try {
            Files.createDirectories(directory);
            Path file = directory.toRealPath().resolve(nameOf(self));
            own = file;
            FileChannel channel = FileChannel.open(file, CREATE_NEW, WRITE);
            LOCKED.put(file, channel);
            channel.lock();
        } catch (IOException | RuntimeException e) {
            end(true);
            deleteOwnFile();
            LOG.warn(
                    "cannot lock a file in {}: {}. After a crash of all nodes, the next one waits for the outage"
                            + " tolerance. Set cluster.lock-directory to a local folder that this process can write",
                    directory,
                    e.toString());
            return;
        }
        deleteOldFiles();
    }

    /** A file without a lock would say that this node is dead. */
    private void deleteOwnFile() {
        try {
            if (own != null) {
                Files.deleteIfExists(own);
            }
        } catch (IOException e) {
            LOG.debug("cannot delete {}", own, e);
        }
    }

    private void deleteOldFiles() {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                if (Files.getLastModifiedTime(file)
                                .toInstant()
                                .isBefore(Instant.now().minus(KEPT))
                        && isFree(file.getFileName().toString())) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("cannot delete the old lock files in {}", directory, e);
        }
    }

    @Override
    public boolean isDead(String node) {
        return isFree(nameOf(node));
    }

    private boolean isFree(String name) {
        if (!NAME.matcher(name).matches()) {
            return false;
        }
        synchronized (LOCKED) {
            try {
                Path file = directory.toRealPath().resolve(name);
                return !LOCKED.containsKey(file) && canLock(file);
            } catch (NoSuchFileException e) {
                return false; // a node of another machine
            } catch (IOException e) {
                LOG.debug("cannot lock {} in {}", name, directory, e);
                return false;
            }
        }
    }

    private static boolean canLock(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, WRITE, LinkOption.NOFOLLOW_LINKS);
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            LOCKED.put(file, channel); // a copy of this class in another class loader has the lock
            return false;
        } finally {
            if (!LOCKED.containsKey(file)) {
                channel.close();
            }
        }
    }

    @Override
    public boolean hasLeft(String node) {
        return isDead(node) && directory.resolve(nameOf(node)).toFile().length() > 0;
    }

    @Override
    public void end(boolean listed) {
        Path file = own;
        if (file == null) {
            return;
        }
        synchronized (LOCKED) {
            try (FileChannel locked = LOCKED.remove(file)) {
                if (locked != null && !listed) {
                    locked.write(StandardCharsets.US_ASCII.encode("left"));
                }
            } catch (IOException e) {
                LOG.debug("cannot release {}", file, e);
            }
        }
    }
}
