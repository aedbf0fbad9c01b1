package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.delivery.EventReads.Event;
import io.github.distributedsupervisor.internal.support.BackOff;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.QueueOwner;
import io.github.distributedsupervisor.internal.turn.Reception;
import io.github.distributedsupervisor.internal.turn.transactions.EventRows;
import io.github.distributedsupervisor.internal.turn.transactions.Gate.Ticket;
import io.github.distributedsupervisor.internal.turn.transactions.KeyRows;
import io.github.distributedsupervisor.internal.turn.transactions.StoredMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reads the events of one listener in batches, runs them within its limits, and deletes the finished ones together. Each change ends
 * in {@link #advance}, which begins what can begin. Any thread.
 */
final class ParallelReader implements QueueOwner.Attempts, Lending.Reader {

    private static final Logger LOG = LogText.logger(ParallelReader.class);

    private static final int BATCH = 200;
    private static final long MILLI = 1_000_000;

    private static final int MOST_SUSPECTS = 20_000;

    /** While events keep coming, a deletion waits for a moment, so that more of them share a statement. */
    private static final long DELETE_PAUSE = 50 * MILLI;

    /** An event that has waited longer is read again, because an operator may have paused its listener or discarded it. */
    private static final long FRESH = 1_000 * MILLI;

    private static final long AFTER_FAILURE = 1_000 * MILLI;

    /** Precedes the first few retries after a conflict, for which the row gets no delay. */
    private static final long AFTER_CONFLICT = 50 * MILLI;

    private static final BackOff FAILED_DELETIONS = BackOff.doubling(1_000, 30_000);

    /** If an event killed the node sooner after a failover, the whole listener would be quarantined instead of that event. */
    private static final long AFTER_FAILOVER = 3_000 * MILLI;

    /** While a move waits, methods that are younger than this may end without being followed by others. */
    private static final long SHORT_METHOD = 2_000 * MILLI;

    private final ListenerParts parts;
    private final Lending.Nodes nodes;
    private final RunningMethods methods;
    private final EventRows rows;
    private final ListenerCall listener;
    private final NextPlace nextPlace;
    private final LimitedWarnings warnings;
    private final int batch;

    // guarded by this object; times are in nanoseconds
    private final EventReads source;
    private final ReadyEvents ready = new ReadyEvents();
    private final ReadAhead readAhead;
    private final Lending lending;
    private final EventBatches batches;
    private final List<Event> finished = new ArrayList<>();

    /** The keys of the events that a read must leave out. An id goes only when the change of its row has committed. */
    private final Map<Long, Long> known = new HashMap<>();

    /** The events that may have been running on a lost node if they were due by then, with that time in epoch millis. */
    private final Map<Long, Long> suspects = new HashMap<>();

    /** The events whose attempts have begun and not ended, by id. */
    private final Map<Long, StoredMessage> begun = new HashMap<>();

    /** The keys of those that have one and run on this node, by id. Needs no lock. */
    private final Map<Long, Long> keysHere = new ConcurrentHashMap<>();

    /** The publishers that were purged during the read that is under way. */
    private final Set<String> recalled = new HashSet<>();

    private final Step reads;
    private final Step runs;
    private final Step deletions;
    private int failedDeletions;
    private final long failedOverAt;
    private boolean hasRead;
    private Stage stage = Stage.OPEN;

    /** Begins the move that waits for the attempts; null when none waits. */
    private @Nullable Runnable move;

    private enum Stage {
        OPEN,
        /** No attempt runs, and a move is about to stop the listener. */
        HELD,
        FINISHING,
        OVER
    }

    /** One kind of work, with a limit and a time before which no more of it begins. */
    private final class Step {
        final int most;
        int underWay;
        long notBefore;
        boolean alarmIsSet;

        Step(int most, long firstPause) {
            this.most = most;
            pause(firstPause);
        }

        void pause(long nanos) {
            notBefore = parts.time().nanos() + nanos;
        }

        boolean mayBegin() {
            return underWay < most && isDueAfter(0);
        }

        boolean isDueAfter(long nanos) {
            long early = Math.max(nanos, notBefore - parts.time().nanos());
            if (early > 0 && !alarmIsSet) {
                alarmIsSet = true;
                after(early, () -> alarmIsSet = false);
            }
            return early <= 0;
        }

        /** @param work blocks, and returns what follows from it */
        void begin(Supplier<Runnable> work) {
            parts.threads().execute(() -> {
                Runnable result = guarded(work);
                change(() -> {
                    underWay--;
                    result.run();
                });
            });
            underWay++;
        }

        private Runnable guarded(Supplier<Runnable> work) {
            try {
                return work.get();
            } catch (Throwable e) {
                warn(e);
                return () -> pause(AFTER_FAILURE); // a sweep hints again
            }
        }
    }

    ParallelReader(ListenerParts parts, Lending.Nodes nodes) {
        Reception reception =
                parts.host().receptionOf(parts.name(), parts.table().policies());
        this.parts = parts;
        this.nodes = nodes;
        this.rows = parts.table().events();
        this.source = parts.listener().concurrencyPerKey() == 0
                ? new OldestFirst(rows, parts.name())
                : new KeysInTurn(rows.keys(), KeyRows.Scope.of(parts.listener()), parts.time()::nanos);
        this.warnings = new LimitedWarnings(LOG, parts.time(), 1, Duration.ofMinutes(1));
        this.methods = new RunningMethods(parts);
        this.listener = new ListenerCall(parts, reception::lastChance, methods, false);
        this.lending = new Lending(
                parts.name(),
                parts.incarnation(),
                parts.type().concurrency(),
                parts.type().interval().toNanos(),
                nodes,
                this,
                parts.services().timer(),
                parts.time());
        this.nextPlace = new NextPlace(parts, () -> change(() -> {}));
        this.batches =
                new EventBatches(parts.listener().batchSize(), parts.type().concurrency());
        this.batch = BATCH + parts.type().concurrency() * batches.size;
        this.readAhead =
                new ReadAhead(batch, parts.type().interval(), parts.time().nanos());
        this.failedOverAt = reception.failedOverAt();
        this.reads = new Step(1, failedOverAt > 0 ? AFTER_FAILOVER : 0);
        this.runs = new Step(
                parts.type().concurrency(),
                reception.followsRest() ? 0 : parts.type().interval().toNanos());
        this.deletions = new Step(1, 0);
        reception.forgetFailover();
    }

    @Override
    public synchronized boolean hinted() {
        change(source::hinted);
        return stage == Stage.OPEN;
    }

    @Override
    public synchronized void change(Runnable change) {
        change.run();
        notifyAll();
        try {
            advance();
        } catch (RejectedExecutionException e) {
            LOG.debug("the supervisor of child '{}' is closed", parts.name(), e);
            nextPlace.release(); // the gate may outlive it
        }
    }

    private void after(long nanos, Runnable change) {
        parts.services().timer().after(Duration.ofNanos(nanos), () -> change(change), () -> {});
    }

    private void advance() {
        ready.removeOlder(parts.time().nanos() - FRESH).forEach(this::readAgain);
        if (stage != Stage.OVER) {
            lending.look(methods, runs.underWay > 0 || ready.hasNext(places()));
        }
        if (stage == Stage.OPEN && move != null && !any()) {
            stage = Stage.HELD;
            move.run();
        }
        boolean hasPlace = true;
        while (hasPlace && mayRun()) {
            hasPlace = beginNext();
        }
        // while nothing can be deleted, each further run might have to be repeated
        if (stage == Stage.OPEN && lending.knowsAll() && source.mayFind(true) && known.size() < 5 * batch) {
            readIfNeeded();
        }
        if (stage != Stage.OVER && !finished.isEmpty() && deletions.mayBegin()) {
            List<Event> events = List.copyOf(finished);
            deletions.begin(() -> delete(events));
        }
        // events that have waited long for their place are read again, and keep it
        if (stage != Stage.OPEN || (nextPlace.isReady() && reads.underWay == 0 && !mayRun())) {
            nextPlace.release();
        }
    }

    private boolean mayRun() {
        return stage == Stage.OPEN && ready.hasNext(places()) && room() > 0 && runs.isDueAfter(pauseForMove());
    }

    /** How many attempts may run in the cluster. */
    private int places() {
        return runs.most * (parts.type().followsPool() ? 1 + lending.takers() : 1);
    }

    /** How many more may begin. */
    private int room() {
        return runs.most - runs.underWay + (parts.type().followsPool() ? lending.room() : -lending.count());
    }

    /** Begins an attempt on the node that has the fewest. Returns false when no node has a place. */
    private boolean beginNext() {
        boolean hasRoom = runs.underWay < runs.most;
        boolean staysHere = hasRoom && lending.idlest(runs.underWay) == null && nextPlace.ask();
        String node = staysHere ? null : lending.idlest(Integer.MAX_VALUE);
        if (staysHere || node != null) {
            begin(ready.next(places(), batches.size), node);
        }
        return staysHere || node != null;
    }

    private long pauseForMove() {
        if (move == null) {
            return 0;
        }
        return oldestAttempt()
                .map(oldest -> oldest.beganNanos() + SHORT_METHOD - parts.time().nanos())
                .orElse(SHORT_METHOD);
    }

    private record Running(int number, long beganNanos, Supplier<StackTraceElement[]> stack) {}

    private synchronized Optional<Running> oldestAttempt() {
        Optional<Running> here =
                methods.oldest().map(call -> new Running(call.number, call.beganNanos, call.thread::getStackTrace));
        Optional<Running> lent = lending.oldest()
                .map(loan -> new Running(
                        (int) loan.number | Integer.MIN_VALUE, loan.beganNanos, () -> new StackTraceElement[] {
                            new StackTraceElement("The log of node " + loan.node + " has the stack", "", null, -1)
                        }));
        return Stream.concat(here.stream(), lent.stream())
                .min((one, other) -> Long.signum(one.beganNanos() - other.beganNanos()));
    }

    private void readIfNeeded() {
        long now = parts.time().nanos();
        // the first read after a failover must find all suspects
        int wanted = Math.min(batch, batches.size * readAhead.size(Math.max(0, room()), now));
        int size = failedOverAt > 0 && !hasRead ? batch : wanted;
        boolean withRetries = 2 * ready.retries() < size;
        boolean needed = 2 * ready.untried() < size && source.mayFind(withRetries);
        // an event would expire during a long interval, whose end comes back here
        if (needed && (runs.notBefore - now <= FRESH / 2 || runs.isDueAfter(0)) && reads.mayBegin()) {
            recalled.clear();
            EventReads.Read read =
                    source.plan(new EventReads.Need(Map.copyOf(known), size, withRetries, places()), now);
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
                ready.add(event, now, event.isRetry() || isSuspect(event) ? null : batches.groupOf(event.row()));
            }
            recalled.forEach(this::forget);
            readAhead.readEnded(began, now);
            hasRead = true;
            reads.pause(found.pause());
        };
    }

    private Runnable delete(List<Event> events) {
        try {
            rows.delete(events.stream().map(Event::row).toList());
        } catch (RuntimeException e) {
            warn(e);
            boolean outage = parts.host().outage() != null;
            return () -> deletionFailed(outage);
        }
        return () -> {
            failedDeletions = 0;
            finished.subList(0, events.size()).clear();
            events.forEach(this::gone);
            deletions.pause(events.size() < batch && !source.awaitsDeletions() ? DELETE_PAUSE : 0);
        };
    }

    /** Doubles the pause, because each wait for a locked row takes a connection from the other listeners. */
    private void deletionFailed(boolean outage) {
        failedDeletions = outage ? 0 : failedDeletions + 1;
        deletions.pause(FAILED_DELETIONS.millis(failedDeletions) * MILLI);
    }

    private boolean isSuspect(Event event) {
        return event.row().dueSince() < suspects.getOrDefault(event.id(), Long.MIN_VALUE);
    }

    /**
     * A suspect comes alone.
     *
     * @param node null for this one
     */
    private void begin(List<Event> events, @Nullable String node) {
        boolean suspected = isSuspect(events.get(0));
        runs.pause(parts.type().interval().toNanos());
        readAhead.attemptBegins(parts.time().nanos());
        for (Event event : events) {
            suspects.remove(event.id());
            begun.put(event.id(), event.row());
        }
        if (node != null) {
            lending.lend(node, events, suspected, result -> events.forEach(event -> ended(event, result)));
            return;
        }
        Ticket place = nextPlace.ticket();
        runs.begin(() -> {
            long began = parts.time().nanos();
            ListenerCall.Result result = attempt(events.stream().map(Event::row).toList(), suspected, place);
            long duration = parts.time().nanos() - began;
            if (place != null) {
                place.release();
            }
            return () -> {
                lending.measured(duration);
                events.forEach(event -> ended(event, result));
            };
        });
        nextPlace.taken();
        for (Event event : events) {
            if (event.key() != KeyRows.NONE) {
                keysHere.put(event.id(), event.key());
            }
        }
    }

    @Override
    public Runnable inherit(long id, long key) {
        known.put(id, key);
        return () -> release(id, () -> {
            known.remove(id);
            source.hinted();
        });
    }

    @Override
    public void suspect(Set<Long> ids) {
        ids.forEach(id -> suspects.put(id, Long.MAX_VALUE));
    }

    /** An event of a lost node waits, or it might kill the next one just when the other children have started there. */
    private void release(long id, Runnable release) {
        if (suspects.getOrDefault(id, 0L) == Long.MAX_VALUE) {
            after(AFTER_FAILOVER, release);
        } else {
            release.run();
        }
    }

    private void readAgain(Event event) {
        known.remove(event.id());
        source.returned(event);
    }

    private void gone(Event event) {
        known.remove(event.id());
        source.gone(event.id(), event.key());
    }

    /** @param result null if another node has refused the attempt, or has not told its result */
    private void ended(Event event, ListenerCall.@Nullable Result result) {
        begun.remove(event.id());
        keysHere.remove(event.id());
        ready.ended(event);
        if (result == null) {
            release(event.id(), () -> readAgain(event));
            return;
        }
        batches.ended(event.row(), result);
        switch (result) {
            case FINISHED -> finished.add(event);
            case NO_LONGER_DUE -> gone(event);
            case DUE_AGAIN -> after(AFTER_CONFLICT, () -> readAgain(event));
            case BATCH_FAILED, UNFIT -> readAgain(event);
            case UNCHANGED -> after(AFTER_FAILURE, () -> readAgain(event));
        }
    }

    private ListenerCall.Result attempt(List<StoredMessage> events, boolean suspected, @Nullable Ticket place) {
        try {
            return listener.run(events, suspected, place);
        } catch (Throwable e) {
            warn(e);
            return ListenerCall.Result.UNCHANGED;
        }
    }

    private void warn(Throwable failure) {
        warnings.warn(parts.subject() + " cannot read or change its events: " + LogText.explain(failure));
    }

    @Override
    public synchronized boolean any() {
        return runs.underWay > 0 || lending.count() > 0;
    }

    @Override
    public int oldest() {
        return oldestAttempt().map(Running::number).orElse(0);
    }

    @Override
    public StackTraceElement[] stackOfOldest() {
        return oldestAttempt().map(oldest -> oldest.stack().get()).orElse(new StackTraceElement[0]);
    }

    @Override
    public Runnable holdWhenIdle(Runnable action) {
        change(() -> move = action);
        return () -> change(() -> {
            if (action.equals(move)) {
                move = null;
                stage = stage == Stage.HELD ? Stage.OPEN : stage;
            }
        });
    }

    @Override
    public synchronized void interrupt() {
        methods.interruptAll();
        lending.interruptionOfCurrent().run();
    }

    @Override
    public synchronized Runnable interruptionOfCurrent() {
        List<Runnable> both = List.of(methods.interruptionOfCurrent(), lending.interruptionOfCurrent());
        return () -> both.forEach(Runnable::run);
    }

    @Override
    public synchronized Map<String, Long> recall(String publisher) {
        if (reads.underWay > 0) {
            recalled.add(publisher);
        }
        change(() -> forget(publisher));
        return begun.values().stream()
                .filter(event -> isOf(publisher, event))
                .collect(Collectors.toMap(MessageContent::keyOf, StoredMessage::id, (one, copy) -> one));
    }

    private void forget(String publisher) {
        ready.remove(event -> isOf(publisher, event.row())).forEach(this::readAgain);
    }

    private static boolean isOf(String publisher, StoredMessage event) {
        return publisher.equals(MessageContent.origin(event, MessageContent.PUBLISHER));
    }

    /** Returns when no method runs, because only then may another node take the listener. Passes an interruption on to them. */
    void stop(boolean atOnce) {
        Runnable over = nodes.answerFor(parts.name(), keysHere);
        List<StoredMessage> last = awaitMethods(atOnce);
        over.run();
        try {
            if (!last.isEmpty() && parts.host().outage() == null) {
                rows.delete(last);
            }
        } catch (RuntimeException e) {
            warn(e);
        }
    }

    private synchronized List<StoredMessage> awaitMethods(boolean atOnce) {
        if (stage == Stage.OPEN && move != null) {
            move.run(); // it learns that another stop has come first
        }
        change(() -> stage = Stage.FINISHING);
        methods.close();
        boolean interrupts = atOnce;
        // a node that is cut off gets no results, and the next instance inherits the loans
        while (runs.underWay > 0 || (lending.awaitsResults() && !interrupts)) {
            if (interrupts) {
                methods.interruptAll();
            }
            try {
                wait(TimeUnit.NANOSECONDS.toMillis(AFTER_FAILURE));
            } catch (InterruptedException e) {
                interrupts = true;
            }
        }
        stage = Stage.OVER;
        return finished.stream().map(Event::row).toList();
    }
}
