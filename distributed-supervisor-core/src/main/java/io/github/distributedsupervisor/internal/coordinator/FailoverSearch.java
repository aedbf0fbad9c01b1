package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.internal.decisions.ClusterView;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the partitions in which a node looks for the children of a lost node, when it has many records. A pass over
 * all records would take seconds, and no child would start before its end. So the node reads a few partitions in each
 * pass. It begins with those that it has got from the lost node, because by default children run on the owner of their
 * partition. Not thread-safe.
 */
final class FailoverSearch {

    /** A failover puts off a complete pass for this time, or for a millisecond for each ten records. */
    private static final long PUT_OFF_MILLIS = 5_000;

    private static final int RECORDS_PER_MILLI = 10;

    private final int sliceSize;
    private final Set<Object> searched = new HashSet<>();
    private Set<String> nodes = Set.of();
    private Set<Object> ownBefore = Set.of();
    private boolean searches;
    private boolean mayClaim;
    private long putOffSince = Long.MAX_VALUE;

    /** @param sliceSize about so many records are read in one pass */
    FailoverSearch(int sliceSize) {
        this.sliceSize = sliceSize;
    }

    /**
     * The partitions that this node coordinates.
     *
     * @param readable a key of each partition whose owner is a member
     * @param complete whether all partitions of the cluster have such an owner
     * @param records about how many records they contain
     */
    record Partitions(Set<Object> readable, boolean complete, int records) {}

    /**
     * Begins a search when one of the nodes of the last call is no longer a member.
     *
     * @param newMayClaim whether this node may claim children. Before that, a search only counts them, and is then
     *     repeated
     */
    void see(ClusterView view, boolean newMayClaim) {
        boolean lost = !view.members().containsAll(nodes);
        if (lost || (newMayClaim && !mayClaim)) {
            searched.clear();
        }
        searches |= lost;
        mayClaim = newMayClaim;
        nodes = view.members().stream()
                .filter(node -> view.stateOf(node) != NodeState.ABSENT)
                .collect(Collectors.toSet());
    }

    /**
     * Chooses the partitions for this pass.
     *
     * @param onlyNew whether to leave the partitions for later that this node had before the loss
     * @return their keys; empty while the search waits until this node may claim; null when there is nothing to search
     */
    @Nullable
    Set<Object> next(Partitions mine, boolean onlyNew) {
        List<Object> open =
                mine.readable().stream().filter(key -> !searched.contains(key)).toList();
        searches &= mine.records() > sliceSize && !(open.isEmpty() && mine.complete() && mayClaim);
        if (!searches) {
            ownBefore = mine.readable();
            return null;
        }
        List<Object> gained =
                open.stream().filter(key -> !ownBefore.contains(key)).toList();
        Set<Object> slice = (onlyNew || !gained.isEmpty() ? gained : open)
                .stream()
                        .limit(Math.max(1, (long) sliceSize * mine.readable().size() / mine.records()))
                        .collect(Collectors.toSet());
        searched.addAll(slice);
        return slice.isEmpty() && mayClaim ? null : slice;
    }

    /** Called instead of a complete pass. Other children may need a repair too, so it can be put off only for some time. */
    boolean lastsTooLong(int records, long nowMillis) {
        putOffSince = Math.min(putOffSince, nowMillis);
        return nowMillis - putOffSince > Math.max(PUT_OFF_MILLIS, records / RECORDS_PER_MILLI);
    }

    void completePassBegins() {
        putOffSince = Long.MAX_VALUE;
    }

    /** Called when a complete pass replaces the search. */
    void end() {
        searches = false;
    }
}
