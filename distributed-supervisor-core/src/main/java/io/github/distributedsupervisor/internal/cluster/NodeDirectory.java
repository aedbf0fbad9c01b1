package io.github.distributedsupervisor.internal.cluster;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.internal.placement.decisions.Asker;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.placement.decisions.PartitionOwnerPlacement;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.time.ClusterTime;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.MembershipRequest;
import io.github.distributedsupervisor.internal.transport.Transport;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Knows which nodes run this supervisor, and in which state they are. Each node announces its changes to all members,
 * and repeats the announcement at its sweeps. So nothing depends on a membership event.
 *
 * <p>This class also tells {@link Authority} about the other nodes, so that both always use the same data.
 */
public class NodeDirectory {

    private static final Logger LOG = LogText.logger(NodeDirectory.class);

    public static final String NONE_FOR_CLIENT =
            "this process is a client, and no node of its cluster is active. Look at the logs of the nodes, and compare their distributed-supervisor.name with that of this client";

    public static final String STOPPED =
            "the application context of this node is stopped or paused, and no other node can run the child. Call start() or restart() on the context, or start another node";

    private final boolean client;
    private final PartitionTable partitions;
    private final Transport transport;
    private final NodeEvents events;
    private final PlacementStrategy strategy;
    private final NodeIdentity identity;
    private final Authority guard;
    private final KnownNodes known;
    private final ClusterTime time;
    private volatile boolean stopped;

    /** What this node announces about its own work. Any thread. */
    public interface Load {
        int children();

        /** Whether this node is {@link NodeState#HANGING}. */
        boolean hangs();
    }

    /** The dependencies of the directory. */
    public record Parts(
            HazelcastInstance hazelcast,
            NodeIdentity identity,
            Transport transport,
            NodeEvents events,
            PlacementStrategy strategy,
            Authority guard,
            Load load,
            Set<String> types) {}

    public NodeDirectory(Parts parts, ClusterTime time) {
        this.time = time;
        this.client = ClientMember.is(parts.hazelcast().getCluster().getLocalMember());
        this.partitions = new PartitionTable(parts.hazelcast(), time);
        this.transport = parts.transport();
        this.events = parts.events();
        this.strategy = parts.strategy();
        this.identity = parts.identity();
        this.guard = parts.guard();
        this.known = new KnownNodes(parts, partitions, time);
    }

    /** Tells the other nodes what the children of this one may be waiting for; empty for nothing. */
    public void announceBottleneck(String bottleneck) {
        known.setBottleneck(bottleneck);
        if (state() != NodeState.ABSENT) {
            exchange();
        }
    }

    /** Lets the children of this node run elsewhere if they can. Called before the node takes part. */
    public void beginWarmUp() {
        known.setWarmsUp(true);
    }

    /** Completes when all others know that this node serves, or cannot be reached. */
    public CompletableFuture<@Nullable Void> endWarmUp() {
        known.setWarmsUp(false);
        events.tellOwn(MemberListener::changed);
        return exchange();
    }

    /** Tells all nodes that this one runs all its types but these. */
    public void withhold(Set<String> types) {
        known.withhold(types);
        if (state() != NodeState.ABSENT) {
            exchange();
            events.tellOwn(MemberListener::changed);
        }
    }

    /** The last announcement of each other node. */
    public Collection<Announcement> others() {
        return known.others();
    }

    /** Counts a child that was assigned to a node, until that node announces its own number. */
    public void placed(String node) {
        if (strategy != PartitionOwnerPlacement.INSTANCE) { // it does not look at the numbers
            // the other coordinators assign about as many children at the same time
            known.placed(node, Math.max(1, (int)
                    members().stream().filter(known::isReady).count()));
        }
    }

    /** Why no children start now; null when enough nodes are together. */
    public @Nullable String shortage() {
        if (client) {
            return knowsActiveNode() ? null : NONE_FOR_CLIENT;
        }
        return guard.shortage();
    }

    /** See {@link Authority#isSilent}. */
    public boolean isSilent(String member) {
        return guard.isSilent(member);
    }

    /** See {@link Authority#isFailing}. */
    public boolean isFailing() {
        return guard.isFailing();
    }

    /** See {@link Authority#databaseFails}. */
    public boolean databaseFails() {
        return guard.databaseFails();
    }

    /** Whether a process that renews its short lease holds this entity. It need not be a member, as a standby is not. */
    public boolean hasLivingHolder(ChildRecord record) {
        String lease = LeasePromise.holdsAlone(record) ? LeasePromise.leaseOf(record) : null;
        return lease != null && guard.shortLeases().holderOf(lease).lives();
    }

    /** Notes whether the application of this node is stopped or paused. */
    public void setStopped(boolean now) {
        stopped = now;
    }

    public boolean isStopped() {
        return stopped;
    }

    /** Whether the application is stopped, and no other node can have children. */
    public boolean isStoppedAlone() {
        return stopped
                && known.others().stream()
                        .filter(other -> isMember(other.node()))
                        .allMatch(other -> other.state() == NodeState.ABSENT || other.state() == NodeState.RESTING);
    }

