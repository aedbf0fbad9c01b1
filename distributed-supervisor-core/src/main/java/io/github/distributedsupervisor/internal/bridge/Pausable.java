package io.github.distributedsupervisor.internal.bridge;

import java.time.Duration;

/** Lets a node follow an application that is stopped or paused, and may start again. Both methods can be repeated. */
public interface Pausable {

    /**
     * Moves the children to other nodes, and stops those that none can take. This node remains a member, and can call
     * the children of others.
     *
     * @return whether all children have left in time
     */
    boolean pause(Duration timeout);

    /** Returns when this node takes children again, or knows that it is a standby. */
    void resume();
}
