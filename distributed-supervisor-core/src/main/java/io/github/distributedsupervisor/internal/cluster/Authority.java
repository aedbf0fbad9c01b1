package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.internal.decisions.ClusterView;
import io.github.distributedsupervisor.internal.decisions.Electorate;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.group.Standing;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.operations.NodeRole;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node may run children, and whether it may take over those of lost nodes. A node runs children
 * while it holds a {@link Lease}. Each mode of a cluster has its own implementation, which is chosen once: {@link
 * NoQuorum}, {@link QuorumGuard}, and one that asks a database. Any thread.
 */
public abstract class Authority {

    static final long FORGET_DEPARTURES_MILLIS = 3_600_000;

    protected final ClusterTime time;
    protected final Clearance clearance;
    private final Lease lease;
    /** When each other node last asked for a lease, also if this node did not confirm it. */
    private final ConcurrentMap<String, Long> heard = new ConcurrentHashMap<>();

    protected Authority(ClusterTime time, Lease lease) {
        this.time = time;
        this.lease = lease;
        this.clearance = new Clearance(time);
    }

    /** The authority of a cluster without a database. */
    public static Authority of(Quorum quorum, ClusterTime time, Lease lease) {
        return quorum.isOn() ? new QuorumGuard(quorum, time, lease) : new NoQuorum(time, lease);
    }

    /** How long a node may still run children after its lease was last confirmed: the lease and a margin. */
    public static Duration holdOf(Duration lease) {
        return lease.plus(marginOf(lease));
    }

    /** How long a node has after the end of its lease to ask the others once more, and then to stop its children. */
    public static Duration marginOf(Duration lease) {
        return lease.dividedBy(3);
    }

    // ---- the lease of this node

    /** Creates what renews the lease. Called once. */
    protected abstract LeasePolicy policy(LeasePolicy.Parts parts);

