package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.LeasePolicy;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.time.ClusterTime;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.Standing;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.operations.NodeRole;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets the database decide. Only the nodes that its {@link Group} lists run children. This class keeps what this node
 * knows about the row, about its own proposal and about the other nodes. {@link MapTrust} knows whether its
 * map is up to date. Any thread.
 */
public class GroupGuard extends Authority {

    private static final Duration STEADY = Duration.ofHours(1);
    private static final Duration WORST_CLOCK = Duration.ofDays(2);

    final GroupRules rules;
    final ListChanges changes;
    final GroupSetup setup;
    final Roles roles;
    final MapTrust trust = new MapTrust(this);
    final KnownLeases leases;
    final LastBeat lastBeat;
    /** Lasts for the outage tolerance from the last successful beat. */
    private final Lease beaten;
    /** The last announcement of each other member. */
    private final Map<String, Announcement> peers = new HashMap<>();

    private volatile Group row = Group.NONE;
    private @Nullable Set<String> proposal;
    /** When this node learned the change that wrote the row. */
    private long learnedMillis;
    /** By when the children of all dropped nodes have stopped, if an operator has accepted their loss. */
    private long acceptedUntilMillis = Long.MAX_VALUE;

    /** When this node was last outside the list, or joined another cluster. */
    private long outsideMillis = Long.MIN_VALUE;

    private volatile boolean aloneWithoutDatabase;
    private boolean allHeard;
    private boolean takesChildren;
    private boolean resting;

    private boolean wantsToBeListed;

    /** Created with the keeper of the lease, before this node hears of others. */
    private volatile @Nullable GroupLeases policy;

    /** Whether this node has tenants, and knows of no member that needs plain names. */
    private volatile BooleanSupplier wantsTenants = () -> false;

    private volatile boolean needsPlainNames;

    private final AtomicBoolean lossesAccepted = new AtomicBoolean();

    public GroupGuard(GroupSetup setup, GroupRules rules, ListChanges changes, ClusterTime time, Lease lease) {
        super(time, lease);
        this.setup = setup;
        this.rules = rules;
        this.changes = changes;
        this.roles = new Roles(this, time);
        this.beaten = lease.another(Duration.ofMillis(Math.min(setup.toleranceMillis(), Integer.MAX_VALUE)));
        this.lastBeat = new LastBeat(lease);
        this.leases = new KnownLeases(this, lease);
    }

    @Override
    protected LeasePolicy policy(LeasePolicy.Parts parts) {
        GroupLeases created = new GroupLeases(parts, this);
        policy = created;
        return created;
    }

    private GroupLeases policy() {
        return Objects.requireNonNull(policy);
    }

    /** Lets the keepers of the list and of the lease look at what this node has learned. */
    void changed() {
        policy().changed();
    }

    // ---- the row

    @Override
    public synchronized Standing standing() {
        return new Standing(
                setup.id(),
                row,
                proposal,
                row.marked() // so no node can put this one into a list without the mark
                        && seeksPlace()
                        && mayShareList(),
                takesChildren && !resting,
                !beaten.isOver(),
                lease().length().toMillis(),
                setup.toleranceMillis(),
                row.lists(setup.id()) ? lastBeat.silenceMillis() : Group.FOREVER);
    }

    /** Whether this node wants to be listed, is not, and runs no children. */
    synchronized boolean seeksPlace() {
        return wantsToBeListed
                && !(needsPlainNames && row.hasTenants())
                && !row.lists(setup.id())
                && policy().childrenAreStopped();
    }

    /** Nodes that start together, and those of a merge, pass no check of their releases. Only one release gets places. */
    private boolean mayShareList() {
        return peers.values().stream().noneMatch(Announcement::isTooOld);
    }

    /** Keeps a node with entities and no tenants out of a list that has got tenants since its start was checked. */
    public void needPlainNames() {
        needsPlainNames = true;
    }

    public void addsTenantsWhen(BooleanSupplier wanted) {
        wantsTenants = wanted;
    }

    /** Whether the list with these nodes, which follows that one, is to give names their tenants. */
    boolean addsTenants(Group old, Set<String> nodes) {
        if (old.hasTenants() || !wantsTenants.getAsBoolean()) {
            return false;
        }
        synchronized (this) {
            Set<String> able = new HashSet<>(Set.of(setup.id()));
            peers.values().stream()
                    .filter(Announcement::knowsTenants)
                    .flatMap(peer -> Stream.ofNullable(peer.standing()))
                    .forEach(standing -> able.add(standing.id()));
            return rules.mayAddTenants(old, nodes, able, shortWaitMillis());
        }
    }

    synchronized void wants(boolean listed, boolean children) {
        wantsToBeListed = listed;
        takesChildren = children;
    }

    /** A node that rests must not win a split against one that runs children. */
    synchronized void rests(boolean isResting) {
        resting = isResting;
    }

