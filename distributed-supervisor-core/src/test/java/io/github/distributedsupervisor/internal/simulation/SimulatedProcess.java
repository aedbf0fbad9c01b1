package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.Confirmation;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild.Stopped;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An instance of a child, which gets messages all the time and handles them while its node may run children. */
class SimulatedProcess implements RunningChild {

    private static final RuntimeException CRASH = new Simulation.Violation("as told");

    private final String name;
    private final UUID start;
    private final SimulatedNode node;
    private final Simulation simulation;
    private final @Nullable LeasePromise promise;
    private final BooleanSupplier permit;
    private long incarnation;
    private boolean waiting;
    private boolean begun;
    private boolean open;
    private boolean stopping;
    private long leasesLost;
    private boolean over;
    private boolean fenced;
    private long busyUntil;
    private long runsUntil;
    private final long period;
    private long handled;
    private boolean repeats;
    private boolean endsSoon;
    private @Nullable StopReason ownEnd;
    private @Nullable Supplier<ChildChange> endOfRun;
    private ProcessOwner owner;
    private byte @Nullable [] firstState;
    private CompletableFuture<Stopped> canBeGivenUp;
    private @Nullable CompletableFuture<Checkpoint> checkpoint;
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

    SimulatedProcess(ChildRecord record, SimulatedNode node, Simulation simulation) {
        this.name = record.name();
        this.start = record.startId();
        this.period = record.spec().passivateMillis() > 0 ? SimulatedClients.RARELY : Referee.PERIOD;
        this.incarnation = record.incarnation();
        this.promise = LeasePromise.of(record);
        this.permit = node.authority().permitOf(record);
        this.node = node;
        this.simulation = simulation;
    }