    /** Throws an exception on a standby, which knows nothing about the children, and while no child can answer a stopped node. */
    public void requireAccess() {
        if (isStoppedAlone()) {
            throw new NodeUnavailableException(STOPPED);
        }
        guard.requireAccess();
    }

    /** Whether this node or another member takes children of a type, as an active node or as a standby. */
    public boolean reachesHostOf(String type) {
        return own().takes(type) || others().stream().anyMatch(node -> node.takes(type));
    }

    /** The cluster time, which all times in records use. */
    public long epochMillis() {
        return time.epochMillis();
    }

    public PartitionTable partitions() {
        return partitions;
    }

    public String self() {
        return partitions.self();
    }

    public Set<String> members() {
        return partitions.members();
    }

    /** Whether a member of that id is in the cluster. */
    public boolean isMember(String id) {
        return partitions.members().contains(id);
    }

    /** Whether this process has the role of a client. */
    public boolean isClient() {
        return client;
    }

    /** The other processes that have the role of a client. */
    public Set<String> clients() {
        return partitions.clients();
    }

    /** Whether a member has said that it does not run this supervisor. */
    public boolean hasNoSupervisor(String member) {
        return known.isNoneAt(member);
    }

    public boolean isMemberOrClient(String id) {
        return isMember(id) || partitions.clients().contains(id);
    }

    /** Whether another member takes part. */
    public boolean knowsActiveNode() {
        return known.others().stream().anyMatch(other -> other.state() != NodeState.ABSENT && isMember(other.node()));
    }

    public NodeState state() {
        return known.state();
    }

    /** Announces this node again, because it may have a new id after a merge, or was admitted or excluded. */
    public void announceAnew() {
        known.announceAnew();
        exchange();
    }

    /** Changes and announces the state of this node. Completes when all others have answered or cannot be reached. */
    public CompletableFuture<@Nullable Void> become(NodeState newState) {
        known.become(newState);
        if (newState == NodeState.READY) {
            electorate(); // counts the others now, because they may be gone before the first lease round
        }
        return exchange();
    }

    /** Announces this node to all members, and learns about them from their answers. Waits for no client. */
    public CompletableFuture<@Nullable Void> exchange() {
        Announcement own = known.announce();
        if (!client) {
            partitions.clients().forEach(each -> {
                var unused = transport.control(each, new MembershipRequest.Announce(own));
            });
        }
        CompletableFuture<@Nullable Void> answered =
                tell(otherMembers(), new MembershipRequest.Announce(own), this::learn);
        prune();
        guard.remember(otherMembers().filter(this::mayTakePart).collect(Collectors.toSet()), partitions.members());
        announceUp(own);
        known.others().forEach(this::announceUp);
        return answered;
    }

    /**
     * Completes when all have answered or cannot be reached. Does not wait for nodes that take no part, because a
     * member that shuts down may answer late.
     */
    private CompletableFuture<@Nullable Void> tell(
            Stream<String> members, NodeRequest request, BiConsumer<String, @Nullable NodeReply> answered) {
        List<CompletableFuture<?>> awaited = new ArrayList<>();
        members.forEach(member -> {
            boolean takesPart = mayTakePart(member);
            CompletableFuture<?> answer = transport
                    .control(member, request)
                    .handleAsync(
                            (reply, failure) -> {
                                answered.accept(member, reply);
                                return true;
                            },
                            Runnable::run);
            if (takesPart) {
                awaited.add(answer);
            }
        });
        return CompletableFuture.allOf(awaited.toArray(CompletableFuture<?>[]::new));
    }

    /** The other members, without those that have said that they do not run this supervisor. */
    private Stream<String> otherMembers() {
        String self = self();
        return partitions.members().stream().filter(member -> !member.equals(self) && !known.isNoneAt(member));
    }

    private boolean mayTakePart(String member) {
        Announcement announcement = known.of(member);
        return announcement == null || announcement.state() != NodeState.ABSENT;
    }

    /**
     * Asks the members that have not answered yet whether they run this supervisor. A member that leaves before it has
     * answered would be counted as a lost node.
     */
    public void askNewMembers() {
        tell(
                otherMembers().filter(member -> known.of(member) == null),
                new MembershipRequest.Announce(own()),
                (member, reply) -> {
                    learn(member, reply);
                    electorate();
                });
    }

    private void learn(String member, @Nullable NodeReply reply) {
        if (reply == null) {
            return;
        }
        Announcement announcement = reply.announcement();
        if (announcement != null) {
            learn(announcement);
        } else if (reply.status() == NodeReply.Status.NONE) {
            guard.noneAt(member);
            if (known.learnNoneAt(member)) {
                gone(member);
                events.tellOwn(MemberListener::changed);
            }
        }
    }

    /** See {@link NodeIdentity#requireSameAs}. */
    public void requireSameSettings() {
        identity.requireSameAs(known.others(), LOG);
    }

