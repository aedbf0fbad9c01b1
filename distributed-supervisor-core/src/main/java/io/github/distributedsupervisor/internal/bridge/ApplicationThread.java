package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.internal.support.CurrentChild;

/** Tells the work of an application, such as a request, from that which the supervisor has begun. */
public final class ApplicationThread {

    private ApplicationThread() {}

    /** Whether this thread runs no child, listener or job. */
    public static boolean isCurrent() {
        return CurrentChild.name().isEmpty() && CurrentEvent.id() == null && CurrentRun.attempt() == null;
    }
}
