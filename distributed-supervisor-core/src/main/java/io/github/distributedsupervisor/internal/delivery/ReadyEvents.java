package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.turn.transactions.StoredMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The events that a listener has read. New ones and retries take turns, and retries leave one place free. It has no clock and no threads. */
final class ReadyEvents {

    /** @param group see {@link EventBatches#groupOf} */
    record Ready(StoredMessage event, long readAt, @Nullable Object group) {}

    private final Deque<Ready> untried = new ArrayDeque<>();
    private final Deque<Ready> retries = new ArrayDeque<>();
    private int placesForRetries;
    private boolean retryIsNext;

    ReadyEvents(int concurrency) {
        this.placesForRetries = Math.max(1, concurrency - 1);
    }

    void add(StoredMessage event, long readAt, @Nullable Object group) {
        (event.failure() == null ? untried : retries).add(new Ready(event, readAt, group));
    }

    /** Removes and returns those that were read before a time. */
    List<StoredMessage> removeOlder(long nanos) {
        List<StoredMessage> old = new ArrayList<>(0);
        for (Deque<Ready> each : List.of(untried, retries)) {
            while (!each.isEmpty() && each.element().readAt() - nanos < 0) {
                old.add(each.remove().event());
            }
        }
        return old;
    }

    /** Removes and returns some events. */
    List<StoredMessage> remove(Predicate<StoredMessage> which) {
        List<StoredMessage> removed = new ArrayList<>(0);
        for (Deque<Ready> each : List.of(untried, retries)) {
            each.stream().map(Ready::event).filter(which).forEach(removed::add);
            each.removeIf(ready -> which.test(ready.event()));
        }
        return removed;
    }

    boolean hasNext() {
        return !untried.isEmpty() || mayRetry();
    }

    private boolean mayRetry() {
        return placesForRetries > 0 && !retries.isEmpty();
    }

    /** Returns the events of the next call: one, and later ones of its group. */
    List<StoredMessage> next(int most) {
        boolean retry = mayRetry() && (retryIsNext || untried.isEmpty());
        retryIsNext = !retry;
        placesForRetries -= retry ? 1 : 0;
        Ready first = (retry ? retries : untried).remove();
        Object group = first.group();
        List<StoredMessage> events = new ArrayList<>(List.of(first.event()));
        for (Iterator<Ready> later = untried.iterator(); group != null && events.size() < most && later.hasNext(); ) {
            Ready each = later.next();
            if (group.equals(each.group())) {
                events.add(each.event());
                later.remove();
            }
        }
        return events;
    }

    void ended(StoredMessage event) {
        placesForRetries += event.failure() == null ? 0 : 1;
    }

    int untried() {
        return untried.size();
    }

    int retries() {
        return retries.size();
    }
}
