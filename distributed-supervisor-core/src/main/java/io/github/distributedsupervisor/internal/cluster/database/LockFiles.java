package io.github.distributedsupervisor.internal.cluster.database;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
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

    /** The plus is that of {@link GroupSetup#WITH_SHORT_LEASE}. */
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}\\+?\\.lock");

    private static final Duration KEPT = Duration.ofDays(35);

    /**
     * The files that this process has locked, by their real paths. They are never opened a second time, because closing any channel
     * of a file can free all locks that the process has on it.
     */
    private static final Map<Path, FileChannel> LOCKED = new ConcurrentHashMap<>();

    /**
     * Begins a system property for each of those files, so that a copy of this class in another class loader knows them.
     * The starter would report one with its own prefix as unknown.
     */
    private static final String HELD = "io.github.distributedsupervisor.locked.";

    private final Path directory;
    private volatile @Nullable Path own;
    private String written = "";

    public LockFiles(Path directory) {
        this.directory = directory;
    }

    /** Creates the default folder. Others must not own it: with a file of theirs, a living node could count as dead. */
    public static Path folderOfThisUserIn(Path temporary) throws IOException {
        String user = System.getProperty("user.name", "unknown").replaceAll("[^A-Za-z0-9._-]", "_");
        Path folder = temporary.resolve("distributed-supervisor-" + user).toAbsolutePath();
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
                    || (posix && !Files.getOwner(probe).equals(Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS)))) {
                throw new IOException(folder + " is a link, or belongs to another user");
            }
        } finally {
            Files.delete(probe);
        }
        return folder;
    }

    private static String nameOf(String node) {
        return node.substring(0, Math.max(0, node.indexOf('@'))) + ".lock";
    }

    @Override
    public void begin(String self) {
        try {
            lock(self);
        } catch (IOException | RuntimeException e) {
            remove();
            LOG.warn(
                    "cannot lock a file in {}: {}. After a crash of all nodes, the next one waits for the outage"
                            + " tolerance. Set cluster.lock-directory to a local folder that this process can write",
                    directory,
                    e.toString());
        }
    }

    /** Creates and locks the file of this node. After a failure, call {@link #remove}. */
    public void lock(String self) throws IOException {
        Files.createDirectories(directory);
        Path file = directory.toRealPath().resolve(nameOf(self));
        FileChannel channel;
        synchronized (LOCKED) {
            if (Files.exists(file)) {
                throw new FileAlreadyExistsException(file.toString());
            }
            System.setProperty(HELD + file, "true");
            channel = FileChannel.open(file, CREATE_NEW, WRITE);
            own = file;
            LOCKED.put(file, channel);
        }
        channel.lock();
        deleteOldFiles();
    }

    /** Replaces the text in the file of this node. A death while it changes, or a failure, leaves it empty or removes it. */
    public void write(String note) throws IOException {
        FileChannel channel = own == null ? null : LOCKED.get(own);
        if (channel == null) {
            return;
        }
        try {
            ByteBuffer bytes = StandardCharsets.US_ASCII.encode(note);
            if (!note.equals(written)) {
                channel.truncate(0);
            }
            written = note;
            channel.write(bytes, 0);
            if (bytes.hasRemaining()) {
                throw new IOException("only a part was written");
            }
        } catch (IOException e) {
            if (!isEmptied(channel)) {
                remove();
            }
            throw e;
        }
    }

    private static boolean isEmptied(FileChannel channel) {
        try {
            return channel.truncate(0).size() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Deletes the file of this node before it frees the lock, because a free file would say that this node is dead. */
    public void remove() {
        try {
            if (own != null) {
                Files.deleteIfExists(own);
                end(true);
            }
        } catch (IOException e) {
            LOG.debug("cannot delete {}", own, e);
        }
        own = null;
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

    public boolean exists(String node) {
        return directory.resolve(nameOf(node)).toFile().exists();
    }

    /** The text in the file of a dead node; null while the file is locked. */
    public @Nullable String noteIfDead(String node) throws IOException {
        Path file = directory.toRealPath().resolve(nameOf(node));
        synchronized (LOCKED) {
            return !LOCKED.containsKey(file) && canLock(file) ? Files.readString(file) : null;
        }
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
        if (!Files.exists(file)) { // first, because the property is set before the file exists
            throw new NoSuchFileException(file.toString());
        }
        if (System.getProperty(HELD + file) != null) {
            return false;
        }
        FileChannel channel = FileChannel.open(file, READ, LinkOption.NOFOLLOW_LINKS);
        try {
            // shared, so that another process that looks at the same moment does not take this lock for the owner's
            return channel.tryLock(0, Long.MAX_VALUE, true) != null;
        } catch (OverlappingFileLockException e) {
            LOCKED.put(file, channel); // other code in this process has a lock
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
            System.clearProperty(HELD + file);
        }
    }
}
