package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import org.jspecify.annotations.Nullable;

/**
 * A step that a node should take for one child. Each can be repeated or come too late without harm, because it is
 * applied only if the record still has the same revision.
 */
public sealed interface Action {

    /** The name of the child. */
    String name();

    /** A step that is based on the record of the child. */
    sealed interface OfRecord extends Action {
        ChildRecord record();

        @Override
        default String name() {
            return record().name();
        }
    }

    /** Restart a child whose record names this node, but which does not run here. */
    record StartAnew(ChildRecord record) implements OfRecord {}

    /**
     * Stop a child of this node, because its record names another node or says that the child was removed. The record
     * is not changed.
     */
    record StopObsolete(String name, long incarnation) implements Action {}

    /**
     * Continue a running child of this node under the higher incarnation in its record. This happens after the sides of
     * a split cluster were merged.
     */
    record ContinueAs(ChildRecord record) implements OfRecord {}

    /** Write the record of a child of this node again, because it is missing or too old. */
    record RewriteRecord(String name, long incarnation) implements Action {}

    /** Let a node claim a child that runs on no node. */
    record Assign(ChildRecord record, String node, boolean hostDied) implements OfRecord {}

    /**
     * Ask the host to hand off the child to a better node. The target is null when the host shuts down and no other
     * node may run the child.
     */
    record RequestRelease(
            ChildRecord record, String host, @Nullable String target) implements OfRecord {}

    /** Hand off a child whose record names this node. The child does not run here, and the node is shutting down. */
    record HandOff(ChildRecord record) implements OfRecord {}

    /**
     * Record that a child may have caused the death of its node, and how long it had run there. This must be saved
     * before the child starts on another node.
     */
    record Suspect(ChildRecord record, long ranMillis) implements OfRecord {}

    /** Put a child into quarantine, because it has probably killed several nodes. */
    record Quarantine(ChildRecord record) implements OfRecord {}

    /** Wake a sleeping child, because a schedule or reminder is about to be due. */
    record Wake(ChildRecord record) implements OfRecord {}

    /** Remove a child that has expired or must not be restarted. Its record stays for a while as a tombstone. */
    record Remove(ChildRecord record) implements OfRecord {}

    /** Delete an expired tombstone. */
    record Forget(ChildRecord record) implements OfRecord {}
}
