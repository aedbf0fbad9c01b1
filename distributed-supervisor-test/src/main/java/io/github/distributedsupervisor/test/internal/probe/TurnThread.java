package io.github.distributedsupervisor.test.internal.probe;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs turns on a new thread, which has no thread-local value of their caller, while the caller waits. */
public final class TurnThread {

    private static final long CHECK_MILLIS = 200;

    private TurnThread() {}

    /** Waits without a time limit, so that a breakpoint fails no test. An interruption is passed on to the turns. */
    public static void run(Runnable turns) {
        FutureTask<Boolean> task = new FutureTask<>(turns, true);
        Thread thread = new Thread(null, task, "supervisor-test-child", 0, /* inheritThreadLocals= */ false);
        thread.setDaemon(true);
        thread.start();
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                try {
                    task.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
                    return;
                } catch (TimeoutException e) {
                    requireNoDeadlock(thread);
                } catch (InterruptedException e) {
                    interrupted = true;
                    thread.interrupt();
                }
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @SuppressWarnings("deprecation") // Java 17 has no threadId
    private static void requireNoDeadlock(Thread thread) {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId());
        if (info != null
                && info.getThreadState() != Thread.State.TIMED_WAITING
                && info.getLockOwnerId() == Thread.currentThread().getId()) {
            Exception place = new Exception("the child waits here");
            place.setStackTrace(thread.getStackTrace());
            throw new IllegalStateException(
                    "a child waits for the lock " + info.getLockName()
                            + ", which its caller holds. A child has its own thread, so call it outside that lock",
                    place);
        }
    }
}
