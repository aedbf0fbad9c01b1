package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.RestartIntensity;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The restarts, failures and last move of a child. This is part of its record, so it is kept when the child moves or
 * its node dies.
 *
 * @param restarts the total number of restarts
 * @param failures the number of restarts since the last stable run
 * @param recent the times of the restarts that count for the restart intensity, in epoch millis
 * @param lastFailures the last failures, oldest first
 * @param suspicion whether the child may have caused the death of nodes
 * @param movedAt when it last moved to another node, in epoch millis; 0 when it never moved
 */
public record RestartHistory(
        int restarts,
        int failures,
        List<Long> recent,
        List<ChildFailure> lastFailures,
        PoisonSuspicion suspicion,
        long movedAt) {

    public static final RestartHistory NONE = new RestartHistory(0, 0, List.of(), List.of(), PoisonSuspicion.NONE, 0);

    private static final int KEPT_FAILURES = 5;

    public RestartHistory {
        recent = List.copyOf(recent);
        lastFailures = List.copyOf(lastFailures);
    }

    /**
     * Adds a restart.
     *
     * @param newFailures the number of restarts since the last stable run, including this one
     * @param failure the exception of the child; null after a normal stop
     */
    public RestartHistory restarted(
            int newFailures, @Nullable ChildFailure failure, RestartIntensity intensity, long now) {
        long begin = now - intensity.within().toMillis();
        List<Long> times = new ArrayList<>(recent);
        times.add(now);
        times.removeIf(time -> time <= begin);
        // one more than the limit shows that it is exceeded
        List<Long> last = times.subList(Math.max(0, times.size() - intensity.maxRestarts() - 1), times.size());
        return new RestartHistory(restarts + 1, newFailures, last, with(failure), suspicion, movedAt);
    }

    /** Adds a restart that does not count for the intensity. */
    public RestartHistory restartedUncounted(ChildFailure failure) {
        return new RestartHistory(restarts + 1, failures, recent, with(failure), suspicion, movedAt);
    }

    /** Whether there were more restarts than the intensity allows. */
    public boolean exceeds(RestartIntensity intensity) {
        return recent.size() > intensity.maxRestarts();
    }

    /** Adds a failure without a restart. */
    public RestartHistory failed(@Nullable ChildFailure failure) {
        return new RestartHistory(restarts, failures, recent, with(failure), suspicion, movedAt);
    }

    /** Forgets the restarts that count for the back-off and the intensity. */
    public RestartHistory recovered() {
        return new RestartHistory(restarts, 0, List.of(), lastFailures, suspicion, movedAt);
    }

    /** The next restart is the first one after a stable run. */
    RestartHistory stable() {
        return new RestartHistory(restarts, 0, recent, lastFailures, suspicion, movedAt);
    }

    /**
     * Resets the counts that could lead to a quarantine. The total number of restarts and the last failures are kept
     * for information.
     */
    public RestartHistory reset() {
        return new RestartHistory(
                restarts,
                0,
                List.of(),
                lastFailures,
                suspicion.trusted() ? PoisonSuspicion.TRUSTED : PoisonSuspicion.NONE,
                movedAt);
    }

    /**
     * For a restart on a node that has had the child for this long, and is still alive. A child that often rolls back or
     * crashes has always just started, and would otherwise be blamed for each death of its node.
     */
    public RestartHistory hostedFor(long millis) {
        return millis < PoisonSuspicion.WELL_MILLIS ? this : suspected(PoisonSuspicion.TRUSTED);
    }

    RestartHistory suspected(PoisonSuspicion newSuspicion) {
        return new RestartHistory(restarts, failures, recent, lastFailures, newSuspicion, movedAt);
    }

    RestartHistory moved(long now) {
        return new RestartHistory(restarts, failures, recent, lastFailures, suspicion, now);
    }

    public @Nullable ChildFailure lastFailure() {
        return lastFailures.isEmpty() ? null : lastFailures.get(lastFailures.size() - 1);
    }

    private List<ChildFailure> with(@Nullable ChildFailure failure) {
        if (failure == null) {
            return lastFailures;
        }
        List<ChildFailure> all = new ArrayList<>(lastFailures);
        all.add(failure);
        return all.subList(Math.max(0, all.size() - KEPT_FAILURES), all.size());
    }
}
