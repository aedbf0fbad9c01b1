package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.ChildDeclinedException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.host.ChildDescriptions;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.placement.decisions.SpecChanges;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.records.StartIds;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.streams.Streams;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.test.internal.probe.HandTime;
import io.github.distributedsupervisor.test.internal.probe.TestThread;
import io.github.distributedsupervisor.test.internal.transactions.MemoryTransactions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stands for the coordinator and the row of one child without a cluster: it keeps the record, and claims, wakes, moves
 * and ends the child. The child runs in a {@link ProbedHost}, and gets its messages from {@link ProbedChannel}.
 */
final class ProbedLife implements RecordSaves, MemoryTransactions.RowLocks {

    static final SupervisorNode NODE = new SupervisorNode("probe", "probe", "127.0.0.1:0", true, false, null);
    private static final long LONGEST_SETBACK_MILLIS = 1_000;

    final long number;
    final TestThread thread;
    final Streams streams;
    final ProbedChannel channel;
    final ProbedHost host;
    private final ProbedWorld world;
    private final HandTime time;
    private final String name;
    private final Transactions transactions;

    /** The spec of the child that the next message starts after an end; null for none. */
    private final @Nullable StoredSpec template;

    /** Such a child has a row, and some of its answers wait for that. */
    private final boolean hasRow;

    private ChildRecord record;
    private int restarts;

    /** The tenant of the child that has ended, which its tombstone lacks. */
    private @Nullable String lastOwner;

    ProbedLife(
            ProbedWorld world,
            ChildRecord first,
            Function<StoredSpec, InstanceMaker> makers,
            Class<?> type,
            @Nullable StoredSpec template) {
        this.world = world;
        this.name = first.name();
        this.template = template;
        this.time = world.time();
        this.number = world.agenda().nextNumber();
        this.thread = world.threads().apply(() -> world.agenda().gotWork(this));
        this.record = first;
        this.hasRow = world.isShared() || ChildClass.of(type).fastFailover();
        this.channel = new ProbedChannel(world, this, type);
        this.streams = ProbedStreams.of(world.codec(), thread, time);
        this.transactions = new MemoryTransactions(world.application().get(), this, world.messages());
        this.host = ProbedHost.of(world, this, makers);
        world.roster().replace(null, first);
        world.agenda().changed(this);
    }

    static ChildRecord created(StoredSpec spec, @Nullable ChildRecord previous, UUID startId, HandTime time) {
        long now = time.epochMillis();
        return ChildRecord.create(RunPlanner.begin(spec, now), previous, NODE.id(), startId, now);
    }

    /** Starts the successor of a child that has ended. */
    void beginAgain(StoredSpec spec, UUID startId) {
        setRecord(created(spec, record, startId, time));
        channel.toNewMailbox();
        begin();
    }

    /** Continues a child that has run before, in the place of {@link #begin}. */
    void takeOver() {
        if (record.phase() == Phase.PASSIVE) {
            planWake(record);
        } else if (takesMessages()) {
            claim(StartReason.HANDOFF);
        }
    }

    /** Returns whether a child has started on demand in the place of one that has ended. */
    boolean revive() {
        if (record.live() || template == null) {
            return false;
        }
        beginAgain(template.ownedBy(lastOwner), StartIds.onDemand(UUID.randomUUID()));
        return true;
    }

    private void store(ChildRecord next) {
        if (record.live() && !next.live()) {
            lastOwner = record.spec().notes().owner();
            world.ended().accept(record);
        }
        setRecord(next);
    }

    private void setRecord(ChildRecord next) {
        world.roster().replace(record, next);
        record = next;
        world.agenda().changed(this);
    }

    void begin() {
        host.begin(record, StartReason.FIRST, reply -> {});
        thread.runAll();
        if (!record.established()) {
            Throwable thrown = Objects.requireNonNull(host.failure);
            if (thrown instanceof ChildDeclinedException declined) {
                throw declined;
            }
            if (host.answerOfStart != null
                    && channel.failureOf(host.answerOfStart, List.of(thrown.getClass()))
                            instanceof RuntimeException answer) {
                throw answer;
            }
            throw new ChildStartException(
                    "child '" + name + "' failed to start: " + FailureText.summaryOf(thrown),
                    record.history().lastFailure());
        }
    }

    @Override
    public CompletableFuture<Outcome> compareAndSet(@Nullable ChildRecord expected, ChildRecord update) {
        store(update);
        restarts = Math.max(restarts, update.history().restarts()); // a tombstone has no history
        if (update.phase() == Phase.PASSIVE) {
            host.stopReason = StopReason.PASSIVATED;
            planWake(update);
        }
        return CompletableFuture.completedFuture(Outcome.of(true, record).stored(hasRow));
    }

    @Override
    public Transactions transactions() {
        return transactions;
    }

    @Override
    public boolean lock(StoredChild next) {
        return true; // no other node takes the child
    }

