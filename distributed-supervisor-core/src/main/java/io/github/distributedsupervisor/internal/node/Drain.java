package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.DrainTime;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/**
 * Moves the work of this node to the others. First it gives up its partitions. Then its children move, by default each
 * to the new owner of the partition of its name. Children that no node can take are stopped, and their states stay
 * in their records.
 */
public final class Drain {

    private static final Logger LOG = LogText.logger(Drain.class);
    private static final String DEMOTION = Drain.class.getName() + ".demotion";
    private static final long STEP_MILLIS = 20;
    private static final long LINGER_MILLIS = 150;
    private static final long ANNOUNCE_MILLIS = 1_000;

    private final NodeContext context;
    private final NodeDirectory directory;
    private final ChildHost host;
    private final Threads threads;
    private final Time time;
    private final BooleanSupplier hasBorrowed;
    private final Runnable wake;
    private final Timer thread;
    private final Executor blocking;
    private volatile boolean refused;
    /** Whether the application still serves requests, so that a child which cannot move must keep running. */
    private volatile boolean serving;
    /** Whether this node may start again, so that even a temporary child keeps its record. */
    private volatile boolean pausing;
    /** When the children must have left. */
    private volatile long deadline;

    /** @param hasBorrowed whether this node runs events for the listeners of others */
    Drain(NodeContext context, ChildHost host, BooleanSupplier hasBorrowed, Runnable wake) {
        this.hasBorrowed = hasBorrowed;
        this.context = context;
        this.directory = context.directory();
        this.host = host;

        this.threads = context.threads();
        this.time = context.time();
        this.wake = wake;
        this.thread = threads.ownThread("drain");
        this.blocking = threads.ownThread("demote");
    }

    /** Drains this node for good. Completes with true if all children left in time. Otherwise the rest is stopped. */
    public CompletableFuture<Boolean> run(Duration timeout, boolean withPartitions) {
        return begin(timeout)
                .thenComposeAsync(known -> giveUpPartitions(withPartitions), thread)
                .thenComposeAsync(gone -> handOffChildren(), thread)
                .thenComposeAsync(empty -> leave().thenApplyAsync(done -> empty, thread), thread);
    }

    /**
     * Like {@link #run}, but this node keeps its partitions, still counts for the quorum of the others, and can
     * {@linkplain #takeAgain take children again}. It does so before any child has left when no other node is ready,
     * for example because all nodes were drained at the same time.
     */
    public CompletableFuture<Boolean> rest(Duration timeout) {
        return begin(timeout).thenComposeAsync(known -> restUnlessAlone(), thread);
    }

    private CompletableFuture<Boolean> restUnlessAlone() {
        if (isAlone()) {
            LOG.warn("this node keeps its children, because no other node can take them now");
            return takeAgain().thenApplyAsync(ready -> false, thread);
        }
        return handOffAndRest();
    }

    /** Like {@link #rest}, but children that no node can take are stopped, and wait in their records. */
    CompletableFuture<Boolean> pause(Duration timeout) {
        pausing = true;
        return begin(timeout).thenComposeAsync(known -> handOffAndRest(), thread);
    }

    private CompletableFuture<Boolean> handOffAndRest() {
        return handOffChildren()
                .thenComposeAsync(empty -> announce(NodeState.RESTING).thenApplyAsync(told -> empty, thread), thread);
    }

    /**
     * Begins a drain while the application still serves requests. Completes with false, and takes children again, when
     * no other node is ready any more, because all were told to stop at the same time.
     */
    CompletableFuture<Boolean> beginWhileServing(Duration timeout) {
        return begin(timeout)
                .thenComposeAsync(
                        known -> directory.view().successors().isEmpty()
                                ? takeAgain().thenApplyAsync(ready -> false, thread)
                                : CompletableFuture.completedFuture(true),
                        thread);
    }

    /**
     * Goes on like {@link #run}, but children that no other node can take keep running until {@link #endServing}. An
     * empty node leaves at once, because the platform may kill it. It rests instead if the others need it for their
     * {@code min-nodes}.
     */
    CompletableFuture<Boolean> runWhileServing() {
        serving = true;
        host.stops().keepChildrenWithoutTarget(true);
        return CompletableFuture.completedFuture(true)
                .thenComposeAsync(this::giveUpPartitions, thread)
                .thenComposeAsync(gone -> handOffChildren(), thread)
                .thenComposeAsync(
                        empty -> (serving && isNeeded() ? announce(NodeState.RESTING) : leave())
                                .thenApplyAsync(done -> empty, thread),
                        thread);
    }

    /** Whether no node is ready to take the children. */
    private boolean isAlone() {
        return directory.view().readyNodes().isEmpty();
    }

    private boolean isEmpty() {
        return host.count() == 0 && !hasBorrowed.getAsBoolean();
    }

    private boolean isNeeded() {
        int others = directory.view().readyNodes().size();
        return others < context.settings().quorum().needed(others);
    }

    /** Lets the children stop that have stayed for the requests. Their time begins only now. */
    void endServing(Duration timeout) {
        if (hasBorrowed.getAsBoolean() || host.all().stream().anyMatch(child -> !child.leaving())) {
            allow(timeout);
        }
        host.stops().keepChildrenWithoutTarget(false);
        serving = false;
        wake.run();
    }

    private void allow(Duration timeout) {
        deadline = time.millis() + timeout.toMillis();
        host.stops().drainsWithin(new DrainTime(deadline));
    }

