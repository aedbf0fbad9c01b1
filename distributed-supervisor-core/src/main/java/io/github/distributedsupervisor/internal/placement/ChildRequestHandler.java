package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.cluster.LeaseAuthority;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.UnsavedStates;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.function.Consumer;

/**
 * Handles requests that start, stop or move children, on the control thread. Without the lease of the node, it only drains this
 * node and serves the direct path.
 *
 * @param drain handles the request to drain this node
 * @param undrain handles the request to let this node take children again
 */
public record ChildRequestHandler(
        ChildHost host,
        Coordinator coordinator,
        DirectPath direct,
        Claims claims,
        Moves moves,
        OperatorRequests operators,
        UnsavedStates unsaved,
        Consumer<Consumer<NodeReply>> drain,
        Consumer<Consumer<NodeReply>> undrain,
        LeaseAuthority guard,
        OpenRequests open) {

    /** Any thread. */
    void handle(ChildRequest request, Consumer<NodeReply> replyTo) {
        if (request instanceof ChildRequest.StartMany many) {
            open.runAll(
                    many.starts(),
                    (start, answer) -> RequestHandler.attempt(start, answer, () -> handle(start, answer)),
                    replyTo);
        } else {
            open.run(replyTo, answer -> RequestHandler.attempt(request, answer, () -> carryOut(request, answer)));
        }
    }

    private void carryOut(ChildRequest request, Consumer<NodeReply> replyTo) {
        if (request instanceof ChildRequest.Drain) {
            drain.accept(replyTo);
        } else if (request instanceof ChildRequest.WakeDirectly wake) {
            direct.handle(wake, replyTo);
        } else if (!guard.holds()) {
            replyTo.accept(NodeReply.RETRY);
        } else if (request instanceof ChildRequest.Start start) {
            coordinator.start(start.spec(), start.startId(), start.asker(), whenConfirmed(replyTo));
        } else if (request instanceof ChildRequest.Terminate end) {
            coordinator.terminations.terminate(
                    end.name(), end.startId(), end.seenIncarnation(), end.incarnation(), whenConfirmed(replyTo));
        } else if (request instanceof ChildRequest.Run run) {
            coordinator.beginHere(run.name(), run.incarnation(), replyTo);
        } else if (request instanceof ChildRequest.Stop stop) {
            host.stops().terminate(stop.name(), stop.startId(), stop.incarnation(), replyTo);
        } else if (request instanceof ChildRequest.Release release) {
            moves.releaseHere(release.name(), release.incarnation(), release.target(), replyTo);
        } else if (request instanceof ChildRequest.Claim claim) {
            claims.handle(claim, replyTo);
        } else if (request instanceof ChildRequest.Wake wake) {
            coordinator.wakings.wake(wake.name(), wake.onDemand(), wake.asker(), replyTo);
        } else if (request instanceof ChildRequest.ReleaseFromQuarantine release) {
            coordinator.wakings.releaseFromQuarantine(release.name(), release.startId(), whenConfirmed(replyTo));
        } else if (request instanceof ChildRequest.Forwarded change) {
            operators.handle(change, whenConfirmed(replyTo));
        } else if (request instanceof ChildRequest.MergeState merge) {
            unsaved.tell(merge.name(), merge.state(), merge.common(), replyTo);
        } else if (request instanceof ChildRequest.Undrain) {
            undrain.accept(replyTo);
        } else {
            throw new IllegalStateException("no handler for " + request.kind());
        }
    }

    /**
     * Answers OK only after a quorum has confirmed the lease of this node. It may be cut off without knowing it, and
     * then the other side does not know of the change.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback answers in both cases
    private Consumer<NodeReply> whenConfirmed(Consumer<NodeReply> replyTo) {
        return reply -> {
            if (reply.isOk()) {
                host.confirmation()
                        .whenCompleteAsync(
                                (confirmed, failure) -> replyTo.accept(failure == null ? reply : NodeReply.RETRY),
                                Runnable::run);
            } else {
                replyTo.accept(reply);
            }
        };
    }
}
