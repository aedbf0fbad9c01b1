package io.github.distributedsupervisor.internal.database;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.group.Standing;

/** Prepares this node for the mark in the list that lets the rows own the children. On the thread of the keeper. */
public interface ListMark {

    /** Of a node that keeps all records in memory. */
    ListMark UNWANTED = new ListMark() {};

    /** Creates the steps of a node that wants the mark. */
    interface Factory {
        /** Creates the steps. They call {@code onProgress} on any thread to ask for a turn. */
        ListMark create(NodeContext context, GroupGuard guard, Runnable onProgress);
    }

    /** Takes the next step. */
    default void turn() {}

    /** Whether the next list, with the same nodes, gets the mark. */
    default boolean isComplete(Standing self) {
        return false;
    }

    /** Whether a new term must end the preparation. */
    default boolean isOverdue() {
        return false;
    }
}
