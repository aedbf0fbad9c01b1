package io.github.distributedsupervisor.internal.cluster.majority;

import java.util.Set;

/**
 * The locks by which the nodes of one machine prove each other's death. A node holds its lock until it can never run a
 * child again, and leaves a note in it. Any method may block.
 */
public interface ProcessLocks {

    /** Has no lock, and sees none. */
    ProcessLocks NONE = node -> new Sight.Missing();

    /** What one node sees of the lock of another. */
    sealed interface Sight {
        /** The node is on another machine, has no lock yet or any more, or its lock cannot be read. */
        record Missing() implements Sight {}

        /** The node lives, even if it is paused or cut off. */
        record Held() implements Sight {}

        /** Nobody holds the lock, and this is the last note of the node. */
        record Free(Set<String> note) implements Sight {}
    }

    Sight lookAt(String node);

    /** Holds the lock for this id of the node, with this note. The lock of an earlier id goes missing. */
    default void hold(String self, Set<String> note) {}

    /** Lets the lock of this node go missing, so that it proves nothing. */
    default void remove() {}

    /** Frees the lock when the children have had their time to stop, because the Hazelcast member has ended. */
    default void memberEnded() {}
}
