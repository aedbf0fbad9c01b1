package io.github.distributedsupervisor.internal.cluster.majority;

import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.Electorate;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Counts the nodes that a quorum is calculated from. Not thread-safe, but the getters work on any thread. */
final class Census {

    final LastQuorum lastQuorum;
    private final Time time;
    /**
     * Members that have not said whether they run this supervisor, also after they have left. Needed only until another
     * node has told this one how many nodes there are.
     */
    private final Set<String> unheard = new HashSet<>();

    private boolean informed;
    private volatile Set<String> present = Set.of();
    private volatile int unknown;
    private volatile Electorate electorate = Electorate.NONE;

    /** How many members the cluster is meant to have; 0 as soon as this node knows that it has formed. */
    private volatile int listed;
    /** The members that have said that they take no part. */
    private volatile Set<String> bystanders = Set.of();

    Census(Time time, int listed) {
        this.time = time;
        this.listed = listed;
        this.lastQuorum = new LastQuorum(time.nanos());
    }

    Electorate electorate() {
        return electorate;
    }

    /** The nodes that take part and that this node sees, including itself. */
    Set<String> present() {
        return present;
    }

    /** The number of nodes, including the missing ones. */
    int size() {
        return Math.max(electorate.size(), present.size() + unknown);
    }

    Set<String> bystanders() {
        return bystanders;
    }

    int listed() {
        return listed;
    }

    /** How many nodes a new cluster needs to have a majority of the listed members; 0 when it has formed. */
    int founders() {
        int all = listed;
        return all == 0 ? 0 : all / 2 + 1 - bystanders.size();
    }

    void formed() {
        listed = 0;
    }

    /**
     * @param silent they count until they say whether they take part. If they leave before that, they still count until
     *     another node has told this one how many nodes there are
     */
    void sees(Set<String> nodes, Set<String> silent, Set<String> members) {
        if (!informed) {
            unheard.addAll(silent);
            unheard.removeIf(member -> members.contains(member) && !silent.contains(member));
        }
        unknown = Math.max(silent.size(), unheard.size());
        present = nodes;
        Set<String> rest = new HashSet<>(members);
        rest.removeAll(nodes);
        rest.removeAll(silent);
        bystanders = rest;
        lastQuorum.sees(members);
        change(known -> known.forgetting(time.epochMillis() - Authority.FORGET_DEPARTURES_MILLIS));
    }

    void confirmedBy(Set<String> nodes, Lease.Moment asked) {
        formed();
        lastQuorum.confirmed(nodes, asked.nanos());
        electorate.departed().keySet().forEach(lastQuorum::left);
    }

    void meetsConfirmed(String node) {
        if (!electorate.departed().containsKey(node)) {
            lastQuorum.met(node);
        }
    }

    void left(String node, long stamp) {
        lastQuorum.left(node);
        // new nodes that join and leave must not reduce the number below that of the last quorum
        change(known -> known.left(node, stamp).atLeast(lastQuorum.size()));
    }

    /** @param takesPart whether the other node takes part. Before that, it may not know the other nodes yet */
    void learn(Electorate others, boolean takesPart) {
        if (takesPart && others.size() > 0) {
            knowsWhoIsCounted();
        }
        change(known -> known.merge(others));
    }

    /** Forgets the members, but not their number. */
    void moved() {
        present = Set.of();
        unknown = 0;
        bystanders = Set.of();
        lastQuorum.moved();
    }

    /** Whether nodes are counted that are not here. */
    boolean missesNodes() {
        return size() > present.size() || listed > present.size() + bystanders.size() || lastQuorum.missing() > 0;
    }

    int acceptLosses() {
        int missing = size() - present.size();
        if (missing > 0) {
            knowsWhoIsCounted();
            String decision = UUID.randomUUID().toString();
            change(known -> known.lowered(present.size(), decision, time.epochMillis()));
        }
        lastQuorum.reset(present);
        missing = Math.max(missing, listed - present.size() - bystanders.size());
        formed();
        return missing;
    }

    private void knowsWhoIsCounted() {
        informed = true;
        unheard.clear();
    }

    private void change(UnaryOperator<Electorate> change) {
        Electorate changed = change.apply(electorate);
        changed.departed().keySet().forEach(lastQuorum::left);
        if (changed.acceptedLosses() > electorate.acceptedLosses()) {
            lastQuorum.reset(present);
        }
        // late news of a departure must not reduce the number below that of the connected nodes
        electorate = changed.withConnected(present);
    }
}
