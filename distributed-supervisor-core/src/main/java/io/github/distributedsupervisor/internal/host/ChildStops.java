package io.github.distributedsupervisor.internal.host;

import static io.github.distributedsupervisor.internal.host.ChildLife.NO_REPLY;

import io.github.distributedsupervisor.internal.host.HostedChild.Stage;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.Confirmation;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the requests that make children leave this node. It decides whether and when a child follows one, and then
 * passes a {@link Departure} to {@link ChildLife}. Control thread only, except where noted.
 */
public final class ChildStops {

    /** A child that is busy for longer does not hold up the hand-offs of others. */
    private static final long BUSY_MILLIS = 100;

    public final HandOffQueue queue;
    public final WakingRoom room;

    private final HostParts parts;
    private final HostedChildren children;
    private final ChildLife life;
    private final Departures departures;
    private final DueRuns dueRuns;
    private volatile boolean keepsChildrenWithoutTarget;

    ChildStops(HostParts parts, HostedChildren children, ChildLife life, DueRuns dueRuns) {
        this.parts = parts;
        this.children = children;
        this.life = life;
        this.departures = life.departures;
        this.dueRuns = dueRuns;
        this.queue = life.handOffs;
        ChildMemory memory = new ChildMemory(Runtime.getRuntime().maxMemory());
        this.room = new WakingRoom(
                new IdleChildren(children.maySleep.values(), parts.records(), dueRuns, memory),
                children.maySleep,
                child -> life.leave(child, departures.sleep(child), NO_REPLY),
                memory,
                parts);
    }

    /** Puts children to sleep that have been idle for the time in their spec. */
    public void passivateIdle() {
        dueRuns.runDue();
        room.look();
    }

    /** Puts a child to sleep before its time, unless it has work, a timer or a stream. For the test kit. */
    public void passivateEarly(String name) {
        HostedChild child = children.find(name);
        if (child != null
                && IdleChildren.isIdle(child)
                && !RunPlanner.isDue(child.record().spec(), parts.time().epochMillis())) {
            life.leave(child, departures.sleep(child), NO_REPLY);
        }
    }

    /**
     * Puts a running child to sleep after its current message, so that it can be renamed. Returns whether it has to be woken again,
     * because it has timers.
     *
     * @param afterRuns whether it stays awake for a run that is due
     */
    public boolean interruptForRenaming(String name, boolean afterRuns) {
        HostedChild child = children.find(name);
        if (child == null || !child.is(Stage.RUNNING) || (afterRuns && dueRuns.keepsAwake(child))) {
            return false;
        }
        boolean staysAwake = child.process().hasTimers();
        life.leave(child, departures.sleep(child), NO_REPLY);
        return staysAwake;
    }

    /**
     * Stops a child for good. Replies NONE when this instance is not on this node.
     *
     * @param start the id of the request that created the child; null for any
     * @param incarnation the incarnation to stop; 0 for any
     */
    public void terminate(String name, @Nullable UUID start, long incarnation, Consumer<NodeReply> replyTo) {
        HostedChild child = children.find(name);
        if (child == null
                || (start != null && !start.equals(child.record().startId()))
                || (incarnation != 0 && incarnation != child.record().incarnation())) {
            replyTo.accept(NodeReply.NONE);
        } else if (child.settled()) {
            life.terminate(child, replyTo);
        } else {
            child.process().limitStart();
            // if this start fails, the child restarts with a new incarnation, which must be stopped too; if the child
            // has crashed, its new incarnation is stopped only if the request was for any incarnation
            long then = child.is(Stage.STARTING) ? 0 : incarnation;
            child.whenSettled(() -> terminate(name, start, then, replyTo));
        }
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
        HostedChild child = children.find(name);
        if (child == null || (incarnation != 0 && child.record().incarnation() != incarnation)) {
            replyTo.accept(NodeReply.NONE);
        } else if (target == null
                && keepsChildrenWithoutTarget
                && !child.process().isUrgent()) {
            // a job does not stay: no request needs it, and its successor may wait for its end
            replyTo.accept(NodeReply.RETRY);
        } else if (child.leaving()) {
            if (insist && child.process().isListener()) {
                child.process().giveUpStop(); // the move of a busy listener would keep this request out for ever
            }
            replyTo.accept(NodeReply.RETRY);
        } else if (child.settled()) {
            letOthersPassIfBusy(child);
            life.leave(child, departures.handOff(child, target, insist), replyTo);
        } else if (insist) {
            child.whenSettled(() -> release(name, 0, target, true, replyTo));
        } else {
            releaseWhenSettled(child, target, replyTo);
        }
    }

