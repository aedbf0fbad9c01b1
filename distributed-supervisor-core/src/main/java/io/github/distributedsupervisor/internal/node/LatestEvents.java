package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reads a ring once a second and passes new events to a listener. It compares whole events and not their positions in
 * the ring, because the positions change when a split cluster merges. It has its own thread, which the listener may
 * block.
 */
final class LatestEvents implements Runnable {

    private static final Logger LOG = LogText.logger(LatestEvents.class);

    private static final long PAUSE_MILLIS = 1_000;

    private final EventRing ring;
    private final Consumer<HistoryEvent> listener;
    private final Timer thread;
    private @Nullable Set<HistoryEvent> known;

    LatestEvents(EventRing ring, Consumer<HistoryEvent> listener, Timer thread) {
        this.ring = ring;
        this.listener = listener;
        this.thread = thread;
    }

    @Override
    public void run() {
        ring.read().whenCompleteAsync(this::compare, thread);
    }

    private void compare(@Nullable List<HistoryEvent> events, @Nullable Throwable failure) {
        thread.after(PAUSE_MILLIS, this); // runs after the listener has handled these
        if (events == null) {
            LOG.debug("the latest events cannot be read", failure);
            return;
        }
        Set<HistoryEvent> before = known;
        known = new HashSet<>(events);
        if (before != null) {
            events.stream().distinct().filter(event -> !before.contains(event)).forEach(this::tell);
        }
    }

    private void tell(HistoryEvent event) {
        try {
            listener.accept(event);
        } catch (RuntimeException | LinkageError | AssertionError e) {
            LOG.warn("a listener failed to handle {}", event.toString(), e);
        }
    }
}
