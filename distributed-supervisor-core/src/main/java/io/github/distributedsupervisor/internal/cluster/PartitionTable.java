package io.github.distributedsupervisor.internal.cluster;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.partition.Partition;
import com.hazelcast.partition.PartitionService;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeIds;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The members and the owners of partitions, as this node sees them, and when they last changed. */
public final class PartitionTable {

    private final HazelcastInstance hazelcast;
    private final Time time;
    private final Map<Integer, Object> keys;
    private Map<Integer, @Nullable String> lastOwners = Map.of();
    private Set<String> lastMembers = Set.of();
    private volatile long changedAt;

    private volatile Members members = new Members(Set.of(), Set.of(), Set.of());
    private volatile @Nullable Self self;

    private record Self(UUID id, String text) {}

    private record Members(Set<Member> all, Set<String> ids, Set<String> clients) {}

    PartitionTable(HazelcastInstance hazelcast, Time time) {
        this.hazelcast = hazelcast;
        this.time = time;
        this.changedAt = time.millis();
        this.keys = keysOfAll(hazelcast.getPartitionService());
    }

    /** Finds a key for each partition. They never change, because the partition of a key depends only on the key. */
    private static Map<Integer, Object> keysOfAll(PartitionService service) {
        int count = service.getPartitions().size();
        Map<Integer, Object> keys = new HashMap<>();
        for (int i = 0; keys.size() < count; i++) {
            Object key = "partition-" + i;
            keys.putIfAbsent(service.getPartition(key).getPartitionId(), key);
        }
        return keys;
    }

    /** The current id of this member. The merge of a split cluster changes it. */
    String self() {
        UUID current = hazelcast.getCluster().getLocalMember().getUuid();
        Self known = self;
        if (known == null || !known.id().equals(current)) { // asked twice for each message
            known = new Self(current, NodeIds.textOf(current));
            self = known;
        }
        return known.text();
    }

    /** Leaves out other processes that are clients, so that nothing waits for them or reacts to their loss. */
    public Set<String> members() {
        return current().ids();
    }

    Set<String> clients() {
        return current().clients();
    }

    private Members current() {
        Set<Member> current = hazelcast.getCluster().getMembers();
        Members known = members;
        if (known.all() != current) { // Hazelcast returns the same set until the members change
            Set<String> ids = new TreeSet<>();
            Set<String> clients = new HashSet<>();
            current.forEach(member -> (isOtherClient(member) ? clients : ids).add(NodeIds.textOf(member.getUuid())));
            known = new Members(current, Collections.unmodifiableSet(new LinkedHashSet<>(ids)), Set.copyOf(clients));
            members = known;
        }
        return known;
    }

    static boolean isOtherClient(Member member) {
        return !member.localMember() && ClientMember.is(member);
    }

    @Nullable
    public String ownerOf(String name) {
        return idOf(hazelcast.getPartitionService().getPartition(name).getOwner());
    }

    public int partitionOf(String name) {
        return hazelcast.getPartitionService().getPartition(name).getPartitionId();
    }

    public int count() {
        return keys.size();
    }

    /** Returns a key for each of these partitions. */
    public Set<Object> keysOf(Set<Integer> partitions) {
        return partitions.stream()
                .map(partition -> Objects.requireNonNull(keys.get(partition)))
                .collect(Collectors.toSet());
    }

    /** Returns a key for each partition that fulfils a condition on its number and its owner. */
    public Set<Object> keysWhere(BiPredicate<String, @Nullable String> condition) {
        Set<Object> matching = new HashSet<>();
        owners().forEach((partition, owner) -> {
            if (condition.test(Integer.toString(partition), owner)) {
                matching.add(Objects.requireNonNull(keys.get(partition)));
            }
        });
        return matching;
    }

    /** Checks whether members or owners have changed. Returns the owners by the numbers of their partitions. */
    public synchronized Map<Integer, @Nullable String> look() {
        Map<Integer, @Nullable String> owners = owners();
        Set<String> members = members();
        if (!owners.equals(lastOwners) || !members.equals(lastMembers)) {
            lastOwners = owners;
            lastMembers = members;
            changedAt = time.millis();
        }
        return owners;
    }

    /** How long members and owners have been unchanged, in milliseconds, according to the calls of {@link #look}. */
    long stableMillis() {
        return time.millis() - changedAt;
    }

    private Map<Integer, @Nullable String> owners() {
        Map<Integer, @Nullable String> owners = new HashMap<>();
        for (Partition partition : hazelcast.getPartitionService().getPartitions()) {
            owners.put(partition.getPartitionId(), idOf(partition.getOwner()));
        }
        return owners;
    }

    private static @Nullable String idOf(@Nullable Member member) {
        return member == null ? null : NodeIds.textOf(member.getUuid());
    }
}