    /** Learns a row, from the database or from another node. Ignores one that is not newer. */
    void learn(Group newer) {
        synchronized (this) {
            if (newer.term() <= row.term()) {
                return;
            }
            if (newer.waitMillis() > 0
                    || !newer.nodes().containsAll(row.nodes())
                    || !standing().isListed()) {
                trust.invalidate();
            }
            if (newer.isRewritten() && row.lists(setup.id())) {
                setup.records().wentBack("it had an earlier list of active nodes");
            }
            if (newer.lists(setup.id())) {
                setup.records().listed();
            }
            row = newer;
            proposal = null;
            learnedMillis = time.millis(); // an author that still waits has passed that on
            acceptedUntilMillis = Long.MAX_VALUE;
            resignIfUnlisted();
        }
        changed();
    }

    /** Binds this node to a list until it knows a later term. Returns false when it knows one already. */
    synchronized boolean propose(Group over, Set<String> nodes) {
        if (!row.isSameChange(over)) {
            return false;
        }
        proposal = Set.copyOf(nodes);
        resignIfUnlisted();
        return true;
    }

    private void resignIfUnlisted() {
        if (!standing().isListed()) {
            trust.excluded();

            outsideMillis = time.millis();
            lease().revoke();
        }
    }

    /** Notes a beat that the database has had, so that a lower one shows that it went back. */
    synchronized void counted(Group seen) {
        if (seen.continues(row)) {
            row = seen;
        }
    }

    /** @param sent a moment before the statement of a successful beat */
    void beaten(Lease.Moment sent) {
        beaten.renew(sent);
        lastBeat.beaten(sent, 0);
    }

    @Override
    public ShortLeases shortLeases() {
        return leases;
    }

    /** Whether a renewal of the short lease counts that has read this list. */
    boolean mayHoldEntities(Group list) {
        return rules.mayHoldEntities(list, setup.id()) && !(needsPlainNames && list.hasTenants());
    }

    /** Whether this node has been outside the list in a term that it has learned since this time. */
    synchronized boolean wasOutsideSince(long millis) {
        return outsideMillis >= millis;
    }

    @Override
    public synchronized long waitMillis(long holdMillis) {
        long now = time.millis();
        long wait = rules.waitMillis(row, now - learnedMillis, holdMillis);
        return now + wait <= acceptedUntilMillis ? wait : Math.max(0, acceptedUntilMillis - now);
    }

    /** How long the workers of dropped nodes may still run, and the runs that their jobs have begun. */
    long longWaitMillis() {
        return waitMillis(Group.FOREVER);
    }

    /** The same for their entities and listeners, if they had the leases of the list. */
    synchronized long shortWaitMillis() {
        return waitMillis(row.holdMillis());
    }

    /** Listed nodes ask each other for their leases four times in each. */
    @Override
    public synchronized boolean isSilent(String member) {
        return row.lists(setup.id()) && isListed(member) && time.millis() - heardMillis(member) > row.leaseMillis() / 2;
    }

    @Override
    public synchronized boolean isFailing() {
        return roles.databaseFails()
                || shortWaitMillis() > 0
                || !missing().isEmpty()
                || peers.keySet().stream().anyMatch(this::isSilent);
    }

    @Override
    public synchronized boolean databaseFails() {
        return roles.databaseFails() && !aloneWithoutDatabase;
    }

    synchronized void shortenWait(long mostMillis) {
        acceptedUntilMillis = Math.min(acceptedUntilMillis, time.millis() + mostMillis);
    }

    @Override
    public long term() {
        return row.term();
    }

    @Override
    public long lowestIncarnation(long now) {
        return rules.lowestIncarnation(term(), now);
    }

    /**
     * Only in a later term does the next child with its name get a higher incarnation. A node that has taken over with a fast
     * clock must also wait until no other node can have an older record of the child.
     */
    @Override
    public boolean mayForget(long incarnation, long removedAt) {
        boolean certainlyOld =
                time.steadyMillis() > STEADY.toMillis() || time.epochMillis() - removedAt > WORST_CLOCK.toMillis();
        return certainlyOld && incarnation < rules.lowestIncarnation(term(), 0);
    }

    // ---- the other nodes

    @Override
    public void learn(Announcement other, boolean isMember) {
        Standing standing = other.standing();
        if (standing == null) {
            return;
        }
        learn(standing.row());
        Standing before;
        synchronized (this) {
            before = standingOf(other.node());
            if (!isMember
                    || (before != null
                            && before.id().equals(standing.id())
                            && before.row().term() > standing.row().term())) {
                return;
            }
            peers.put(other.node(), other);
        }
        if (before == null || (standing.asks() && !standing.equals(before))) {
            changed();
        }
    }

    private @Nullable Standing standingOf(String member) {
        Announcement other = peers.get(member);
        return other == null ? null : other.standing();
    }

    @Override
    public synchronized void noneAt(String member) {
        peers.remove(member);
    }

    @Override
    public synchronized void sees(Set<String> nodes, Set<String> silent, Set<String> members) {
        super.sees(nodes, silent, members);
        peers.keySet().retainAll(members);
        allHeard = peers.keySet().containsAll(silent);
        trust.sees(members);
    }

