package io.github.distributedsupervisor.boot.internal.jdbc.checks;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps a second process from running an application whose database is in the memory of the first. Each would have its
 * own database, and run all jobs. An application locks one byte of a file that all applications share, so no file is
 * left behind for each of them. The operating system frees the lock when the process ends. Several contexts of one
 * process share the lock, because they can share the database.
 */
public final class OnlyProcess implements AutoCloseable {

    private static final Logger LOGGER = LogText.logger(OnlyProcess.class);

    private static final String FILE = "databases-in-memory";

    /** They stay open, because closing any channel of a file can free all locks that the process has on it. */
    private static final Map<Path, FileChannel> CHANNELS = new HashMap<>();

    private static final Map<Place, Held> HELD = new HashMap<>();

    private record Place(Path file, long position) {}

    private record Held(FileLock lock, int contexts) {}

    private @Nullable Place place;

    /**
     * Claims an application for this process, until this object is closed.
     *
     * @param application a text that is the same in all its processes
     * @throws InvalidSupervisorSetupException if another process has claimed it
     */
    public void claim(Path folder, String application) {
        long position = UUID.nameUUIDFromBytes(application.getBytes(StandardCharsets.UTF_8))
                        .getMostSignificantBits()
                >>> 2;
        synchronized (HELD) {
            try {
                Place wanted = new Place(folder.toRealPath().resolve(FILE), position);
                Held held = HELD.get(wanted);
                HELD.put(wanted, held == null ? new Held(lock(wanted), 1) : new Held(held.lock(), held.contexts() + 1));
                place = wanted;
            } catch (OverlappingFileLockException e) {
                LOGGER.debug("A copy of this class in another class loader of this process has the lock", e);
            } catch (IOException e) {
                throw new InvalidSupervisorSetupException(
                        "H2 in memory serves one process, and this one cannot lock a file in " + folder
                                + " to see whether it is the only one: " + e,
                        "Set distributed-supervisor.cluster.lock-directory to a writable folder on a local disk.",
                        e);
            }
        }
    }

    private static FileLock lock(Place place) throws IOException {
        FileChannel channel = CHANNELS.get(place.file());
        if (channel == null) {
            channel = FileChannel.open(place.file(), CREATE, WRITE, LinkOption.NOFOLLOW_LINKS);
            CHANNELS.put(place.file(), channel);
        }
        FileLock lock = channel.tryLock(place.position(), 1, false);
        if (lock == null) {
            throw new InvalidSupervisorSetupException(
                    "Another process on this machine runs this application with H2 in memory. This one would have a"
                            + " database of its own, and run all children and jobs a second time.",
                    "Stop the other process, or let both use one database, such as"
                            + " spring.datasource.url=jdbc:h2:file:./children;AUTO_SERVER=TRUE. If they are meant to be"
                            + " independent, give this one another distributed-supervisor.cluster.name.");
        }
        return lock;
    }

    @Override
    public void close() {
        synchronized (HELD) {
            Place own = place;
            place = null;
            Held held = own == null ? null : HELD.remove(own);
            if (held == null) {
                return;
            }
            if (held.contexts() > 1) {
                HELD.put(own, new Held(held.lock(), held.contexts() - 1));
                return;
            }
            try {
                held.lock().release();
            } catch (IOException e) {
                LOGGER.debug("Cannot release the lock; it ends with the process", e);
            }
        }
    }
}