    private CompletableFuture<Boolean> begin(Duration timeout) {
        allow(timeout);
        return refuseNew(timeout)
                .thenComposeAsync(
                        done -> {
                            refused = done;
                            return announce(NodeState.DRAINING);
                        },
                        thread);
    }

    private CompletableFuture<Boolean> handOffChildren() {
        host.stops().queue.limitFor(Math.max(0, deadline - time.millis()) / 3); // slow children need the rest
        return announce(NodeState.EVICTING)
                .thenComposeAsync(known -> awaitChildrenGone(), thread)
                .thenApplyAsync(
                        empty -> {
                            if (!empty) {
                                LOG.warn("{} children did not leave in time and are stopped", host.count());
                                stopAll();
                            }
                            return empty;
                        },
                        thread);
    }

    /**
     * Refuses new children, also those that are already on their way to this node. Otherwise one could start here after
     * the others have stopped counting this node.
     */
    private CompletableFuture<Boolean> refuseNew(Duration timeout) {
        return threads.timer()
                .within(timeout.toMillis(), CompletableFuture.runAsync(host::refuseNew, threads.control()))
                .thenApplyAsync(
                        refused -> {
                            if (!refused) {
                                LOG.warn(
                                        "this node cannot leave properly: its control thread did not respond within {}",
                                        timeout);
                            }
                            return refused;
                        },
                        thread);
    }

    private CompletableFuture<Boolean> announce(NodeState state) {
        return threads.timer()
                .within(ANNOUNCE_MILLIS, directory.become(state)) // after that, the next exchange tells them
                .whenCompleteAsync((known, failure) -> wake.run(), thread);
    }

    private CompletableFuture<Boolean> giveUpPartitions(boolean wanted) {
        if (!wanted || isAlone()) {
            return CompletableFuture.completedFuture(false);
        }
        // at most half of the time, so that the children can still leave if the partitions do not
        long half = Math.max(1, (deadline - time.millis()) / 2);
        return awaitPartitionsGone(demotion(), time.millis() + half);
    }

    /** Waits until the partitions have left. Does not wait when no other node can take them. */
    private CompletableFuture<Boolean> awaitPartitionsGone(CompletableFuture<?> demotion, long end) {
        boolean over = demotion.isDone() || isAlone();
        if (!over && time.millis() < end) {
            return after(STEP_MILLIS).thenComposeAsync(done -> awaitPartitionsGone(demotion, end), thread);
        }
        if (!over) {
            LOG.warn("this member could not give up its partitions in time; its children move without them");
        }
        return CompletableFuture.completedFuture(over);
    }

    /** Gives up the partitions of the Hazelcast member. Does this only once, because all its supervisors share them. */
    private CompletableFuture<?> demotion() {
        CompletableFuture<Void> made = new CompletableFuture<>();
        if (context.hazelcast().getUserContext().putIfAbsent(DEMOTION, made) instanceof CompletableFuture<?> underWay) {
            return underWay;
        }
        blocking.execute(() -> {
            try {
                context.hazelcast().getCluster().demoteLocalDataMember();
            } catch (RuntimeException e) {
                LOG.info("this member keeps its partitions until it shuts down: {}", e.getMessage());
            }
            made.complete(null);
        });
        return made;
    }

    /**
     * Waits until all children have left. Completes with false when the time is over, or when only children are left
     * that ignore their stop.
     */
    private CompletableFuture<Boolean> awaitChildrenGone() {
        if (isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        if (!serving && (time.millis() >= deadline || (host.onlyAbandonedLeft() && !hasBorrowed.getAsBoolean()))) {
            return CompletableFuture.completedFuture(false);
        }
        if (!serving && isAlone()) {
            threads.control().execute(() -> host.all().forEach(this::stopAlone));
        }
        return after(STEP_MILLIS).thenComposeAsync(done -> awaitChildrenGone(), thread);
    }

    private void stopAlone(HostedChild child) {
        if (!pausing) {
            host.stops().stopForShutdown(child);
        } else if (child.settled() && !child.leaving()) { // otherwise the next step looks again
            release(child);
        }
    }

    private void release(HostedChild child) {
        host.stops().release(child.name, 0, null, true, reply -> {});
    }

    /**
     * Tells the others that they need not count this node any more. First waits a moment until its last children have
     * stopped.
     */
    CompletableFuture<Boolean> leave() {
        return stopped(time.millis() + ANNOUNCE_MILLIS)

                // if a child may still run here, the others must wait until this node is gone
                .thenComposeAsync(
                        gone -> refused && gone ? announce(NodeState.ABSENT) : CompletableFuture.completedFuture(false),
                        thread)
                // stay for a moment to refuse late messages, so that their senders look for the child again
                .thenComposeAsync(known -> after(LINGER_MILLIS), thread);
    }

    /** Takes children again after {@link #rest} or {@link #pause}. Completes when the others know, after a second at the latest. */
    public CompletableFuture<Boolean> takeAgain() {
        pausing = false;
        host.stops().drainsWithin(null);
        return CompletableFuture.runAsync(host::acceptNew, threads.control())
                .thenComposeAsync(accepted -> announce(NodeState.READY), thread);
    }

    void stopAll() {
        threads.control().execute(() -> host.all().forEach(this::release));
    }

    private CompletableFuture<Boolean> stopped(long end) {
        boolean empty = isEmpty();
        return empty || time.millis() >= end
                ? CompletableFuture.completedFuture(empty)
                : after(STEP_MILLIS).thenComposeAsync(done -> stopped(end), thread);
    }

    private CompletableFuture<Boolean> after(long millis) {
        return threads.timer().within(millis, new CompletableFuture<>());
    }
}
