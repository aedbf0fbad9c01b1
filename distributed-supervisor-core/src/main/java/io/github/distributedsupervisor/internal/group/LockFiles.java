package io.github.distributedsupervisor.internal.group;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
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
import org.slf4j.LoggerFactory;

/**
 * Each node locks a file that is named after its id, and the operating system frees the lock when the process ends. So
 * a node is dead when its file exists and can be locked. For one thread.
 */
public final class LockFiles implements Successors {

    private static final Logger LOG = LoggerFactory.getLogger(LockFiles.class);
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}\\.lock");
    private static final Duration KEPT = Duration.ofDays(7);

    /**
     * The files that this process has locked, by name. They are never opened a second time, because closing any channel
     * of a file can free all locks that the process has on it.
     */
    private static final Map<String, FileChannel> LOCKED = new ConcurrentHashMap<>();

    private final Path directory;
    private @Nullable String own;

    public LockFiles(Path directory) {
        this.directory = directory;
    }

    private static String nameOf(String node) {
        return node.substring(0, Math.max(0, node.indexOf('@'))) + ".lock";
    }

    @Override
    public void begin(String self) {
        String name = nameOf(self);
        own = name;
        try {
            Files.createDirectories(directory);
            FileChannel channel = FileChannel.open(directory.resolve(name), CREATE_NEW, WRITE);
            LOCKED.put(name, channel);
            channel.lock();
        } catch (IOException | RuntimeException e) {
            end(false);
            LOG.warn(
                    "cannot lock a file in {}: {}. After a crash of all nodes, the next one waits for the outage"
                            + " tolerance. Set cluster.lock-directory to a local folder that this process can write",
                    directory,
                    e.toString());
            return;
        }
        deleteOldFiles();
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
                return !LOCKED.containsKey(name) && canLock(name);
            } catch (NoSuchFileException e) {
                return false; // a node of another machine
            } catch (IOException e) {
                LOG.debug("cannot lock {} in {}", name, directory, e);
                return false;
            }
        }
    }

    private boolean canLock(String name) throws IOException {
        FileChannel channel = FileChannel.open(directory.resolve(name), WRITE, LinkOption.NOFOLLOW_LINKS);
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            LOCKED.put(name, channel); // a copy of this class in another class loader has the lock
            return false;
        } finally {
            if (!LOCKED.containsKey(name)) {
                channel.close();
            }
        }
    }

    @Override
    public void end(boolean listed) {
        String name = own;
        if (name == null) {
            return;
        }
        synchronized (LOCKED) {
            try (FileChannel locked = LOCKED.remove(name)) {
                if (locked != null && !listed) {
                    Files.deleteIfExists(directory.resolve(name));
                }
            } catch (IOException e) {
                LOG.debug("cannot delete {} in {}", name, directory, e);
            }
        }
    }
}
