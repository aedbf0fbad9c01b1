package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the runs of schedules and reminders to a child. Used on the child's thread only. */
final class RunHandling {

    private static final Logger LOG = LoggerFactory.getLogger(MessageHandling.class);

    private final String name;
    private final ChildInstance instance;
    private final Time time;
    private RunningChild.@Nullable DueRun run;

    /** The last run that threw an exception. */
    private RunningChild.@Nullable DueRun interrupted;

    /** The next time of the reminder that runs now, in epoch millis; null when it was not set again. */
    private @Nullable Long again;

    RunHandling(String name, ChildInstance instance, Time time) {
        this.name = name;
        this.instance = instance;
        this.time = time;
    }

    /** Calls {@code onSchedule} for a schedule or reminder that is due. */
    void handle(RunningChild.DueRun newRun) {
        if (!newRun.isPlanned()) {
            newRun.notDone();
            return;
        }
        long firedAt = time.epochMillis();
        String problem = null;
        again = null;
        run = newRun;
        try {
            instance.child()
                    .onSchedule(new Due(
                            newRun.name(), Instant.ofEpochMilli(newRun.scheduledFor()), Instant.ofEpochMilli(firedAt)));
        } catch (Throwable e) {
            if (instance.messages().isCrash(e)) {
                instance.requestEnd(e);
            }
            instance.commits.ended(e, false);
            if (instance.crashed()) {
                return;
            }
            if (isRepeated(newRun, e)) {
                LOG.warn("child '{}' was interrupted in its run '{}', which will be repeated", name, newRun.name());
                newRun.notDone();
                return;
            }
            LOG.warn(
                    "child '{}' threw an exception in its schedule or reminder '{}'",
                    name,
                    newRun.name(),
                    LogText.of(e));
            problem = FailureText.failureOf(e, 0, firedAt).summary(); // short enough for the record
        } finally {
            run = null;
        }
        ended(newRun, firedAt, problem);
    }

    /** A run that terminates its child stays planned until that is saved, so that another node would repeat it. */
    private void ended(RunningChild.DueRun done, long firedAt, @Nullable String problem) {
        Termination ending = instance.termination();
        DurableAnswers durable = instance.durableAnswers();
        if (ending == null && durable != null) {
            // after a kill between the two, the run is repeated, and its change is not lost
            Long next = again;
            durable.saveBefore(() -> done.ended(firedAt, problem, next));
        } else if (ending == null) {
            done.ended(firedAt, problem, again);
        } else {
            ending.whenRecorded(() -> done.ended(firedAt, problem, null));
        }
    }

    /**
     * Whether a run that threw an exception was only interrupted. A stop can cause any exception, such as one of a
     * socket. Without a stop, the child may have interrupted itself, so such a run is repeated only once.
     */
    private boolean isRepeated(RunningChild.DueRun failed, Throwable e) {
        boolean first = !failed.equals(interrupted);
        interrupted = failed;
        return instance.process().wasInterrupted() || (e instanceof InterruptedException && first);
    }

    /**
     * Sets the reminder that runs now again, or cancels it. The change is saved together with the end of the run,
     * because a run that crashes is repeated.
     *
     * @param due in epoch millis; null to cancel it
     * @return false when this reminder does not run now; nothing has changed then
     */
    boolean remindAgain(String reminder, @Nullable Long due) {
        boolean runs = run != null && run.isReminder() && run.name().equals(reminder);
        if (runs) {
            again = due;
        }
        return runs;
    }
}
