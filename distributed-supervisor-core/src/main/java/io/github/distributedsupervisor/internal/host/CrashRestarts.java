package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.exception.ChildStateUnreadableException;
import io.github.distributedsupervisor.internal.child.Crash;
import io.github.distributedsupervisor.internal.child.RestartDelay;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.ReceiptFrame;
import io.github.distributedsupervisor.internal.records.RestartHistory;
import io.github.distributedsupervisor.internal.records.SpecNotes;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.Time;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a child restarts that has crashed or stopped by itself. The delay grows with each crash. A child that
 * restarts too often goes into quarantine.
 */
record CrashRestarts(RestartBackOff backOff, Time time) {

    /** Slows a child down that sends itself a failing message in {@code onStart}. */
    private static final long SHORTEST_LIFE_MILLIS = 50;

    private static final long SETBACK_MILLIS = 1_000;
    private static final int MOST_SETBACKS = 6;

    /** The new history of the child, and whether it goes into quarantine or restarts after a delay. */
    record Decision(RestartHistory history, boolean quarantine, long delayMillis) {}

    /** Whether a child is started again after its start has failed. */
    static boolean repeatsStart(ChildRecord record, Throwable thrown) {
        return record.established()
                && (record.spec().restart() != Restart.TEMPORARY
                        || record.transactional()
                        || thrown instanceof ChildStateUnreadableException); // its state must be kept
    }

    /** Whether its removal would lose a state, planned runs, or a spec that no message brings back. */
    static boolean hasMuchToLose(ChildRecord record) {
        return record.established()
                && (ReceiptFrame.stateOf(record.state()) != null
                        || record.spec().notes().origin() != SpecNotes.Origin.TEMPLATE
                        || !record.spec().runs().isEmpty());
    }

    /** @param failure null after a normal stop */
    Decision decide(ChildRecord record, Crash crash, @Nullable ChildFailure failure, long ranMillis) {
        if (failure == null || crash.counts()) {
            return counted(record, failure, ranMillis);
        }
        return crash == Crash.SETBACK
                ? afterSetback(record, failure, ranMillis)
                : uncounted(record, failure, ranMillis);
    }

    private Decision counted(ChildRecord record, @Nullable ChildFailure failure, long ranMillis) {
        RestartIntensity intensity = record.spec().intensity();
        int failures = RestartDelay.failuresAfter(backOff, record.history().failures(), ranMillis);
        RestartHistory history = record.history().restarted(failures, failure, intensity, time.epochMillis());
        return new Decision(
                history,
                history.exceeds(intensity) || endangersNodes(failure, history),
                RestartDelay.millis(backOff, record.name(), failures));
    }

    /** For a failure that callers can cause as often as they like. */
    private Decision uncounted(ChildRecord record, ChildFailure failure, long ranMillis) {
        RestartHistory history = record.history();
        return new Decision(
                history.restartedUncounted(history.failures(), failure),
                false,
                Math.max(0, SHORTEST_LIFE_MILLIS - ranMillis));
    }

    /** The delay grows while each instance fails at once. It stays short, because callers wait for the child. */
    private Decision afterSetback(ChildRecord record, ChildFailure failure, long ranMillis) {
        int failures =
                ranMillis > SETBACK_MILLIS ? 1 : Math.min(record.history().failures() + 1, MOST_SETBACKS);
        long delay = RestartDelay.millis(RestartBackOff.DEFAULT, record.name(), failures);
        return new Decision(
                record.history().restartedUncounted(failures, failure), false, Math.min(delay, SETBACK_MILLIS));
    }

    /** Whether the child has caused a fatal error of the JVM for at least the second time. */
    private static boolean endangersNodes(@Nullable ChildFailure failure, RestartHistory history) {
        return failure != null
                && FatalError.is(failure)
                && history.lastFailures().stream().filter(FatalError::is).count() > 1;
    }
}
