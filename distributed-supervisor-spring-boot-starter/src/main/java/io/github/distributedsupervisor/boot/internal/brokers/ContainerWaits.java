package io.github.distributedsupervisor.boot.internal.brokers;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.springframework.context.SmartLifecycle;

/** Waits for containers even when interrupted, because a listener must not start on another node before it has stopped. */
final class ContainerWaits {

    private static final long LOOK_MILLIS = 10;

    private ContainerWaits() {}

    static void until(BooleanSupplier done) {
        boolean interrupted = false;
        while (!done.getAsBoolean()) {
            try {
                Thread.sleep(LOOK_MILLIS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    static void atMost(Duration limit, BooleanSupplier done) {
        long begin = System.nanoTime();
        until(() -> done.getAsBoolean() || System.nanoTime() - begin >= limit.toNanos());
    }

    /** For a container of an unknown class, which can only be trusted to call back. */
    static void stop(SmartLifecycle container) {
        if (container.isRunning()) {
            AtomicBoolean stopped = new AtomicBoolean();
            container.stop(() -> stopped.set(true));
            until(stopped::get);
        }
    }
}
