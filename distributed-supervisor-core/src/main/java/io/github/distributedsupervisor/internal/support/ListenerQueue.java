package io.github.distributedsupervisor.internal.support;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.SupervisorListener;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The events that one listener has not received yet. At most one task at a time delivers them, so they stay in order. A
 * pool with one thread that ends when idle would not guarantee this: it can start a new thread for the second event
 * while the first one is still in its queue.
 */
final class ListenerQueue {

    private static final Logger LOG = LogText.logger(ListenerQueue.class);

    /** The estimated size of an event without its failures and texts. */
    private static final int EVENT_BYTES = 320;

    private final SupervisorListener listener;
    private final String namePrefix;
    private final Executor executor;
    private final long mostBytes;
    private final LongAdder dropped;
    private final ArrayDeque<Waiting> events = new ArrayDeque<>();
    private long bytes;
    private boolean telling;
    private boolean closed;

    private record Waiting(Consumer<SupervisorListener> event, long bytes) {}

    /** @param capacity how many events without failures and texts may wait */
    ListenerQueue(SupervisorListener listener, Executor executor, int capacity, LongAdder dropped) {
        this.listener = listener;
        this.namePrefix = Objects.requireNonNull(listener.namePrefix(), () -> "namePrefix of listener " + listener);
        this.executor = executor;
        this.mostBytes = (long) capacity * EVENT_BYTES;
        this.dropped = dropped;
    }

    boolean wants(String child) {
        return EntityName.startsWith(child, namePrefix);
    }

    synchronized void offer(long extraBytes, Consumer<SupervisorListener> event) {
        if (closed || bytes >= mostBytes) {
            dropped.increment();
            return;
        }
        Waiting waiting = new Waiting(event, EVENT_BYTES + extraBytes);
        events.add(waiting);
        bytes += waiting.bytes();
        if (!telling) {
            telling = true;
            try {
                executor.execute(this::tellAll);
            } catch (RejectedExecutionException e) {
                close(); // the dispatcher is closed too
            } catch (OutOfMemoryError e) {
                telling = false; // there is no thread for it now; the next event tries again
            }
        }
    }

    private void tellAll() {
        Consumer<SupervisorListener> event = next();
        while (event != null) {
            tell(event);
            event = next();
        }
    }

    private synchronized @Nullable Consumer<SupervisorListener> next() {
        Waiting waiting = events.poll();
        telling = waiting != null;
        if (waiting == null) {
            return null;
        }
        bytes -= waiting.bytes();
        return waiting.event();
    }

    private void tell(Consumer<SupervisorListener> event) {
        try {
            event.accept(listener);
        } catch (Throwable e) {
            LOG.warn("listener {} failed", listener.getClass().getName(), e);
        }
    }

    /** Drops the waiting events and accepts no more. */
    synchronized void close() {
        closed = true;
        dropped.add(events.size());
        events.clear();
    }
}
