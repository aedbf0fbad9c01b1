package io.github.distributedsupervisor.boot.programs;

/** What can be seen after a step. A list has the marks of all steps so far. */
enum Aspect {
    /** The harm that healthy work has taken. */
    BYSTANDERS,
    /** Why the step could not be carried out. */
    TROUBLE,
    /** How often the code of the step has run. */
    ATTEMPTS,
    /** The {@link Step.Ending} as the caller sees it. */
    ANSWER,
    /** Whether the caller has got a {@code ChildInvocationException} in place of the exception. */
    WRAPPED,
    /** Whether the durable message of the step was set aside as refused. */
    SET_ASIDE,
    /** Whether a send has thrown an {@link IllegalStateException}. */
    SEND_REFUSED,
    STATE,
    /** The saved state at the moment when the caller has its answer. */
    SAVED_AT_ANSWER,
    REMINDERS,
    ROWS,
    /** The durable messages that have taken effect at their receiver. */
    RECEIVED,
    /** The events that have taken effect at their durable listener. */
    HEARD,
    /** The same events at a listener that takes batches. The runner compares the two itself. */
    UNPACKED,
    /** Whether a subscriber has got the element of the first attempt. */
    ELEMENT_SEEN,
    /** The restarts that count towards a quarantine. */
    CRASHES
}
