package io.github.distributedsupervisor.internal.cluster;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.placement.decisions.Builds;
import io.github.distributedsupervisor.internal.placement.decisions.NodeFacts;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.placement.decisions.Traffic;
import io.github.distributedsupervisor.internal.time.ClusterTime;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.Electorate;
import io.github.distributedsupervisor.internal.transport.NodeIds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** What this node announces about itself, and the last announcement of each other node. Any thread. */
final class KnownNodes {

    /** The member keeps the last version, so that a supervisor that is built again announces greater ones. */
    private static final String LAST_VERSION = KnownNodes.class.getName() + ".version";

    /** The builds of so many nodes are kept, also after they have left, because their children go to the same build. */
    private static final int MOST_BUILDS = 256;

    private final HazelcastInstance hazelcast;
    private final ConcurrentMap<String, Object> userContext;
    private final PartitionTable partitions;
    private final NodeIdentity identity;
    private final String settings;
    private final Authority guard;
    private final NodeDirectory.Load load;
    private final Set<String> registeredTypes;
    private final ClusterTime time;
    private final ConcurrentMap<String, Announcement> others = new ConcurrentHashMap<>();
    private final Set<String> withoutSupervisor = ConcurrentHashMap.newKeySet();
    private final ConcurrentMap<String, Integer> placed = new ConcurrentHashMap<>();
    private final TrafficMeter traffic;
    private final Object buildsLock = new Object();
    /** By node, in the order in which they were first heard of. Replaced at each change. */
    private volatile Map<String, String> builds = Map.of();

    private volatile NodeState state = NodeState.ABSENT;
    private volatile long version;
    private volatile long recoversUntil = Long.MIN_VALUE;
    private volatile String bottleneck = "";
    private volatile boolean warmsUp;
    private Set<String> types;

    KnownNodes(NodeDirectory.Parts parts, PartitionTable partitions, ClusterTime time) {
        this.hazelcast = parts.hazelcast();
        this.userContext = hazelcast.getUserContext();
        this.partitions = partitions;
        this.identity = parts.identity();
        this.settings = identity.settingsText();
        this.guard = parts.guard();
        this.load = parts.load();
        this.registeredTypes = Set.copyOf(parts.types());
        this.types = registeredTypes;
        this.time = time;
        this.traffic = new TrafficMeter(time);
    }

    // ---- this node

    String self() {
        return partitions.self();
    }

    NodeState state() {
        if (!guard.isAdmitted()) {
            return NodeState.ABSENT;
        }
        if (state == NodeState.READY && (load.hangs() || guard.isHindered())) {
            recoversUntil = time.millis() + Builds.RECOVERY_MILLIS;
            return NodeState.HANGING;
        }
        return state;
    }

    void setBottleneck(String newBottleneck) {
        this.bottleneck = newBottleneck;
    }

    void setWarmsUp(boolean now) {
        this.warmsUp = now;
    }

    void countTraffic() {
        if (!warmsUp && state != NodeState.ABSENT) {
            traffic.count();
        }
    }

    synchronized void withhold(Set<String> withheld) {
        Set<String> offered = new HashSet<>(registeredTypes);
        offered.removeAll(withheld);
        types = Set.copyOf(offered);
    }

    synchronized void become(NodeState newState) {
        state = newState;
        if (newState != NodeState.ABSENT) {
            forgetThoseNotReadyYet();
        }
        long now = time.epochMillis();
        version = (Long) userContext.merge(LAST_VERSION, now, (last, ignored) -> Math.max((Long) last + 1, now));
    }

    /** Forgets nodes that did not take part yet. They may do so now, so they are counted until they answer again. */
    private void forgetThoseNotReadyYet() {
        Set<String> left = guard.electorate().departed().keySet();
        others.values().removeIf(other -> other.state() == NodeState.ABSENT && !left.contains(other.node()));
    }

    /** Makes the next announcement newer than the earlier ones. */
    synchronized void announceAnew() {
        if (state != NodeState.ABSENT) {
            become(state);
        }
    }

    synchronized Announcement own() {
        Member local = local();
        NodeState current = state();
        if (current != NodeState.ABSENT) {
            time.fix(); // not before, so that a standby still takes over the time of the active nodes
        }
        return new Announcement(
                self(),
                identity.nameOf(local),
                current,
                load.children(),
                settings,
                version,
                guard.electorate(),
                types,
                current == NodeState.ABSENT ? 0 : time.epochMillis(),
                Announcement.FORMAT,
                guard.standing(),
                bottleneck,
                warmsUp,
                identity.build(),
                traffic.read());
    }

    SupervisorNode describeSelf() {
        return NodeIdentity.describe(local(), own());
    }

    // ---- the others

    Collection<Announcement> others() {
        return others.values();
    }

    @Nullable
    Announcement of(String id) {
        return id.equals(self()) ? own() : others.get(id);
    }

    /**
     * Keeps the newest announcement of a node.
     *
     * @return the announcement that was known before; null when there was none
     */
    @Nullable
    Announcement learn(Announcement announcement) {
        noteBuild(announcement.node(), announcement.build());
        AtomicReference<@Nullable Announcement> known = new AtomicReference<>();
        others.merge(announcement.node(), announcement, (old, fresh) -> {
            known.set(old);
            boolean isLate = fresh.version() == old.version() && fresh.warmsUp() && !old.warmsUp();
            return fresh.version() >= old.version() && !isLate ? fresh : old;
        });
        placed.remove(announcement.node());
        withoutSupervisor.remove(announcement.node());
        return known.get();
    }

