package io.github.distributedsupervisor.boot.internal.brokers;

import java.util.function.Consumer;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.BackOffExecution;

/**
 * Reports when a container has used up its attempts to connect. The container would now stop, in the same way as when
 * the application stops it. Instead, it goes on trying until it is replaced.
 */
record ReportingBackOff(BackOff original, Consumer<String> failed) implements BackOff {

    private static final long UNTIL_REPLACED_MILLIS = 1000;

    @Override
    public BackOffExecution start() {
        BackOffExecution attempts = original.start();
        return new BackOffExecution() {

            @Override
            public long nextBackOff() {
                long delay = attempts.nextBackOff();
                if (delay != STOP) {
                    return delay;
                }
                failed.accept("has given up connecting to its broker");
                return UNTIL_REPLACED_MILLIS;
            }

            /** Containers log this text. */
            @Override
            public String toString() {
                return attempts.toString();
            }
        };
    }
}
