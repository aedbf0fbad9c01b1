package io.github.distributedsupervisor.boot.internal.threadlocals;

import io.github.distributedsupervisor.boot.internal.DaemonThread;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Runs code of the application on a new thread that has no thread-local values, and ends with those that the code has set. */
final class ScratchThread {

    private static final int SECONDS = 30;

    private ScratchThread() {}

    /** @param context the name of the context whose code runs */
    static <T> T call(String context, Supplier<T> code) {
        FutureTask<T> task = new FutureTask<>(code::get);
        DaemonThread.withoutContext("supervisor-context-check", task).start();
        try {
            return task.get(SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the context '" + context + "' was checked", e);
        } catch (ExecutionException | TimeoutException e) {
            task.cancel(true);
            throw new InvalidSupervisorSetupException(
                    "The context '" + context + "' cannot be read and removed on a new thread: " + e,
                    "Let its accessor only get, set and remove a value of the thread.",
                    e);
        }
    }
}
