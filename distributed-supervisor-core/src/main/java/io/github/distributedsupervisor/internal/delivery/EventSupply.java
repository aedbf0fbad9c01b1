package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.EventRows;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.RetryRules;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.content.MdcHeader;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.delivery.EventReads.Event;
import io.github.distributedsupervisor.internal.support.NodeKillers;
import io.github.distributedsupervisor.internal.turn.hosting.Reception;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the events of one listener ahead of its attempts, and keeps each out of further reads until its attempt has taken
 * effect. Its {@link ParallelReader} guards it. Times are in nanoseconds.
 */
final class EventSupply implements RemoteDispatcher.Reader {

    private static final int BATCH = 200;
    private static final int MOST_SUSPECTS = 20_000;

    /** An event that has waited longer is read again, because an operator may have paused its listener or discarded it. */
    private static final long FRESH = 1_000 * Step.MILLI;

    /** Precedes the first few retries after a conflict, for which the row gets no delay. */
    private static final long AFTER_CONFLICT = 50 * Step.MILLI;

    /** If an event killed two nodes in a row just after the listener's start, the whole listener would be quarantined. */
    private static final long AFTER_EARLY_LOSS = 3_000 * Step.MILLI;

    /** In this time, the other children of a lost node start elsewhere and prove harmless. */
    private static final long AFTER_SECOND_LOSS = 5_000 * Step.MILLI;

    private final ListenerParts parts;
    private final Changes changes;
    private final EventReads source;
    private final ReadyEvents ready = new ReadyEvents();
    private final ReadAhead readAhead;
    private final EventBatches batches;
    private final Step reads;
    private final int batch;
    private final long failedOverAt;

    /** The keys of the events that a read must leave out. An id goes only when the change of its row has committed. */
    private final Map<Long, Long> known = new HashMap<>();

    /** The events that may have been running on a lost node if they were due by then, with that time in epoch millis. */
    private final Map<Long, Long> suspects = new HashMap<>();

    /** The suspects that have waited after a further loss. */
    private final Set<Long> rested = new HashSet<>();

    /** The publishers that were purged during the read that is under way. */
    private final Set<String> recalled = new HashSet<>();

    private boolean hasRead;

    /** The events for one call of the method. A suspect comes alone. */
    record Next(List<Event> events, boolean suspected) {}

    EventSupply(ListenerParts parts, Changes changes, Reception reception, RemoteDispatcher.Nodes nodes) {
        EventRows rows = parts.table().events();
        this.parts = parts;
        this.changes = changes;
        this.source = parts.listener().concurrencyPerKey() == 0
                ? new OldestFirst(rows, parts.name())
                : new KeysInTurn(
                        TenantKeyRows.of(parts),
                        KeyRows.Scope.of(parts.listener()),
                        parts.time()::nanos,
                        nodes::allLeaveNotes);
        this.batches = new EventBatches(
                parts.listener().batchSize(),
                parts.type().concurrency(),
                new MdcHeader(parts.services().codec()));
        this.batch = BATCH + parts.type().concurrency() * batches.size;
        this.readAhead =
                new ReadAhead(batch, parts.type().interval(), parts.time().nanos());
        this.failedOverAt = reception.hostLostAt();
        this.reads =
                new Step(parts, changes, 1, failedOverAt > 0 && reception.mayHaveKilledHost() ? AFTER_EARLY_LOSS : 0);
    }

    // ---- reading

    void hinted() {
        source.hinted();
    }

    void dropStale() {
        ready.removeOlder(parts.time().nanos() - FRESH).forEach(this::readAgain);
    }

    boolean isReading() {
        return reads.underWay() > 0;
    }

    /** While nothing can be deleted, each further attempt might have to be repeated, so the reads end. */
    boolean mayRead() {
        return source.mayFind(true) && known.size() < 5 * batch;
    }

    /**
     * Begins a read if the events would soon run out.
     *
     * @param room how many more attempts may begin now
     * @param places how many may run at once
     * @param runs has the pause that the rate demands
     */
    void readIfNeeded(int room, int places, Step runs) {
        long now = parts.time().nanos();
        // the first read after a failover must find all suspects
        int wanted = Math.min(batch, batches.size * readAhead.size(Math.max(0, room), now));
        int size = failedOverAt > 0 && !hasRead ? batch : wanted;
        boolean withRetries = 2 * ready.retries() < size;
        boolean needed = 2 * ready.untried() < size && source.mayFind(withRetries);
        // an event would expire during a long interval, whose end comes back here
        if (needed && (runs.restOfPause() <= FRESH / 2 || runs.isDueAfter(0)) && reads.mayBegin()) {
            recalled.clear();
            EventReads.Read read = source.plan(new EventReads.Need(Map.copyOf(known), size, withRetries, places), now);
            reads.begin(() -> read(read));
        }
    }

