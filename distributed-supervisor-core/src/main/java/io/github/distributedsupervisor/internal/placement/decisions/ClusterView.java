package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the cluster, as one node sees it.
 *
 * @param self this node
 * @param members all living members, including those without a supervisor
 * @param states the states that the nodes of this supervisor have announced
 * @param ownerOf returns the member that owns the partition of a name
 * @param stableMillis how long members and partitions have been unchanged
 * @param facts more data about the nodes
 * @param strategy chooses the node for each child
 * @param builds the builds of the nodes, and their traffic
 */
public record ClusterView(
        String self,
        Set<String> members,
        Map<String, NodeState> states,
        Function<String, @Nullable String> ownerOf,
        long stableMillis,
        Map<String, NodeFacts> facts,
        PlacementStrategy strategy,
        Builds builds) {

    /** A cluster whose nodes announce no build. */
    public ClusterView(
            String self,
            Set<String> members,
            Map<String, NodeState> states,
            Function<String, @Nullable String> ownerOf,
            long stableMillis,
            Map<String, NodeFacts> facts,
            PlacementStrategy strategy) {
        this(self, members, states, ownerOf, stableMillis, facts, strategy, Builds.NONE);
    }

    /** This node as the one that asks for a child. */
    public Asker asker() {
        return new Asker(self, builds.of(self));
    }

    /** Also for a node that is leaving. */
    public boolean hasType(String node, String type) {
        return factsOf(node).types() != null && factsOf(node).runs(type);
    }

    public NodeFacts factsOf(String node) {
        return facts.getOrDefault(node, NodeFacts.NONE);
    }

    public NodeState stateOf(String node) {
        return members.contains(node) ? states.getOrDefault(node, NodeState.ABSENT) : NodeState.ABSENT;
    }

    public boolean ready(@Nullable String node) {
        return node != null && stateOf(node) == NodeState.READY;
    }

    public boolean alive(@Nullable String node) {
        return node != null && members.contains(node);
    }

    /** Whether a child runs in another build than that of this node, or would run there. False in a client. */
    public boolean isOfOtherBuild(ChildRecord record) {
        String node = record.host() == null ? record.target() : record.host();
        Set<String> hosts = node != null && alive(node)
                ? Set.of(node)
                : builds.select(nodesWith(record.spec().type()), null);
        return alive(self)
                && !hosts.isEmpty()
                && hosts.stream().noneMatch(host -> builds.of(host).equals(builds.of(self)));
    }

    /** Whether the child should run, but its node is gone and no other one is about to claim it. */
    public boolean needsClaim(ChildRecord record) {
        return switch (record.phase()) {
            case STARTING, RUNNING, RESTARTING -> !alive(record.host());
            case RELEASED -> !ready(record.target());
            case STOPPING, REMOVED, QUARANTINED, PASSIVE, UNREADABLE -> false;
        };
    }

    /** The nodes that accept children, in a fixed order. */
    public Set<String> readyNodes() {
        Set<String> ready = new TreeSet<>(states.keySet());
        ready.removeIf(node -> !ready(node));
        return ready;
    }

    /** Whether any node is shutting down. */
    public boolean anyLeaves() {
        return states.keySet().stream()
                .map(this::stateOf)
                .anyMatch(state -> state == NodeState.DRAINING || state == NodeState.EVICTING);
    }

    /** Whether the application of a node is not ready yet. */
    public boolean warmsUp(String node) {
        return factsOf(node).warmsUp();
    }

    /** Whether a node accepts children, and its application is ready. */
    public boolean serves(@Nullable String node) {
        return node != null && ready(node) && !warmsUp(node);
    }

    /** The other nodes that may run the children of this one while it still has requests. None is less ready than this one. */
    public Set<String> successors() {
        Set<String> others = readyNodes();
        others.removeIf(other -> other.equals(self) || (warmsUp(other) && !warmsUp(self)));
        return others;
    }

    /** The nodes that accept children and can run a type, in a fixed order. */
    public Set<String> nodesWith(String type) {
        Set<String> able = readyNodes();
        able.removeIf(node -> !factsOf(node).runs(type));
        return able;
    }

    /** Those of them that get its children. A node that warms up gets them only if no other can, because its runners may need them. */
    public Set<String> nodesFor(String type) {
        Set<String> able = nodesWith(type);
        if (able.stream().anyMatch(this::serves)) {
            able.removeIf(this::warmsUp);
        }
        return able;
    }

    /**
     * Those of them that get a child for an asker. They are of its build if that has any, and otherwise of the build
     * with the traffic. While no node serves, an asker that warms up keeps the child, because only its own runners know
     * what they have loaded.
     *
     * @param asker null when nobody asks, as for a reminder
     */
    public Set<String> nodesFor(String type, @Nullable Asker asker) {
        Set<String> able = nodesFor(type);
        if (asker != null && warmsUp(asker.node()) && able.contains(asker.node())) {
            return new TreeSet<>(Set.of(asker.node()));
        }
        return builds.select(able, asker == null ? null : asker.build());
    }

    /**
     * Whether a child should wait for the build of its asker, or for the leading one, although another is ready. All nodes
     * are hindered for a moment after an outage or the loss of a member, and each sees its own recovery first. An idle
     * build would take the children then, and keep its jobs.
     */
    public boolean awaitsBuildOf(@Nullable Asker asker) {
        if (!builds.recovers() && stableMillis >= Builds.RECOVERY_MILLIS) {
            return false;
        }
        Set<String> nodes = new TreeSet<>(members);
        nodes.removeIf(node -> !ready(node) && stateOf(node) != NodeState.HANGING);
        return !readyNodes().isEmpty()
                && builds.select(nodes, asker == null ? null : asker.build()).stream()
                        .noneMatch(this::ready);
    }

    /** Those of them that get a child which has run on a node, or was meant for it. That node may be gone. */
    Set<String> nodesAfter(String type, String former) {
        Set<String> able = nodesFor(type);
        return builds.select(able, ready(former) ? builds.of(former) : builds.heirOf(former, able, alive(former)));
    }

    /**
     * Whether a node may take a child that runs nowhere, although it need not be the node that {@link #placementOf}
     * prefers. A pin or a strategy of the application leaves no such choice.
     */
    public boolean mayTake(String node, StoredSpec spec, @Nullable Asker asker) {
        if (awaitsBuildOf(asker)) {
            return false;
        }
        return FailedStarts.mayRunAnywhere(spec, this) && !spec.notes().suspended()
                ? nodesFor(spec.type(), asker).contains(node)
                : node.equals(placementOf(spec, asker));
    }

    /**
     * The node to which a child of this node moves for a caller of another build; null when it stays.
     *
     * @param quietMillis for how long the build of this node has not called it
     * @param now epoch millis
     */
    public @Nullable String nodeOfCaller(ChildRecord record, String caller, long quietMillis, long now) {
        String build = builds.of(caller);
        if (!ready(self)
                || !builds.attracts(build, builds.of(self), quietMillis)
                || FailedStarts.keepsItsNode(record, this, now)) {
            return null;
        }
        String coordinator = coordinatorOf(record.name(), ownerOf.apply(record.name()));
        if (coordinator == null || builds.of(coordinator).equals(Builds.UNNAMED)) {
            return null; // a node of 0.7.0 would move it back
        }
        String node = placementOf(record.spec(), new Asker(caller, build));
        return node != null && builds.of(node).equals(build) ? node : null;
    }

    /**
     * The cluster right after the loss of a node: the first backup owns the partitions of the lost node.
     *
     * @param replicas for a name, the members that have a replica of its partition, in the order in which they would
     *     become its owner
     */
    ClusterView without(String lost, Function<String, List<String>> replicas) {
        Set<String> others = new TreeSet<>(members);
        others.remove(lost);
        Function<String, @Nullable String> newOwnerOf = name -> {
            String owner = ownerOf.apply(name);
            return lost.equals(owner)
                    ? replicas.apply(name).stream()
                            .filter(others::contains)
                            .findFirst()
                            .orElse(null)
                    : owner;
        };
        return new ClusterView(self, others, states, newOwnerOf, stableMillis, facts, strategy, builds.without(lost));
    }

    /** The same cluster with only these members. */
    public ClusterView among(Set<String> some) {
        return new ClusterView(self, some, states, ownerOf, stableMillis, facts, strategy, builds);
    }

    /** The node for a child that nobody asks for; null when no node can run it. */
    public @Nullable String placementOf(StoredSpec spec) {
        return placementOf(spec, null);
    }

    /** The node for a child that runs nowhere; null when no node can run it. */
    public @Nullable String placementOf(StoredSpec spec, @Nullable Asker asker) {
        return new Placer(this).chooseFor(spec, asker);
    }

    /** Whether other nodes accept children, but the one that a child requires does not. */
    public boolean lacksNodeOf(StoredSpec spec) {
        NodePin pin = spec.pin();
        return pin != null
                && pin.required()
                && !spec.notes().suspended()
                && !readyNodes().isEmpty()
                && placementOf(spec) == null;
    }

    /**
     * Whether a child would wait for its node in vain. A temporary child does not outlast the process of its node, so it can
     * only wait for one that hangs for now.
     */
    public boolean endsWithoutNode(StoredSpec spec) {
        NodePin pin = spec.pin();
        return pin != null
                && spec.restart() == Restart.TEMPORARY
                && lacksNodeOf(spec)
                && members.stream()
                        .noneMatch(node -> stateOf(node) == NodeState.HANGING
                                && factsOf(node).isCalled(pin.node()));
    }

    /** Explains {@link #lacksNodeOf}. */
    public static String whyNoNodeFor(StoredSpec spec) {
        String absent =
                "its required node '" + Objects.requireNonNull(spec.pin()).node()
                        + "' is absent, accepts no children, or lacks the type '" + spec.type() + "'. ";
        return absent
                + (spec.restart() == Restart.TEMPORARY
                        ? "A temporary child does not wait for its node; choose another one"
                        : "Start or undrain that node, or move, update or terminate the child");
    }

    /** Whether this node gets a child whose spec is not known yet, unless that has a pin. */
    public boolean isLikelyHost(String type, String name, Asker asker) {
        StoredSpec spec = new StoredSpec(type, name, new byte[0], Restart.PERMANENT, Shutdown.infinity());
        return self.equals(placementOf(spec, asker));
    }

    /** The node for a child with this name that this node starts, regardless of its type. */
    public @Nullable String placementOfName(String name) {
        return placementOf(new StoredSpec("", name, new byte[0], Restart.PERMANENT, Shutdown.infinity()), asker());
    }

    /**
     * The node that coordinates the children in a partition: the owner of the partition if it is ready, otherwise
     * another ready node. When no node is ready, a node that is shutting down coordinates, so that the last node can
     * still stop its children.
     */
    public @Nullable String coordinatorOf(String partition, @Nullable String owner) {
        if (ready(owner)) {
            return owner;
        }
        Set<String> candidates = readyNodes();
        if (candidates.isEmpty()) {
            candidates = new TreeSet<>(states.keySet());
            candidates.removeIf(node -> stateOf(node) == NodeState.ABSENT);
        }
        return Placement.choose(partition, owner, candidates);
    }
}
