package io.github.distributedsupervisor.internal.simulation;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleService;
import com.hazelcast.map.IMap;
import com.hazelcast.partition.Partition;
import com.hazelcast.partition.PartitionService;
import com.hazelcast.version.MemberVersion;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Simulates Hazelcast on one node: the members and partition owners that it knows, and the map of the records. */
final class SimulatedHazelcast {

    private static final Config CONFIG = new Config();
    private static final int FIRST_PORT = 5700;

    private final SimulatedNode node;
    private final Simulation simulation;
    private final HazelcastInstance instance;
    private final Map<String, Member> known = new HashMap<>();
    private final Partition[] partitions = new Partition[Simulation.PARTITIONS];
    private final long[] ownerVersions = new long[Simulation.PARTITIONS];
    private final List<Runnable> afterNextMembers = new ArrayList<>();
    private Set<Partition> allPartitions = Set.of();
    private Set<Member> members = Set.of();
    private Set<String> ids = Set.of();
    private long membersVersion;
    private String localId;
    private Member local;
    private final String[] ownerIds = new String[Simulation.PARTITIONS];

    private record Owned(int getPartitionId, Member getOwner) implements Partition {}

    /** Answers the calls of a stub. */
    interface Answers {
        Object answer(String method, Object[] arguments);
    }

    SimulatedHazelcast(SimulatedNode node, Simulation simulation) {
        this.node = node;
        this.simulation = simulation;
        SimulatedMap records = new SimulatedMap(node, simulation);
        IMap<?, ?> map = stub(IMap.class, records);
        Cluster cluster = stub(Cluster.class, (method, arguments) -> switch (method) {
            case "getMembers" -> members;
            case "getLocalMember" -> local();
            default -> throw new UnsupportedOperationException(method);
        });
        PartitionService service = stub(PartitionService.class, (method, arguments) -> switch (method) {
            case "getPartitions" -> allPartitions;
            case "getPartition" -> partitions[Simulation.partitionOf((String) arguments[0])];
            default -> throw new UnsupportedOperationException(method);
        });
        LifecycleService lifecycle = stub(LifecycleService.class, (method, arguments) -> switch (method) {
            case "addLifecycleListener" -> new UUID(0, 0); // the simulation reports its merges itself
            case "removeLifecycleListener", "isRunning" -> true;
            default -> throw new UnsupportedOperationException(method);
        });
        Map<String, Object> context = new Demotion();
        this.instance = stub(HazelcastInstance.class, (method, arguments) -> switch (method) {
            case "getCluster" -> cluster;
            case "getPartitionService" -> service;
            case "getLifecycleService" -> lifecycle;
            case "getMap" -> map;
            case "getConfig" -> CONFIG;
            case "getUserContext" -> context;
            default -> throw new UnsupportedOperationException(method);
        });
        enter(Set.of(node.id()), new String[partitions.length], 0);
    }

    @SuppressWarnings("unchecked")
    private static <T> T stub(Class<T> type, Answers answers) {
        return (T) Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.answer(method.getName(), arguments));
    }

    /** Gives up the partitions of the node. To {@code Drain}, it looks as if another supervisor has begun this. */
    private final class Demotion extends ConcurrentHashMap<String, Object> {
        private static final long serialVersionUID = 1L;

        @Override
        public Object putIfAbsent(String key, Object value) {
            CompletableFuture<Void> made = new CompletableFuture<>();
            simulation.grid.demote(node, () -> made.complete(null));
            return made;
        }
    }

    HazelcastInstance instance() {
        return instance;
    }

    private Member local() {
        if (!node.id().equals(localId)) {
            localId = node.id();
            local = member(localId);
        }
        return local;
    }

    /** The address of a process, which is the same for all its member ids. */
    static Address addressOf(String id) {
        return Address.createUnresolvedAddress("localhost", FIRST_PORT + Integer.parseInt(id.substring(0, 8), 16));
    }

    private Member member(String id) {
        return known.computeIfAbsent(
                id,
                unknown -> new MemberImpl.Builder(addressOf(id))
                        .uuid(UUID.fromString(id))
                        .localMember(id.equals(node.id()))
                        .version(MemberVersion.UNKNOWN)
                        .build());
    }

    /** Called when the node has joined a cluster, also after a merge. */
    void enter(Set<String> current, String[] owners, long version) {
        setMembers(current, version);
        Arrays.fill(ownerVersions, version);
        for (int partition = 0; partition < owners.length; partition++) {
            setOwner(partition, owners[partition]);
        }
    }

    private void setMembers(Set<String> current, long version) {
        Set<Member> now = new LinkedHashSet<>();
        current.forEach(id -> now.add(member(id)));
        members = now;
        ids = new HashSet<>(current);
        membersVersion = version;
        afterNextMembers.forEach(change -> node.after(simulation.between(0, 5), change));
        afterNextMembers.clear();
    }

    private void setOwner(int partition, String owner) {
        ownerIds[partition] = owner;
        partitions[partition] = new Owned(partition, owner == null ? null : member(owner));
        allPartitions = new LinkedHashSet<>(Arrays.asList(partitions));
    }

    boolean sees(String id) {
        return ids.contains(id);
    }

    boolean hasSeen(long version) {
        return membersVersion >= version;
    }

    void membersChanged(Set<String> now, long version) {
        if (version > membersVersion && now.contains(node.id())) {
            simulation.trace(node.id(), "sees", now);
            ids.stream().filter(id -> !now.contains(id)).forEach(node::onRemoved);
            setMembers(now, version);
            node.onEvent();
        }
    }

    /** @param then the version of the member list that the node must know first */
    void ownerChanged(int partition, String owner, long version, long then) {
        if (membersVersion < then) {
            afterNextMembers.add(() -> ownerChanged(partition, owner, version, then));
        } else if (version > ownerVersions[partition]) {
            ownerVersions[partition] = version;
            setOwner(partition, owner);
            node.onEvent();
        }
    }

    String ownerOf(int partition) {
        return ownerIds[partition];
    }
}
