package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Decides which events a listener reads next. Its {@link ParallelReader} guards it. Times are in nanoseconds. */
interface EventReads {

    /**
     * An event that was read.
     *
     * @param key see {@link KeyRows#hashOf}
     * @param isRetry whether it belongs to the share of the retries
     */
    record Event(StoredMessage row, long key, boolean isRetry) {

        long id() {
            return row.id();
        }
    }

    /**
     * What a read is for.
     *
     * @param known the keys of the events that the listener has, by their ids
     * @param size how many events it wants
     * @param places how many attempts may run at once
     */
    record Need(Map<Long, Long> known, int size, boolean withRetries, int places) {}

    /**
     * The result of a read.
     *
     * @param firstSeen the ids of the events that may have been running when this instance began
     * @param pause how long the next read should wait
     */
    record Found(List<Event> events, Collection<Long> firstSeen, long pause) {}

    /** One read. It ends before the next one is planned. */
    interface Read {

        /** Blocks, and is not guarded. */
        void run();

        Found end(long duration);
    }

    /** The table may have any new events. */
    void hinted();

    /** The listener has let go of an event that is still due. */
    void returned(Event event);

    /** The deletion or the failure of an event has committed. */
    void gone(long id, long key);

    boolean mayFind(boolean withRetries);

    Read plan(Need need, long now);

    /** Whether the next event of a key waits until the last one is deleted. */
    boolean awaitsDeletions();
}
