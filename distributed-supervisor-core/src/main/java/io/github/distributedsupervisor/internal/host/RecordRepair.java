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
    private final HostedChildren children;
    private final ChildLife life;
    private final RecordWriter writer;

    RecordRepair(NodeContext context, HostedChildren children, ChildLife life, RecordWriter writer) {
        this.context = context;
        this.children = children;
        this.life = life;
        this.writer = writer;
    }

    /**
     * Hands off a child whose record names this node, although it does not run here. Does nothing when no node can take
     * it. Any thread.
     */
    public void handOff(ChildRecord record) {
        boolean putAway = context.directory().view().readyNodes().isEmpty(); // then the store has a newer state
        if (!putAway && children.renounce(record)) {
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
        HostedChild child = children.find(name);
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
                life.stopReplaced(child);
                return;
            }
            if (record.revision() >= child.record().revision()) {
                return;
            }
        }
        writer.rewrite(child, record, context.time());
    }

    /**
     * Continues a child of this node under the higher incarnation that its record got in the merge of a split cluster.
     * Stops the child if the record is that of another instance.
     */
    public void continueAs(ChildRecord record) {
        if (asksRow(record.name())) {
            return;
        }
        HostedChild child = children.find(record.name());
        if (child == null || !child.settled() || child.record().incarnation() >= record.incarnation()) {
            return;
        }
        if (!writer.adopt(child, record)) {
            life.stopReplaced(child);
        }
    }

    /** Stops a child of this node whose record names another instance. */
    public void stopObsolete(String name, long incarnation) {
        if (asksRow(name)) {
            return;
        }
        HostedChild child = children.find(name);
        if (child != null && child.settled() && child.record().incarnation() == incarnation) {
            life.stopReplaced(child);
        }
    }

    /** If the rows decide, a difference in the map is only a reason to ask them. Returns whether they do. */
    private boolean asksRow(String name) {
        HostedChild child = children.find(name);
        if (child == null || !context.records().rowsDecide()) {
            return false;
        }
        var unused = context.records()
                .isReplaced(child.record())
                .thenAcceptAsync(
                        replaced -> {
                            if (replaced && child.settled()) {
                                life.stopReplaced(child);
                            }
                        },
                        context.threads().control());
        return true;
    }
}
