package io.github.distributedsupervisor.boot.internal.discovery;

import io.github.distributedsupervisor.boot.internal.store.ListenerRows;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Warns once of each durable listener that a running node has and this process lacks. Any thread. */
public final class MissingListeners implements AutoCloseable {

    private static final Logger LOGGER = LogText.logger(MissingListeners.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final Supplier<ListenerRows> rows;
    private final Supplier<List<List<String>>> own;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();
    private final Thread poller = new Thread(this::poll, "distributed-supervisor-missing-listeners");
    private volatile boolean closed;

    /** Takes the current and former names of each listener of this process. */
    public MissingListeners(Supplier<ListenerRows> rows, Supplier<List<List<String>>> own) {
        this.rows = rows;
        this.own = own;
        poller.setDaemon(true);
    }

    /** Compares the listeners now. Returns false if the database has not answered. */
    boolean check() {
        List<String> names = own.get().stream().flatMap(List::stream).toList();
        try {
            rows.get().seenWithin(LiveMembers.RENEWED_WITHIN).stream()
                    .filter(listener -> Collections.disjoint(listener.names(), names))
                    .forEach(this::warn);
            return true;
        } catch (RuntimeException e) {
            LOGGER.debug("Cannot read the durable listeners of the nodes", e);
            return false;
        }
    }

    private void warn(ListenerRows.Listener listener) {
        String name = listener.names().get(0);
        if (reported.add(name)) {
            LOGGER.warn(
                    "This process lacks the durable listener '{}', which the node at {} has, so the events that it"
                            + " publishes are not saved for that listener. Unless a deployment adds or removes the"
                            + " listener, give each process its bean, without @Profile or another condition. A process"
                            + " with distributed-supervisor.role=client saves events but runs no listener.",
                    name,
                    listener.node());
        }
    }

    /** Checks now and then regularly. For a client, which does not notice new nodes until it joins. */
    public void watch() {
        check();
        poller.start();
    }

    private void poll() {
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        while (!closed) {
            check();
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(poller);
    }
}
