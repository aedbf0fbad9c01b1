package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import java.util.List;
import java.util.Set;

/**
 * The input of the {@link Reconciler}.
 *
 * @param view the cluster
 * @param coordinated the records that this node coordinates
 * @param hosted the records that name this node as the host, and those of the children that run here
 * @param children the children of this node
 * @param moving names of children for which this node has requested a hand-off that is not finished yet
 * @param overdue names of children whose claim or start takes too long
 * @param now epoch millis
 * @param limits how fast children may move
 * @param suspects the children that may have killed their nodes
 */
public record ReconcileInput(
        ClusterView view,
        List<ChildRecord> coordinated,
        List<ChildRecord> hosted,
        List<LocalChild> children,
        Set<String> moving,
        Set<String> overdue,
        long now,
        Limits limits,
        PoisonSuspects suspects) {

    /** The input for a decision about a single record, as if no child were moving. */
    public static ReconcileInput about(ChildRecord record, ClusterView view, long now, Limits limits) {
        return new ReconcileInput(
                view, List.of(record), List.of(), List.of(), Set.of(), Set.of(), now, limits, PoisonSuspects.NONE);
    }

    /**
     * How fast children may move.
     *
     * @param stableAfterMillis how long the cluster must be unchanged before children are moved to balance the nodes
     * @param maxConcurrentMoves how many moves for balance may wait or be under way
     * @param tombstoneMillis how long the record of a removed child, its tombstone, is kept
     * @param minResidencyMillis how long a child that has moved stays before it may be moved again to balance the nodes
     * @param wakeAheadMillis how long before its next run a sleeping child is woken, so that the run is on time
     * @param sweepMillis the interval of the sweeps
     */
    public record Limits(
            long stableAfterMillis,
            int maxConcurrentMoves,
            long tombstoneMillis,
            long minResidencyMillis,
            long wakeAheadMillis,
            long sweepMillis) {}
}
