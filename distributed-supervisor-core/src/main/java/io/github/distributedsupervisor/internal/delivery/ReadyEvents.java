package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.FairSharePolicy;
import io.github.distributedsupervisor.internal.delivery.EventBatches.Group;
import io.github.distributedsupervisor.internal.delivery.EventReads.Event;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The events that a listener has read. New ones and retries take turns, and retries get half of the places. It has no clock and no threads. */
final class ReadyEvents {

    /** @param group see {@link EventBatches#groupOf} */
    record Ready(Event event, long readAt, @Nullable Group group) {}

    private final Deque<Ready> untried = new ArrayDeque<>();
    private final Deque<Ready> retries = new ArrayDeque<>();
    private int runningRetries;
    private boolean retryIsNext;

    void add(Event event, long readAt, @Nullable Group group) {
        (event.isRetry() ? retries : untried).add(new Ready(event, readAt, group));
    }

    /** Removes and returns those that were read before a time. */
    List<Event> removeOlder(long nanos) {
        List<Event> old = new ArrayList<>(0);
        for (Deque<Ready> each : List.of(untried, retries)) {
            while (!each.isEmpty() && each.element().readAt() - nanos < 0) {
                old.add(each.remove().event());
            }
        }
        return old;
    }

    /** Removes and returns some events. */
    List<Event> remove(Predicate<Event> which) {
        List<Event> removed = new ArrayList<>(0);
        for (Deque<Ready> each : List.of(untried, retries)) {
            each.stream().map(Ready::event).filter(which).forEach(removed::add);
            each.removeIf(ready -> which.test(ready.event()));
        }
        return removed;
    }

    /** @param places how many attempts may run at once */
    boolean hasNext(int places) {
        return !untried.isEmpty() || mayRetry(places);
    }

    private boolean mayRetry(int places) {
        return runningRetries < FairSharePolicy.forRetries(places) && !retries.isEmpty();
    }

    /** Returns the events of the next call: one, and later ones of its group. */
    List<Event> next(int places) {
        boolean retry = mayRetry(places) && (retryIsNext || untried.isEmpty());
        retryIsNext = !retry;
        runningRetries += retry ? 1 : 0;
        Deque<Ready> queue = retry ? retries : untried;
        Ready first = queue.remove();
        Group group = first.group();
        List<Event> events = new ArrayList<>(List.of(first.event()));
        Iterator<Ready> later = queue.iterator();
        while (group != null && events.size() < group.most() && later.hasNext()) {
            Ready each = later.next();
            if (group.equals(each.group())) {
                events.add(each.event());
                later.remove();
            }
        }
        return events;
    }

    void ended(List<Event> call) {
        runningRetries -= call.get(0).isRetry() ? 1 : 0;
    }

    int untried() {
        return untried.size();
    }

    int retries() {
        return retries.size();
    }
}
