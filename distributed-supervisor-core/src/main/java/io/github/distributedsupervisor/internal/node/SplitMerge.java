package io.github.distributedsupervisor.internal.node;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.UnsavedStates;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Stops the children of this node when a split cluster merges and this node is on the side that joins the other one.
 * Hazelcast then clears the maps of this node, and records cannot be written. So the children stop first, and
 * {@link UnsavedStates} keeps their states in memory. After the merge, this node is a new member and asks for a lease
 * again.
 */
public final class SplitMerge implements LifecycleListener {

    private static final Logger LOG = LogText.logger(SplitMerge.class);
    private static final long STOP_MILLIS = 5_000;
    /** A shorter merge is worth waiting for, because this node may bring newer records and unsaved states. */
    private static final long SLOW_MILLIS = 10_000;

    private final NodeContext context;
    private final ChildHost host;
    private final UnsavedStates unsaved;
    private final LeaseKeeper keeper;
    private @Nullable UUID registration;
    private volatile @Nullable Long beganMillis;

    SplitMerge(NodeContext context, ChildHost host, UnsavedStates unsaved, LeaseKeeper keeper) {
        this.context = context;
        this.host = host;
        this.unsaved = unsaved;
        this.keeper = keeper;
    }

    void listen() {
        registration = context.hazelcast().getLifecycleService().addLifecycleListener(this);
    }

    void close() {
        UUID registered = registration;
        if (registered != null) {
            try {
                context.hazelcast().getLifecycleService().removeLifecycleListener(registered);
            } catch (HazelcastInstanceNotActiveException e) {
                LOG.debug("there are no more events", e);
            }
        }
    }

    /**
     * Called on a thread of Hazelcast, which continues the merge when this method returns. So this method waits until
     * the children have stopped, but only for a limited time.
     */
    @Override
    public void stateChanged(LifecycleEvent event) {
        switch (event.getState()) {
            case MERGING -> {
                suspend();
                await(stopChildren());
            }
            case MERGED, MERGE_FAILED -> goOn();
            default -> {}
        }
    }

    /** Takes the lease away from this node, so that its children handle no messages until {@link #goOn}. */
    public void suspend() {
        keeper.suspend();
        context.guard().mergeBegins();
        beganMillis = context.time().millis();
    }

    /** Whether a merge takes so long that other nodes must coordinate the partitions of this one. Any thread. */
    boolean isSlow() {
        Long began = beganMillis;
        return began != null && context.time().millis() - began > SLOW_MILLIS;
    }

    /** Stops all children of this node and keeps their states in memory. Completes when all have stopped. */
    public CompletableFuture<@Nullable Void> stopChildren() {
        CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
        Executor control = context.threads().control();
        control.execute(
                () -> host.stops().fence(unsaved).whenCompleteAsync((done, failure) -> ended.complete(null), control));
        return ended;
    }

    private void await(CompletableFuture<?> ended) {
        try {
            ended.get(STOP_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn(
                    "this node is not ready to merge, with {} children left; the merge of the cluster goes on",
                    host.count());
        }
    }

    /** Announces this node again and asks for a lease. Called after a merge, even if it failed. */
    public void goOn() {
        context.guard().moved();
        beganMillis = null;
        context.directory().announceAnew();
        keeper.resume();
    }
}
