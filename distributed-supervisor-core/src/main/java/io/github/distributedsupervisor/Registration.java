package io.github.distributedsupervisor;

/**
 * Makes an object of this node reachable from all nodes, until it is closed or replaced. It never moves, and ends with
 * its node. Thread-safe.
 *
 * @see DistributedSupervisor#register
 * @since 0.8.0
 */
public interface Registration extends AutoCloseable {

    /**
     * The name.
     *
     * @return the name as it was given
     */
    String name();

    /**
     * Whether calls still reach the object.
     *
     * @return false when this registration was closed or replaced, or its supervisor is closed
     */
    boolean isActive();

    /**
     * Adds an action for the case that a newer registration, or a child, takes the name. It usually closes the connection
     * behind the object. It runs once, on a thread of this library and with the tenant of the thread that has registered.
     * If the registration was replaced already, it runs now, on such a thread. An exception is logged.
     *
     * @param action what to run; it may block
     * @return this registration
     */
    Registration onReplaced(Runnable action);

    /**
     * Ends this registration, and leaves a newer one of the same name alone. A method that is running goes on, and is
     * interrupted after five seconds. Calls that wait go to the newer registration, or fail. Open streams end. Does not
     * wait. Idempotent.
     */
    @Override
    void close();
}