    /** Processes the announcement of another node. One that arrives late does not replace a newer one. */
    public void learn(Announcement announcement) {
        if (announcement.node().equals(self()) || partitions.clients().contains(announcement.node())) {
            return;
        }
        if (announcement.time() > 0 && announcement.state() != NodeState.ABSENT) {
            time.heard(announcement.time());
        }
        Announcement before = known.learn(announcement);
        if (announcement.isTooOld() && (before == null || before.state() != announcement.state())) {
            // a merge passes no check of settings, and even a drained node keeps this one from asking for a place
            LOG.error(
                    "node '{}' has a release of this library that is too old, and must not run in this cluster. {}",
                    announcement.name(),
                    Announcement.REMEDY);
        }
        guard.learn(announcement, isMember(announcement.node()));
        if (before == null || !before.settings().equals(announcement.settings())) {
            guard.waitsForLeasesOf(NodeIdentity.leaseIn(announcement.settings()));
        }
        boolean changed = before == null
                || announcement.version() > before.version()
                || (announcement.version() == before.version() && announcement.state() != before.state());
        if (changed) {
            boolean absent = announcement.state() == NodeState.ABSENT;
            if (absent && before != null && before.state() != NodeState.ABSENT) {
                guard.left(announcement.node(), announcement.version());
            }
            if (absent || announcement.state() == NodeState.RESTING) {
                events.tellOwn(listener -> listener.emptied(announcement.node()));
                gone(announcement.node());
            }
            announceUp(announcement);
        }
        if (changed || (before != null && announcement.offersOtherThan(before))) {
            events.tellOwn(MemberListener::changed);
        }
    }

    private void announceUp(Announcement announcement) {
        if (announcement.state() == NodeState.READY) {
            boolean fit = state() == NodeState.READY && (!announcement.node().equals(self()) || noOtherIsReady());
            synchronized (events) { // a node that another thread has just removed must not come back
                if (isNews(announcement)) {
                    nodeOf(announcement.node()).ifPresent(node -> events.ready(node, announcement.version(), fit));
                }
            }
        }
    }

    private boolean isNews(Announcement announcement) {
        Announcement latest = known.of(announcement.node());
        return latest != null && latest.version() == announcement.version();
    }

    private boolean noOtherIsReady() {
        return known.others().stream().noneMatch(other -> other.state() == NodeState.READY);
    }

    /** Tells the other nodes that this node will shut down. Completes when all have answered or cannot be reached. */
    public CompletableFuture<@Nullable Void> announceTermination(String reason, Map<String, ChildStatus> children) {
        return tell(otherMembers(), new MembershipRequest.Terminating(own(), reason, children), (member, reply) -> {});
    }

    /** Tells listeners that another node is about to shut down. */
    public void terminating(Announcement announcement, String reason, Map<String, ChildStatus> children) {
        nodeOf(announcement.node())
                .ifPresent(node -> events.terminating(node, announcement.version(), reason, children));
    }

    /** Forgets the nodes that are no longer members. */
    public void prune() {
        known.retain(partitions.members()).forEach(node -> {
            gone(node);
            events.tellOwn(listener -> listener.removed(node));
        });
    }

    void clientLeft(String id) {
        events.tellOwn(listener -> listener.removed(id));
    }

    private void gone(String node) {
        events.gone(node, state() == NodeState.READY);
    }

    public Announcement own() {
        return known.own();
    }

    /**
     * The members that this node asks for its lease: the other nodes that take part, and members that have not answered
     * yet whether they run this supervisor. Also tells {@link Authority} which members there are.
     */
    public Map<String, Address> electorate() {
        return known.electorate();
    }

    /** The cluster as this node sees it now. */
    public ClusterView view() {
        return new ClusterView(
                self(),
                partitions.members(),
                known.states(),
                partitions::ownerOf,
                partitions.stableMillis(),
                known.facts(),
                strategy,
                known.builds());
    }

    /** This node as the one that asks for a child. */
    public Asker asker() {
        return new Asker(self(), identity.build());
    }

    /** Whether a node has announced another build than this one. False for a client. */
    public boolean isOfOtherBuild(String node) {
        String build = known.buildOf(node);
        return build != null && !build.equals(identity.build());
    }

    /** Counts a call, a message or an event that the application itself sends. */
    public void countTraffic() {
        known.countTraffic();
    }

    /** The coordinator of a name; null when no node takes part. */
    public @Nullable String coordinatorOf(String name) {
        String owner = partitions.ownerOf(name);
        if (owner != null && isMember(owner) && known.isReady(owner)) {
            return owner; // the usual case needs no view, whose cost grows with the number of nodes
        }
        return view().coordinatorOf(Integer.toString(partitions.partitionOf(name)), owner);
    }

    public SupervisorNode localNode() {
        return known.describeSelf();
    }

    /** All nodes that take part, in the order in which they joined the cluster. */
    public List<SupervisorNode> nodes() {
        return known.describe();
    }

    public Optional<SupervisorNode> nodeOf(String id) {
        return known.describe(id);
    }
}
