package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers which instances have left this node, because they must not start here again. Without this, an old record
 * that names this node, or a late answer to a claim, could start a child that already runs on another node. Any thread.
 */
final class PastInstances {

    /** The number of names that are remembered. No read is so slow that more children leave in the meantime. */
    static final int MOST = 10_000;

    private final Map<String, Long> incarnations = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > MOST;
        }
    };

    /** Adds an instance that has left this node, or that must not start here. */
    synchronized void add(ChildRecord record) {
        Long before = incarnations.remove(record.name()); // so that it becomes the newest entry
        incarnations.put(record.name(), before == null ? record.incarnation() : Math.max(before, record.incarnation()));
    }

    /** Whether the instance of this record, or a later one, was added. */
    synchronized boolean contains(ChildRecord record) {
        Long departed = incarnations.get(record.name());
        return departed != null && record.incarnation() <= departed;
    }

    synchronized void remove(ChildRecord record) {
        incarnations.remove(record.name(), record.incarnation());
    }
}
