package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.internal.decisions.Electorate;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.operations.NodeReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node may run children, and whether it may take over those of lost nodes. A node runs children
 * while it holds a lease, which a quorum of nodes confirms again and again. Each of these nodes remembers when it last
 * confirmed the lease of which node. It objects to any takeover until the last lease of a lost node has ended, plus a
 * margin in which that node stops its children. Two quorums always have a node in common. So when one quorum agrees to
 * a takeover, the children no longer run under the other. Any thread.
 */
public class QuorumGuard {

    private static final long FORGET_DEPARTURES_MILLIS = 3_600_000;

    private final Quorum quorum;
    private volatile long holdMillis;
    private final ClusterTime time;
    private final Lease lease;
    private final ConcurrentMap<String, Long> confirmed = new ConcurrentHashMap<>();
    /** When each other node last asked for a lease, also if this node did not confirm it. */
    private final ConcurrentMap<String, Long> heard = new ConcurrentHashMap<>();
    /** The other nodes that have not asked this node to confirm their lease yet. */
    private final Set<String> met = new HashSet<>();

    private final Set<String> asked = new HashSet<>();
    /** Sets of nodes, and until when this node confirms only the leases of the nodes in each set. */
    private final Map<Set<String>, Long> promises = new HashMap<>();
    /** The members that this node has seen since a quorum last agreed that no other node runs children. */
    private final Set<String> seen = new HashSet<>();

    /**
     * Members that have not said whether they run this supervisor, also after they have left. Needed only until another
     * node has told this one how many nodes there are.
     */
    private final Set<String> unheard = new HashSet<>();

    /** When a quorum agreed that a lost member runs no children. */
    private final Map<String, Long> agreedLosses = new HashMap<>();

    private final LastQuorum lastQuorum;

    private boolean informed;
    private boolean clear;
    private volatile Set<String> present = Set.of();
    private volatile int unknown;
    private volatile Electorate electorate = Electorate.NONE;

    /** @param memberRuns tells whether the Hazelcast member of this node still runs; called before each message */
    public QuorumGuard(Quorum quorum, Duration length, ClusterTime time, BooleanSupplier memberRuns) {
        this(quorum, length, time, new Lease(length, time.clock(), memberRuns));
    }

    QuorumGuard(Quorum quorum, Duration length, ClusterTime time, Lease lease) {
        this.quorum = quorum;
        this.holdMillis = holdOf(length).toMillis();
        this.time = time;
        this.lease = lease;
        this.lastQuorum = new LastQuorum(time.nanos());
    }

    /** How long a node may still run children after its lease was last confirmed: the lease and a margin. */
    public static Duration holdOf(Duration lease) {
        return lease.plus(marginOf(lease));
    }

    /** How long a node has after the end of its lease to ask the others once more, and then to stop its children. */
    public static Duration marginOf(Duration lease) {
        return lease.dividedBy(3);
    }

    /** How long the promise of {@link #giveUp} holds. */
    public long promiseMillis() {
        return holdMillis;
    }

    /** Takes the lease of another node into account, which can be longer during a rolling restart. */
    synchronized void waitsForLeasesOf(Duration length) {
        holdMillis = Math.max(holdMillis, holdOf(length).toMillis());
    }

    public Lease lease() {
        return lease;
    }

    Quorum quorum() {
        return quorum;
    }

    public boolean holds() {
        return lease.holds();
    }

    /** Whether the Hazelcast member of this node still runs. */
    public boolean memberRuns() {
        return lease.memberRuns();
    }

    /** Whether this node had a lease and has lost it. */
    public boolean isCutOff() {
        return lease.isLost();
    }

    // ---- leases of other nodes

    /**
     * Decides whether this node confirms the lease of another node, and remembers it. For a node that no longer takes
     * part, nothing is remembered: it runs no children, so nobody has to wait when its member ends.
     * @param state the state that the other node has announced
     * @param members all members of the cluster
     * @return false when this node must not confirm the lease. Either it has agreed lately that the children of that
     *     node are taken over, or a quorum {@linkplain #mayBeLeftBehind may have continued} without this node
     */
    public synchronized boolean confirm(String node, NodeState state, Set<String> members) {
        heard.put(node, time.millis());
        lastQuorum.sees(members); // members may have been replaced since the last lease round of this node
        return state == NodeState.ABSENT || confirm(node);
    }

    /** The same for a node that takes part. */
    synchronized boolean confirm(String node) {
        if (mayBeLeftBehind()) {
            return false;
        }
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
        seen.add(node);
        return true;
    }

    /** When another node last asked this one to confirm its lease, as a sign of life; now when it never did. */
    public long heardMillis(String node) {
        return heard.getOrDefault(node, time.millis());
    }

