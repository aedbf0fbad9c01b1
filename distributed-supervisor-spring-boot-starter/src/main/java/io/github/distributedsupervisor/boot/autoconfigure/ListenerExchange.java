package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.DaemonThread;
import io.github.distributedsupervisor.boot.internal.jdbc.members.ListenerClasses;
import io.github.distributedsupervisor.boot.internal.listeners.DurableListeners;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** Tells the cluster which durable listeners this node runs, and lets this process save events for those of other nodes. */
final class ListenerExchange implements SmartInitializingSingleton, AutoCloseable {

    private static final Logger LOGGER = LogText.logger(ListenerExchange.class);
    private static final Duration READ_INTERVAL = Duration.ofSeconds(1);
    private static final Duration READ_BY_ALL = READ_INTERVAL.plusMillis(200);
    private static final Duration RENEW_INTERVAL = Duration.ofHours(1);

    private final Thread thread = DaemonThread.create("distributed-supervisor-listener-classes", this::keep);
    private volatile boolean closed;

    // guarded by this object
    private @Nullable Parts parts;
    private boolean hasExchanged;
    private long renewNanos = System.nanoTime();
    private long knownNanos = System.nanoTime();

    private record Parts(ListenerClasses table, DurableListeners listeners, List<String> hosted) {}

    /**
     * Called when the tables exist.
     *
     * @param hosts false for a client, which has the beans but runs no listener
     */
    synchronized void begin(ListenerClasses table, DurableListeners listeners, boolean hosts) {
        List<String> hosted = listeners.all().stream()
                .map(listener -> listener.beanClass().getName())
                .filter(name -> hosts && ListenerClasses.fits(name))
                .distinct()
                .toList();
        parts = new Parts(table, listeners, hosted);
        tryExchange();
        thread.start();
    }

    /** Once a node with a new listener has started, each running process must save events for it. */
    @Override
    public void afterSingletonsInstantiated() {
        long end = firstExchange();
        while (end - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    /** Fails the start, if the database has not answered so far. Returns when the others will know this node's listeners. */
    private synchronized long firstExchange() {
        if (!hasExchanged) {
            exchange();
        }
        return knownNanos;
    }

    private void keep() {
        LockSupport.parkNanos(READ_INTERVAL.toNanos());
        while (!closed) {
            tryExchange();
            LockSupport.parkNanos(READ_INTERVAL.toNanos());
        }
    }

    private void tryExchange() {
        try {
            exchange();
        } catch (RuntimeException e) {
            LOGGER.debug("Cannot exchange the classes of durable listeners with the database", e);
        }
    }

    private synchronized void exchange() {
        if (parts == null) {
            return;
        }
        List<String> known = parts.table().read();
        parts.listeners().learn(known);
        boolean isNews = !known.containsAll(parts.hosted());
        if (!parts.hosted().isEmpty() && (isNews || System.nanoTime() - renewNanos >= 0)) {
            parts.table().renew(parts.hosted());
            renewNanos = System.nanoTime() + RENEW_INTERVAL.toNanos();
        }
        if (isNews) {
            knownNanos = System.nanoTime() + READ_BY_ALL.toNanos();
        }
        hasExchanged = true;
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
