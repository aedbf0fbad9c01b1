package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which list a listed node proposes, and when. Any choice would be safe. This one lets the better side of a
 * split win, and keeps the nodes from competing. For one thread.
 */
public class ListChanges {

    /**
     * The longest term. A name cannot use up the incarnations of its term in this time, and a tombstone is deleted only
     * in a later term, so that the next child with its name gets a higher incarnation.
     */
    static final long TERM_MILLIS = 300_000;

    private final GroupRules rules;
    private final Set<String> met = new HashSet<>();
    private final Map<String, Long> missingSince = new HashMap<>();
    private long term = Long.MIN_VALUE;
    private long termSince;
    private @Nullable Long wantedSince;

    /**
     * What a node knows about the members of its cluster.
     *
     * @param peers the other nodes that are members
     * @param allHeard whether each member has said if it runs this supervisor
     */
    public record Members(Collection<Standing> peers, boolean allHeard) {}

    public ListChanges(GroupRules rules) {
        this.rules = rules;
    }

    /** Called when this node has joined another cluster, to which the other listed nodes are still on their way. */
    public void moved() {
        met.clear();
        missingSince.clear();
    }

    /**
     * Called after each successful beat.
     *
     * @param mayLeave whether this node has no children and needs no more saves
     * @param closes whether it wants to leave even though other nodes go on
     * @return null when the list stays as it is for now
     */
    public @Nullable Set<String> proposal(Standing self, Members members, boolean mayLeave, boolean closes, long now) {
        Group row = self.row();
        if (row.term() != term) {
            term = row.term();
            termSince = now;
            wantedSince = null;
        }
        Map<String, Standing> together = new HashMap<>();
        members.peers().forEach(peer -> together.put(peer.id(), peer));
        together.put(self.id(), self);
        together.keySet().retainAll(row.nodes());
        boolean takers = together.values().stream().anyMatch(Standing::takesChildren);
        Set<String> nodes = new TreeSet<>(row.nodes());
        nodes.removeAll(lost(row, together.keySet(), takers, members.allHeard(), now));
        if (mayLeave && (closes || (!takers && together.keySet().equals(nodes)))) {
            nodes.remove(self.id());
            return nodes;
        }
        nodes.addAll(rules.applicants(row, members.peers()));
        if (nodes.equals(row.nodes()) && now - termSince < TERM_MILLIS) {
            wantedSince = null;
            return null;
        }
        long since = wantedSince == null ? now : wantedSince;
        wantedSince = since;
        boolean first = new TreeSet<>(together.keySet()).first().equals(self.id());
        return first || now - since >= row.leaseMillis() / 4 ? nodes : null;
    }

    /** The listed nodes that have not been members for long enough. */
    private Set<String> lost(Group row, Set<String> together, boolean takers, boolean allHeard, long now) {
        met.addAll(together);
        met.retainAll(row.nodes());
        missingSince.keySet().removeIf(node -> together.contains(node) || !row.lists(node));
        boolean smaller = 2 * together.size() < row.nodes().size();
        Set<String> lost = new HashSet<>();
        for (String node : row.nodes()) {
            if (!together.contains(node) && (allHeard || met.contains(node))) {
                long since = missingSince.computeIfAbsent(node, missing -> now);
                int leases = (smaller || !met.contains(node) ? 1 : 0) + (takers ? 0 : 2);
                if (now - since >= leases * row.leaseMillis()) {
                    lost.add(node);
                }
            }
        }
        return lost;
    }
}
