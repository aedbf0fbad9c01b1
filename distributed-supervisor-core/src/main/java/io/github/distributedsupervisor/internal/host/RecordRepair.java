package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Removes differences between the children of this node and their records, as the {@code Reconciler} has decided.
 * Control thread only, except where noted.
 */
public final class RecordRepair {

    private final NodeContext context;
    private final HostedChildren children;
    private final ChildLife life;

    RecordRepair(NodeContext context, HostedChildren children, ChildLife life) {
        this.context = context;
        this.children = children;
        this.life = life;
    }

    /**
     * Hands off a child whose record names this node, although it does not run here. Does nothing when no node can take
     * it. Any thread.
     */
    public void handOff(ChildRecord record) {
        boolean putAway = context.directory().view().readyNodes().isEmpty(); // then the row may have a newer state
        if (!putAway && children.renounce(record)) {
            context.saves()
                    .compareAndSet(
                            record, record.released(null, null, context.time().epochMillis()));
        }
    }

    /** Writes the record of a child of this node again, unless a newer instance exists. */
    public void rewriteRecord(String name, long incarnation) {
        verify(name, child -> {
            if (child.record().incarnation() == incarnation) {
                readAndRewrite(child, incarnation);
            }
        });
    }

    private void readAndRewrite(HostedChild child, long incarnation) {
        context.lookup()
                .readUntilAnswered(child.name)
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
                stopReplaced(child);
                return;
            }
            if (record.revision() >= child.record().revision()) {
                return;
            }
        }
        child.writer.rewrite(record, context.time().epochMillis());
    }

    /**
     * Continues a child of this node under the higher incarnation that its record got in the merge of a split cluster.
     * Stops the child if the record is that of another instance.
     */
    public void continueAs(ChildRecord record) {
        verify(record.name(), child -> {
            if (child.record().incarnation() < record.incarnation() && !child.writer.adopt(record)) {
                stopReplaced(child);
            }
        });
    }

    /** Stops a child of this node whose record names another instance. */
    public void stopObsolete(String name, long incarnation) {
        verify(name, child -> {
            if (child.record().incarnation() == incarnation) {
                stopReplaced(child);
            }
        });
    }

    /** Repairs a settled child if its entry is the valid record. Otherwise stops it if that record names another node. */
    private void verify(String name, Consumer<HostedChild> repair) {
        HostedChild child = children.find(name);
        if (child != null) {
            context.saves()
                    .verifyOwnership(
                            child.record(),
                            () -> ifSettled(child, repair),
                            () -> context.threads().control().execute(() -> ifSettled(child, this::stopReplaced)));
        }
    }

    /** An entity without its lease begins no turn, so the one that is running may first learn that its row is taken. */
    private void stopReplaced(HostedChild child) {
        if (child.writer.isHeldAlone() && child.lacksLease() && child.awaitsOutcome()) {
            context.threads().control().after(LeaseStops.LOOK_MILLIS, () -> ifSettled(child, this::stopReplaced));
        } else {
            life.stopReplaced(child);
        }
    }

    private static void ifSettled(HostedChild child, Consumer<HostedChild> action) {
        if (child.settled()) {
            action.accept(child);
        }
    }
}
