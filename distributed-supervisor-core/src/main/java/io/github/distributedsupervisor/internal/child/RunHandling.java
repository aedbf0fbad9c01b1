package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.internal.calls.ChildMethods;
import io.github.distributedsupervisor.internal.state.ChildChange;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.Method;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Makes the work for the runs of schedules and reminders. Used on the child's thread only. */
final class RunHandling {

    private static final Logger LOG = LogText.logger(RunHandling.class);

    private static final Method ON_SCHEDULE = ChildMethods.ofChild("onSchedule", Due.class);

    private final InstanceParts parts;
    private final ChildTimers timers;
    private final Reminders reminders;
    private final Crashes crashes;
    private final FailedCommits commits;

    /** The last run that threw an exception. */
    private RunningChild.@Nullable DueRun interrupted;

    RunHandling(InstanceParts parts, ChildTimers timers, Reminders reminders, Crashes crashes, FailedCommits commits) {
        this.timers = timers;
        this.parts = parts;
        this.reminders = reminders;
        this.crashes = crashes;
        this.commits = commits;
    }

    Work workFor(RunningChild.DueRun run) {
        return new Run(run, parts.services().time().epochMillis());
    }

    /** Its end is part of the turn's change. After a crash the run stays planned, and the next instance repeats it. */
    private final class Run implements Work {

        private final RunningChild.DueRun due;
        private final long firedAt;
        private ChildChange.@Nullable EndOfRun end;

        Run(RunningChild.DueRun due, long firedAt) {
            this.due = due;
            this.firedAt = firedAt;
        }

        @Override
        public Method method() {
            return ON_SCHEDULE;
        }

        @Override
        public void putBack() {
            timers.first(() -> workFor(due));
        }

        @Override
        public Admission admit() {
            if (!due.isPlanned() || (due.isReminder() && reminders.hasChanged(due.name()))) {
                due.notDone();
                return Admission.SKIPPED;
            }
            reminders.runBegins(due);
            return Admission.RUN;
        }

        @Override
        public @Nullable Object run() throws Exception {
            Instant planned = Instant.ofEpochMilli(due.scheduledFor());
            parts.child().get().onSchedule(new Due(due.name(), planned, Instant.ofEpochMilli(firedAt)));
            return null;
        }

        @Override
        public void returned(@Nullable Object result) {
            boolean takenBack = parts.ending().crashed() && parts.child().isDurable();
            reminders.runEnded(takenBack ? null : end(null));
        }

        @Override
        public boolean isCrash(Throwable failure) {
            return crashes.isCrash(failure);
        }

        @Override
        public boolean isChosen(Throwable thrown) {
            return crashes.isListed(thrown);
        }

        @Override
        public void threw(Throwable failure, boolean isCrash) {
            commits.ended(failure, false);
            if (parts.ending().crashed()) {
                reminders.runEnded(null);
            } else if (wasOnlyInterrupted(failure)) {
                LOG.warn(
                        "child '{}' was interrupted in its run '{}', which will be repeated", parts.name(), due.name());
                reminders.runEnded(null);
                if (parts.child().isDurable() && parts.ending().wasInterrupted()) {
                    parts.ending().takeBack(); // or the repetition would begin with a half-changed state
                }
                due.notDone();
            } else {
                LOG.warn(
                        "child '{}' threw an exception in its schedule or reminder '{}'",
                        parts.name(),
                        due.name(),
                        failure);
                // the summary is short enough for the record
                reminders.runEnded(
                        end(FailureText.failureOf(failure, 0, firedAt).summary()));
            }
        }

        @Override
        public void setBack(Setback setback) {
            reminders.runEnded(null);
        }

        @Override
        public boolean notBegun(Setback setback) {
            reminders.runEnded(null);
            due.notDone();
            return false;
        }

        @Override
        public void takenBack(Throwable crash) {
            end = null;
        }

        @Override
        public void finished() {
            if (end != null) {
                due.report(end);
            }
        }

        private ChildChange.@Nullable EndOfRun end(@Nullable String problem) {
            end = due.ended(firedAt, problem, parts.ending().terminates() ? null : reminders.again());
            return end;
        }

        /**
         * A stop can cause any exception, such as one of a socket. Without a stop, the child may have interrupted itself,
         * so such a run is repeated only once.
         */
        private boolean wasOnlyInterrupted(Throwable failure) {
            boolean first = !due.equals(interrupted);
            interrupted = due;
            return parts.ending().wasInterrupted() || (failure instanceof InterruptedException && first);
        }
    }
}
