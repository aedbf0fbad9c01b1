package io.github.distributedsupervisor.internal.group;

/** Lets a process know for certain that an earlier one has ended, so that it need not wait for the outage tolerance. */
public interface Successors {

    /** Knows of no other process. */
    Successors NONE = node -> false;

    /** Whether this listed node has certainly ended. May block. */
    boolean isDead(String node);

    /** Called once, before this node can be listed. May block. */
    default void begin(String self) {}

    /** Called when this node will never renew a lease again. */
    default void end() {}
}
