package io.github.distributedsupervisor.internal.turn.rules;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.support.BackOff;

/** Decides whether and when a child is restarted. All methods are pure functions. */
public final class RestartDelay {

    private static final int FRACTION_BITS = 53;

    private RestartDelay() {}

    /** Whether a child that crashed or stopped by itself is restarted. */
    public static boolean isRestarted(Restart restart, StopReason reason) {
        return reason != StopReason.TERMINATED
                && switch (restart) {
                    case PERMANENT -> true;
                    case TRANSIENT -> reason != StopReason.NORMAL;
                    case TEMPORARY -> false;
                };
    }

    /** The number of failures after one more failure. It starts again at 1 when the child has run long enough. */
    public static int failuresAfter(RestartBackOff backOff, int failures, long ranMillis) {
        return ranMillis >= backOff.resetAfter().toMillis() ? 1 : failures + 1;
    }

    /** The delay before the next restart, after the given number of failures. */
    public static long millis(RestartBackOff backOff, String child, int failures) {
        if (failures <= 1) {
            return 0;
        }
        return new BackOff(
                        backOff.initial().toMillis(),
                        backOff.multiplier(),
                        backOff.max().toMillis())
                .millis(failures - 2, backOff.jitter() * fraction(child, failures));
    }

    /** A pseudorandom number from 0 to 1 that depends only on the arguments. */
    private static double fraction(String child, int failures) {
        // the finalizer of SplitMix64: Steele, Lea, Flood, "Fast Splittable Pseudorandom Number Generators", 2014
        long bits = ((long) child.hashCode() << Integer.SIZE) + failures;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        bits ^= bits >>> 31;
        return (bits >>> (Long.SIZE - FRACTION_BITS)) / (double) (1L << FRACTION_BITS);
    }
}
