package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.bridge.Job;
import io.github.distributedsupervisor.internal.bridge.JobContext;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.transactions.WorkInterruptedException;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.core.NestedExceptionUtils;

/**
 * The child that runs a scheduled method. Each schedule is a reminder that sets itself again after each run. So the
 * cluster knows when the next run is due, and repeats an unfinished run with the same {@code scheduledFor}. An
 * exception of the method is logged, and the next run is at its normal time. The only run of a schedule is retried.
 */
@SupervisedChild(answers = RuntimeException.class)
@Durable(false)
class ScheduledJob implements Child, Job, Stateful<String> {

    private static final Logger LOG = LogText.logger(ScheduledJob.class);

    /**
     * The due time for a schedule without further runs. Its reminder is kept, so that {@link #begin} does not plan it
     * again.
     */
    private static final Instant NEVER = Instant.ofEpochMilli(Long.MAX_VALUE);

    /** The schedules, by the names of their reminders. */
    private final Map<String, Schedule> schedules = new LinkedHashMap<>();

    private final Timetable timetable;
    private final Jobs jobs;
    private final FirstRuns firstRuns = new FirstRuns();
    private LostRun lostRun = LostRun.NONE;
    private @Nullable ChildContext context;
    private List<Schedule> adopted = List.of();
    private boolean begun;

    /** The run whose successor is not planned yet. */
    private @Nullable Running running;

    private record Running(Due due, Schedule schedule, long begunNanos) {}

    ScheduledJob(Timetable timetable, Jobs jobs) {
        this.timetable = timetable;
        this.jobs = jobs;
        adopt();
    }

    private void adopt() {
        adopted = timetable.schedules();
        schedules.clear();
        for (Schedule schedule : adopted) {
            String name = schedule.text();
            for (int i = 2; schedules.containsKey(name); i++) {
                name = schedule.text() + " #" + i;
            }
            schedules.put(name, schedule);
        }
    }

    @Override
    public void onStart(ChildContext started) {
        context = started;
        Runnable plan = () -> jobs.whenReady(() -> started.schedule(Duration.ZERO, this::begin));
        timetable.follow(plan);
        plan.run();
    }

    /**
     * Plans new and changed schedules, beginning now, and removes the reminders of those that no longer exist. A new schedule
     * first takes over a run of a removed one that is due or unfinished.
     */
    private void begin() {
        adopt();
        if (schedules.isEmpty()) {
            return; // the reminders stay for a node on which the job is switched on
        }
        Map<String, Instant> planned = context().reminders();
        List<String> removed = planned.keySet().stream()
                .filter(name -> !schedules.containsKey(name))
                .toList();
        Iterator<Instant> owed = planned.entrySet().stream()
                .filter(each -> removed.contains(each.getKey())
                        && !each.getValue().isAfter(context().now()))
                .map(Map.Entry::getValue)
                .sorted()
                .toList()
                .iterator();
        firstRuns.retain(schedules.keySet());
        schedules.forEach((name, schedule) -> {
            Instant due = planned.get(name);
            Instant now = context().now();
            if (due == null && owed.hasNext() && schedule.next(PastRun.none(now)) != null) {
                context().remind(name, owed.next());
                context().checkpoint();
            } else if (due == null
                    || schedule.contradicts(due, now)
                    || firstRuns.isOutdated(name, due, schedule.initialDelay())) {
                Instant first = nextOf(schedule, PastRun.none(now));
                context().remind(name, first);
                firstRuns.planned(name, first, schedule.initialDelay());
                context().checkpoint(); // also an empty state, so that a stop has nothing left to save
            }
        });
        if (!removed.isEmpty()) {
            removed.forEach(context()::cancelReminder);
            context().checkpoint();
        }
        begun = true;
    }

    private static Instant nextOf(Schedule schedule, PastRun last) {
        return Objects.requireNonNullElse(schedule.next(last), NEVER);
    }

    @Override
    public String captureState() {
        String text = firstRuns.toText();
        return lostRun.equals(LostRun.NONE) ? text : (lostRun.toLine() + "\n" + text).stripTrailing();
    }

    @Override
    public void restoreState(String state) {
        state.lines().forEach(line -> {
            LostRun lost = LostRun.of(line);
            if (lost == null) {
                firstRuns.read(line);
            } else {
                lostRun = lost;
            }
        });
    }

