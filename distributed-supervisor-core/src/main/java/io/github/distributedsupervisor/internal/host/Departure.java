package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.child.RestartDelay;
import io.github.distributedsupervisor.internal.child.RunningChild.Stopped;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.Transport;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Stops children that leave this node: for good, for a hand-off to another node, or to sleep. Control thread only. */
public final class Departure {

    private final Registry registry;
    private final ChildHost host;
    private final Transport transport;
    private final Threads threads;
    private final Time time;
    private final Duration handoffTimeout;
    private final Shutdown afterRun;

    public Departure(
            Registry registry, ChildHost host, Transport transport, Threads threads, Time time, Settings settings) {
        this.registry = registry;
        this.host = host;
        this.transport = transport;
        this.threads = threads;
        this.time = time;
        this.handoffTimeout = settings.handoffTimeout();
        this.afterRun = Shutdown.timeout(settings.drainTimeout());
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
                || (start != null && !start.equals(child.record.startId()))
                || (incarnation != 0 && incarnation != child.record.incarnation())) {
            replyTo.accept(NodeReply.NONE);
        } else if (!child.settled()) {
            child.process.limitStart();
            // if this start fails, the child restarts with a new incarnation, which must be stopped too; if the child
            // has crashed, its new incarnation is stopped only if the request was for any incarnation
            long then = child.stage == HostedChild.Stage.STARTING ? 0 : incarnation;
            child.whenSettled(() -> terminate(name, start, then, replyTo));
        } else {
            boolean waitsForRestart = child.stage == HostedChild.Stage.BACKING_OFF;
            child.stage = HostedChild.Stage.LEAVING;
            child.startWaiters.add(replyTo);
            if (waitsForRestart) {
                host.removeForGood(child, null, NodeReply.ok(child.record.incarnation()));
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
        if (child.stage == HostedChild.Stage.LEAVING) {
            saveLast(child);
        } else if (!child.settled()) {
            child.whenSettled(() -> stopForShutdown(child));
        } else if (child.stage == HostedChild.Stage.BACKING_OFF) {
            child.stage = HostedChild.Stage.LEAVING;
            leaveLast(child, null);
        } else {
            child.stage = HostedChild.Stage.LEAVING;
            child.mailbox.seal(null);
            child.process
                    .stop(StopReason.NODE_STOPPING, true, limitsFor(child, null), null)
                    .thenAcceptAsync(
                            stopped -> {
                                report(child, stopped, StopReason.NODE_STOPPING);
                                host.abandoned.afterItsEnd(child, () -> leaveLast(child, stopped.state()));
                            },
                            threads.control());
        }
    }

    private void leaveLast(HostedChild child, byte @Nullable [] state) {
        UnaryOperator<ChildRecord> change = unlessFinished(
                child,
                record -> record.spec().restart() == Restart.TEMPORARY
                        ? record.removed(null, time.epochMillis())
                        : record.released(null, state, time.epochMillis()));
        child.last = change.apply(child.endOfRun.apply(child.record));
        saveLast(child);
        host.change(child, change, () -> host.forget(child, null));
    }

    private void saveLast(HostedChild child) {
        ChildRecord last = child.last;
        if (last == null) {
            return; // it has not stopped yet, or its record is being saved
        }
        child.last = null;
        registry.saveLast(last)
                .whenCompleteAsync(
                        (saved, failure) -> {
                            if (failure == null) {
                                host.forget(child, null);
                            }
                        },
                        threads.control());
    }

    private void stopForGood(HostedChild child) {
        child.mailbox.seal(null);
        child.process
                .stop(StopReason.TERMINATED, false, child.record.spec().shutdown(), null)
                .thenAcceptAsync(
                        stopped -> {
                            report(child, stopped, StopReason.TERMINATED);
                            host.removeForGood(child, null, NodeReply.ok(child.record.incarnation()));
                        },
                        threads.control());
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
        if (child == null || (incarnation != 0 && child.record.incarnation() != incarnation)) {
            replyTo.accept(NodeReply.NONE);
        } else if (!child.settled()) {
            if (child.stage == HostedChild.Stage.LEAVING) {
                replyTo.accept(NodeReply.RETRY);
            } else if (insist) {
                child.whenSettled(() -> release(name, 0, target, true, replyTo));
            } else {
                releaseWhenSettled(child, target, replyTo);
            }
        } else if (child.stage == HostedChild.Stage.BACKING_OFF) {
            child.stage = HostedChild.Stage.LEAVING;
            vacate(child, target, null, replyTo);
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
        later(handoffTimeout, () -> {
            if (answered.compareAndSet(false, true)) {
                replyTo.accept(NodeReply.RETRY);
            }
        });
    }

    private void later(Duration delay, Runnable action) {
        try {
            threads.scheduler()
                    .schedule(() -> threads.control().execute(action), delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            action.run(); // the supervisor is closed
        }
    }

    private void handOff(HostedChild child, @Nullable String target, boolean insist, Consumer<NodeReply> replyTo) {
        child.stage = HostedChild.Stage.LEAVING;
        child.mailbox.seal(target);
        StopReason reason = target == null ? StopReason.NODE_STOPPING : StopReason.HANDOFF;
        long ranMillis = time.epochMillis() - child.record.changedAt();
        child.process
                .stop(
                        reason,
                        true,
                        insist ? limitsFor(child, target) : child.record.spec().shutdown(),
                        insist ? null : handoffTimeout)
                .thenAcceptAsync(
                        stopped -> {
                            if (stopped.end() == Stopped.End.GIVEN_UP) {
                                resume(child);
                                replyTo.accept(NodeReply.RETRY);
                            } else {
                                report(child, stopped, reason);
                                if (child.abandoned) {
                                    host.change(child, abandonment(ranMillis), () -> {});
                                    replyTo.accept(NodeReply.RETRY); // the coordinator must not wait for this child
                                }
                                Consumer<NodeReply> answer = child.abandoned ? reply -> {} : replyTo;
                                host.abandoned.afterItsEnd(child, () -> vacate(child, target, stopped.state(), answer));
                            }
                        },
                        threads.control());
    }

    /**
     * The time limit for the stop of a child. A node that shuts down gives a run of a schedule more time, up to its own
     * drain timeout. A restart by an operator does not.
     */
    private Shutdown limitsFor(HostedChild child, @Nullable String target) {
        Shutdown own = child.record.spec().shutdown();
        boolean restarts = target != null && child.record.hostedBy(target);
        boolean shorter = own.mode() == Shutdown.Mode.TIMEOUT && own.timeout().compareTo(afterRun.timeout()) < 0;
        return child.inRun == child.process && shorter && !restarts ? afterRun : own;
    }

    /** Puts children to sleep that have been idle for the time in their spec. */
    public void passivateIdle() {
        host.dueRuns.runDue();
        host.maySleep.values().forEach(child -> {
            long idleMillis = child.record.spec().passivateMillis();
            boolean idle = child.stage == HostedChild.Stage.RUNNING
                    && time.millis() - child.touchedMillis >= idleMillis
                    && child.mailbox.size() == 0
                    && !child.process.hasTimers()
                    && !child.process.awaitsAnswer()
                    && !host.dueRuns.keepsAwake(child);
            if (idle) {
                passivate(child);
            }
        });
    }

    private void passivate(HostedChild child) {
        child.stage = HostedChild.Stage.LEAVING;
        child.mailbox.seal(null);
        child.process
                .stop(StopReason.PASSIVATED, true, child.record.spec().shutdown(), handoffTimeout)
                .thenAcceptAsync(
                        stopped -> {
                            if (stopped.end() == Stopped.End.GIVEN_UP) {
                                resume(child);
                                return;
                            }
                            report(child, stopped, StopReason.PASSIVATED);
                            host.abandoned.afterItsEnd(
                                    child,
                                    () -> host.change(
                                            child,
                                            unlessFinished(
                                                    child,
                                                    record -> record.passive(stopped.state(), time.epochMillis())),
                                            () -> host.forget(child, null)));
                        },
                        threads.control());
    }

    private void resume(HostedChild child) {
        if (host.fencing.stopIfActive(child)) {
            return;
        }
        child.stage = HostedChild.Stage.RUNNING;
        child.mailbox.unseal();
        Runnable missed = child.missedEnd;
        child.missedEnd = null;
        if (missed != null) {
            missed.run();
            return;
        }
        child.runDeferred();
        host.dueRuns.setAlarm(child);
    }

    private void report(HostedChild child, Stopped stopped, StopReason reason) {
        host.abandoned.report(child, stopped);
        host.events.stopped(child, reason);
    }

    /** Changes the record of a stopped child, or removes the child if it had ended by itself and is not restarted. */
    private UnaryOperator<ChildRecord> unlessFinished(HostedChild child, UnaryOperator<ChildRecord> change) {
        StopReason end = child.process.ownEnd();
        boolean finished =
                end != null && !RestartDelay.isRestarted(child.record.spec().restart(), end);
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

    private void vacate(
            HostedChild child, @Nullable String target, byte @Nullable [] state, Consumer<NodeReply> replyTo) {
        UnaryOperator<ChildRecord> change =
                unlessFinished(child, record -> record.released(target, state, time.epochMillis()));
        child.last = change.apply(child.endOfRun.apply(child.record));
        host.change(
                child,
                change,
                () -> {
                    host.forget(child, target);
                    replyTo.accept(NodeReply.ok(child.record.incarnation()));
                    if (target != null) {
                        transport.control(
                                target, NodeRequest.claim(child.name, child.record.incarnation(), StartReason.HANDOFF));
                    }
                },
                () -> replyTo.accept(NodeReply.RETRY)); // without a reply, the coordinator would never move it again
    }
}
