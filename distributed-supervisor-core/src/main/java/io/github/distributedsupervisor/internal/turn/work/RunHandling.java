package io.github.distributedsupervisor.internal.turn.work;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.bridge.CurrentRun;
import io.github.distributedsupervisor.internal.bridge.Job;
import io.github.distributedsupervisor.internal.bridge.Numbered;
import io.github.distributedsupervisor.internal.bridge.Obstacle;
import io.github.distributedsupervisor.internal.calls.content.ChildMethods;
import io.github.distributedsupervisor.internal.records.Recurrence;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.TurnEnds;
import io.github.distributedsupervisor.internal.turn.Work;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.Observing;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.rules.EndOfTurn;
import io.github.distributedsupervisor.internal.turn.rules.ExceptionRules;
import io.github.distributedsupervisor.internal.turn.rules.RunLimit;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Retry;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.state.Reminders;
import io.github.distributedsupervisor.spi.MessageObserver;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Makes the work for the runs of schedules and reminders. Used on the child's thread only. */
public final class RunHandling {

    private static final Logger LOG = LogText.logger(RunHandling.class);

    private static final Method ON_SCHEDULE = ChildMethods.ofChild("onSchedule", Due.class);

    private final InstanceParts parts;
    private final ChildTimers timers;
    private final Reminders reminders;
    private final TurnEnds ends;

    public RunHandling(InstanceParts parts, ChildTimers timers, Reminders reminders, TurnEnds ends) {
        this.ends = ends;
        this.timers = timers;
        this.parts = parts;
        this.reminders = reminders;
    }

    public Work workFor(RunningChild.DueRun run) {
        return new Run(run, parts.services().time().epochMillis());
    }

    /** Its end is part of the turn's change. After a crash the run stays planned, and the next instance repeats it. */
    private final class Run implements Work, Numbered {

        private final RunningChild.DueRun due;
        private final long firedAt;
        private ChildChange.@Nullable EndOfRun end;
        private Job.Decision decision = Job.Decision.DONE;
        private Retry retry = Retry.NO;
        private boolean recurs;
        private boolean metObstacle;
        private @Nullable Duration retryAfter;
        private @Nullable String problem;
        private @Nullable Throwable thrown;
        private MessageObserver.@Nullable Handling observer;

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
        public Admission admit(boolean inTransaction) {
            if (!due.isPlanned() || (due.isReminder() && reminders.hasChanged(due.name()))) {
                due.notDone();
                return Admission.SKIPPED;
            }
            reminders.runBegins(due);
            recurs = due.isReminder() && reminders.recurrenceOf(due.name()) != null;
            Observing observing = parts.services().observing();
            if (observing != null && !isOfJob()) {
                Object[] call = {ChildMethods.signatureOf(ON_SCHEDULE)};
                observer = observing.handling(
                        parts.name(),
                        Map.of(),
                        call,
                        parts.child().maker.type(),
                        parts.link().incarnation());
            }
            return Admission.RUN;
        }

        /** Spring observes the method of a job. */
        private boolean isOfJob() {
            return ends.rules().subject() == ExceptionRules.Subject.JOB;
        }

        @Override
        public @Nullable Object run() throws Throwable {
            Due run = new Due(due.name(), Instant.ofEpochMilli(due.scheduledFor()), Instant.ofEpochMilli(firedAt));
            return CurrentRun.during(ends::retriesRun, this, () -> {
                if (parts.child().get() instanceof Job job) {
                    decision = job.run(run, due.isRetry());
                } else {
                    requireHandler();
                    parts.child().get().onSchedule(run);
                }
                if (decision.failure() != null) {
                    throw decision.failure();
                }
                return null;
            });
        }

        /** Keeps the run for a version that can handle it, such as the one before a rollback. */
        private void requireHandler() throws NoSuchMethodException {
            Class<?> type = parts.child().type();
            if (type.getMethod(ON_SCHEDULE.getName(), Due.class).getDeclaringClass() == Child.class) {
                String problem = type.getName() + " does not handle the schedule or reminder '" + due.name()
                        + "', which therefore waits. Override onSchedule, with an empty method to drop it";
                parts.owner().warnOnce(List.of(type.getName(), "no handler"), problem);
                throw RetryLaterException.after(Duration.ofMinutes(1), problem);
            }
        }

