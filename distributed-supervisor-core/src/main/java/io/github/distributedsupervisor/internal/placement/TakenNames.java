package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;

/**
 * Knows which of the names that this node coordinates are taken, even when their records are missing. When someone
 * removes a record from the Hazelcast map, its name is not free: the host of a running child writes the record again.
 * With a database, the row answers instead. Any thread.
 */
public class TakenNames {

    private final long keptMillis;
    private final BooleanSupplier keepsAll;
    private final ToIntFunction<String> partitionOf;
    /** By partition, when each child was started or its record was last seen. */
    private final Map<Integer, Map<String, Long>> present = new ConcurrentHashMap<>();
    /** When the record of each of these names was found to be missing. */
    private final Map<String, Long> missing = new ConcurrentHashMap<>();

    /**
     * Knows no names yet.
     *
     * @param keptMillis after this time without a record, a name is free, because the record would have been written
     *     again
     * @param keepsAll false when entries are evicted, so that a missing one means nothing
     */
    public TakenNames(long keptMillis, ToIntFunction<String> partitionOf, BooleanSupplier keepsAll) {
        this.keepsAll = keepsAll;
        this.keptMillis = keptMillis;
        this.partitionOf = partitionOf;
    }

    private Map<String, Long> presentIn(int partition) {
        return present.computeIfAbsent(partition, any -> new ConcurrentHashMap<>());
    }

    /** The names that had a record in this partition. */
    Set<String> in(int partition) {
        return presentIn(partition).keySet();
    }

    /** How many names had a record. */
    int count() {
        return present.values().stream().mapToInt(Map::size).sum();
    }

    /**
     * Notes the result of a pass. Must always be called on the same thread.
     *
     * @param names the names that it has checked
     * @param coordinated tells whether this node coordinates a partition
     * @param readMillis when the read began; one object for all names, which saves memory
     * @param now in epoch millis
     * @return those of the names whose records are missing, but may still be written again
     */
    Set<String> see(
            Set<String> names, Map<String, ChildRecord> records, IntPredicate coordinated, Long readMillis, long now) {
        Set<String> stillMissing = new HashSet<>();
        missing.values().removeIf(since -> readMillis - since > keptMillis);
        for (String name : names) {
            int partition = partitionOf.applyAsInt(name);
            Map<String, Long> known = presentIn(partition);
            ChildRecord record = records.get(name);
            Long at = known.get(name);
            if (record != null && mustNotBeLost(record, now) && coordinated.test(partition)) {
                known.put(name, readMillis);
                missing.remove(name);
            } else if (record != null || !coordinated.test(partition) || !keepsAll.getAsBoolean()) {
                known.remove(name);
                missing.remove(name);
            } else if (at != null && at < readMillis) {
                missing.put(name, readMillis);
                known.remove(name, at);
            }
            if (missing.containsKey(name)) {
                stillMissing.add(name);
            }
        }
        return stillMissing;
    }

    private boolean mustNotBeLost(ChildRecord record, long now) {
        return record.live() || (record.hasReceipts(now) && keepsAll.getAsBoolean());
    }

    boolean anyMissing() {
        return !missing.isEmpty();
    }

    /** Notes that a child was started. */
    void started(String name, long nowMillis) {
        presentIn(partitionOf.applyAsInt(name)).put(name, nowMillis);
    }

    /** Whether a name without a record may still belong to a child. */
    protected boolean isTaken(String name, long nowMillis) {
        boolean known = presentIn(partitionOf.applyAsInt(name)).containsKey(name); // first: see() moves it
        Long since = missing.get(name);
        return keepsAll.getAsBoolean() && (known || (since != null && nowMillis - since <= keptMillis));
    }
}
