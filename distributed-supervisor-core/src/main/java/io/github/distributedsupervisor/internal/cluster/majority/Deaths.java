package io.github.distributedsupervisor.internal.cluster.majority;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The nodes that are proven dead, and when they no longer count for a majority. Not thread-safe. */
final class Deaths {

    /** A majority of so few nodes is all of them, so none of them can be left out of a takeover. */
    private static final int UNANIMOUS = 2;

    /** When each death was proven. */
    private final Map<String, Long> all = new HashMap<>();

    private final Map<String, Long> stillCounted = new HashMap<>();

    /** @param reduces whether this death counts as a normal stop */
    void add(String node, boolean reduces, long now) {
        all.put(node, now);
        if (reduces) {
            stillCounted.put(node, now);
        }
    }

    boolean includes(String node) {
        return all.containsKey(node);
    }

    Set<String> nodes() {
        return all.keySet();
    }

    void forgetBefore(long millis) {
        all.values().removeIf(proven -> proven < millis);
    }

    /**
     * Returns the dead nodes that may be subtracted now. They may have confirmed the lease of a node that is cut off, and a
     * smaller majority would not know of it.
     *
     * @param counted the number of nodes, with the dead ones
     * @param departed the nodes that were subtracted already
     * @param leasesEndedUpTo the leases that were confirmed up to this time have ended
     */
    List<String> takeDue(int counted, Set<String> departed, long leasesEndedUpTo) {
        stillCounted.keySet().removeAll(departed);
        boolean atOnce = counted - stillCounted.size() <= UNANIMOUS;
        List<String> due = stillCounted.entrySet().stream()
                .filter(each -> atOnce || each.getValue() <= leasesEndedUpTo)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        due.forEach(stillCounted::remove);
        return due;
    }
}