    private void noteBuild(String node, String build) {
        if (!build.equals(builds.get(node))) {
            synchronized (buildsLock) {
                Map<String, String> more = new LinkedHashMap<>(builds);
                more.put(node, build);
                if (more.size() > MOST_BUILDS) {
                    Set<String> members = partitions.members();
                    more.keySet().stream()
                            .filter(id -> !members.contains(id))
                            .findFirst()
                            .ifPresent(more::remove);
                }
                builds = more;
            }
        }
    }

    /** Null for a client, and for a member that has not announced itself. */
    @Nullable
    String buildOf(String node) {
        return node.equals(self()) ? identity.build() : builds.get(node);
    }

    Builds builds() {
        noteBuild(self(), identity.build()); // a merge changes the id
        Map<String, Traffic> sent = new HashMap<>();
        List<String> oldestFirst = new ArrayList<>();
        for (Member member : hazelcast.getCluster().getMembers()) {
            String id = idOf(member);
            Announcement other = others.get(id);
            if (member.localMember() || other != null) {
                sent.put(id, other == null ? traffic.read() : other.traffic());
                oldestFirst.add(id);
            }
        }
        return new Builds(builds, sent, oldestFirst, time.millis() < recoversUntil);
    }

    /**
     * Notes that a member does not run this supervisor.
     *
     * @return whether it did before
     */
    boolean learnNoneAt(String member) {
        withoutSupervisor.add(member);
        return others.remove(member) != null;
    }

    /** Whether a member has said that it does not run this supervisor. If it starts one later, it announces itself. */
    boolean isNoneAt(String member) {
        return withoutSupervisor.contains(member);
    }

    /**
     * Forgets the nodes that are no longer members.
     *
     * @return their ids
     */
    Set<String> retain(Set<String> members) {
        withoutSupervisor.retainAll(members);
        placed.keySet().retainAll(members);
        Set<String> gone = new HashSet<>(others.keySet());
        gone.removeAll(members);
        gone.removeIf(node -> others.remove(node) == null);
        return gone;
    }

    // ---- all

    /** Counts children that were assigned to a node, until that node announces its own number. */
    void placed(String node, int count) {
        placed.merge(node, count, Integer::sum);
    }

    /** Returns the announcement that this node is about to send to all. */
    synchronized Announcement announce() {
        placed.remove(self());
        return own();
    }

    /** See {@link NodeDirectory#electorate}. */
    Map<String, Address> electorate() {
        Map<String, Address> electorate = new HashMap<>();
        Map<String, MergingSide.Peer> peers = new HashMap<>();
        Set<String> present = new HashSet<>();
        Set<String> silent = new HashSet<>();
        Set<String> members = new HashSet<>();
        for (Member member : hazelcast.getCluster().getMembers()) {
            if (PartitionTable.isOtherClient(member)) {
                continue;
            }
            String id = idOf(member);
            members.add(id);
            Announcement announcement = of(id);
            if (announcement != null && announcement.state() != NodeState.ABSENT) {
                present.add(id);
                if (!member.localMember()) {
                    peers.put(NodeIdentity.addressOf(member), new MergingSide.Peer(id, announcement.version()));
                    electorate.put(id, member.getAddress());
                }
            } else if (announcement == null && !isNoneAt(id)) {
                silent.add(id);
                electorate.put(id, member.getAddress());
            }
        }
        guard.sees(present, silent, members);
        guard.seesPeers(peers);
        guard.remember(electorate.keySet(), members);
        return electorate;
    }

    boolean isReady(String node) {
        Announcement other = others.get(node);
        return node.equals(self()) ? state() == NodeState.READY : other != null && other.state() == NodeState.READY;
    }

    Map<String, NodeState> states() {
        Map<String, NodeState> states = new HashMap<>();
        others.forEach((node, announcement) -> states.put(node, announcement.state()));
        states.put(self(), state());
        return states;
    }

    Map<String, NodeFacts> facts() {
        Map<String, NodeFacts> facts = new HashMap<>();
        for (Member member : hazelcast.getCluster().getMembers()) {
            String id = idOf(member);
            Announcement announcement = of(id);
            if (announcement != null) {
                int count = announcement.children() + placed.getOrDefault(id, 0);
                facts.put(
                        id,
                        new NodeFacts(
                                announcement.name(),
                                NodeIdentity.addressOf(member),
                                count,
                                announcement.types(),
                                announcement.warmsUp()));
            }
        }
        return facts;
    }

    /** All nodes that take part, in the order in which they joined the cluster. */
    List<SupervisorNode> describe() {
        List<SupervisorNode> nodes = new ArrayList<>();
        for (Member member : hazelcast.getCluster().getMembers()) {
            Announcement announcement = of(idOf(member));
            if (announcement != null && announcement.state() != NodeState.ABSENT) {
                nodes.add(NodeIdentity.describe(member, announcement));
            }
        }
        return nodes;
    }

    /** The member with this id, even if it does not run this supervisor. */
    Optional<SupervisorNode> describe(String id) {
        return hazelcast.getCluster().getMembers().stream()
                .filter(member -> idOf(member).equals(id))
                .findFirst()
                .map(member -> NodeIdentity.describe(
                        member, Objects.requireNonNullElseGet(of(id), () -> nothingSaidBy(member))));
    }

    private static Announcement nothingSaidBy(Member member) {
        String id = idOf(member);
        String name = NodeIdentity.addressOf(member);
        return new Announcement(id, name, NodeState.ABSENT, 0, "", 0, Electorate.NONE, null, 0, 0, null, "", false);
    }

    private static String idOf(Member member) {
        return NodeIds.textOf(member.getUuid());
    }

    private Member local() {
        return hazelcast.getCluster().getLocalMember();
    }
}
