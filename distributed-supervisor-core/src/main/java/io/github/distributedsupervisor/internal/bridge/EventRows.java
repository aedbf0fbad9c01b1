package io.github.distributedsupervisor.internal.bridge;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The table of durable messages as a listener uses it. Any thread; the methods block. */
public interface EventRows {

    /**
     * The due events with the lowest ids; none while the listener is paused. Of a large one, only the beginning is read.
     * An event far before those of the last read may be left out, until a sweep of this node has found the listener.
     */
    List<StoredMessage> due(String receiver, Set<Long> except, boolean withRetries, int limit);

    /** Does not block. */
    KeyRows keys();

    /** Reads the rest, if there is any. Null when the event is gone. */
    @Nullable
    StoredMessage whole(StoredMessage event);

    /** Notes a failure, and takes the event out of the due ones until its retry. Returns false when it is gone. */
    boolean putOff(StoredMessage event, MessageFailure failure, long now);

    void delete(List<StoredMessage> events);

    /** Gives a batch of events to another receiver. Returns whether there was one. */
    boolean rename(String former, String receiver);
}
