package io.github.distributedsupervisor.boot.internal.pool;

import io.github.distributedsupervisor.boot.internal.store.DriverSession;
import io.github.distributedsupervisor.boot.internal.store.Sessions.Listing;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** A turn or an attempt of a listener, with its places and the sessions of its transactions. */
final class WatchedWork {

    private static final Logger LOGGER = LogText.logger(WatchedWork.class);
    private static final List<String> DRIVERS = List.of("org.postgresql.", "org.mariadb.jdbc.", "com.mysql.");

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** A thread that has used this much processor time between two checks has got answers. */
    private static final long PROGRESS_NANOS = 200_000;

    /** How many connections the store had lost when it began. */
    final long earlierLosses;

    final Map<Object, DriverSession> sessionsByTransaction = new ConcurrentHashMap<>();
    private final Thread thread = Thread.currentThread();

    // guarded by this object
    private final List<Runnable> releases = new ArrayList<>();

    // used on the thread of the watch only
    final Silence silence = new Silence();
    private int checksInDriver;
    private long cpuNanos = -1;
    private @Nullable Long lossNanos;

    WatchedWork(long earlierLosses) {
        this.earlierLosses = earlierLosses;
    }

    synchronized void add(Runnable release) {
        releases.add(release);
    }

    synchronized void remove(Runnable release) {
        releases.remove(release);
    }

    /** Returns whether its thread waits in a JDBC driver, and did at the last check too. */
    boolean staysInDriver() {
        boolean inDriver = !hasProgressed()
                && Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> DRIVERS.stream().anyMatch(frame.getClassName()::startsWith));
        checksInDriver = inDriver ? checksInDriver + 1 : 0;
        if (!inDriver) {
            silence.answered();
        }
        return checksInDriver > 1;
    }

    /** A loop of short statements is nearly always in the driver too. Always false for a virtual thread. */
    private boolean hasProgressed() {
        long before = cpuNanos;
        cpuNanos = THREADS.isThreadCpuTimeSupported() ? THREADS.getThreadCpuTime(thread.getId()) : -1;
        return before >= 0 && cpuNanos - before > PROGRESS_NANOS;
    }

    List<DriverSession> sessions() {
        return List.copyOf(sessionsByTransaction.values());
    }

    /** Ends its lost connections, or frees its places. The sessions must be older than the listing. */
    void compare(List<DriverSession> sessions, Listing server) {
        long now = System.nanoTime();
        long loss = lossNanos == null ? now : lossNanos;
        lossNanos = loss;
        silence.waits(sessions, server, TimeUnit.NANOSECONDS.toSeconds(now - loss));
        if (silence.isSuspect()) {
            sessions.stream().filter(server::lacks).forEach(this::abort);
        }
        if (silence.hangs()) {
            freePlaces();
        }
    }

    private void abort(DriverSession session) {
        Connection connection = session.abortable();
        if (connection == null || !sessionsByTransaction.values().remove(session)) {
            return;
        }
        Thread closing = new Thread(null, () -> end(connection), "distributed-supervisor-abort", 0, false);
        closing.setDaemon(true); // TLS waits for a thread that is blocked while it sends
        closing.start();
    }

    private static void end(Connection connection) {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException | RuntimeException e) {
            LOGGER.debug("Cannot end a silent connection", e);
        }
    }

    private synchronized void freePlaces() {
        List<Runnable> all = List.copyOf(releases);
        releases.clear();
        all.forEach(Runnable::run);
    }
}
