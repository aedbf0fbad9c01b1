package io.github.distributedsupervisor.operations;

import io.github.distributedsupervisor.ChildFailure;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Something that happened to a child or to a node.
 *
 * <p>The history keeps the last {@code history-size} events of all children together. Of a frequent schedule, it
 * records at most one successful and one failed run each minute. After a failover, {@code downtimeMillis} counts from
 * the last contact with the lost node, so it can be too long by a quarter of the lease.
 *
 * <p>Some events are missing: those of the last second of a killed node, exceptions of {@code onStart} after a crash,
 * and the termination of a child that was not running. So use the history to inform people, and do not base the logic
 * of your application on it.
 *
 * @param at when, by a clock that all nodes share; may differ between nodes by a few milliseconds
 * @param kind what happened
 * @param child the name of the child; null for an event of a node
 * @param incarnation the instance of the child; 0 for an event of a node
 * @param node the name of the node where it happened; for an event of a node, the name of that node
 * @param from the name of the node where the child ran before, if that was another one; null when it is not known
 * @param downtime how long the child did not run before a restart, a move or a failover; null when it is not known. For
 *     a failover, the time is counted from the last contact with the lost node, so it can be too long by a quarter of
 *     the lease
 * @param failure the exception in one line, as in {@link ChildFailure#summary}, truncated when it is long; null when
 *     there was none
 * @param schedule the name of the schedule or reminder that ran; null for any other event
 */
public record HistoryEvent(
        Instant at,
        Kind kind,
        @Nullable String child,
        long incarnation,
        String node,
        @Nullable String from,
        @Nullable Duration downtime,
        @Nullable String failure,
        @Nullable String schedule) {

    /** What happened. */
    public enum Kind {
        // stored by ordinal: add new values only at the end

        /** The child was started for the first time. */
        STARTED,
        /** The child was restarted on the same node. */
        RESTARTED,
        /** The child was started again, because its node or its previous instance was lost. */
        FAILED_OVER,
        /** The child arrived from another node, with its state. */
        MOVED,
        /** The child was asleep and runs again, because of a message, a schedule or a reminder. */
        WOKEN,
        /** The child was in quarantine and runs again. */
        RELEASED,
        /** The child threw an unchecked exception. */
        CRASHED,
        /** The child stopped itself. */
        ENDED,
        /** The child was terminated. */
        TERMINATED,
        /** The child was stopped with its state, so that it can move or restart. */
        HANDED_OFF,
        /** The child was idle and sleeps until the next message. */
        FELL_ASLEEP,
        /** The child was stopped, because another instance has replaced it. */
        REPLACED,
        /** The child was stopped, because its node could not reach the other nodes. */
        CUT_OFF,
        /** The child was quarantined. */
        QUARANTINED,
        /** The node joined. */
        NODE_UP,
        /** The node is about to leave, and its children move to others. */
        NODE_LEAVING,
        /** The node has left or was lost. */
        NODE_DOWN,
        /**
         * A schedule or reminder of the child ran. For each of them, at most one successful and one failed run a minute
         * are recorded.
         */
        RAN,
        /** An operator has replaced the state of the quarantined child. The node is the one that was asked. */
        STATE_REPLACED
    }
}