    /** By how much the next lease request of another node is late; 0 when it is not, or when there never was one. */
    long overdueMillis(String node) {
        return Math.max(0, time.millis() - heardMillis(node) - holdMillis / LeaseKeeper.ROUNDS_PER_LEASE);
    }

    /**
     * Remembers the other nodes. A node may have a lease from others before it asks this node for the first time. If it
     * is lost before that, this node acts as if it had confirmed the lease at the time of the loss.
     *
     * @param others the other nodes that take part, and members that have not said yet whether they do
     * @param members all members of the cluster
     */
    public synchronized void remember(Set<String> others, Set<String> members) {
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

    /**
     * Called when a node wants to take over the children of lost nodes. For {@link #promiseMillis}, this node then
     * confirms only the leases of the given members, because it may not have noticed the loss of the others yet.
     *
     * @param members the members that the other node still sees
     * @return how long a lost node may still run children, in milliseconds; 0 when this node agrees to the takeover
     */
    public synchronized long giveUp(Set<String> members) {
        if (!quorum.isOn()) {
            return 0;
        }
        promises.put(Set.copyOf(members), time.millis() + holdMillis);
        return holdMillis(members);
    }

    /** Called when a quorum has agreed that only these members may still run children. */
    public synchronized void cleared(Set<String> members) {
        clear = true;
        seen.removeAll(members);
        seen.forEach(member -> agreedLosses.put(member, time.millis()));
        seen.clear();
        seen.addAll(members);
    }

    /**
     * Whether this node may create and claim children. This is so when it has lost no member since a quorum agreed that
     * no other node runs children.
     */
    public synchronized boolean isClear(Set<String> members) {
        seen.addAll(members);
        return !quorum.isOn() || (clear && members.containsAll(seen));
    }

    /**
     * Like {@link #isClear}, but also returns a condition for the change of the record that follows, because the
     * cluster may split before this change arrives.
     *
     * @return the members that the owner of the record must see when it applies the change; null when this node may not
     *     create or claim children
     */
    public synchronized @Nullable Set<String> clearance(Set<String> members) {
        if (!isClear(members)) {
            return null;
        }
        return quorum.isOn() ? Set.copyOf(seen) : Set.of();
    }

    /**
     * Whether a member has joined after the given time and is already lost. The condition of {@link #clearance} cannot name
     * such a member.
     *
     * @param earlier the members at that time
     */
    public synchronized boolean hasLostNewMember(long sinceMillis, Set<String> earlier, Set<String> members) {
        if (!quorum.isOn()) {
            return false;
        }
        Set<String> lost = new HashSet<>(seen);
        agreedLosses.forEach((member, at) -> {
            if (at > sinceMillis) {
                lost.add(member);
            }
        });
        lost.removeAll(members);
        return !earlier.containsAll(lost);
    }

    /**
     * Whether no node runs the child, so that it can be claimed.
     *
     * @param incarnation the instance that is known to have ended. With a later one in the record, the result is false,
     *     because a node that this one does not know yet may run it
     */
    public boolean isFree(ChildRecord record, long incarnation, Set<String> members) {
        return record.live()
                && record.incarnation() == incarnation
                && record.phase() != Phase.STOPPING // its coordinator removes it
                && (record.phase() == Phase.RELEASED || record.host() == null || !members.contains(record.host()));
    }

    /** How long a lost node may still run children, as far as this node knows; 0 when there is no such node. */
    public synchronized long holdMillis(Set<String> members) {
        if (!quorum.isOn()) {
            return 0;
        }
        lose(members);
        long now = time.millis();
        long longest = 0;
        for (Map.Entry<String, Long> each : confirmed.entrySet()) {
            if (!members.contains(each.getKey())) {
                long left = each.getValue() + holdMillis - now;
                if (left <= 0) {
                    confirmed.remove(each.getKey(), each.getValue());
                }
                longest = Math.max(longest, left);
            }
        }
        return longest;
    }

    // ---- electorate

    public Electorate electorate() {
        return electorate;
    }

    /** How many nodes are a quorum now. */
    public int needed() {
        return quorum.needed(Math.max(electorate.size(), present.size() + unknown));
    }

    /** Why no children start now; null when enough nodes are together. */
    public synchronized @Nullable String shortage() {
        int there = present.size();
        if (mayBeLeftBehind() && isQuorum(there)) {
            return lastQuorum.missing()
                    + " nodes were lost at the same time and may still run children. Wait for them, start " + needed()
                    + " new nodes, or accept the losses if they will not come back";
        }
        return !quorum.isOn() || isQuorum(there)
                ? null
                : "min-nodes requires " + needed() + " nodes that reach each other, and there "
                        + (there == 1 ? "is" : "are") + " only " + there + ". Start the missing ones";
    }

    /** Whether this number of nodes is a quorum. */
    public boolean isQuorum(int answers) {
        return answers >= needed();
    }

    /**
     * Updates the members that this node sees. The caller must not change the sets afterwards.
     *
     * @param nodes the nodes that take part, which confirm leases
     * @param silent the members that have not said yet whether they take part. They count until they do. If they leave
     *     before that, they still count until another node has told this one how many nodes there are
     * @param members all members of the cluster
     */
    public synchronized void sees(Set<String> nodes, Set<String> silent, Set<String> members) {
        seen.addAll(members);
        if (!informed) {
            unheard.addAll(silent);
            unheard.removeIf(member -> members.contains(member) && !silent.contains(member));
        }
        unknown = Math.max(silent.size(), unheard.size());
        present = nodes;
        lastQuorum.sees(members);
        long forgotten = time.millis() - FORGET_DEPARTURES_MILLIS;
        heard.values().removeIf(at -> at < forgotten);
        agreedLosses.values().removeIf(at -> at < forgotten);
        change(known -> known.forgetting(time.epochMillis() - FORGET_DEPARTURES_MILLIS));
    }

    /** The nodes that take part and that this node sees, including itself. */
    Set<String> present() {
        return present;
    }

    /**
     * Called when a quorum has confirmed the lease of this node.
     *
     * @param nodes the nodes that were connected when this node asked
     * @param asked when it asked
     */
    synchronized void confirmedBy(Set<String> nodes, Lease.Moment asked) {
        lastQuorum.confirmed(nodes, asked.nanos());
        electorate.departed().keySet().forEach(lastQuorum::left);
    }

    /** Whether a quorum has ever confirmed this node. */
    public boolean wasConfirmed() {
        return lease.everHeld();
    }

    /** Called when another node says that a quorum has confirmed it before. */
    synchronized void meetsConfirmed(String node) {
        if (!electorate.departed().containsKey(node)) {
            lastQuorum.met(node);
        }
    }

    /**
     * Whether a quorum may have continued without this node. Then this node confirms no leases: together with new
     * nodes, which know nothing, it could form a second quorum and start children that run elsewhere. This ends when
     * the missing nodes are back, when a quorum of other nodes confirms this node, or when an operator accepts the
     * losses.
     */
    synchronized boolean mayBeLeftBehind() {
        return quorum.isOn() && lastQuorum.mayGoOnWithoutThis(needed());
    }

    /** Called when a node has shut down gracefully, so that it runs no children. */
    public synchronized void left(String node, long stamp) {
        confirmed.remove(node);
        met.remove(node);
        lastQuorum.left(node);
        // new nodes that join and leave must not reduce the number below that of the last quorum
        change(known -> known.left(node, stamp).atLeast(lastQuorum.size()));
    }

    /**
     * Merges the number of nodes that another node knows into that of this node.
     *
     * @param takesPart whether the other node takes part. Before that, it may not know the other nodes yet
     */
    public synchronized void learn(Electorate others, boolean takesPart) {
        if (takesPart && others.size() > 0) {
            knowsWhoIsCounted();
        }
        change(known -> known.merge(others));
    }

    /**
     * Called when this node has joined another cluster. Forgets the members that it saw, but neither the leases that it
     * has confirmed nor the number of nodes.
     */
    public synchronized void moved() {
        present = Set.of();
        unknown = 0;
        clear = false;
        seen.clear();
        asked.clear();
        lastQuorum.moved();
    }

    /** Stops counting the missing nodes, because they will not come back. Returns how many they were. */
    public synchronized int acceptLosses() {
        int missing = Math.max(electorate.size(), present.size() + unknown) - present.size();
        if (missing > 0) {
            knowsWhoIsCounted();
            String decision = UUID.randomUUID().toString();
            change(known -> known.lowered(present.size(), decision, time.epochMillis()));
        }
        lastQuorum.reset(present);
        return missing;
    }

    public NodeReport.Lease report() {
        return new NodeReport.Lease(holds(), needed(), Math.max(0, electorate.size()));
    }

    private void knowsWhoIsCounted() {
        informed = true;
        unheard.clear();
    }

    private synchronized void change(UnaryOperator<Electorate> change) {
        Electorate changed = change.apply(electorate);
        changed.departed().keySet().forEach(lastQuorum::left);
        if (changed != electorate && changed.acceptedLosses() > electorate.acceptedLosses()) {
            lastQuorum.reset(present);
        }
        // late news of a departure must not reduce the number below that of the connected nodes
        electorate = changed.withConnected(present);
    }
}
