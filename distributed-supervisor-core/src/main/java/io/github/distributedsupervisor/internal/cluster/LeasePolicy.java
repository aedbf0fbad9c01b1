package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Gets the lease of this node in the way of one mode. {@link LeaseKeeper} says when. On its thread, unless noted. */
public abstract class LeasePolicy {

    private static final long SOON_MILLIS = 2_000;

    protected final NodeContext context;
    protected final NodeDirectory directory;
    protected final LeaseKeeper keeper;
    protected final Lease lease;

    /** The dependencies of a policy. */
    public record Parts(NodeContext context, LeaseKeeper keeper, Timer thread, LeaseKeeper.Children children) {}

    protected LeasePolicy(Parts parts) {
        this.context = parts.context();
        this.directory = context.directory();
        this.keeper = parts.keeper();
        this.lease = context.guard().lease();
    }

    /**
     * Asks for the next lease while this one holds.
     *
     * @param asked the next lease starts then
     */
    protected abstract void renew(Lease.Moment asked);

    /** Asks for a lease when there is none. Returns why the children must stop; null while they may wait. */
    protected abstract @Nullable String recover(boolean outOfPatience);

    /** Called when there is a lease again. */
    protected void recovered() {}

    /** Called when this node has joined another cluster. Any thread. */
    protected abstract void moved();

    /** Whether this node has ended its lease on purpose. */
    protected boolean hasResigned() {
        return false;
    }

    /** Called when this node joins. Completes with the first lease, or when it may take long. Any thread. */
    protected CompletableFuture<?> start(boolean takesChildren, CompletableFuture<?> firstLease) {
        return context.threads().timer().within(SOON_MILLIS, firstLease);
    }

    /**
     * Called when this node has handed off its children, for good or until it {@linkplain #comeBack comes back}. Any thread.
     *
     * @param closes whether it also calls no children any more
     * @return completes when the others need not wait for this node
     */
    public CompletableFuture<?> retire(boolean closes) {
        return CompletableFuture.completedFuture(true);
    }

    /** Undoes {@link #retire}. Completes like {@link #start}. Any thread. */
    public CompletableFuture<Boolean> comeBack() {
        return CompletableFuture.completedFuture(true);
    }

    /** Any thread. */
    protected void close() {}

    /** Asks a node once. The action gets the answer or the failure, on any thread. */
    @SuppressWarnings("FutureReturnValueIgnored") // the next round asks again
    protected final void askForLease(
            String peer, Announcement own, BiConsumer<@Nullable NodeReply, @Nullable Throwable> then) {
        context.transport()
                .control(peer, new NodeRequest.MembershipRequest.AskLease(own))
                .whenCompleteAsync(then, Runnable::run);
    }

    /** Learns from an answer. Returns the announcement in it; null when the answer is no, or there is none. */
    protected @Nullable Announcement learn(@Nullable NodeReply reply) {
        Announcement other = reply == null || !reply.isOk() ? null : reply.announcement();
        if (other != null) {
            directory.learn(other);
        }
        return other;
    }
}
