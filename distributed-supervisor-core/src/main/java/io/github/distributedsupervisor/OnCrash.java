package io.github.distributedsupervisor;

/**
 * What restarts when a {@linkplain ChildContext#startLinked linked child} has crashed. The children stop in the reverse order of
 * their starts, and start again in order. Their parent goes on.
 *
 * @since 0.8.0
 */
public enum OnCrash {
    /** Only this child. */
    RESTART_ONE,
    /** This child, and the linked children that were started after it. */
    RESTART_REST,
    /** All linked children of its parent. */
    RESTART_ALL
}
