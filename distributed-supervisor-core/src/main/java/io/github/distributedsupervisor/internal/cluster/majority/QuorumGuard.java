package io.github.distributedsupervisor.internal.cluster.majority;

import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.LeasePolicy;
import io.github.distributedsupervisor.internal.cluster.MergingSide;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.time.ClusterTime;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.Electorate;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.operations.NodeReport;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets a quorum of nodes decide. They confirm the lease of a node again and again. Each of them remembers when it last
 * confirmed the lease of which node. It objects to any takeover until the last lease of a lost node has ended, plus a
 * margin in which that node stops its children. Two quorums always have a node in common. So when one quorum agrees to
 * a takeover, the children no longer run under the other. Any thread.
 */
public class QuorumGuard extends Authority {

    private final Quorum quorum;
    private final Census census;
    private final ConfirmedLeases leases;
    private final MergingSide side = new MergingSide();
    private final ProcessLocks locks;
    private final Deaths deaths = new Deaths();
    /** The nodes whose deaths this node can prove. */
    private Set<String> watched = Set.of();

    private Runnable onNewcomer = () -> {};

    public QuorumGuard(QuorumSetup setup, ClusterTime time, Lease lease) {
        super(time, lease);
        this.quorum = setup.quorum();
        this.locks = setup.locks();
        this.census = new Census(time, setup.listed());
        this.leases = new ConfirmedLeases(time, lease.length());
    }

    @Override
    protected LeasePolicy policy(LeasePolicy.Parts parts) {
        return new QuorumLeases(parts, this, locks);
    }

    // ---- leases of other nodes

    /**
     * For a node that no longer takes part, nothing is remembered: it runs no children, so nobody has to wait when its
     * member ends.
     */
    @Override
    protected synchronized boolean confirms(String node, NodeState state, Set<String> members) {
        census.lastQuorum.sees(members); // members may have been replaced since the last lease round of this node
        return state == NodeState.ABSENT || confirm(node);
    }

    /**
     * Confirms and remembers the lease of a node that takes part.
     *
     * @return false when this node has agreed lately that the children of that node are taken over, or
     *     {@linkplain #mayConfirm may confirm no lease}
     */
    synchronized boolean confirm(String node) {
        boolean confirmed = mayConfirm() && !deaths.includes(node) && leases.confirm(node);
        if (confirmed) {
            clearance.sees(node);
            if (!present().contains(node)) {
                onNewcomer.run();
            }
        }
        return confirmed;
    }

    /** The action runs when this node confirms one that it has not counted yet. It must not block. */
    synchronized void onNewcomer(Runnable action) {
        onNewcomer = action;
    }

    /** False while a quorum with this node could start children from outdated records. */
    synchronized boolean mayConfirm() {
        return !mayBeLeftBehind() && !side.isUnderWay();
    }

    /** Nodes that wait for this one must not count it as returned before the records of its side have arrived. */
    @Override
    public synchronized boolean wasConfirmed() {
        return super.wasConfirmed() && !side.isUnderWay();
    }

    @Override
    public synchronized void waitsForLeasesOf(Duration length) {
        leases.waitsForLeasesOf(length);
    }

    @Override
    public synchronized void remember(Set<String> others, Set<String> members) {
        leases.remember(living(others), members);
    }

    @Override
    public long promiseMillis() {
        return leases.holdMillis();
    }

    /** For {@link #promiseMillis}, this node then confirms only the leases of the given members. */
    @Override
    public synchronized long giveUp(Set<String> members) {
        leases.promise(members);
        long hold = holdMillis(members);
        // the proof of a death may end the wait at any moment, so the other node should ask again soon
        return members.containsAll(watched) ? hold : Math.min(hold, 2 * DeathWatch.PERIOD_MILLIS);
    }

    /** How long a lost node may still run children, as far as this node knows; 0 when there is no such node. */
    synchronized long holdMillis(Set<String> members) {
        return leases.leftOfLost(members);
    }

    @Override
    public boolean areEnough(long term, Map<String, NodeReply> answers) {
        return isQuorum(1 + answers.size());
    }

    // ---- who counts

    @Override
    public Electorate electorate() {
        return census.electorate();
    }

    /** How many nodes are a quorum now. */
    public int needed() {
        return Math.max(quorum.needed(census.size()), census.founders());
    }

    /** Whether this number of nodes is a quorum. */
    public boolean isQuorum(int answers) {
        return answers >= needed();
    }

    @Override
    public synchronized @Nullable String shortage() {
        if (side.isUnderWay()) {
            return "the cluster is merging after a split, and waits for the records of " + side.describeAwaited();
        }
        int there = present().size();
        if (!isQuorum(there)) {
            return tooFew(there);
        }
        return mayBeLeftBehind()
                ? census.lastQuorum.missing()
                        + " nodes were lost at the same time and may still run children. Wait for them, start "
                        + needed() + " new nodes, or accept the losses if they will not come back"
                : null;
    }

