package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import org.jspecify.annotations.Nullable;

/**
 * Removes differences between the children of this node and their records, as the {@code Reconciler} has decided.
 * Control thread only, except where noted.
 */
public final class RecordRepair {

    private final NodeContext context;
    private final ChildHost host;

    public RecordRepair(NodeContext context, ChildHost host) {
        this.context = context;
        this.host = host;
    }

    /**
     * Hands off a child whose record names this node, although it does not run here. Does nothing when no node can take
     * it. Any thread.
     */
    public void handOff(ChildRecord record) {
        boolean putAway = context.directory().view().readyNodes().isEmpty(); // then the store has a newer state
        if (!putAway && host.renounce(record)) {
            context.records()
                    .compareAndSet(
                            record, record.released(null, null, context.time().epochMillis()));
        }
    }

    /** Writes the record of a child of this node again, unless a newer instance exists. */
    public void rewriteRecord(String name, long incarnation) {
        if (asksRow(name)) {
            return;
        }
        HostedChild child = host.find(name);
        if (child == null || !child.settled() || child.record().incarnation() != incarnation) {
            return;
        }
        context.records()
                .readUntilAnswered(name)
                .whenCompleteAsync(
                        (record, failure) -> {
                            if (failure == null
                                    && child.settled()
                                    && child.record().incarnation() == incarnation) {
                                rewriteOver(child, record);
                            }
                        },
                        context.threads().control());
    }

    private void rewriteOver(HostedChild child, @Nullable ChildRecord record) {
        if (record != null && record.incarnation() >= child.record().incarnation()) {
            if (record.incarnation() > child.record().incarnation()
                    || !record.hostedBy(context.directory().self())) {
                host.fencing.stopSilently(child);
                return;
            }
            if (record.revision() >= child.record().revision()) {
                return;
            }
        }
        host.writer.rewrite(child, record, context.time());
    }

    /**
     * Continues a child of this node under the higher incarnation that its record got in the merge of a split cluster.
     * Stops the child if the record is that of another instance.
     */
    public void continueAs(ChildRecord record) {
        if (asksRow(record.name())) {
            return;
        }
        HostedChild child = host.find(record.name());
        if (child == null || !child.settled() || child.record().incarnation() >= record.incarnation()) {
            return;
        }
        if (!host.writer.adopt(child, record)) {
            host.fencing.stopSilently(child);
        }
    }

    /** Stops a child of this node whose record names another instance. */
    public void stopObsolete(String name, long incarnation) {
        if (asksRow(name)) {
            return;
        }
        HostedChild child = host.find(name);
        if (child != null && child.settled() && child.record().incarnation() == incarnation) {
            host.fencing.stopSilently(child);
        }
    }

    /** If the rows decide, a difference in the map is only a reason to ask them. Returns whether they do. */
    private boolean asksRow(String name) {
        HostedChild child = host.find(name);
        if (child == null || !context.records().rowsDecide()) {
            return false;
        }
        var unused = context.records()
                .isReplaced(child.record())
                .thenAcceptAsync(
                        replaced -> {
                            if (replaced && child.settled()) {
                                host.fencing.stopSilently(child);
                            }
                        },
                        context.threads().control());
        return true;
    }
}
