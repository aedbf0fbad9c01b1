package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import io.github.distributedsupervisor.internal.bridge.MessageTable.Head;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Remembers at which id the reads of each listener begin. While an old snapshot is open, the server keeps all deleted
 * events, and a read from the start would have to pass them.
 *
 * <p>An event can become due before the bookmark: by a late commit, a retry, a renaming or a restore. The sweep of this
 * node reads from the start, and removes the bookmark of each listener that has an event. So such an event waits for
 * one sweep at most. The messages of an entity have no bookmark, because a later one must not overtake them. Any thread.
 */
final class EventBookmarks {

    /** So many ids before the bookmark are read too, so that an ordinary transaction is not too late. */
    static final long OVERLAP = 1_000;

    private final Map<String, Long> byListener = new ConcurrentHashMap<>();

    /**
     * Reads events, and moves the bookmark to the lowest id that is still in use.
     *
     * @param inUse the events that the read leaves out, because the listener has them. It may ask for them again
     * @param isComplete whether the read leaves out no others
     * @param query gets the lowest id to read; 0 for all
     */
    List<StoredMessage> read(
            String listener, Set<Long> inUse, boolean isComplete, LongFunction<List<StoredMessage>> query) {
        long before = byListener.computeIfAbsent(listener, name -> 0L);
        List<StoredMessage> events = query.apply(Math.max(0, before - OVERLAP));
        if (isComplete) {
            Stream.concat(inUse.stream(), events.stream().map(StoredMessage::id))
                    .min(Long::compare)
                    .ifPresent(lowest -> byListener.replace(listener, before, lowest)); // unless it was removed
        }
        return events;
    }

    /** Takes note of what a sweep has found, and returns it. */
    List<Head> found(List<Head> heads) {
        heads.forEach(head -> byListener.remove(head.receiver()));
        return heads;
    }
}