    @Override
    public void unlock(StoredChild next, boolean committed) {
        try {
            store(committed ? RecordFormat.fromBytes(next.content()) : record);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The child goes on from its row, which may have a commit that its host has not heard of. */
    @Override
    public void letGo(ChildRecord last) {
        host.stopReason = StopReason.SUPERSEDED;
        setRecord(record.letGo(record.revision() + 1));
        if (record.phase() == Phase.STOPPING) {
            store(record.removed(null, time.epochMillis()));
        } else {
            thread.execute(() -> claim(StartReason.RESTART));
        }
    }

    private void planWake(ChildRecord asleep) {
        PlannedRun next = RunPlanner.first(asleep.spec());
        if (next != null) {
            time.schedule(() -> wakeIfStill(asleep), next.next() - time.epochMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Does nothing unless the child sleeps. */
    void wake() {
        wakeIfStill(record);
    }

    private void wakeIfStill(ChildRecord seen) {
        if (record == seen && record.phase() == Phase.PASSIVE) {
            resume(StartReason.WAKE);
        }
    }

    void resume(StartReason reason) {
        setRecord(record.resumed(null, time.epochMillis()));
        claim(reason);
    }

    private void claim(StartReason reason) {
        channel.toNewMailbox();
        setRecord(record.claimedBy(NODE.id(), time.epochMillis()));
        host.begin(record, reason, reply -> {});
        thread.runAll();
    }

    /** Runs what is waiting, with the repetitions that it needs. */
    void settle() {
        thread.runAll();
        awaitRestart();
        channel.repeat();
    }

    /** Whether {@link #settle} has nothing to do, and no task runs that could change this. */
    boolean isSettled() {
        return thread.isIdle() && !restartsSoon() && !channel.hasRepetitions();
    }

    /** A rollback or a conflict is no crash, so a caller would hardly notice the next start. */
    void awaitRestart() {
        for (long waited = 0; waited < LONGEST_SETBACK_MILLIS && restartsSoon() && !thread.isRunning(); waited++) {
            time.pass(Duration.ofMillis(1), thread::runAll);
        }
    }

    private boolean restartsSoon() {
        return record.phase() == Phase.RESTARTING && !host.crash.counts();
    }

    boolean takesMessages() {
        return record.live() && record.phase() != Phase.QUARANTINED;
    }

    /** From when {@link #sweep} may have something to do, in epoch millis. */
    long sweepAt() {
        HostedChild hosted = host.find(name);
        return hosted == null || hosted.record().spec().passivateMillis() <= 0
                ? record.expiresAt()
                : time.epochMillis() - time.millis() + hosted.sleepsAtMillis();
    }

    /** Lets an idle child sleep, and a sleeping one expire. */
    void sweep() {
        host.stops().passivateIdle();
        thread.runAll();
        if (record.expiresAt() <= time.epochMillis()
                && world.messages().withMessages(List.of(name), true).isEmpty()) {
            store(record.removed(null, time.epochMillis()));
        }
    }

    /** Stops the instance, if there is one, and writes its state into the record. */
    void release() {
        host.stops().release(name, 0, "another", true, reply -> {});
        thread.runAll();
    }

    void move() {
        stop(StopReason.HANDOFF, this::release);
        if (record.live()) {
            claim(StartReason.HANDOFF);
        }
    }

    void update(StoredSpec wanted) {
        wake();
        if (record.phase() == Phase.QUARANTINED) {
            setRecord(record.withSpec(SpecChanges.merge(record.spec(), wanted, time.epochMillis())));
            return;
        }
        if (record.phase() != Phase.RUNNING && record.phase() != Phase.RESTARTING) {
            throw notRunning();
        }
        host.update(Objects.requireNonNull(host.find(name)), wanted, NODE.id(), reply -> {});
        thread.runAll();
        if (record.phase() == Phase.RELEASED) {
            claim(StartReason.HANDOFF);
        }
    }

    /** Ends the child, whether it runs or not. */
    void end() {
        if (host.find(name) == null) {
            store(record.terminated(time.epochMillis()));
        } else {
            host.stops().terminate(name, null, 0, reply -> {});
            thread.runAll();
        }
    }

    /** Empties the tombstone. Returns whether it had anything. */
    boolean erase() {
        if (record.live()) {
            throw new ChildUnavailableException(
                    "child '" + name + "' is not purged yet, because it waits for an answer");
        }
        boolean found = !record.isPurged();
        setRecord(found ? record.purged() : record);
        return found;
    }

    /** Changes the spec for an operator, whether the child runs or not. */
    void change(UnaryOperator<StoredSpec> update) {
        HostedChild hosted = host.find(name);
        if (hosted == null) {
            replace(record.withSpec(update.apply(record.spec())));
        } else {
            host.changeRuns(hosted, update, () -> {}, () -> {});
            thread.runAll();
        }
    }

    /** For a child that does not run. */
    void replace(ChildRecord next) {
        setRecord(next);
        planWake(next);
    }

    void terminate() {
        stop(StopReason.TERMINATED, () -> host.stops().terminate(name, null, 0, reply -> {}));
    }

    private void stop(StopReason reason, Runnable stop) {
        if (record.phase() != Phase.RUNNING) {
            throw notRunning();
        }
        stop.run();
        thread.runAll();
        if (host.count() > 0) {
            throw new IllegalStateException("child '" + name + "' cannot stop yet, because it waits for an answer");
        }
        host.stopReason = reason;
    }

    IllegalStateException notRunning() {
        return new IllegalStateException("child '" + name + "' does not run, but is " + status());
    }

    String name() {
        return name;
    }

    ChildRecord record() {
        return record;
    }

    @Nullable
    ChildStatus status() {
        return record.live() ? ChildDescriptions.statusOf(record) : null;
    }

    int restarts() {
        return restarts;
    }

    long incarnation() {
        return record.incarnation();
    }
}
