package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.child.RestartDelay;
import io.github.distributedsupervisor.internal.child.RunningChild;
import io.github.distributedsupervisor.internal.child.RunningChild.Stopped;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.protocol.NodeRequest;
import io.github.distributedsupervisor.internal.protocol.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordChanges;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.ControlThread;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Stops children that leave this node: for good, for a hand-off to another node, or to sleep. Control thread only. */
public final class ChildStops {

    /** A child that is busy for longer does not hold up the hand-offs of others. */
    private static final long BUSY_MILLIS = 100;

    public final HandOffQueue queue;
    public final IdleChildren idle;

    private final RecordChanges records;
    private final ChildHost host;
    private final BiFunction<String, NodeRequest, CompletableFuture<?>> peers;
    private final ControlThread threads;
    private final Time time;
    private final Duration handoffTimeout;
    private final Shutdown afterRun;
    private final LostStates lostStates;
    private volatile @Nullable DrainTime drain;
    private volatile boolean keepsChildrenWithoutTarget;

    ChildStops(ChildHost host, ChildHost.Parts parts) {
        this.host = host;
        this.records = parts.records();
        this.peers = parts.peers();
        this.threads = parts.threads();
        this.time = parts.time();
        this.handoffTimeout = parts.limits().handoffTimeout();
        this.afterRun = Shutdown.timeout(parts.limits().drainTimeout());
        this.queue = new HandOffQueue(threads, name -> {
            HostedChild child = host.find(name);
            return child != null && child.process().isUrgent();
        });
        this.idle = new IdleChildren(host, records);
        this.lostStates = new LostStates(host.events);
    }

    /** Sets the time of the current drain; null when there is none. Any thread. */
    public void drainsWithin(@Nullable DrainTime newDrain) {
        drain = newDrain;
    }

    /** Sets whether children that no other node can take keep running, although this node is drained. Any thread. */
    public void keepChildrenWithoutTarget(boolean keep) {
        keepsChildrenWithoutTarget = keep;
    }

    /** Saves the changed states of the running children, in case the process is killed before they stop. */
    public void saveStates() {
        host.eachChild(child -> {
            RunningChild process = child.process();
            if (child.is(HostedChild.Stage.RUNNING)) {
                process.captureIfChanged(state -> host.onControl(process, current -> {
                    if (current.is(HostedChild.Stage.RUNNING)
                            && !Arrays.equals(state, current.record().state())) {
                        host.change(current, record -> record.checkpointed(state), () -> {});
                    }
                }));
            }
        });
    }

    /** Reports the children that have not stopped, because the supervisor closes. Any thread. */
    public void reportBusyChildren() {
        host.all().stream().filter(child -> child.process().delaysStop()).forEach(lostStates::stillBusy);
    }

    /**
     * Stops a child for good. Replies NONE when this instance is not on this node.
     *
     * @param start the id of the request that created the child; null for any
     * @param incarnation the incarnation to stop; 0 for any
     */
    public void terminate(String name, @Nullable UUID start, long incarnation, Consumer<NodeReply> replyTo) {
        HostedChild child = host.find(name);
        if (child == null
                || (start != null && !start.equals(child.record().startId()))
                || (incarnation != 0 && incarnation != child.record().incarnation())) {
            replyTo.accept(NodeReply.NONE);
        } else if (!child.settled()) {
            child.process().limitStart();
            // if this start fails, the child restarts with a new incarnation, which must be stopped too; if the child
            // has crashed, its new incarnation is stopped only if the request was for any incarnation
            long then = child.is(HostedChild.Stage.STARTING) ? 0 : incarnation;
            child.whenSettled(() -> terminate(name, start, then, replyTo));
        } else {
            boolean waitsForRestart = child.is(HostedChild.Stage.BACKING_OFF);
            child.leaves();
            child.addStartWaiter(replyTo);
            if (waitsForRestart) {
                host.removeForGood(child, null, NodeReply.ok(child.record().incarnation()));
            } else {
                host.change(child, record -> record.stopping(time.epochMillis()), () -> stopForGood(child));
            }
        }
    }

