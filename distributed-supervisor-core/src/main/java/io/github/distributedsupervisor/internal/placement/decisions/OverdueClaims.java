package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds children whose claim or start takes too long. Not thread-safe. */
public final class OverdueClaims {

    private final long afterMillis;
    private final long firstAfterMillis;
    private final Map<String, Unclaimed> unclaimed = new HashMap<>();

    /** A record that should be claimed or started, and when this node first saw it in this state. */
    private record Unclaimed(long revision, long sinceMillis) {}

    /**
     * @param afterMillis after this time a claim or start is overdue
     * @param firstAfterMillis the time for a child that has never run, because its start may wait for a store
     */
    public OverdueClaims(long afterMillis, long firstAfterMillis) {
        this.afterMillis = afterMillis;
        this.firstAfterMillis = firstAfterMillis;
    }

    /** Which of the names of a pass are overdue now. Those that are not in its lists are forgotten. */
    public Set<String> find(
            Set<String> names, List<ChildRecord> coordinated, List<ChildRecord> hosted, long nowMillis) {
        Map<String, Unclaimed> seen = new HashMap<>();
        Set<String> overdue = new HashSet<>();
        for (List<ChildRecord> records : List.of(coordinated, hosted)) {
            for (ChildRecord record : records) {
                if (record.phase() != Phase.RELEASED && record.phase() != Phase.STARTING) {
                    continue;
                }
                Unclaimed before = unclaimed.get(record.name());
                Unclaimed after = before != null && before.revision() == record.revision()
                        ? before
                        : new Unclaimed(record.revision(), nowMillis);
                seen.put(record.name(), after);
                boolean first = record.phase() == Phase.STARTING && !record.established();
                if (nowMillis - after.sinceMillis() >= (first ? firstAfterMillis : afterMillis)) {
                    overdue.add(record.name());
                }
            }
        }
        names.forEach(unclaimed::remove);
        unclaimed.putAll(seen);
        return overdue;
    }
}
