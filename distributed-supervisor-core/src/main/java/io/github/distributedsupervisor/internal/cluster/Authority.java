package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.time.ClusterTime;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.Electorate;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node may run children, and whether it may take over those of lost nodes. A node runs children
 * while it holds a {@link Lease}. Each mode of a cluster has its own implementation, which is chosen once: {@code
 * QuorumGuard}, or one that asks a database. Hosts and coordinators use it through its three
 * interfaces; this class adds what the {@link NodeDirectory} tells it. Any thread.
 */
public abstract class Authority implements LeaseAuthority, TakeoverAuthority, AuthorityStatus {

    public static final long FORGET_DEPARTURES_MILLIS = 3_600_000;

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

    @Override
    public Lease lease() {
        return lease;
    }

    @Override
    public boolean holds() {
        return lease.holds();
    }

    /** Tells whether a turn of this child may begin. A short lease that has replaced the one in its record does not count. */
    public BooleanSupplier permitOf(ChildRecord record) {
        String id = LeasePromise.leaseOf(record);
        ShortLeases.Own own = shortLeases().own();
        if (id == null) {
            return this::holds;
        }
        if (own == null || !own.id().equals(id)) {
            return () -> false;
        }
        Lease held = own.lease();
        return LeasePromise.holdsAlone(record) ? held::holds : () -> lease.holdsWith(held);
    }

    @Override
    public boolean memberRuns() {
        return lease.memberRuns();
    }

    @Override
    public boolean isCutOff() {
        return lease.isLost();
    }

    @Override
    public boolean wasConfirmed() {
        return lease.everHeld();
    }

    // ---- leases of other nodes

    @Override
    public final synchronized boolean confirm(String node, NodeState state, Set<String> members) {
        heard.put(node, time.millis());
        return confirms(node, state, members);
    }

    protected abstract boolean confirms(String node, NodeState state, Set<String> members);

    @Override
    public long heardMillis(String node) {
        return heard.getOrDefault(node, time.millis());
    }

    /** By how much the next lease request of another node is late; 0 when it is not, or when there never was one. */
    public long overdueMillis(String node) {
        return Math.max(0, time.millis() - heardMillis(node) - promiseMillis() / LeaseKeeper.ROUNDS_PER_LEASE);
    }

    /** Whether a member has missed its last requests for a lease. False where that is not known. */
    public boolean isSilent(String member) {
        return false;
    }

    /** Whether this node knows that another node or the database does not answer, or that a failover is under way. */
    public boolean isFailing() {
        return false;
    }

    /** Whether the database refuses writes or does not answer, unless other nodes are known to reach it. */
    public boolean databaseFails() {
        return false;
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
    public void waitsForLeasesOf(Duration length) {}

    /** Called when a node has shut down gracefully, so that it runs no children. */
    public void left(String node, long stamp) {}

    /** Updates the other nodes that take part, by their addresses. */
    public void seesPeers(Map<String, MergingSide.Peer> peers) {}

    /** Called when this node is about to join another cluster. {@link #moved} follows. */
    public void mergeBegins() {}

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

    @Override
    public synchronized void cleared(long term, Set<String> members) {
        clearance.grant(term, members);
    }

    @Override
    public synchronized boolean isClear(Set<String> members) {
        return clearance.holds(term(), members);
    }

    @Override
    public synchronized @Nullable Set<String> clearance(Set<String> members) {
        return isClear(members) ? clearance.members() : null;
    }

    @Override
    public synchronized boolean mayBeOvertaken(long sinceMillis, Set<String> earlier, Set<String> members) {
        return !earlier.containsAll(clearance.lostSince(sinceMillis, members));
    }
}
