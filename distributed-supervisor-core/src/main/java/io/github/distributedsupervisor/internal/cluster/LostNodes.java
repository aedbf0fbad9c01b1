package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** The nodes that are no longer members, and when they died. Only on the reconcile thread, unless a method says otherwise. */
public final class LostNodes {

    private static final int MANY = 1_000;
    private static final long LATELY_MILLIS = 60_000;

    private final Time time;
    private final Authority guard;
    private final Map<String, Loss> losses = new ConcurrentHashMap<>();
    private final Map<String, Long> notReadySince = new ConcurrentHashMap<>();
    private final Map<String, Long> diedWithSuspects = new HashMap<>();
    private final ConcurrentMap<String, String> names = new ConcurrentHashMap<>();
    private Set<String> members = Set.of();

    /**
     * When a node was found to be missing, and when it probably died. On a busy machine this may be seconds before. A
     * node that was shutting down died when that began: a child may have caused it, and may have delayed it since then.
     */
    private record Loss(long noticedAt, long diedAt) {}

    public LostNodes(Time time, Authority guard) {
        this.time = time;
        this.guard = guard;
    }

    /**
     * Notes the time at which Hazelcast has removed a member. The next pass may see the loss seconds later, because its
     * read waits for the partitions of that member. Any thread.
     */
    public void removed(String member) {
        losses.computeIfAbsent(member, this::lossOf);
    }

    /** Finds out which members are missing since the last call. Called at each pass of the reconcile loop. */
    public void see(ClusterView view, List<SupervisorNode> nodes) {
        for (String member : members) {
            if (!view.alive(member)) {
                removed(member);
            }
        }
        members = view.members();
        losses.keySet().removeAll(members);
        notReadySince.keySet().retainAll(members);
        for (String member : members) {
            if (view.ready(member)) {
                notReadySince.remove(member);
            } else {
                notReadySince.putIfAbsent(member, time.epochMillis());
            }
        }
        if (names.size() > MANY) { // each restarted node has a new id
            names.clear();
        }
        nodes.forEach(node -> names.put(node.id(), node.name()));
    }

    private Loss lossOf(String node) {
        long now = time.epochMillis();
        return new Loss(now, Math.min(now - guard.overdueMillis(node), notReadySince.getOrDefault(node, now)));
    }

    /** When the dead hosts of these records died. For hosts that this node never knew, this is now. */
    public Map<String, Long> hostsOf(List<ChildRecord> records, ClusterView view) {
        Map<String, Long> since = new HashMap<>();
        for (ChildRecord record : records) {
            String host = record.host();
            if (record.live() && host != null && !view.alive(host)) {
                Loss loss = losses.computeIfAbsent(host, this::lossOf);
                // a node that has changed a record later was still alive, but this node did not hear from it
                boolean wasAlive = !record.underSuspicion() && record.changedAt() > loss.diedAt();
                since.merge(host, wasAlive ? loss.noticedAt() : loss.diedAt(), Math::max);
            }
        }
        if (losses.size() > MANY) {
            losses.keySet().retainAll(since.keySet());
        }
        return since;
    }

    /** How many nodes died in the last minute while they ran one of these suspects or of those in earlier calls. */
    public int deathsWith(List<ChildRecord> suspects) {
        for (ChildRecord record : suspects) {
            String node = record.history().suspicion().node();
            Loss loss = node == null ? null : losses.get(node);
            if (node != null && loss != null) {
                diedWithSuspects.put(node, loss.noticedAt());
            }
        }
        long now = time.epochMillis();
        diedWithSuspects.values().removeIf(lost -> now - lost > LATELY_MILLIS);
        return diedWithSuspects.size();
    }

    /** The readable name of a node; its id when the name is not known. Any thread. */
    public String nameOf(String id) {
        return names.getOrDefault(id, id);
    }
}
