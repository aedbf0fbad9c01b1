package io.github.distributedsupervisor.multijvm.bookings;

/** The steps of a transactional turn at which a test can catch it. */
public enum Point {
    /** The method has run its SQL, and has not returned. */
    IN_METHOD,
    /** The host has decided to commit. At the next point, MySQL has already got the time limit that would end a paused transaction. */
    BEFORE_LIMIT,
    /** The host has made all its own checks, and is about to write the child's row. */
    BEFORE_ROW,
    /** The child's row is written, and so locked. */
    BEFORE_COMMIT,
    /** The server works on the commit for some seconds, and then completes it, whether or not the host is still there. */
    IN_COMMIT,
    /** The commit has succeeded, and the library does not know that yet. */
    AFTER_COMMIT
}
