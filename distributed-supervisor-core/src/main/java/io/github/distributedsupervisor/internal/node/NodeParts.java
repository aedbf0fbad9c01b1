package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.LostNodes;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.placement.Assignments;
import io.github.distributedsupervisor.internal.placement.Auditor;
import io.github.distributedsupervisor.internal.placement.Checks;
import io.github.distributedsupervisor.internal.placement.ChildQueries;
import io.github.distributedsupervisor.internal.placement.Claims;
import io.github.distributedsupervisor.internal.placement.DeclarationWatch;
import io.github.distributedsupervisor.internal.placement.DirectPath;
import io.github.distributedsupervisor.internal.placement.ReconcileLoop;
import io.github.distributedsupervisor.internal.placement.RequestHandler;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The parts that keep the children of a node in step with the cluster. No method blocks: {@link NodeRuntime} decides how
 * long to wait while a node starts or leaves.
 *
 * @param conversion empty with a codec of the application
 */
public record NodeParts(
        NodeContext context,
        ChildHost host,

        Checks checks,
        Claims claims,
        DirectPath direct,
        Assignments assignments,
        Auditor auditor,
        LostNodes lost,
        ReconcileLoop loop,
        Drain drain,
        ChildQueries queries,
        DeclarationWatch declarations,
        Optional<RecordConversion> conversion,
        Timer leaseThread,
        LeaseKeeper keeper,
        SplitMerge merge,
        RequestHandler requests) {

    private static final long SOON_MILLIS = 2_000;

    /** Tells the other nodes of this one, which takes no children yet. Completes after two seconds at the latest. */
    public CompletableFuture<Boolean> announce() {
        return become(NodeState.ABSENT);
    }

    /**
     * Lets this node take part: announces it if it takes children, asks for the first lease and starts the
     * {@link ReconcileLoop}. Waits at most two seconds for the other nodes, and a limited time for the lease.
     */
    public CompletableFuture<Void> join(boolean takesChildren) {
        return (takesChildren ? become(NodeState.READY) : CompletableFuture.completedFuture(true))
                .thenComposeAsync(known -> keeper.start(takesChildren), Runnable::run)
                .thenRunAsync(loop::start, Runnable::run);
    }

    private CompletableFuture<Boolean> become(NodeState state) {
        return context.threads().timer().within(SOON_MILLIS, context.directory().become(state));
    }
}
