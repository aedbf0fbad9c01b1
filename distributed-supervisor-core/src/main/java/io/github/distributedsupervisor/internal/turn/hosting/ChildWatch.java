package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.internal.support.Time;
import java.util.concurrent.Executor;

/**
 * Lets the test kit observe and pause the children of a node. The kit puts an instance into the user context of the
 * node's Hazelcast instance, under {@link #KEY}.
 */
public interface ChildWatch {

    /** The key in the user context. */
    String KEY = ChildWatch.class.getName();

    /** Does nothing. */
    ChildWatch NONE = new ChildWatch() {};

    /**
     * Wraps the maker of a child to see when the child is created and disposed of. Both happen on the child's thread.
     * The default returns the maker itself.
     */
    default InstanceMaker watch(String name, long incarnation, InstanceMaker maker) {
        return maker;
    }

    /** The clock of the node. */
    default Time clock() {
        return Time.SYSTEM;
    }

    /**
     * Wraps the executor of the node's children, so that they can be paused. The default returns the executor itself.
     */
    default Executor hold(Executor children) {
        return children;
    }

    /**
     * Called with each internal thread of the supervisor, so that it can be paused too. These threads coordinate
     * children, fire timers and renew the lease.
     */
    default void attach(Executor singleThread) {}
}
