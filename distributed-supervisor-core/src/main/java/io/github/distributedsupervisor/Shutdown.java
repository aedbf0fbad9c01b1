package io.github.distributedsupervisor;

import io.github.distributedsupervisor.internal.support.Settings;
import java.time.Duration;
import java.util.Objects;

/**
 * How much time a child gets to finish its current message and run {@link Child#onStop}.
 *
 * @param mode how the child is stopped
 * @param timeout the time allowed; zero unless the mode is {@link Mode#TIMEOUT}
 */
public record Shutdown(Mode mode, Duration timeout) {

    /** The default timeout: five seconds, as in Erlang's supervisors. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private static final Shutdown DEFAULT = new Shutdown(Mode.TIMEOUT, DEFAULT_TIMEOUT);
    private static final Shutdown INFINITY = new Shutdown(Mode.INFINITY, Duration.ZERO);
    private static final Shutdown BRUTAL_KILL = new Shutdown(Mode.BRUTAL_KILL, Duration.ZERO);

    /** The way a child is stopped. */
    public enum Mode {
        /**
         * The child's thread is interrupted after the timeout. After twice the timeout the child is abandoned: it
         * handles no more messages, although its thread may still run. If it was terminated or has crashed, its name is
         * then free. If it moves to another node, it starts there only when its thread has ended or its old node is
         * gone.
         */
        TIMEOUT,
        /** The supervisor waits for the child without a limit. */
        INFINITY,
        /** The child's thread is interrupted at once, and {@link Child#onStop} does not run. */
        BRUTAL_KILL
    }

    /** Checks the combination. */
    public Shutdown {
        Objects.requireNonNull(mode, "mode");
        Objects.requireNonNull(timeout, "timeout");
        if (mode == Mode.TIMEOUT) {
            Settings.positive("shutdown timeout", timeout);
        }
    }

    /**
     * Waits for the child and interrupts it after {@code timeout}.
     *
     * @param timeout the time allowed, positive and at most a year
     * @return the shutdown
     */
    public static Shutdown timeout(Duration timeout) {
        return DEFAULT_TIMEOUT.equals(timeout) ? DEFAULT : new Shutdown(Mode.TIMEOUT, timeout);
    }

    /**
     * Waits for the child without a limit.
     *
     * @return the shutdown
     */
    public static Shutdown infinity() {
        return INFINITY;
    }

    /**
     * Interrupts the child at once, without {@link Child#onStop}.
     *
     * @return the shutdown
     */
    public static Shutdown brutalKill() {
        return BRUTAL_KILL;
    }
}