    /**
     * Stops a child when all nodes shut down, so that no node can take it. A store keeps the child for the next start
     * of the cluster, unless it is temporary. Its last record is also saved directly in the store, because the grid may
     * no longer answer.
     */
    public void stopForShutdown(HostedChild child) {
        if (child.leaving()) {
            saveLast(child);
        } else if (!child.settled()) {
            child.whenSettled(() -> stopForShutdown(child));
        } else if (child.is(HostedChild.Stage.BACKING_OFF)) {
            child.leaves();
            leaveLast(child, null);
        } else {
            stop(
                    child,
                    StopReason.NODE_STOPPING,
                    null,
                    limitsFor(child, null),
                    null,
                    stopped -> host.abandoned.afterItsEnd(child, () -> leaveLast(child, stopped.state())));
        }
    }

    private void leaveLast(HostedChild child, byte @Nullable [] state) {
        UnaryOperator<ChildRecord> change = unlessFinished(
                child,
                record -> record.spec().restart() == Restart.TEMPORARY
                        ? record.removed(null, time.epochMillis())
                        : record.released(null, state, time.epochMillis()));
        child.last = change.apply(child.endOfRun.apply(child.record()));
        saveLast(child);
        host.change(child, change, () -> host.forget(child, null));
    }

    private void saveLast(HostedChild child) {
        ChildRecord last = child.last;
        if (last == null) {
            return; // it has not stopped yet, or its record is being saved
        }
        child.last = null;
        records.saveLast(last)
                .whenCompleteAsync(
                        (saved, failure) -> {
                            if (failure == null) {
                                host.forget(child, null);
                            }
                        },
                        threads.control());
    }

    private void stopForGood(HostedChild child) {
        stop(
                child,
                StopReason.TERMINATED,
                null,
                child.record().spec().shutdown(),
                null,
                stopped -> host.removeForGood(
                        child, null, NodeReply.ok(child.record().incarnation())));
    }

    /**
     * Hands off a child: stops it and writes its state into the record.
     *
     * @param target the node that should claim the child; null when no node can
     * @param insist whether the child must stop even if it is busy for a long time, because this node shuts down or an
     *     operator restarts the child
     */
    public void release(
            String name, long incarnation, @Nullable String target, boolean insist, Consumer<NodeReply> replyTo) {
        HostedChild child = host.find(name);
        if (child == null || (incarnation != 0 && child.record().incarnation() != incarnation)) {
            replyTo.accept(NodeReply.NONE);
        } else if (target == null
                && keepsChildrenWithoutTarget
                && !child.process().isUrgent()) {
            // a job does not stay: no request needs it, and its successor may wait for its end

            replyTo.accept(NodeReply.RETRY);
        } else if (!child.settled()) {
            if (child.leaving()) {
                replyTo.accept(NodeReply.RETRY);
            } else if (insist) {
                child.whenSettled(() -> release(name, 0, target, true, replyTo));
            } else {
                releaseWhenSettled(child, target, replyTo);
            }
        } else if (child.is(HostedChild.Stage.BACKING_OFF)) {
            child.leaves();
            writeReleased(child, target, null, replyTo);
        } else {
            handOff(child, target, insist, replyTo);
        }
    }

    /**
     * Hands off a child when it has started. If that takes too long, replies RETRY, because the coordinator moves only
     * a few children at a time and must not wait for a slow start.
     */
    private void releaseWhenSettled(HostedChild child, @Nullable String target, Consumer<NodeReply> replyTo) {
        AtomicBoolean answered = new AtomicBoolean();
        child.whenSettled(() -> {
            if (answered.compareAndSet(false, true)) {
                release(child.name, 0, target, false, replyTo);
            }
        });
        threads.control().after(handoffTimeout.toMillis(), () -> {
            if (answered.compareAndSet(false, true)) {
                replyTo.accept(NodeReply.RETRY);
            }
        });
    }

