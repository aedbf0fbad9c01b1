package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.delivery.EventReads.Event;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.hosting.QueueOwner;
import io.github.distributedsupervisor.internal.turn.hosting.Reception;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs the events of one listener within its limits, here or on other nodes. {@link EventSupply} reads them, and
 * {@link FinishedEvents} deletes them. Each change ends in {@link #advance}, which begins what can begin. Any thread.
 */
final class ParallelReader implements QueueOwner.Attempts {

    private static final Logger LOG = LogText.logger(ParallelReader.class);

    /** While a move waits, methods that are younger than this may end without being followed by others. */
    private static final long SHORT_METHOD = 2_000 * Step.MILLI;

    private final ListenerParts parts;
    private final RemoteDispatcher.Nodes nodes;
    private final RunningMethods methods;
    private final ListenerCall listener;
    private final NextPlace nextPlace;
    private final Changes changes;

    // guarded by this object; times are in nanoseconds
    private final EventSupply supply;
    private final FinishedEvents finished;
    private final RemoteDispatcher dispatcher;
    private final Step runs;

    /** The events whose attempts have begun and not ended, by id. */
    private final Map<Long, StoredMessage> begun = new HashMap<>();

    /** The attempts on this node, by their first ids. Needs no lock. */
    private final Map<Long, List<Event>> runningHere = new ConcurrentHashMap<>();

    /** The first event of the attempt that has begun last, and so has caused the pause of the rate. */
    private long lastBegun;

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

    ParallelReader(ListenerParts parts, RemoteDispatcher.Nodes nodes) {
        Reception reception =
                parts.host().receptionOf(parts.name(), parts.table().policies());
        this.parts = parts;
        this.nodes = nodes;
        this.changes =
                new Changes(parts, this::change, new LimitedWarnings(LOG, parts.time(), 1, Duration.ofMinutes(1)));
        this.supply = new EventSupply(parts, changes, reception, nodes);
        this.finished = new FinishedEvents(parts, changes, supply);
        this.methods = new RunningMethods(parts);
        this.listener = new ListenerCall(parts, reception::lastChance, methods, false);
        this.dispatcher = new RemoteDispatcher(
                parts.name(),
                parts.incarnation(),
                parts.type().concurrency(),
                parts.type().interval().toNanos(),
                nodes,
                supply,
                parts.services().timer(),
                parts.time());
        this.nextPlace = new NextPlace(parts, () -> change(() -> {}));
        // the first instance of a child may follow one that an operator has terminated
        long rested = reception.followsRest() ? nodes.nanosSinceQuestion(parts.name()) : 0;
        long firstPause = Math.max(0, parts.type().interval().toNanos() - rested);
        this.runs = new Step(parts, changes, parts.type().concurrency(), firstPause);
        reception.forgetFailover();
    }

    @Override
    public synchronized boolean hinted() {
        change(supply::hinted);
        return stage == Stage.OPEN;
    }

    private synchronized void change(Runnable change) {
        change.run();
        notifyAll();
        try {
            advance();
        } catch (RejectedExecutionException e) {
            LOG.debug("the supervisor of child '{}' is closed", parts.name(), e);
            nextPlace.release(); // the gate may outlive it
        }
    }

    private void advance() {
        supply.dropStale();
        if (stage != Stage.OVER) {
            dispatcher.look(methods, runs.underWay() > 0 || supply.hasNext(places()));
        }
        if (stage == Stage.OPEN && move != null && !any()) {
            stage = Stage.HELD;
            move.run();
        }
        boolean hasPlace = true;
        while (hasPlace && mayRun()) {
            hasPlace = beginNext();
        }
        if (stage == Stage.OPEN && dispatcher.knowsAll() && supply.mayRead()) {
            supply.readIfNeeded(room(), places(), runs);
        }
        if (stage != Stage.OVER) {
            finished.deleteIfDue();
        }
        // events that have waited long for their place are read again, and keep it
        if (stage != Stage.OPEN || (nextPlace.isReady() && !supply.isReading() && !mayRun())) {
            nextPlace.release();
        }
    }

    private boolean mayRun() {
        return stage == Stage.OPEN && supply.hasNext(places()) && room() > 0 && runs.isDueAfter(pauseForMove());
    }

    /** How many attempts may run in the cluster. */
    private int places() {
        return runs.most * (parts.type().followsPool() ? 1 + dispatcher.takers() : 1);
    }

    /** How many more may begin. */
    private int room() {
        return runs.most - runs.underWay() + (parts.type().followsPool() ? dispatcher.room() : -dispatcher.count());
    }

    /** Begins an attempt on the node that has the fewest. Returns false when no node has a place. */
    private boolean beginNext() {
        boolean hasRoom = runs.underWay() < runs.most;
        boolean staysHere = hasRoom && dispatcher.idlest(runs.underWay()) == null && nextPlace.ask();
        String node = staysHere ? null : dispatcher.idlest(Integer.MAX_VALUE);
        if (staysHere || node != null) {
            begin(supply.next(places()), node);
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
        Optional<Running> lent = dispatcher
                .oldest()
                .map(loan -> new Running(
                        (int) loan.number | Integer.MIN_VALUE, loan.beganNanos, () -> new StackTraceElement[] {
                            new StackTraceElement("The log of node " + loan.node + " has the stack", "", null, -1)
                        }));
        return Stream.concat(here.stream(), lent.stream())
                .min((one, other) -> Long.signum(one.beganNanos() - other.beganNanos()));
    }

    /** Begins an attempt on another node, or on this one for null. */
    private void begin(EventSupply.Next next, @Nullable String node) {
        List<Event> events = next.events();
        boolean suspected = next.suspected();
        runs.pause(parts.type().interval().toNanos());
        lastBegun = events.get(0).id();
        events.forEach(event -> begun.put(event.id(), event.row()));
        if (node != null) {
            dispatcher.lend(node, events, suspected, result -> ended(events, result));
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
                dispatcher.measured(duration);
                ended(events, result);
            };
        });
        nextPlace.taken();
        runningHere.put(events.get(0).id(), events);
    }

    /** @param result null if another node has refused the attempt, or has not told its result */
    private void ended(List<Event> events, ListenerCall.@Nullable Result result) {
        events.forEach(event -> begun.remove(event.id()));
        runningHere.remove(events.get(0).id());
        if (result == null) {
            supply.returned(events);
            return;
        }
        supply.ended(events, result);
        if (result == ListenerCall.Result.SKIPPED && events.get(0).id() == lastBegun) {
            runs.pause(0); // otherwise the rows that are replaced could use up the whole rate
        }
        if (result == ListenerCall.Result.FINISHED) {
            events.forEach(finished::add);
        }
    }

    private ListenerCall.Result attempt(List<StoredMessage> events, boolean suspected, @Nullable Ticket place) {
        try {
            return listener.run(events, suspected, place);
        } catch (Throwable e) {
            changes.warn(e);
            return ListenerCall.Result.UNCHANGED;
        }
    }

    @Override
    public synchronized boolean any() {
        return runs.underWay() > 0 || dispatcher.count() > 0;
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
        dispatcher.interruptionOfCurrent().run();
    }

    @Override
    public synchronized Runnable interruptionOfCurrent() {
        List<Runnable> both = List.of(methods.interruptionOfCurrent(), dispatcher.interruptionOfCurrent());
        return () -> both.forEach(Runnable::run);
    }

    @Override
    public synchronized Map<String, Long> recall(String publisher) {
        change(() -> supply.recall(publisher));
        return begun.values().stream()
                .filter(event -> EventSupply.isOf(publisher, event))
                .collect(Collectors.toMap(MessageContent::keyOf, StoredMessage::id, (one, copy) -> one));
    }

    /** Returns when no method runs, because only then may another node take the listener. Passes an interruption on to them. */
    void stop(StopReason reason) {
        Runnable over = nodes.answerFor(parts.name(), runningHere.values());
        List<StoredMessage> last = awaitMethods(reason);
        over.run();
        try {
            if (!last.isEmpty() && parts.host().outage() == null) {
                parts.table().events().delete(last);
            }
        } catch (RuntimeException e) {
            changes.warn(e);
        }
    }

    private synchronized List<StoredMessage> awaitMethods(StopReason reason) {
        if (stage == Stage.OPEN && move != null) {
            move.run(); // it learns that another stop has come first
        }
        change(() -> stage = Stage.FINISHING);
        methods.close();
        if (reason == StopReason.TERMINATED && runs.restOfPause() > 0) {
            dispatcher.announceEnd();
        }
        boolean interrupts = reason == StopReason.FENCED || reason == StopReason.SUPERSEDED;
        // a node that is cut off gets no results, and the next instance inherits the loans
        while (runs.underWay() > 0 || (dispatcher.awaitsResults() && !interrupts)) {
            if (interrupts) {
                methods.interruptAll();
            }
            try {
                wait(TimeUnit.NANOSECONDS.toMillis(Step.AFTER_FAILURE));
            } catch (InterruptedException e) {
                interrupts = true;
            }
        }
        stage = Stage.OVER;
        return finished.rows();
    }
}
