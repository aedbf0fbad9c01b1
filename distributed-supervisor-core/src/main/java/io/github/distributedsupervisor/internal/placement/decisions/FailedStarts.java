package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RestartHistory;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Where a child goes that cannot start on a node, as happens while the nodes have different versions of its class or state. */
public final class FailedStarts {

    private static final String FAILURE = "io.github.distributedsupervisor.exception.ChildStateUnreadableException";

    /** The last line of a stack trace. Every release can read it, unlike a new field of the record. */
    private static final String IN_START = "\n(thrown while the child was starting)";

    private FailedStarts() {}

    /** Marks the failure of a start after which the child tries another node. */
    public static ChildFailure marked(ChildFailure failure) {
        return new ChildFailure(
                failure.at(), failure.incarnation(), failure.type(), failure.message(), failure.stack() + IN_START);
    }

    public static boolean isOfStart(ChildFailure failure) {
        return isUnreadable(failure) || failure.stack().endsWith(IN_START);
    }

    public static boolean isUnreadable(@Nullable ChildFailure failure) {
        return failure != null && failure.type().equals(FAILURE);
    }

    /**
     * The history of a child that has just started. If it has found a node that reads its state, the refusals of the others
     * no longer count. Each waking may go to such a node first, and they would add up to a quarantine.
     */
    public static RestartHistory afterStart(RestartHistory history) {
        boolean firstStartHere = history.recent().stream().allMatch(restart -> restart <= history.movedAt());
        return firstStartHere && isUnreadable(history.lastFailure()) ? history.recovered() : history;
    }

    /**
     * The node that tries next; null when there is no other. The youngest comes first, because it has the new version in an
     * update. The others follow in turn. One that warms up comes last, and only for a state that the others cannot read.
     * Only such a state goes to an idle build too.
     *
     * @param oldestFirst the members in the order in which they joined
     */
    public static @Nullable String nextNode(ChildRecord record, ClusterView view, List<String> oldestFirst) {
        NodePin pin = record.spec().pin();
        boolean isUnreadable = isUnreadable(record.history().lastFailure());
        boolean mayLeave = isUnreadable ? pin == null || !pin.required() : mayRunAnywhere(record.spec(), view);
        if (!mayLeave) {
            return null;
        }
        String type = record.spec().type();
        Set<String> nodes = isUnreadable
                ? view.nodesWith(type)
                : view.builds().inUse(view.nodesFor(type), view.asker().build());
        List<String> able = oldestFirst.stream()
                .filter(nodes::contains)
                .sorted(Comparator.comparing(view::serves))
                .toList();
        for (int i = 0; i < able.size(); i++) {
            String node = able.get(Math.floorMod(-record.history().failures() - i, able.size()));
            if (!node.equals(view.self())) {
                return node;
            }
        }
        return null;
    }

    /** Whether {@link #nextNode} has led a child to each of the nodes. It may visit the first one twice. */
    public static boolean endsRound(int failures, int nodes) {
        return nodes <= 1 || failures % (nodes + 1) == 0;
    }

    /**
     * Whether a child has failed to start since the nodes last changed, and has then found a node that works. A move for
     * balance would fail again.
     */
    static boolean keepsItsNode(ChildRecord record, ClusterView view, long now) {
        ChildFailure last = record.history().lastFailure();
        // the restart after a rollback adds no failure, but a later incarnation shows that a start has succeeded since
        if (last == null
                || (record.phase() != Phase.RUNNING
                        && isOfStart(last)
                        && record.incarnation() <= last.incarnation() + 1)) {
            return false;
        }
        return record.history().lastFailures().stream()
                .filter(failure -> now - failure.at().toEpochMilli() < view.stableMillis())
                .anyMatch(failure ->
                        isUnreadable(failure) || (isOfStart(failure) && mayRunAnywhere(record.spec(), view)));
    }

    /** Returns the node for a new child whose last start has failed on the given one. The nodes take turns. */
    public static String nodeAfter(String failed, Set<String> nodes) {
        List<String> able = nodes.stream().sorted().toList();
        return able.get((able.indexOf(failed) + 1) % able.size());
    }

    /** Whether the application leaves the choice of the node to the library. */
    public static boolean mayRunAnywhere(StoredSpec spec, ClusterView view) {
        return spec.pin() == null && view.strategy() == PartitionOwnerPlacement.INSTANCE;
    }
}
