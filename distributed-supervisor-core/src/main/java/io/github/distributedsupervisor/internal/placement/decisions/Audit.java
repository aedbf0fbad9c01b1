package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each child of one coordinator runs exactly once. A child that is starting or moving can look wrong for a
 * moment. So only a problem that is seen in three rounds in a row becomes a finding. Each finding is counted once,
 * however long it lasts. Not thread-safe.
 */
public final class Audit {

    private static final int ROUNDS = 3;

    private Map<Sighting, Integer> sightings = Map.of();
    private final Map<Finding, Long> counts = new EnumMap<>(Finding.class);

    /** The possible problems of a child. */
    public enum Finding {
        /** The child does not run, although its record says so or a node could run it. */
        MISSING,
        /** Another node than the one in the record also runs an instance. */
        DUPLICATE,
        /** A node runs an instance that has no record. */
        ORPHAN
    }

    /**
     * A problem seen in one round. It may disappear by itself.
     *
     * @param incarnation tells a lasting problem from a child that wakes or sleeps during each round
     */
    public record Sighting(Finding finding, String name, long incarnation) {}

    /** A node reports this instead of an incarnation for a child that it should run but does not have. */
    public static final long UNKNOWN = 0;

    /**
     * Finds the current problems.
     *
     * @param view the cluster
     * @param coordinated the records that are audited
     * @param differences the answers of the nodes: for each node, the children that differ from the records, with their
     *     incarnations; {@link #UNKNOWN} for a child that the node should run but does not have
     */
    public static Set<Sighting> compare(
            ClusterView view, List<ChildRecord> coordinated, Map<String, Map<String, Long>> differences) {
        Map<String, ChildRecord> records = new HashMap<>();
        Set<Sighting> seen = new HashSet<>();
        Set<String> differing = new HashSet<>();
        differences.values().forEach(instances -> differing.addAll(instances.keySet()));
        Placer placer = new Placer(view);
        for (ChildRecord record : coordinated) {
            if (differing.contains(record.name())) {
                records.put(record.name(), record);
            }
            if (isUnhosted(record, view, placer)) {
                seen.add(new Sighting(Finding.MISSING, record.name(), record.incarnation()));
            }
        }
        differences.forEach((node, instances) -> instances.forEach((name, incarnation) -> {
            ChildRecord record = records.get(name);
            Finding finding = findingOf(record, node, incarnation);
            if (finding != null) {
                seen.add(new Sighting(
                        finding, name, incarnation == UNKNOWN && record != null ? record.incarnation() : incarnation));
            }
        }));
        return seen;
    }

    /** Whether no living node hosts the child, although one could. */
    private static boolean isUnhosted(ChildRecord record, ClusterView view, Placer placer) {
        boolean wanted = switch (record.phase()) {
            case STARTING, RUNNING, RESTARTING, RELEASED -> true;
            case STOPPING, REMOVED, QUARANTINED, PASSIVE, UNREADABLE -> false;
        };
        return wanted
                && !view.alive(record.host())
                && !record.underSuspicion() // the poison check delays it
                && placer.choose(record.spec(), null) != null;
    }

    private static @Nullable Finding findingOf(@Nullable ChildRecord record, String node, long incarnation) {
        String host = record == null || !record.live() ? null : record.host();
        if (incarnation == UNKNOWN) {
            boolean runs = record != null && record.phase() != Phase.STOPPING && node.equals(host);
            return runs ? Finding.MISSING : null;
        }
        return host == null || host.equals(node) ? Finding.ORPHAN : Finding.DUPLICATE;
    }

    /**
     * Adds the problems that were seen in one round.
     *
     * @param audited tells whether the round has covered a name
     * @return the new findings
     */
    public Set<Sighting> round(Set<Sighting> seen, Predicate<String> audited) {
        Map<Sighting, Integer> rounds = new HashMap<>(sightings);
        rounds.keySet().removeIf(sighting -> audited.test(sighting.name()));
        Set<Sighting> found = new HashSet<>();
        for (Sighting sighting : seen) {
            int times = sightings.getOrDefault(sighting, 0) + 1;
            rounds.put(sighting, times);
            if (times == ROUNDS) {
                counts.merge(sighting.finding(), 1L, Long::sum);
                found.add(sighting);
            }
        }
        sightings = rounds;
        return found;
    }

    /** The number of findings. */
    public long count(Finding finding) {
        return counts.getOrDefault(finding, 0L);
    }
}
