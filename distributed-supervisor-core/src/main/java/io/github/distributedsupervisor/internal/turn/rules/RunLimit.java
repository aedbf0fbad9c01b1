package io.github.distributedsupervisor.internal.turn.rules;

import io.github.distributedsupervisor.internal.bridge.Obstacle;

/**
 * Decides when a run that keeps meeting an {@link Obstacle} is not retried any more. Attempts that an outage or a stop
 * has ended do not count. Pure functions.
 */
public enum RunLimit {
    /** Fails at a limit as Spring's scheduled method would, because its next run is at the usual time. */
    JOB(15),
    /** The back-off of so many attempts outlasts the five minutes for which a frozen node can keep its locks. */
    SCHEDULE(15),
    /** A reminder, or a job without a period. No later run makes up for it, so it is tried for more than six hours. */
    ONLY_RUN(400);

    private final int attempts;

    RunLimit(int attempts) {
        this.attempts = attempts;
    }

    /**
     * Whether this attempt is the last.
     *
     * @param earlier how many earlier attempts have met an obstacle
     * @param isRepeated whether there may have been an earlier attempt, whose transaction may still have its locks
     */
    public boolean endsRun(Obstacle obstacle, int earlier, boolean isRepeated) {
        boolean wasLast = earlier + 1 >= attempts;
        return switch (obstacle) {
            case NONE -> false;
            case SETBACK -> wasLast;
            case TIMEOUT -> wasLast || (this == JOB && !isRepeated);
            case LIMIT -> wasLast || this == JOB;
        };
    }
}
