package io.github.distributedsupervisor.boot.once;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The current run of a scheduled method with {@link OncePerCluster}.
 *
 * <p>When a node dies during a run, another node repeats the run with the same {@code scheduledFor}. So the method can
 * use this time as a key to recognize work that was already done. A resource can compare the {@code incarnation} to
 * refuse a node that was replaced.
 *
 * @param name the name of the child
 * @param scheduledFor when the run was due, even if it began later
 * @param incarnation the number of the instance; greater than that of each earlier instance on any node
 */
public record ScheduledRun(String name, Instant scheduledFor, long incarnation) {

    static final ThreadLocal<@Nullable ScheduledRun> CURRENT = new ThreadLocal<>();

    /**
     * Returns the run of the current thread. It is also known to a method with {@code @Async} and in the
     * coroutine of a {@code suspend fun}. Call this before the method itself passes work to other threads.
     *
     * @return empty when the supervisor has not called the method, for example in a test
     */
    public static Optional<ScheduledRun> current() {
        return Optional.ofNullable(CURRENT.get());
    }
}
