package io.github.distributedsupervisor.internal.quorum;

import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.ClusterTime;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.LeasePolicy;
import io.github.distributedsupervisor.internal.cluster.MergingSide;
import io.github.distributedsupervisor.internal.decisions.Electorate;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.protocol.Announcement;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.operations.NodeReport;
import java.time.Duration;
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

    public QuorumGuard(Quorum quorum, ClusterTime time, Lease lease) {
        super(time, lease);
        this.quorum = quorum;
        this.census = new Census(time);
        this.leases = new ConfirmedLeases(time, lease.length());
    }

    @Override
    protected LeasePolicy policy(LeasePolicy.Parts parts) {
        return new QuorumLeases(parts, this);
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
        boolean confirmed = mayConfirm() && leases.confirm(node);
        if (confirmed) {
            clearance.sees(node);
        }
        return confirmed;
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
        leases.remember(others, members);
    }

    @Override
    public long promiseMillis() {
        return leases.holdMillis();
    }

    /** For {@link #promiseMillis}, this node then confirms only the leases of the given members. */
    @Override
    public synchronized long giveUp(Set<String> members) {
        leases.promise(members);
        return holdMillis(members);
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
        return quorum.needed(census.size());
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
            return "min-nodes requires " + needed() + " nodes that reach each other, and there "
                    + (there == 1 ? "is" : "are") + " only " + there + ". Start the missing ones";
        }
        return mayBeLeftBehind()
                ? census.lastQuorum.missing()
                        + " nodes were lost at the same time and may still run children. Wait for them, start "
                        + needed() + " new nodes, or accept the losses if they will not come back"
                : null;
    }

    @Override
    public synchronized void sees(Set<String> nodes, Set<String> silent, Set<String> members) {
        super.sees(nodes, silent, members);
        census.sees(nodes, silent, members);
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
    public NodeReport.Lease report() {
        return new NodeReport.Lease(holds(), needed(), Math.max(0, electorate().size()));
    }
}