    synchronized ListChanges.Members members() {
        return new ListChanges.Members(
                peers.values().stream()
                        .flatMap(peer -> Stream.ofNullable(peer.standing())
                                .map(standing -> peer.isTooOld() || (row.hasTenants() && !peer.knowsTenants())
                                        ? standing.withoutAsking()
                                        : standing))
                        .toList(),
                allHeard);
    }

    /** The other members that run this supervisor. */
    synchronized Set<String> nodes() {
        return new TreeSet<>(peers.keySet());
    }

    /** The listed nodes, other than this one, that are not members of its cluster. */
    synchronized Set<String> missing() {
        Set<String> missing = new TreeSet<>(row.nodes());
        missing.remove(setup.id());
        members().peers().forEach(peer -> missing.remove(peer.id()));
        return missing;
    }

    /** Whether the grid of this node is that of the nodes that run the children. */
    synchronized boolean isWithActiveNode() {
        return peers.values().stream().anyMatch(other -> other.state() != NodeState.ABSENT && isListed(other.node()));
    }

    private boolean isListed(String member) {
        Standing standing = standingOf(member);
        return standing != null && row.lists(standing.id());
    }

    /** The asker decides by the {@link Standing} in the answer. */
    @Override
    protected boolean confirms(String node, NodeState state, Set<String> members) {
        return true;
    }

    @Override
    public synchronized void moved() {
        super.moved();
        outsideMillis = time.millis();
        peers.clear();
        allHeard = false;
        trust.invalidate();
    }

    // ---- the records

    @Override
    public boolean isAdmitted() {
        return trust.isAdmitted();
    }

    @Override
    public boolean isHindered() {
        return trust.problem() != null || aloneWithoutDatabase;
    }

    /** While only this node lacks the database, the others start and coordinate the children. Returns whether that is news. */
    boolean setAloneWithoutDatabase(boolean alone) {
        boolean news = aloneWithoutDatabase != alone;
        aloneWithoutDatabase = alone;
        return news;
    }

    @Override
    public BooleanSupplier beginRead(Supplier<Set<String>> members) {
        return trust.beginRead(members);
    }

    // ---- takeover

    @Override
    public long promiseMillis() {
        return holdOf(lease().length()).toMillis();
    }

    @Override
    public synchronized List<String> witnesses(ClusterView view) {
        return view.members().stream().filter(this::isListed).toList();
    }

    /** Each take also waits for its own child. */
    @Override
    public long giveUp(Set<String> members) {
        return shortWaitMillis();
    }

    @Override
    public synchronized boolean areEnough(long term, Map<String, NodeReply> answers) {
        Set<String> open = new HashSet<>(row.nodes());
        answers.forEach((member, answer) -> {
            Standing standing = standingOf(member);
            if (standing != null && answer.isOk()) {
                open.remove(standing.id());
            }
        });
        return term == row.term() && open.equals(Set.of(setup.id()));
    }

    @Override
    public synchronized boolean isClear(Set<String> members) {
        return super.isClear(members) && trust.holds(members);
    }

    /** Only a node that has been outside can lose what it has taken. */
    @Override
    public synchronized boolean mayBeOvertaken(long sinceMillis, Set<String> earlier, Set<String> members) {
        return wasOutsideSince(sinceMillis);
    }

    // ---- operators

    @Override
    public @Nullable String shortage() {
        NodeRole role = roles.now();
        return role.kind() == NodeRole.Kind.ACTIVE || (!isAdmitted() && isWithActiveNode()) ? null : role.reason();
    }

    @Override
    public void requireAccess() {
        if (!isAdmitted() && roles.isSettled() && !isWithActiveNode()) {
            throw new NodeUnavailableException(roles.now().reason());
        }
    }

    @Override
    public boolean missesActiveNodes() {
        Group known = row;
        return !known.lists(setup.id()) && roles.seesBeats(2 * known.leaseMillis()) && !isWithActiveNode();
    }

    @Override
    public boolean missesListedPeer() {
        return row.lists(setup.id()) && !missing().isEmpty();
    }

    @Override
    public boolean awaitsLostNodes() {
        Standing self = standing();
        Group known = self.row();
        if (roles.databaseFails()) {
            return false;
        }
        return self.isListed()
                ? longWaitMillis() > known.holdMillis()
                : self.takesChildren()
                        && !known.nodes().isEmpty()
                        && missing().equals(known.nodes())
                        && roles.seesSilence(known.leaseMillis());
    }

    /** A listed node drops the missing ones by itself, and needs this only while it waits for the outage tolerance. */
    @Override
    public int acceptLosses() {
        if (standing().isListed() && longWaitMillis() <= row.holdMillis()) {
            return 0;
        }
        int missing = missing().size();
        lossesAccepted.set(true);
        changed();
        return missing;
    }

    boolean takeAcceptedLosses() {
        return lossesAccepted.getAndSet(false);
    }

    @Override
    public NodeReport.Lease report() {
        return new NodeReport.Lease(holds(), 1, row.nodes().size());
    }

    @Override
    public Optional<NodeRole> role() {
        return Optional.of(roles.now());
    }
}