        @Override
        public WorkKind kind() {
            return WorkKind.RUN;
        }

        @Override
        public Job.@Nullable Decision decisionOn(Throwable failure) {
            return failure.equals(decision.failure()) ? decision : null;
        }

        @Override
        public int number() {
            return due.failures() + 1;
        }

        @Override
        public boolean isLast() {
            return endsAt(Obstacle.SETBACK);
        }

        @Override
        public boolean endsAt(Obstacle obstacle) {
            RunLimit ofChild = due.isReminder() && !recurs ? RunLimit.ONLY_RUN : RunLimit.SCHEDULE;
            RunLimit ofJob = decision.runsAgain() ? RunLimit.ONLY_RUN : RunLimit.JOB;
            boolean isRepeated =
                    due.isRetry() || due.scheduledFor() <= parts.owner().failedOverAt(parts.name());
            return (isOfJob() ? ofJob : ofChild).endsRun(obstacle, due.obstacles(), isRepeated);
        }

        @Override
        public void ended(EndOfTurn turn) {
            retry = turn.outcome().retry();
            metObstacle = turn.obstacle() != Obstacle.NONE;
            boolean givenUp = retry == Retry.NO && endsAt(turn.obstacle());
            retryAfter = turn.retryAfter();
            Throwable failure = turn.failure();
            thrown = failure;
            if (givenUp) {
                LOG.warn(
                        "the run '{}' of child '{}' is not repeated, because it would probably fail in the same way. Let it"
                                + " do less in one transaction, or raise the limit that it has hit. An operator can then"
                                + " start it with run-now",
                        due.name(),
                        parts.name(),
                        failure);
            } else if (failure != null) {
                log(turn, failure);
            }
            // the summary is short enough for the record
            problem = failure == null
                    ? null
                    : FailureText.failureOf(failure, 0, firedAt).summary();
            Long again = turn.savesAll() && parts.ending().terminates() ? null : nextTime(turn);
            if (givenUp && again == null && due.isReminder()) {
                again = Long.MAX_VALUE; // it stays for an operator, like a dead letter
            }
            end = retry == Retry.NO ? due.ended(firedAt, problem, again) : null;
            reminders.runEnded(end);
        }

        /** A rollback takes back a change of the schedule, so the saved one decides then. */
        private @Nullable Long nextTime(EndOfTurn turn) {
            Long set = reminders.again();
            if (!recurs || (set != null && (turn.savesAll() || set == Due.PUT_OFF.toEpochMilli()))) {
                return set;
            }
            Recurrence recurrence =
                    turn.savesAll() ? reminders.recurrenceOf(due.name()) : reminders.savedRecurrenceOf(due.name());
            return recurrence == null ? set : due.nextBy(recurrence, firedAt);
        }

        private void log(EndOfTurn turn, Throwable failure) {
            if (retry == Retry.NO) {
                LOG.warn("the run '{}' of child '{}' has ended with an exception", due.name(), parts.name(), failure);
            } else if (turn.end() == End.INTERRUPTION) {
                LOG.warn(
                        "child '{}' was interrupted in its run '{}', which will be repeated", parts.name(), due.name());
            } else if (turn.end() == End.RETRY_LATER && ends.rules().postponesRun(failure)) {
                String text = "child '" + parts.name() + "' has failed in its run '" + due.name()
                        + "', and is going to retry it";
                parts.owner().workFailed(parts.name(), text, failure);
            } else if (turn.end() == End.RETRY_LATER) {
                LOG.info(
                        "child '{}' is going to retry its run '{}': {}",
                        parts.name(),
                        due.name(),
                        LogText.explain(failure));
            }
        }

        @Override
        public void finished() {
            if (observer != null) {
                observer.ended(thrown);
            }
            if (end != null) {
                due.report(end);
            } else if (retry == Retry.BACK_OFF) {
                if (problem != null && !isOfJob()) {
                    due.reportAttempt(firedAt, problem);
                }
                due.backOff(firedAt, String.valueOf(problem), retryAfter, metObstacle);
            } else if (retry == Retry.SOON && !parts.ending().crashed()) {
                due.notDone();
            }
        }

        @Override
        public void left() {
            if (observer != null) {
                observer.left();
            }
        }
    }
}
