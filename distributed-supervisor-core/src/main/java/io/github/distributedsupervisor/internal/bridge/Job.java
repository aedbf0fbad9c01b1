package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.Due;
import org.jspecify.annotations.Nullable;

/** The child of a scheduled method. It is called instead of {@code onSchedule}, and decides what follows from a run. */
public interface Job {

    /**
     * What the job makes of a run. After a stop, or an {@link Obstacle} in its transaction, the node decides instead.
     *
     * @param failure what the log and the report of the run show; null for none
     * @param runsAgain whether the run is repeated after a back-off, or after the delay of a {@code RetryLaterException}
     */
    record Decision(@Nullable Exception failure, boolean runsAgain) {

        public static final Decision DONE = new Decision(null, false);

        public static Decision runAgain(Exception reason) {
            return new Decision(reason, true);
        }
    }

    /**
     * Runs the job for a due time.
     *
     * @param isRetry whether an earlier attempt of this run has backed off
     */
    Decision run(Due due, boolean isRetry);
}