    public Lease lease() {
        return lease;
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

    /** Whether this node has ever had a lease. */
    public boolean wasConfirmed() {
        return lease.everHeld();
    }

    /** Whether this node may take part at all. Otherwise it appears to all as {@link NodeState#ABSENT}. */
    public boolean isAdmitted() {
        return true;
    }

    /** Whether other nodes must decide for this one, which then appears as {@link NodeState#HANGING}. */
    public boolean isHindered() {
        return false;
    }

    // ---- leases of other nodes

    /**
     * Decides whether this node confirms the lease of another node.
     *
     * @param state the state that the other node has announced
     * @param members all members of the cluster
     */
    public final synchronized boolean confirm(String node, NodeState state, Set<String> members) {
        heard.put(node, time.millis());
        return confirms(node, state, members);
    }

    protected abstract boolean confirms(String node, NodeState state, Set<String> members);

    /** When another node last asked this one to confirm its lease, as a sign of life; now when it never did. */
    public long heardMillis(String node) {
        return heard.getOrDefault(node, time.millis());
    }

    /** By how much the next lease request of another node is late; 0 when it is not, or when there never was one. */
    long overdueMillis(String node) {
        return Math.max(0, time.millis() - heardMillis(node) - promiseMillis() / LeaseKeeper.ROUNDS_PER_LEASE);
    }

    // ---- what the directory sees and announces

    /**
     * Updates the members that this node sees. The caller must not change the sets afterwards.
     *
     * @param nodes the nodes that take part, which confirm leases
     * @param silent the members that have not said yet whether they take part
     * @param members all members of the cluster
     */
    public synchronized void sees(Set<String> nodes, Set<String> silent, Set<String> members) {
        long forgotten = time.millis() - FORGET_DEPARTURES_MILLIS;
        heard.values().removeIf(at -> at < forgotten);
        clearance.sees(members, forgotten);
    }

    /**
     * Notes the nodes that may have a lease.
     *
     * @param others the other nodes that take part, and members that have not said yet whether they do
     * @param members all members of the cluster
     */
    public void remember(Set<String> others, Set<String> members) {}

    /** Called for each announcement of another node. */
    public abstract void learn(Announcement other, boolean isMember);

    /** Called when a member says that it does not run this supervisor. */
    public void noneAt(String member) {}

    /** Takes the lease of another node into account, which can be longer during a rolling restart. */
    void waitsForLeasesOf(Duration length) {}

    /** Called when a node has shut down gracefully, so that it runs no children. */
    public void left(String node, long stamp) {}

    /** Called when this node has joined another cluster. Forgets the members that it saw. */
    public synchronized void moved() {
        clearance.reset();
    }

    /** The nodes that a majority is calculated from. */
    public Electorate electorate() {
        return Electorate.NONE;
    }

    /** Null unless a database decides. */
    public @Nullable Standing standing() {
        return null;
    }

    // ---- takeover

    /** How long an answer to the question of a takeover holds. */
    public abstract long promiseMillis();

    /** An answer to the question of a takeover counts only if both nodes are in the same term. */
    public long term() {
        return 0;
    }

    /** The other members that must be asked before a takeover. */
    public List<String> witnesses(ClusterView view) {
        return view.states().keySet().stream()
                .filter(node -> !node.equals(view.self()) && view.stateOf(node) != NodeState.ABSENT)
                .toList();
    }

    /**
     * Called when a node wants to take over the children of lost nodes.
     *
     * @param members the members that this other node still sees
     * @return how long a lost node may still run children, in milliseconds; 0 when this node agrees to the takeover
     */
    public abstract long giveUp(Set<String> members);

    /**
     * Like {@link #giveUp}, for the question of another node.
     *
     * @param seen the members that this node sees
     */
    public long giveUpAsAsked(Set<String> members, Set<String> seen) {
        return giveUp(members);
    }

    /** Whether these answers, by member, to a question of this term allow a takeover. */
    public abstract boolean areEnough(long term, Map<String, NodeReply> answers);

    /** Called when enough nodes have agreed in this term that only these members may still run children. */
    public synchronized void cleared(long term, Set<String> members) {
        clearance.grant(term, members);
    }

    /**
     * Whether this node may create and claim children. This is so when it has lost no member since the others agreed
     * that no further node runs children.
     */
    public synchronized boolean isClear(Set<String> members) {
        return clearance.holds(term(), members);
    }

    /**
     * Like {@link #isClear}, but also returns a condition for the change of the record that follows, because the
     * cluster may split before this change arrives.
     *
     * @return the members that the owner of the record must see when it applies the change; null when this node may not
     *     create or claim children
     */
    public synchronized @Nullable Set<String> clearance(Set<String> members) {
        return isClear(members) ? clearance.members() : null;
    }

    /**
     * Whether a member has joined after the given time and is already lost. The condition of {@link #clearance} cannot
     * name such a member.
     *
     * @param earlier the members at that time
     */
    public synchronized boolean hasLostNewMember(long sinceMillis, Set<String> earlier, Set<String> members) {
        return !earlier.containsAll(clearance.lostSince(sinceMillis, members));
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

    /**
     * Called before records are read from the grid. The result tells afterwards whether this node may decide by them.
     *
     * @param members gives all members of the cluster
     */
    public BooleanSupplier beginRead(Supplier<Set<String>> members) {
        return () -> true;
    }

    /** The lowest incarnation of a child that is created or claimed at this time, in epoch millis. */
    public long lowestIncarnation(long now) {
        return now;
    }

    /** Whether a tombstone that has expired may be deleted. */
    public boolean mayForget(ChildRecord tombstone) {
        return true;
    }

    // ---- operators

    /** Why no children start now; null when nothing is missing. */
    public abstract @Nullable String shortage();

    /** Throws an exception when this node knows nothing about the children, because it is a standby. */
    public void requireAccess() {}

    /** Declares that the missing nodes will not come back. Returns how many they were. */
    public abstract int acceptLosses();

    public abstract NodeReport.Lease report();

    public Optional<NodeRole> role() {
        return Optional.empty();
    }
}
