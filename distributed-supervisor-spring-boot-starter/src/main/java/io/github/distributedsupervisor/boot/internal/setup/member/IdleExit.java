package io.github.distributedsupervisor.boot.internal.setup.member;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Closes the application when its JVM would end without Hazelcast, whose threads cannot be made daemons. */
final class IdleExit {

    private static final String NAME = "distributed-supervisor-client-exit";
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Runnable close;
    private volatile boolean cancelled;

    IdleExit(Runnable close) {
        this.close = close;
    }

    void watch() {
        Thread thread = new Thread(null, this::closeWhenIdle, NAME, 0, false);
        thread.setDaemon(false); // the JVM must outlast the closing
        thread.start();
    }

    void cancel() {
        cancelled = true;
    }

    private void closeWhenIdle() {
        Optional<Thread> working = Optional.empty();
        while (!cancelled) {
            // One search can miss a thread that is started by another one which then ends.
            working = working.filter(Thread::isAlive).or(IdleExit::findWorking).or(IdleExit::findWorking);
            if (working.isEmpty()) {
                close.run();
                return;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static Optional<Thread> findWorking() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.isDaemon() && isOfApplication(thread.getName()))
                .findAny();
    }

    private static boolean isOfApplication(String thread) {
        return !thread.startsWith("hz.") && !thread.equals("DestroyJavaVM") && !thread.equals(NAME);
    }
}