    /**
     * Restarts a settled child for an operator. A stop cannot be undone, so one hanging method would keep a listener
     * from all other events. A listener has no state, so one that stays busy only has its methods interrupted.
     */
    public void restart(HostedChild child, String self, Consumer<NodeReply> replyTo) {
        RunningChild process = child.process();
        if (!process.isListener() || !child.is(Stage.RUNNING)) {
            release(child.name, child.record().incarnation(), self, true, replyTo);
            return;
        }
        Runnable interruption = process.interruptionOfCurrent();
        parts.threads()
                .control()
                .after(child.record().spec().shutdown().timeout().toMillis(), process::giveUpStop);
        life.leave(child, departures.handOff(child, self, false), reply -> {
            boolean stays = child.is(Stage.RUNNING) && child.isCurrent(process);
            if (stays) {
                interruption.run();
            }
            replyTo.accept(stays ? NodeReply.ok(child.record().incarnation()) : reply);
        });
    }

    private void letOthersPassIfBusy(HostedChild child) {
        if (child.is(Stage.RUNNING) && child.process().delaysStop()) {
            parts.threads().control().after(BUSY_MILLIS, () -> {
                if (child.process().delaysStop()) {
                    queue.ended(child.name);
                }
            });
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
        parts.threads().control().after(parts.settings().handoffTimeout().toMillis(), () -> {
            if (answered.compareAndSet(false, true)) {
                replyTo.accept(NodeReply.RETRY);
            }
        });
    }

    /**
     * Moves the durable children and the jobs away from a node that cannot reach the database, where they do nothing. A job
     * stays while it is busy, and any child while no other node can run it, so this is called again and again.
     */
    public void releaseDurable(ClusterView view) {
        for (HostedChild child : children.all()) {
            boolean needsDatabase = child.followsRow() || (child.is(Stage.RUNNING) && isIdleJob(child));
            String target = needsDatabase ? view.placementOf(child.record().spec(), view.asker()) : null;
            if (target == null || target.equals(view.self())) {
                continue;
            }
            if (child.followsRow()) {
                stopWithoutWrite(child); // its hand-off would wait for the database
            } else {
                child.process().giveUpCheckpoint(); // its stop would wait for the save
                release(child.name, child.record().incarnation(), target, false, NO_REPLY);
            }
        }
    }

    private boolean isIdleJob(HostedChild child) {
        return parts.node().announcesRuns(child.record()) && !child.process().delaysStop();
    }

    /** Stops the instance of a child that follows its row, and whose last save the database has lost. */
    public void stopOutdated(ChildRecord outdated) {
        HostedChild child = children.find(outdated.name());
        if (child != null && child.record().incarnation() == outdated.incarnation()) {
            stopWithoutWrite(child);
        }
    }

    private void stopWithoutWrite(HostedChild child) {
        if (child.writer.giveUp()) {
            life.stopReplaced(child);
        }
    }

    /** Stops a child when all nodes shut down, so that no node can take it. */
    public void stopForShutdown(HostedChild child) {
        if (child.leaving()) {
            return;
        }
        if (child.settled()) {
            life.leave(child, departures.shutdown(child), NO_REPLY);
        } else {
            child.whenSettled(() -> stopForShutdown(child));
        }
    }

    /** Stops an instance that was replaced by another one. */
    public void stopReplaced(HostedChild child) {
        life.stopReplaced(child);
    }

    /**
     * Stops the children that need the lease of this node, because they may run on other nodes, and lets none start.
     *
     * @return completes when all children have stopped
     */
    public CompletableFuture<@Nullable Void> fence(Fencing.Keeper keeper) {
        life.fencing.begin(keeper);
        return CompletableFuture.allOf(children.all().stream()
                .filter(HostedChild::needsLeaseOfNode)
                .map(life::fence)
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Allows children to run and to start again. */
    public void endFencing() {
        life.fencing.end();
        children.all().forEach(child -> child.process().wake());
    }

    /** Sets the time of the current drain; null when there is none. Any thread. */
    public void drainsWithin(@Nullable DrainTime drain) {
        departures.drainsWithin(drain);
        if (drain != null) { // a listener whose move waits would go on beginning events, and use up that time
            children.view().stream()
                    .map(HostedChild::process)
                    .filter(RunningChild::isListener)
                    .forEach(RunningChild::giveUpStop);
        }
    }

    /** Sets whether children that no other node can take keep running, although this node is drained. Any thread. */
    public void keepChildrenWithoutTarget(boolean keep) {
        keepsChildrenWithoutTarget = keep;
    }

    /** Saves the changed states of the running children, in case the process is killed before they stop. Any thread. */
    public void saveStates() {
        for (HostedChild child : children.view()) {
            RunningChild process = child.process();
            if (child.is(Stage.RUNNING)) {
                process.captureIfChanged(state -> {
                    // on the child's thread, so that no later checkpoint comes first
                    if (child.is(Stage.RUNNING)
                            && !Arrays.equals(state, child.record().state())) {
                        var unused = child.writer.save(process, ChildChange.ofState(state, null), Confirmation.NONE);
                    }
                });
            }
        }
    }

    /** Reports the children that have not stopped, because the supervisor closes. Any thread. */
    public void reportBusyChildren() {
        children.all().stream().filter(child -> child.process().delaysStop()).forEach(life.lostStates::stillBusy);
    }
}
