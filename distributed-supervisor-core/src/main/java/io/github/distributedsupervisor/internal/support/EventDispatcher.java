package io.github.distributedsupervisor.internal.support;

import io.github.distributedsupervisor.SupervisorListener;
import java.util.List;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Delivers events to the listeners. Each listener has its own queue and, while there are events, its own thread. So a
 * slow listener delays only its own events.
 */
public final class EventDispatcher {

    private static final int QUEUE = 100_000;
    private static final long IDLE_MILLIS = 10_000;

    private final List<ListenerQueue> queues;
    private final ThreadPoolExecutor executor;
    private final LongAdder dropped = new LongAdder();
    private volatile SupervisorListener own = new SupervisorListener() {};

    public EventDispatcher(List<SupervisorListener> listeners, ThreadFactory threads) {
        this(listeners, threads, QUEUE, IDLE_MILLIS);
    }

    EventDispatcher(List<SupervisorListener> listeners, ThreadFactory threads, int capacity, long idleMillis) {
        // this needs no limit: each queue uses one thread at a time, so there are never more threads than listeners
        this.executor = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, idleMillis, TimeUnit.MILLISECONDS, new SynchronousQueue<>(), threads);
        this.queues = listeners.stream()
                .map(listener -> new ListenerQueue(listener, executor, capacity, dropped))
                .toList();
    }

    /** Sets the library's own listener for the events of children. It misses none, is called without a queue, and must not block. */
    public void tellAtOnce(SupervisorListener listener) {
        own = listener;
    }

    /** Queues an event for all listeners. Returns at once. */
    public void dispatch(Consumer<SupervisorListener> event) {
        dispatch(0, event);
    }

    /** @param extraBytes the estimated size of the failures and texts in the event */
    public void dispatch(long extraBytes, Consumer<SupervisorListener> event) {
        queues.forEach(queue -> queue.offer(extraBytes, event));
    }

    /** Queues an event of a child for the listeners that want events of this child. Returns at once. */
    public void dispatch(String child, long extraBytes, Consumer<SupervisorListener> event) {
        event.accept(own);
        for (ListenerQueue queue : queues) {
            if (queue.wants(child)) {
                queue.offer(extraBytes, event);
            }
        }
    }

    /** How many events were dropped, counted for each listener. */
    public long dropped() {
        return dropped.sum();
    }

    /** Waits up to a second until the listeners have received the waiting events. The rest is dropped. */
    public void close() throws InterruptedException {
        executor.shutdown();
        if (!executor.awaitTermination(1, TimeUnit.SECONDS)) {
            queues.forEach(ListenerQueue::close);
            executor.shutdownNow();
        }
    }
}
