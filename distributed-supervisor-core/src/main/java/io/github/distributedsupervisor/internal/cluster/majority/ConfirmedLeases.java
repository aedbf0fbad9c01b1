package io.github.distributedsupervisor.internal.cluster.majority;

import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Remembers when this node last confirmed the lease of which node, and whose it must not confirm. Not thread-safe. */
final class ConfirmedLeases {

    private final Time time;
    private final Map<String, Long> confirmed = new HashMap<>();
    /** The other nodes that have not asked this node to confirm their lease yet. */
    private final Set<String> met = new HashSet<>();

    private final Set<String> asked = new HashSet<>();
    /** Sets of nodes, and until when this node confirms only the leases of the nodes in each set. */
    private final Map<Set<String>, Long> promises = new HashMap<>();

    private volatile long holdMillis;

    ConfirmedLeases(Time time, Duration lease) {
        this.time = time;
        waitsForLeasesOf(lease);
    }

    /** How long a node may run children after a confirmation. Any thread. */
    long holdMillis() {
        return holdMillis;
    }

    void waitsForLeasesOf(Duration length) {
        long longest = Math.max(holdMillis, Authority.holdOf(length).toMillis());
        holdMillis = longest;
    }

    /** Returns false when this node has agreed lately that the children of that node are taken over. */
    boolean confirm(String node) {
        long now = time.millis();
        promises.values().removeIf(until -> until <= now);
        for (Set<String> members : promises.keySet()) {
            if (!members.contains(node)) {
                return false;
            }
        }
        confirmed.put(node, now);
        asked.add(node);
        met.remove(node);
        return true;
    }

    /** For some time, confirms only the leases of these members: this node may not have noticed a loss yet. */
    void promise(Set<String> members) {
        if (members.size() > 1) { // a lone member admits each later one, so none of them can be a lost one
            promises.put(Set.copyOf(members), time.millis() + holdMillis);
        }
    }

    /**
     * Remembers the other nodes. A node may have a lease from others before it asks this node for the first time. If it
     * is lost before that, this node acts as if it had confirmed the lease at the time of the loss.
     */
    void remember(Set<String> others, Set<String> members) {
        lose(members);
        met.clear();
        met.addAll(others);
        met.removeAll(asked);
    }

    private void lose(Set<String> members) {
        long now = time.millis();
        for (String node : met) {
            if (!members.contains(node)) {
                confirmed.put(node, now);
            }
        }
        met.retainAll(members);
        asked.retainAll(members);
    }

    /** How long a node that is not one of these members may still run children; 0 when there is no such node. */
    long leftOfLost(Set<String> members) {
        lose(members);
        long now = time.millis();
        confirmed.entrySet().removeIf(each -> !members.contains(each.getKey()) && each.getValue() + holdMillis <= now);
        return confirmed.entrySet().stream()
                .filter(each -> !members.contains(each.getKey()))
                .mapToLong(each -> each.getValue() + holdMillis - now)
                .max()
                .orElse(0);
    }

    void left(String node) {
        confirmed.remove(node);
        met.remove(node);
    }

    void moved() {
        asked.clear();
    }
}