    static SimulatedProcess of(ChildRecord record, Mailbox mailbox, SimulatedNode node, Simulation simulation) {
        if (record.name().equals(CounterProcess.NAME)) {
            return new CounterProcess(record, mailbox, node, simulation);
        }
        return record.name().equals(Account.NAME)
                ? new AccountProcess(record, mailbox, node, simulation)
                : new SimulatedProcess(record, node, simulation);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long incarnation() {
        return incarnation;
    }

    /** The id of the request that started the child. All its instances have the same. */
    UUID madeBy() {
        return start;
    }

    /** The state of the child: how many messages this instance and the earlier ones have handled. */
    long handled() {
        return handled;
    }

    SimulatedNode node() {
        return node;
    }

    /** Whether the child may still do something. Ending does not count if the stop began before the lease was lost. */
    boolean mayAct() {
        boolean onlyEnds = fenced || (stopping && node.leasesLost() > leasesLost);
        return begun
                && !over
                && !onlyEnds
                && (node.running() || node.works())
                && !(promise != null && node.mayHaveOverslept() && !mayRun())
                && (isHeldAs(LeasePromise.Kind.ENTITY)
                        || (simulation.uses(Mitigation.LEASE_CHECK) ? !node.leaseIsOver() : !node.paused()));
    }

    final boolean mayRun() {
        return permit.getAsBoolean()
                || !simulation.uses(promise == null ? Mitigation.LEASE_CHECK : Mitigation.SHORT_LEASE_CHECK);
    }

    /** The id of the short lease that holds it; null if none does. */
    final @Nullable String lease() {
        return promise == null ? null : promise.lease();
    }

    final boolean isHeldAs(LeasePromise.Kind kind) {
        return promise != null && promise.kind() == kind;
    }

    @Override
    public boolean isListener() {
        return isHeldAs(LeasePromise.Kind.LISTENER);
    }

    @Override
    public boolean isDurable() {
        return simulation.mode == Mode.ROWS
                && (name.equals(SimulatedClients.DURABLE) || name.equals(SimulatedClients.ENTITY));
    }

    private boolean actsOnlyInRuns() {
        return simulation.mode == Mode.ROWS && name.equals(SimulatedClients.ANNOUNCING);
    }

    /** Whether another instance may exist now. */
    boolean isBetweenRuns() {
        return actsOnlyInRuns() && simulation.now() >= runsUntil;
    }

    /** Whether the row of its short lease was deleted, so that it may begin no turn any more. */
    final boolean hasLostLease() {
        return promise != null && !simulation.database.leases.containsKey(promise.lease());
    }

    /** The time between two runs of its schedule. */
    long period() {
        return period;
    }

    boolean isToldToStop() {
        return fenced || stopping || over;
    }

    @Override
    public void continueAs(long newIncarnation) {
        incarnation = newIncarnation;
    }

    @Override
    public void start(byte @Nullable [] state, Shutdown newShutdown, ProcessOwner newOwner) {
        owner = newOwner;
        firstState = state;
        node.after(simulation.between(0, 3), this::begin);
    }

    /** Restores the state. */
    void begins(byte @Nullable [] state, ProcessOwner host) {
        handled = Math.max(handled, state == null ? 0 : ByteBuffer.wrap(state).getLong());
    }

    @Nullable
    Throwable failureOfStart() {
        return null;
    }

    private void begin() {
        if (stopping || over) {
            return;
        }
        waiting = !mayRun();
        if (waiting) {
            return;
        }
        begun = true;
        begins(firstState, owner);
        simulation.referee.begins(this);
        long duration = !simulation.calm() && simulation.chance(10)
                ? simulation.between(100, 1_500)
                : simulation.between(0, 20);
        boolean fails = SimulatedClients.isBusy(name) && simulation.crashes(name, 3);
        busyUntil = simulation.now() + duration;
        node.after(duration, () -> {
            if (name.equals(SimulatedClients.POISON) && simulation.scenario.hasPoison()) {
                simulation.faults.killedByChild(node);
            } else if (fails || failureOfStart() != null) {
                end();
                owner.failedToStart(this, fails ? CRASH : failureOfStart());
            } else {
                owner.started(this);
            }
        });
    }

    @Override
    public void wake() {
        if (waiting) {
            waiting = false;
            node.after(0, begun ? this::handle : this::begin);
        }
    }

    @Override
    public void open() {
        if (!over && !open) {
            open = true;
            if (getsMessages()) {
                node.after(simulation.between(1, 100), this::handle);
            }
        }
    }

    boolean getsMessages() {
        return SimulatedClients.isBusy(name) && !actsOnlyInRuns();
    }

    final void handle() {
        if (!open || stopping) {
            return;
        }
        if (isBusy()) {
            whenFree(this::handle);
            return;
        }
        waiting = !mayRun();
        if (!waiting) {
            handleMessage();
        }
    }

    void handleMessage() {
        simulation.referee.handles(this);
        handled++;
        long duration =
                !simulation.calm() && simulation.chance(2) ? simulation.between(100, 2_500) : simulation.between(0, 20);
        busyUntil = simulation.now() + duration;
        boolean crashes = simulation.crashes(name, 1);
        if (crashes || simulation.finishes(name)) {
            endsSoon = true;
            busyUntil++; // no stop begins before the end
            node.after(
                    duration,
                    () -> endByItself(crashes ? StopReason.CRASHED : StopReason.NORMAL, crashes ? CRASH : null));
            return;
        }
        if (!simulation.calm() && (isDurable() || simulation.chance(8))) {
            saveCheckpoint(handled);
        }
        node.after(duration + simulation.between(20, 300), this::handle);
    }

    private void saveCheckpoint(long state) {
        checkpoint = owner.save(this, ChildChange.ofState(bytesOf(state), null), Confirmation.CLUSTER);
        checkpoint.thenAcceptAsync(where -> simulation.referee.confirmed(this, state, where), Runnable::run);
    }

    private static byte[] bytesOf(long state) {
        return ByteBuffer.allocate(Long.BYTES).putLong(state).array();
    }

    final void busyFor(long millis) {
        busyUntil = simulation.now() + millis;
    }

    /** Nothing else happens to the child until that is complete. */
    final void busyUntil(CompletableFuture<Checkpoint> done) {
        checkpoint = done;
    }

    private boolean isBusy() {
        return simulation.now() < busyUntil || (checkpoint != null && !checkpoint.isDone());
    }

    private void whenFree(Runnable action) {
        if (checkpoint != null && !checkpoint.isDone()) {
            checkpoint.whenCompleteAsync((saved, failure) -> node.after(0, action), Runnable::run);
        } else {
            node.after(Math.max(0, busyUntil - simulation.now()), action);
        }
    }

    @Override
    public void giveUpCheckpoint() {
        if (checkpoint != null) {
            checkpoint.completeExceptionally(SimulatedTransport.NO_ANSWER);
        }
    }

    /** Whether it waits until its node may run children again. */
    boolean waits() {
        return waiting;
    }

    final void endByItself(StopReason reason, @Nullable Throwable failure) {
        if (!stopping) {
            simulation.trace(this, "ends by itself:", reason);
            ownEnd = reason;
            stops();
            beforeOwnEnd(() -> node.after(simulation.between(0, 50), () -> {
                end();
                simulation.referee.endedByItself(this);
                owner.ended(this, reason, failure);
            }));
        }
    }

    /** Waits for what must be saved before it ends by itself. */
    void beforeOwnEnd(Runnable then) {
        then.run();
    }

    /** Waits for what must be saved before a stop, and captures the state. */
    void beforeStop(StopReason reason, boolean capture, Consumer<byte @Nullable []> then) {
        then.accept(capture ? bytesOf(handled) : null);
    }

    @Override
    public @Nullable StopReason ownEnd() {
        return ownEnd;
    }

    private void stops() {
        stopping = true;
        leasesLost = node.leasesLost();
    }

    @Override
    public CompletableFuture<Stopped> stop(
            StopReason reason, boolean capture, Shutdown limits, @Nullable Duration giveUpAfter) {
        CompletableFuture<Stopped> stopped = new CompletableFuture<>();
        simulation.trace(this, "is to stop:", reason);
        repeats |= reason == StopReason.SUPERSEDED;
        if (reason == StopReason.TERMINATED) {
            whenFree(() -> simulation.referee.stopsForGood(this));
        }
        if (reason == StopReason.FENCED) {
            simulation.referee.fenced(this);
            if (isListener() && !simulation.uses(Mitigation.LISTENER_STOPS)) {
                return stopped;
            }
            if (!simulation.uses(Mitigation.STOP_WHEN_LOST) && !node.merging()) {
                return stopped;
            }
            fenced = true;
            open = false;
        }
        if (giveUpAfter != null) {
            canBeGivenUp = stopped;
            node.after(giveUpAfter.toMillis(), () -> giveUp(stopped));
        }
        boolean hangs = giveUpAfter == null
                && (reason == StopReason.HANDOFF || reason == StopReason.NODE_STOPPING)
                && !simulation.calm()
                && simulation.chance(5);
        whenFree(() -> stopNow(reason, capture, hangs, stopped));
        return stopped;
    }

    @Override
    public boolean giveUpStop() {
        return canBeGivenUp != null && giveUp(canBeGivenUp);
    }

    /** A stop that waits for the child's own end has not begun. */
    private boolean giveUp(CompletableFuture<Stopped> stopped) {
        return (!stopping || ownEnd != null)
                && stopped.complete(new Stopped(over ? Stopped.End.DONE : Stopped.End.GIVEN_UP, null));
    }

    /** @param hangs whether {@code onStop} ignores its interruption */
    private void stopNow(StopReason reason, boolean capture, boolean hangs, CompletableFuture<Stopped> stopped) {
        if (stopped.isDone()) {
            return; // given up
        }
        if (!begun || over) {
            over = true;
            stopped.complete(new Stopped(Stopped.End.DONE, null));
        } else if (isBusy()) { // a scheduled run has begun meanwhile
            whenFree(() -> stopNow(reason, capture, hangs, stopped));
        } else if (stopping) {
            ended.thenRunAsync(() -> node.after(1, () -> stopNow(reason, capture, hangs, stopped)), Runnable::run);
        } else {
            stops();
            open = false;
            if (hangs) {
                node.after(100, () -> stopped.complete(new Stopped(Stopped.End.ABANDONED, null)));
            }
            long onStop =
                    simulation.stopsAtOnce ? 0 : hangs ? simulation.between(500, 3_000) : simulation.between(0, 300);
            beforeStop(
                    reason,
                    capture,
                    state -> node.after(onStop, () -> {
                        end();
                        stopped.complete(new Stopped(Stopped.End.DONE, state));
                    }));
        }
    }

    private void end() {
        saveEndOfRun(); // a real child has one thread, but after a pause the timers of this one come in any order
        over = true;
        open = false;
        simulation.referee.ended(this);
        ended.complete(null);
    }

    @Override
    public CompletableFuture<@Nullable Void> whenIdle() {
        return simulation.uses(Mitigation.AWAITS_THREAD) ? ended : CompletableFuture.completedFuture(null);
    }

    @Override
    public void mergeState(byte[] other, byte @Nullable [] common) {
        handled = Math.max(handled, ByteBuffer.wrap(other).getLong());
    }

    /** Waits until the child is free and its node may run children. */
    @Override
    public void run(DueRun run) {
        whenFree(() -> {
            if (over || stopping || endsSoon) {
                return; // the next instance does this run
            }
            if (isBusy() || !mayRun()) {
                node.after(20, () -> run(run));
            } else {
                runNow(run);
            }
        });
    }

    void runNow(DueRun run) {
        long firedAt = node.time().epochMillis();
        long duration = durationOfRun();
        busyUntil = simulation.now() + duration;
        runsUntil = busyUntil;
        simulation.referee.runs(this, run.scheduledFor(), firedAt);
        if (simulation.crashes(name, 1)) {
            repeats = true;
            node.after(duration, () -> endByItself(StopReason.CRASHED, CRASH));
        } else {
            endOfRun = () -> ChildChange.ofRuns(Map.of(), run.ended(firedAt, null, null));
            node.after(duration, this::saveEndOfRun);
        }
    }

    private void saveEndOfRun() {
        Supplier<ChildChange> end = endOfRun;
        endOfRun = null;
        if (end != null) {
            var unused = owner.save(this, end.get(), Confirmation.NONE);
        }
    }

    /** Some runs of a job outlast the short tolerance. */
    private long durationOfRun() {
        if (!actsOnlyInRuns()) {
            return simulation.between(0, 20);
        }
        if (simulation.scriptedRunMillis > 0) {
            return simulation.scriptedRunMillis;
        }
        return !simulation.calm() && simulation.chance(10)
                ? simulation.between(3_000, 14_000)
                : simulation.between(0, 400);
    }

    /** Whether the next instance may repeat the last run, because this one crashed or its node was cut off or ended. */
    boolean mayLeaveRuns() {
        return repeats || fenced || node.over();
    }

    // ---- not simulated

    @Override
    public void limitStart() {}

    @Override
    public boolean awaitsAnswer() {
        return false;
    }

    @Override
    public boolean hasTimers() {
        return false;
    }

    @Override
    public int currentStep() {
        return 0;
    }

    @Override
    public StackTraceElement[] currentStack() {
        return new StackTraceElement[0];
    }

    @Override
    public String toString() {
        return name + "/" + incarnation + " on " + node.id();
    }

    @Override
    public void hurry() {
        throw new UnsupportedOperationException("no simulated node is closed");
    }
}
