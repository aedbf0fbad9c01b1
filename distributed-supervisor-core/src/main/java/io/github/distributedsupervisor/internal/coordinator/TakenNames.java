package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Knows which of the names that this node coordinates are taken, even when their records are missing. When someone
 * removes a record from the Hazelcast map, its name is not free: the host of a running child writes the record again,
 * and the record of a sleeping or quarantined child is restored from the store. Any thread.
 */
public class TakenNames {

    private final long keptMillis;
    /** When each child was started, or its record was last seen. */
    private final Map<String, Long> present = new ConcurrentHashMap<>();
    /** When the record of each of these names was found to be missing. */
    private final Map<String, Long> missing = new ConcurrentHashMap<>();

    private long lookedAt = Long.MIN_VALUE;

    /**
     * @param keptMillis after this time without a record, a name is free, because the record would have been written
     *     again
     */
    public TakenNames(long keptMillis) {
        this.keptMillis = keptMillis;
    }

    /**
     * Compares the records that this node coordinates with those of the last call. Must always be called on the same
     * thread.
     *
     * @return the names whose records are missing, but may still be written again
     */
    Set<String> see(List<ChildRecord> coordinated, long nowMillis) {
        note(coordinated, nowMillis);
        present.forEach((name, at) -> {
            if (at < nowMillis && at <= lookedAt) {
                missing.put(name, nowMillis);
                present.remove(name, at);
            }
        });
        lookedAt = nowMillis;
        missing.values().removeIf(since -> nowMillis - since > keptMillis);
        return Set.copyOf(missing.keySet());
    }

    /** Treats these records as if the last call of {@link #see} had had them. Must be called on the same thread. */
    void seeSome(List<ChildRecord> records) {
        note(records, lookedAt);
    }

    /** @param nowMillis one object for all names, which saves memory */
    private void note(List<ChildRecord> records, Long nowMillis) {
        for (ChildRecord record : records) {
            missing.remove(record.name());
            if (record.live()) {
                present.put(record.name(), nowMillis);
            } else {
                present.remove(record.name());
            }
        }
    }

    /** Notes that a child was started. */
    void started(String name, long nowMillis) {
        present.put(name, nowMillis);
    }

    /** Whether a name without a record may still belong to a child. */
    protected boolean isTaken(String name, long nowMillis) {
        Long since = missing.get(name);
        return present.containsKey(name) || (since != null && nowMillis - since <= keptMillis);
    }
}