    @Override
    public Decision run(Due due, boolean isRetry) {
        if (adopted.isEmpty() || !adopted.equals(timetable.schedules())) {
            context().remind(due.name(), Due.PUT_OFF); // until the child has moved, stopped or planned anew
            return Decision.DONE;
        }
        Schedule schedule = schedules.get(due.name());
        if (schedule == null) {
            if (!begun) {
                context().remind(due.name(), Due.PUT_OFF); // a changed schedule may take this run over
            }
            return Decision.DONE;
        }
        running = new Running(due, schedule, System.nanoTime());
        boolean putOff = false;
        try {
            putOff = savesFailover(due.scheduledFor());
            Duration delay = putOff ? null : delayAfterLosses(due.scheduledFor());
            if (delay != null) {
                return Decision.runAgain(
                        RetryLaterException.after(delay, "it may have killed " + lostRun.losses() + " nodes"));
            }
            putOff = putOff || !call(due, schedule);
            return Decision.DONE;
        } catch (RuntimeException | Error e) {
            // the flag alone proves no stop, because a catch clause for several exceptions often sets it
            Thread.interrupted();
            return decide(e instanceof RuntimeException own ? own : new IllegalStateException(e), schedule, isRetry);
        } finally {
            planOnce(putOff);
        }
    }

    /** Returns false when no run may begin on this node now. Throws the exception of the method. */
    private boolean call(Due due, Schedule schedule) {
        JobScheduler scheduler = jobs.schedulerOf(schedule);
        if (scheduler == null) {
            return false;
        }
        ScheduledRun run =
                new ScheduledRun(context().name(), due.scheduledFor(), context().incarnation());
        return new JobRun(run, jobs.gate()).execute(fitted(scheduler), schedule.method());
    }

    /** Returns what this kind of job can use of the application's scheduler. */
    JobScheduler fitted(JobScheduler scheduler) {
        return scheduler;
    }

    /** Decides on a run whose method has failed. No later run would make up for the only one of a schedule. */
    private static Decision decide(RuntimeException thrown, Schedule schedule, boolean isRetry) {
        // the report of the run names the method's own exception
        Exception failure =
                thrown instanceof UndeclaredThrowableException && thrown.getCause() instanceof Exception checked
                        ? checked
                        : thrown;
        if (NestedExceptionUtils.getMostSpecificCause(thrown) instanceof InterruptedException) {
            // without a stop, the job may have interrupted itself, so such a run is retried only once
            return new Decision(
                    failure, failure instanceof WorkInterruptedException || !isRetry || schedule.runsOnce());
        }
        if (!(thrown instanceof RetryLaterException)) {
            return new Decision(failure, schedule.runsOnce());
        }
        if (Stream.of(thrown.getSuppressed()).noneMatch(ChildInvocationException.class::isInstance)) {
            return Decision.runAgain(thrown);
        }
        return new Decision(
                new IllegalStateException(
                        "a child that the job has called is not available: " + thrown.getMessage() + ". To repeat the"
                                + " whole run, catch the child's RetryLaterException and throw a new one",
                        thrown),
                schedule.runsOnce());
    }

    /** Whether the current run is the only one of its schedule, and so is retried after any exception. */
    final boolean isInOnlyRun() {
        Running run = running;
        return run != null && run.schedule().runsOnce();
    }

    /** Saves each failover before the run is repeated. Returns whether the run must wait for that. */
    private boolean savesFailover(Instant run) {
        LostRun saved = lostRun;
        lostRun = context instanceof JobContext node ? saved.before(context().name(), run, node.failedOverAt()) : saved;
        if (lostRun.equals(saved)) {
            return false;
        }
        context().schedule(Duration.ZERO, context()::checkpoint); // outside the transaction of the run
        return true;
    }

    /** Returns the delay of a run that seems to kill its nodes, and null for any other. */
    private @Nullable Duration delayAfterLosses(Instant run) {
        Instant notBefore = lostRun.notBefore(context().name(), run);
        Duration delay = Duration.between(context().now(), notBefore);
        if (notBefore.isAfter(run) && !delay.isNegative()) {
            LOG.error(
                    "The run of job '{}' that was due at {} waits on node '{}' until {}, because {} nodes were lost since"
                            + " then. If it kills them, for example with an OutOfMemoryError, pause the job until it is"
                            + " fixed. If deployments kill them, lengthen their grace period.",
                    context().name(),
                    run,
                    context().node().name(),
                    notBefore,
                    lostRun.losses());
            return delay.plusMillis(1);
        }
        return null;
    }

    /** Sets the reminder of the current run again, unless that is done. */
    final void planOnce(boolean putOff) {
        Running run = running;
        running = null;
        if (run != null) {
            Due due = run.due();
            Instant ended = due.firedAt().plusNanos(System.nanoTime() - run.begunNanos());
            PastRun last = new PastRun(due.scheduledFor(), due.firedAt(), ended);
            context().remind(due.name(), putOff ? Due.PUT_OFF : nextOf(run.schedule(), last));
        }
    }

    private ChildContext context() {
        return Objects.requireNonNull(context);
    }
}