    private String tooFew(int there) {
        String found = " nodes that reach each other, and there " + (there == 1 ? "is" : "are") + " only " + there
                + ". Start the missing ones";
        if (there < quorum.needed(0)) {
            return "min-nodes requires " + needed() + found;
        }
        String accept = ", or accept the losses with acceptLostNodes() if they certainly do not run";
        return there < census.founders()
                ? "a new cluster needs a majority of the " + census.listed() + " members in cluster.members, which is "
                        + needed() + found + accept
                : "a majority is " + needed() + found + accept;
    }

    @Override
    public synchronized void sees(Set<String> nodes, Set<String> silent, Set<String> members) {
        super.sees(nodes, silent, members);
        deaths.forgetBefore(time.millis() - FORGET_DEPARTURES_MILLIS);
        census.sees(living(nodes), living(silent), living(members));
    }

    @Override
    public synchronized void seesPeers(Map<String, MergingSide.Peer> peers) {
        side.sees(peers, time.millis());
    }

    /** The nodes that take part and that this node sees, including itself. */
    Set<String> present() {
        return census.present();
    }

    /**
     * Called when a quorum has confirmed the lease of this node.
     *
     * @param nodes the nodes that were connected when this node asked
     * @param asked when it asked
     */
    synchronized void confirmedBy(Set<String> nodes, Lease.Moment asked) {
        census.confirmedBy(nodes, asked);
        side.confirmed();
    }

    /** Called when another node says that a quorum has confirmed it before. */
    synchronized void meetsConfirmed(String node) {
        census.meetsConfirmed(node);
    }

    /** Called when such a node confirms the lease of this one, so that this node founds no cluster. */
    void joinsFormedCluster() {
        census.formed();
    }

    /**
     * Whether a quorum may have continued without this node. Then this node confirms no leases: together with new
     * nodes, which know nothing, it could form a second quorum and start children that run elsewhere. This ends when
     * the missing nodes are back, when a quorum of other nodes confirms this node, or when an operator accepts the
     * losses.
     */
    synchronized boolean mayBeLeftBehind() {
        return census.lastQuorum.mayGoOnWithoutThis(needed());
    }

    @Override
    public synchronized void left(String node, long stamp) {
        leases.left(node);
        census.left(node, stamp);
    }

    @Override
    public void learn(Announcement other, boolean isMember) {
        learn(other.electorate(), isMember && other.state() != NodeState.ABSENT);
    }

    /** Merges the number of nodes that another node knows into that of this node. */
    public synchronized void learn(Electorate others, boolean takesPart) {
        census.learn(others, takesPart);
    }

    @Override
    public synchronized void mergeBegins() {
        side.mergeBegins(time.millis());
    }

    /** Forgets neither the leases that this node has confirmed nor the number of nodes. */
    @Override
    public synchronized void moved() {
        super.moved();
        leases.moved();
        census.moved();
        side.mergeEnds(time.millis());
    }

    @Override
    public synchronized int acceptLosses() {
        return census.acceptLosses();
    }

    @Override
    public synchronized boolean awaitsLostNodes() {
        return !holds() && census.missesNodes();
    }

    @Override
    public boolean lacksMajority() {
        return !holds();
    }

    @Override
    public NodeReport.Lease report() {
        return new NodeReport.Lease(
                holds(), needed(), Math.max(census.listed(), electorate().size()));
    }

    // ---- proven deaths

    /** Hazelcast removes a dead member only after a while. */
    private Set<String> living(Set<String> nodes) {
        if (Collections.disjoint(nodes, deaths.nodes())) {
            return nodes;
        }
        Set<String> living = new HashSet<>(nodes);
        living.removeAll(deaths.nodes());
        return living;
    }

    /** The members that took no part at the last lease round. */
    Set<String> bystanders() {
        return census.bystanders();
    }

    private int presentAmong(Set<String> members) {
        return (int) present().stream().filter(members::contains).count();
    }

    /** Whether these members may go on without all others. */
    boolean hasQuorumAmong(Set<String> members) {
        return presentAmong(members) >= needed();
    }

    /** Whether these members include as many nodes as are counted. */
    boolean missesNobodyAmong(Set<String> members) {
        return presentAmong(members) >= census.size();
    }

    /**
     * Called when the death of a node is proven, so that nobody has to wait for its lease.
     *
     * @param together whether this node was in the last quorum of the dead one, and has counted all its other nodes.
     *     Otherwise nodes may run that this one does not know, so the number stays
     */
    synchronized void died(String node, boolean together) {
        deaths.add(node, together, time.millis());
        leases.left(node);
    }

    /**
     * Updates the nodes whose deaths this node can prove, and subtracts the dead ones whose time has come.
     *
     * @return whether the number has changed
     */
    synchronized boolean watches(Set<String> nodes) {
        watched = nodes;
        List<String> due =
                deaths.takeDue(census.size(), electorate().departed().keySet(), time.millis() - leasesOfDeadMillis());
        due.forEach(node -> census.left(node, time.epochMillis()));
        return !due.isEmpty();
    }

    /** How long the leases that a node has confirmed can outlast it. */
    long leasesOfDeadMillis() {
        return leases.holdMillis();
    }
}
