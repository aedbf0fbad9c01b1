package io.github.distributedsupervisor.internal.turn.process;

import io.github.distributedsupervisor.EntityName;
import org.slf4j.MDC;

/**
 * Puts the name of the running child into the MDC of the log. The values stay there until the thread runs another
 * child. This is safe, because these threads run nothing but children, and fast, because a thread often runs the same
 * child again.
 */
final class LogContext {

    static final String SUPERVISOR = "supervisor";
    static final String CHILD = "child";
    static final String INCARNATION = "incarnation";

    private final String supervisor;
    private final String child;
    private final String incarnation;

    LogContext(String supervisor, String child, long incarnation) {
        this.supervisor = supervisor;
        this.child = EntityName.readable(child);
        this.incarnation = Long.toString(incarnation);
    }

    /**
     * Writes the values only if they are missing or belong to another child. The name of the supervisor is empty only
     * in tests.
     */
    void enter() {
        if (!supervisor.isEmpty() && isStale()) {
            MDC.put(SUPERVISOR, supervisor);
            MDC.put(CHILD, child);
            MDC.put(INCARNATION, incarnation);
        }
    }

    private boolean isStale() {
        return !child.equals(MDC.get(CHILD)) || !incarnation.equals(MDC.get(INCARNATION));
    }
}