    private Runnable read(EventReads.Read read) {
        long began = parts.time().nanos();
        if (parts.isPausedUnderFormerName()) {
            return () -> {};
        }
        read.run();
        return () -> {
            long now = parts.time().nanos();
            EventReads.Found found = read.end(now - began);
            if (failedOverAt > 0 && suspects.size() < MOST_SUSPECTS) {
                found.firstSeen().forEach(id -> suspects.putIfAbsent(id, failedOverAt));
            }
            for (Event event : found.events()) {
                known.put(event.id(), event.key());
                if (hasLostSeveralNodes(event) && rested.add(event.id())) {
                    changes.after(AFTER_SECOND_LOSS, () -> readAgain(event));
                } else {
                    ready.add(asQueued(event), now, isSuspect(event) ? null : batches.groupOf(event.row()));
                }
            }
            recalled.forEach(this::forget);
            readAhead.readEnded(began, now);
            hasRead = true;
            reads.pause(found.pause());
        };
    }

    /** Such an event might kill the next node just when the other children have started there again, and they would be blamed. */
    private boolean hasLostSeveralNodes(Event event) {
        return isSuspect(event)
                && NodeKillers.isSuspect(
                        RetryRules.of(event.row(), parts.table(), parts.time()).losses(true));
    }

    /** The events of a failed batch count as retries, so that their many calls take turns with the later batches. */
    private Event asQueued(Event event) {
        return batches.isRetriedAlone(event.id()) ? new Event(event.row(), event.key(), true) : event;
    }

    // ---- attempts

    boolean hasNext(int places) {
        return ready.hasNext(places);
    }

    Next next(int places) {
        List<Event> events = ready.next(places);
        Next next = new Next(events, isSuspect(events.get(0)));
        events.forEach(event -> suspects.remove(event.id()));
        events.forEach(event -> rested.remove(event.id()));
        readAhead.attemptBegins(parts.time().nanos());
        return next;
    }

    private boolean isSuspect(Event event) {
        return event.row().dueSince() < suspects.getOrDefault(event.id(), Long.MIN_VALUE);
    }

    void ended(List<Event> call, ListenerCall.Result result) {
        ready.ended(call);
        batches.ended(call.stream().map(Event::row).toList(), result);
        switch (result) {
            case FINISHED -> {} // it stays known until it is deleted
            case DELETED, SKIPPED, NO_LONGER_DUE -> call.forEach(this::gone);
            case DUE_AGAIN, BATCH_PUT_OFF -> changes.after(AFTER_CONFLICT, () -> call.forEach(this::readAgain));
            case BATCH_FAILED, UNFIT -> call.forEach(this::readAgain);
            case UNCHANGED -> changes.after(Step.AFTER_FAILURE, () -> call.forEach(this::readAgain));
        }
    }

    /** Another node has refused the attempt, or has not told its result. */
    void returned(List<Event> call) {
        ready.ended(call);
        call.forEach(this::readAgain);
    }

    /** The deletion or the failure of an event has committed. */
    void gone(Event event) {
        known.remove(event.id());
        source.gone(event.id(), event.key());
    }

    /** Whether the reads would have to wait if a pause followed a deletion of so many events. */
    boolean awaitsDeletions(int deleted) {
        return deleted >= batch || source.awaitsDeletions();
    }

    private void readAgain(Event event) {
        known.remove(event.id());
        source.returned(event);
    }

    // ---- other nodes

    @Override
    public void change(Runnable change) {
        changes.now(change);
    }

    @Override
    public Runnable inherit(long id, long key) {
        known.put(id, key);
        return () -> {
            known.remove(id);
            source.gone(id, key);
            source.hinted();
        };
    }

    @Override
    public void suspect(Set<Long> ids) {
        ids.forEach(id -> suspects.put(id, Long.MAX_VALUE));
    }

    // ---- purges

    /** Forgets the events of a publisher that were read before their deletion. */
    void recall(String publisher) {
        if (isReading()) {
            recalled.add(publisher);
        }
        forget(publisher);
    }

    private void forget(String publisher) {
        ready.remove(event -> isOf(publisher, event.row())).forEach(this::readAgain);
    }

    static boolean isOf(String publisher, StoredMessage event) {
        return publisher.equals(MessageContent.origin(event, MessageContent.PUBLISHER));
    }
}
