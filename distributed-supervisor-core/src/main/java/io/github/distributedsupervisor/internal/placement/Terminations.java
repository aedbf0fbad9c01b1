package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Ends children for good, on whichever node they run. Control thread only. */
record Terminations(
        NodeContext context, Coordinator coordinator, CoordinatedRecords records, ChildHost host, Claims claims) {

    /**
     * Stops a child permanently, on whichever node it runs. A repeated request gets the same answer as the first one,
     * and does not stop a later child with the same name.
     *
     * @param start the id of the start request that created the child; if null, nothing is stopped, and the answer only
     *     says whether the child exists
     * @param seen the incarnation in the record that the caller has read
     * @param incarnation the only incarnation to stop; 0 for any
     */
    void terminate(String name, @Nullable UUID start, long seen, long incarnation, Consumer<NodeReply> replyTo) {
        coordinator.read(name, replyTo, record -> {
            boolean meant = record != null && record.startId().equals(start);
            if (record == null) {
                replyTo.accept(
                        start == null ? noSuchChild() : NodeReply.RETRY); // RETRY: the host writes the record again
            } else if (record.incarnation() < seen) {
                replyTo.accept(NodeReply.RETRY); // the record comes from a backup, or from the other side of a split
            } else if (start != null && !meant) {
                replyTo.accept(NodeReply.ok(0)); // the child has ended, and a later child has its name
            } else if (incarnation != 0
                    && !((meant && !record.live())
                            ? context.claims().mayHaveEnded(record, incarnation)
                            : record.incarnation() == incarnation)) {

                replyTo.accept(NodeReply.NONE);
            } else if (meant && record.onlyFailedToStart()) {
                records.write(record, record.terminated(context.time().epochMillis()), replyTo);
            } else if (!record.live()) {
                replyTo.accept(meant ? NodeReply.ok(record.incarnation()) : noSuchChild());
            } else if (!meant) {
                replyTo.accept(NodeReply.taken(record.incarnation()));
            } else if (record.host() != null && context.directory().view().alive(record.host())) {
                terminateAt(record.host(), record, incarnation, replyTo);
            } else {
                removeUnhosted(record, replyTo);
            }
        });
    }

    /** The answer when this node sees no child. It may be on the smaller side of a split, where records are missing. */
    private NodeReply noSuchChild() {
        return claims.clearance(null) == null ? NodeReply.RETRY : NodeReply.NONE;
    }

    /** Removes a child that no member runs, but only when no lost node can still run it. It does not start before. */
    private void removeUnhosted(ChildRecord record, Consumer<NodeReply> replyTo) {
        Condition condition = claims.clearance(record);
        long now = context.time().epochMillis();
        if (condition != null) {
            records.write(record, record.removed(null, now), condition, replyTo);
        } else if (claims.wishesFor(record) || record.phase() == Phase.STOPPING || record.hasPromise()) {
            replyTo.accept(NodeReply.RETRY); // without the promise, the removal would wait for the outage tolerance
        } else {
            records.write(
                    record,
                    record.stopping(now),
                    Condition.hostIsGone(record),
                    done -> replyTo.accept(NodeReply.RETRY));
        }
    }

    private void terminateAt(String node, ChildRecord record, long incarnation, Consumer<NodeReply> replyTo) {
        // the record names this host: if the child is not there, the next sweep repairs this, so the caller must retry
        Consumer<NodeReply> notThere = reply -> replyTo.accept(reply.retryIfNone());
        if (node.equals(context.directory().self())) {
            host.stops().terminate(record.name(), record.startId(), incarnation, notThere);
        } else {
            context.peers().ask(node, new ChildRequest.Stop(record.name(), record.startId(), incarnation), notThere);
        }
    }
}
