package io.github.distributedsupervisor.internal.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells whether records of this node's side of a split are still on their way to the other side. Each member brings only
 * its own partitions, so a merge is complete when all nodes of the side have finished. A node keeps its address, gets a
 * new id when it joins, and announces a new version when it has finished. Not thread-safe.
 */
public final class MergingSide {

    /** A node that has left so shortly before the merge of this one may only have been faster. */
    public static final long AHEAD_MILLIS = 2_000;
    /** A node that has not arrived so long after the merge of this one has died, or is cut off again. */
    public static final long ARRIVAL_MILLIS = 10_000;

    /** The other nodes by address, with those that have just left. */
    private final Map<String, Sighting> recent = new HashMap<>();

    private final Map<String, Sighting> awaited = new TreeMap<>();
    private Map<String, Peer> present = Map.of();
    private boolean merging;

    /** Another node, and the version of its announcement. */
    public record Peer(String id, long version) {}

    private record Sighting(Peer peer, long millis) {}

    /** Updates the other nodes, by their addresses. */
    public void sees(Map<String, Peer> peers, long now) {
        noteRecent(now);
        present = peers;
        if (!merging) {
            peers.forEach((address, peer) -> awaited.computeIfPresent(
                    address, (key, old) -> stillMerges(old.peer(), peer) ? new Sighting(old.peer(), now) : null));
            awaited.values().removeIf(each -> now - each.millis() > ARRIVAL_MILLIS);
        }
    }

    private void noteRecent(long now) {
        present.forEach((address, peer) -> recent.put(address, new Sighting(peer, now)));
        recent.values().removeIf(each -> now - each.millis() > AHEAD_MILLIS);
    }

    private static boolean stillMerges(Peer before, Peer now) {
        return !now.id().equals(before.id()) && now.version() == before.version();
    }

    public void mergeBegins(long now) {
        merging = true;
        noteRecent(now);
        recent.forEach(awaited::putIfAbsent);
    }

    /** Called when this node has brought its own records. */
    public void mergeEnds(long now) {
        merging = false;
        awaited.replaceAll((address, old) -> new Sighting(old.peer(), now));
    }

    /** Called when other nodes have confirmed the lease. They are a quorum without this side, and need not wait for it. */
    public void confirmed() {
        if (!merging) {
            awaited.clear();
        }
    }

    /** Names the nodes whose records are on their way. */
    public String describeAwaited() {
        return merging ? "this node" : String.join(", ", awaited.keySet());
    }

    public boolean isUnderWay() {
        return merging || !awaited.isEmpty();
    }
}