    private void handOff(HostedChild child, @Nullable String target, boolean insist, Consumer<NodeReply> replyTo) {
        StopReason reason = target == null ? StopReason.NODE_STOPPING : StopReason.HANDOFF;
        Shutdown limits =
                insist ? limitsFor(child, target) : child.record().spec().shutdown();
        if (child.process().delaysStop()) {
            threads.control().after(BUSY_MILLIS, () -> {
                if (child.process().delaysStop()) {
                    queue.ended(child.name);
                }
            });
        }
        long ranMillis = time.epochMillis() - child.record().changedAt();
        stop(child, reason, target, limits, insist ? null : () -> replyTo.accept(NodeReply.RETRY), stopped -> {
            if (child.abandoned()) {
                host.change(child, abandonment(ranMillis), () -> {});
                replyTo.accept(NodeReply.RETRY); // the coordinator must not wait for this child
            }
            Consumer<NodeReply> answer = child.abandoned() ? reply -> {} : replyTo;
            host.abandoned.afterItsEnd(child, () -> writeReleased(child, target, stopped.state(), answer));
        });
    }

    /**
     * The time limit for the stop of a child. A node that shuts down gives a run of a schedule more time, up to its own
     * drain timeout, and other methods what {@link DrainTime} allows. A restart by an operator does not.
     */
    private Shutdown limitsFor(HostedChild child, @Nullable String target) {
        Shutdown own = child.record().spec().shutdown();
        boolean restarts = target != null && child.record().hostedBy(target);
        boolean shorter = own.mode() == Shutdown.Mode.TIMEOUT && own.timeout().compareTo(afterRun.timeout()) < 0;
        if (restarts) {
            return own;
        }
        if (child.inRun == child.process() && shorter) {
            return afterRun;
        }
        DrainTime current = drain;
        return current == null ? own : current.limitOf(child.record().spec(), time.millis());
    }

    /**
     * Stops a child, and writes its state together with another spec. A method that takes long is not interrupted: the
     * reply is RETRY then. A reentrant child may always have an open answer, so it gets the time of a drain instead.
     */
    void replace(
            HostedChild child,
            UnaryOperator<ChildRecord> newSpec,
            @Nullable String target,
            Consumer<NodeReply> replyTo) {
        if (!child.is(HostedChild.Stage.RUNNING)) {
            child.leaves();
            writeReleased(child, newSpec, target, null, replyTo);
            return;
        }
        StoredSpec spec = child.record().spec();
        boolean insist = child.process().isReentrant() && child.process().awaitsAnswer();
        stop(
                child,
                target == null ? StopReason.PASSIVATED : StopReason.HANDOFF,
                target,
                insist && !spec.hasOwnShutdown() ? afterRun : spec.shutdown(),
                insist ? null : () -> replyTo.accept(NodeReply.RETRY),
                stopped -> host.abandoned.afterItsEnd(
                        child, () -> writeReleased(child, newSpec, target, stopped.state(), replyTo)));
    }

    /** Puts the idle children to sleep. */
    public void passivateIdle() {
        host.dueRuns.runDue();
        idle.find(time.millis()).forEach(this::passivate);
    }

    /** The change that gives up a child which was stopped without a lease. */
    UnaryOperator<ChildRecord> releaseAfterFencing(HostedChild child, byte @Nullable [] state) {
        UnaryOperator<ChildRecord> released =
                unlessFinished(child, record -> record.released(null, state, time.epochMillis()));
        return record -> record.host() == null || record.phase() == Phase.STOPPING
                ? record.withSpec(record.spec())
                : released.apply(record);
    }

