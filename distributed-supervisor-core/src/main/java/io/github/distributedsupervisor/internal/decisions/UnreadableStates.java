package io.github.distributedsupervisor.internal.decisions;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.SpecNotes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where a child goes that cannot start on a node, as happens while the nodes have different versions of its class or state. */
public final class UnreadableStates {

    private static final String FAILURE = "io.github.distributedsupervisor.exception.ChildStateUnreadableException";

    private UnreadableStates() {}

    public static boolean caused(@Nullable ChildFailure failure) {
        return failure != null && failure.type().equals(FAILURE);
    }

    /**
     * The node that tries next; null when there is no other. The youngest comes first, because it has the new version in an
     * update. The others follow in turn.
     *
     * @param oldestFirst the members in the order in which they joined
     */
    public static @Nullable String nextNode(ChildRecord record, ClusterView view, List<String> oldestFirst) {
        NodePin pin = record.spec().pin();
        if (pin != null && pin.required()) {
            return null;
        }
        List<String> able = oldestFirst.stream()
                .filter(view.nodesFor(record.spec().type())::contains)
                .toList();
        for (int i = 0; i < able.size(); i++) {
            String node = able.get(Math.floorMod(-record.history().failures() - i, able.size()));
            if (!node.equals(view.self())) {
                return node;
            }
        }
        return null;
    }

    /** Whether a child may have moved because it could not start. A move for balance would fail again until the nodes change. */
    static boolean keepsItsNode(ChildRecord record, ClusterView view, long now) {
        ChildFailure last = record.history().lastFailure();
        return record.phase() == Phase.RUNNING
                && last != null
                && (caused(last) || hasMovedOnDemandSince(record, last))
                && now - last.at().toEpochMilli() < view.stableMillis();
    }

    private static boolean hasMovedOnDemandSince(ChildRecord record, ChildFailure failure) {
        return record.spec().notes().origin() == SpecNotes.Origin.TEMPLATE
                && record.history().movedAt() >= failure.at().toEpochMilli();
    }
}
