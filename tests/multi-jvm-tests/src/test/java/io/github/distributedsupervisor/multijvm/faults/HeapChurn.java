package io.github.distributedsupervisor.multijvm.faults;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Imitates an application's cache whose entries live long enough to need full collections. */
final class HeapChurn {

    private static final int ENTRY_BYTES = 128;
    private static final int STEPS_FOR_ALL = 200;
    private static final Duration STEP = Duration.ofMillis(50);

    private HeapChurn() {}

    /** Keeps about this many megabytes, and replaces all of them every ten seconds. */
    static void start(int megabytes) {
        byte[][] cache = new byte[(megabytes << 20) / ENTRY_BYTES][];
        Thread thread = new Thread(() -> replace(cache), "heap churn");
        thread.setDaemon(true);
        thread.start();
    }

    private static void replace(byte[][] cache) {
        for (int step = 0; ; step = (step + 1) % STEPS_FOR_ALL) {
            for (int i = step; i < cache.length; i += STEPS_FOR_ALL) {
                cache[i] = new byte[ENTRY_BYTES];
            }
            LockSupport.parkNanos(STEP.toNanos());
        }
    }
}
