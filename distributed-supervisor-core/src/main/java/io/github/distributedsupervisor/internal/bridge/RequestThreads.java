package io.github.distributedsupervisor.internal.bridge;

import java.util.function.BooleanSupplier;

/**
 * The threads with which the application's web server handles requests.
 *
 * @param max the size of their pool
 * @param includeCurrent tells whether the current thread is one of them
 * @param beforeCall lets the current thread give back what it should not hold while it waits for a child
 */
public record RequestThreads(int max, BooleanSupplier includeCurrent, Runnable beforeCall) {

    /** For an application whose requests cannot run out of threads. */
    public static final RequestThreads NONE = new RequestThreads(Integer.MAX_VALUE, () -> false, () -> {});
}
