package io.github.distributedsupervisor.boot.internal.setup.member;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Closes the application when its JVM would end without Hazelcast, whose threads cannot be made daemons. */
final class IdleExit {

    private static final String NAME = "distributed-supervisor-client-exit";
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Runnable close;
    private volatile boolean cancelled;

    IdleExit(Runnable close) {
        this.close = close;
    }

    /** @param member the name of the Hazelcast instance, with which some of its threads begin */
    void watch(String member) {
        Thread thread = new Thread(null, () -> closeWhenIdle(member), NAME, 0, false);
        thread.setDaemon(false); // the JVM must outlast the closing
        thread.start();
    }

    void cancel() {
        cancelled = true;
    }

    private void closeWhenIdle(String member) {
        Supplier<Optional<Thread>> search = () -> findWorking(member);
        Optional<Thread> working = Optional.empty();
        while (!cancelled) {
            // One search can miss a thread that is started by another one which then ends.
            working = working.filter(Thread::isAlive).or(search).or(search);
            if (working.isEmpty()) {
                close.run();
                return;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static Optional<Thread> findWorking(String member) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.isDaemon() && isOfApplication(thread.getName(), member))
                .findAny();
    }

    private static boolean isOfApplication(String thread, String member) {
        return !thread.startsWith("hz.")
                && !thread.startsWith(member + "-NioNetworking-")
                && !thread.equals("DestroyJavaVM")
                && !thread.equals(NAME);
    }
}
