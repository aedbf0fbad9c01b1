package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.delivery.EventReads.Event;
import io.github.distributedsupervisor.internal.support.BackOff;
import java.util.ArrayList;
import java.util.List;

/** Deletes the events whose methods have returned without a transaction, many at a time. Its {@link ParallelReader} guards it. */
final class FinishedEvents {

    /** While events keep coming, a deletion waits for a moment, so that more of them share a statement. */
    private static final long PAUSE = 50 * Step.MILLI;

    private static final BackOff AFTER_FAILURES = BackOff.doubling(1_000, 30_000);

    private final ListenerParts parts;
    private final Changes changes;
    private final EventSupply supply;
    private final Step deletions;
    private final List<Event> finished = new ArrayList<>();
    private int failures;

    FinishedEvents(ListenerParts parts, Changes changes, EventSupply supply) {
        this.parts = parts;
        this.changes = changes;
        this.supply = supply;
        this.deletions = new Step(parts, changes, 1, 0);
    }

    void add(Event event) {
        finished.add(event);
    }

    /** Those whose deletion has not committed yet. */
    List<StoredMessage> rows() {
        return finished.stream().map(Event::row).toList();
    }

    void deleteIfDue() {
        if (!finished.isEmpty() && deletions.mayBegin()) {
            List<Event> events = List.copyOf(finished);
            deletions.begin(() -> delete(events));
        }
    }

    private Runnable delete(List<Event> events) {
        try {
            parts.table().events().delete(events.stream().map(Event::row).toList());
        } catch (RuntimeException e) {
            changes.warn(e);
            boolean outage = parts.host().outage() != null;
            return () -> failed(outage);
        }
        return () -> {
            failures = 0;
            finished.subList(0, events.size()).clear();
            events.forEach(supply::gone);
            deletions.pause(supply.awaitsDeletions(events.size()) ? 0 : PAUSE);
        };
    }

    /** Doubles the pause, because each wait for a locked row takes a connection from the other listeners. */
    private void failed(boolean outage) {
        failures = outage ? 0 : failures + 1;
        deletions.pause(AFTER_FAILURES.millis(failures) * Step.MILLI);
    }
}
