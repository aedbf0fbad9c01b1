package io.github.distributedsupervisor;

/**
 * Tells a listener which workers and registrations come and go, until it is closed. Thread-safe.
 *
 * @see DistributedSupervisor#watch
 * @see ChildContext#watch
 * @since 0.8.0
 */
public interface Watch extends AutoCloseable {

    /** Ends the watch. The listener may be handling a change at this moment, but gets no further one. Idempotent. */
    @Override
    void close();
}