    private void passivate(HostedChild child) {
        stop(child, StopReason.PASSIVATED, null, child.record().spec().shutdown(), () -> {}, stopped -> {
            UnaryOperator<ChildRecord> asleep =
                    record -> record.passive(stopped.state(), time.millis() - child.touchedMillis, time.epochMillis());
            host.abandoned.afterItsEnd(
                    child, () -> host.change(child, unlessFinished(child, asleep), () -> host.forget(child, null)));
        });
    }

    /**
     * Seals the mailbox, stops the child after its current message, and tells the listeners.
     *
     * @param target where senders should look for the child first
     * @param stays runs instead of {@code then} when the child is still busy after the hand-off timeout, and continues;
     *     null when it must stop
     */
    private void stop(
            HostedChild child,
            StopReason reason,
            @Nullable String target,
            Shutdown limits,
            @Nullable Runnable stays,
            Consumer<Stopped> then) {
        child.leaves();
        if (reason == StopReason.TERMINATED || !child.process().isReentrant()) {
            child.mailbox.seal(target);
        } else {
            child.mailbox.sealAtStop(target);
        }
        child.process()
                .stop(reason, reason != StopReason.TERMINATED, limits, stays == null ? null : handoffTimeout)
                .thenAcceptAsync(
                        stopped -> {
                            if (stays != null && stopped.end() == Stopped.End.GIVEN_UP) {
                                resume(child);
                                stays.run();
                            } else {
                                host.abandoned.report(child, stopped);
                                if (reason != StopReason.TERMINATED) {
                                    lostStates.check(child, stopped, limits, drain);
                                }
                                host.events.stopped(child, reason);
                                then.accept(stopped);
                            }
                        },
                        threads.control());
    }

    private void resume(HostedChild child) {
        if (host.fencing.stopIfActive(child)) {
            return;
        }
        Runnable missed = child.stays();
        child.mailbox.unseal();
        if (missed != null) {
            missed.run();
            return;
        }
        child.runDeferred();
        host.dueRuns.setAlarm(child);
    }

    /** Changes the record of a stopped child, or removes the child if it had ended by itself and is not restarted. */
    private UnaryOperator<ChildRecord> unlessFinished(HostedChild child, UnaryOperator<ChildRecord> change) {
        StopReason end = child.process().ownEnd();
        boolean finished =
                end != null && !RestartDelay.isRestarted(child.record().spec().restart(), end);
        return finished ? record -> record.removed(null, time.epochMillis()) : change;
    }

    private UnaryOperator<ChildRecord> abandonment(long ranMillis) {
        return record -> record.abandoned(
                ranMillis,
                new ChildFailure(
                        Instant.ofEpochMilli(time.epochMillis()),
                        record.incarnation(),
                        "abandoned",
                        "it ignored its interruption when its node tried to stop it, " + ranMillis
                                + " ms after its start",
                        ""));
    }

    private void writeReleased(
            HostedChild child, @Nullable String target, byte @Nullable [] state, Consumer<NodeReply> replyTo) {
        writeReleased(child, UnaryOperator.identity(), target, state, replyTo);
    }

    private void writeReleased(
            HostedChild child,
            UnaryOperator<ChildRecord> newSpec,
            @Nullable String target,
            byte @Nullable [] state,
            Consumer<NodeReply> replyTo) {
        UnaryOperator<ChildRecord> change =
                unlessFinished(child, record -> newSpec.apply(record).released(target, state, time.epochMillis()));
        child.last = change.apply(child.endOfRun.apply(child.record()));
        host.change(
                child,
                change,
                () -> {
                    host.forget(child, target);
                    replyTo.accept(NodeReply.ok(child.record().incarnation()));
                    if (target == null) {
                        queue.ended(child.name);
                    } else {
                        NodeRequest claim = new ChildRequest.Claim(
                                child.name, child.record().incarnation(), StartReason.HANDOFF);
                        peers.apply(target, claim)
                                .whenCompleteAsync((reply, failure) -> queue.ended(child.name), Runnable::run);
                    }
                },
                () -> replyTo.accept(NodeReply.RETRY)); // without a reply, the coordinator would never move it again
    }
}
