package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.internal.host.HostedChild.Alarm;
import io.github.distributedsupervisor.internal.records.BetweenRuns;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.records.Recurrence;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.StoredSpec.PastRun;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.support.AttemptCount;
import io.github.distributedsupervisor.internal.support.ControlThread;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild.DueRun;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Starts the runs of schedules and reminders on this node when they are due. The child saves the end of each run.
 * One timer serves all children. Control thread only.
 */
public final class DueRuns {

    private static final Logger LOG = LogText.logger(DueRuns.class);
    /** A child stays awake when a run is due within this number of sweeps: its coordinator might wake it too late. */
    private static final int SWEEPS_AWAKE = 4;
    /** The delay before an interrupted run is repeated, if the child did not stop. */
    private static final long REPEAT_MILLIS = 1_000;
    /** The delay before a run is repeated that the child has put off. */
    private static final long PUT_OFF_MILLIS = 100;
    /** The delay before the next attempt to calculate the time of a run. */
    private static final long CALCULATE_AGAIN_MILLIS = 60_000;

    private final RecordSaves records;
    private final ChildEvents events;
    private final ControlThread threads;
    private final Time time;
    private final long awakeMillis;
    private final TreeSet<Alarm> alarms =
            new TreeSet<>(Comparator.comparingLong(Alarm::at).thenComparing(alarm -> alarm.child().name));
    private final Predicate<ChildRecord> announcing;
    private Timer.@Nullable Task timer;
    /** When the timer rings, by the monotonic clock. */
    private long timerAt;

    DueRuns(
            RecordSaves records,
            ChildEvents events,
            ControlThread threads,
            Time time,
            long sweepMillis,
            Predicate<ChildRecord> announcing) {
        this.announcing = announcing;
        this.records = records;
        this.events = events;
        this.threads = threads;
        this.time = time;
        this.awakeMillis = SWEEPS_AWAKE * sweepMillis;
    }

    private boolean announces(HostedChild child) {
        return announcing.test(child.record()) && BetweenRuns.is(records.betweenRuns(child.record()));
    }

    /** Sets the alarm for the next run. Called when a child begins to handle messages and when its runs change. */
    void setAlarm(HostedChild child) {
        setAlarm(child, 0);
    }

    private void setAlarm(HostedChild child, long earliest) {
        forget(child);
        boolean ready = child.is(HostedChild.Stage.RUNNING) && child.inRun != child.process();
        if (ready && announces(child) && !BetweenRuns.is(child.record())) {
            child.writer.change(BetweenRuns::begin, () -> {}, () -> {});
        }
        PlannedRun first = ready ? firstOf(child) : null;
        if (first != null) {
            child.alarm = new Alarm(Math.max(dueAt(child, first), earliest), child);
            alarms.add(child.alarm);
            setTimer();
        }
    }

    /** The first run that is written, and that the child has not cancelled or replaced since. */
    private static @Nullable PlannedRun firstOf(HostedChild child) {
        StoredSpec written = child.record().spec();
        List<PlannedRun> planned = child.writer.plannedSpec().runs();
        StoredSpec valid = planned.equals(written.runs())
                ? written
                : written.withRuns(written.runs().stream()
                        .filter(Set.copyOf(planned)::contains)
                        .toList());
        return RunPlanner.first(valid, run -> dueAt(child, run));
    }

    /** A run that waits for its retry lets the others pass. */
    private static long dueAt(HostedChild child, PlannedRun run) {
        HostedChild.RunRetry retry = child.retries.isEmpty() ? null : child.retries.get(run);
        return retry == null ? run.attemptAt() : retry.at();
    }

    private void backOff(GivenRun given, long firedAt, String failure, @Nullable Duration asked, boolean metObstacle) {
        HostedChild child = given.child();
        PlannedRun run = given.run();
        int obstacles = given.obstacles() + (metObstacle ? 1 : 0);
        HostedChild.RunRetry earlier = child.retries.get(run);
        int failures = earlier == null ? 0 : earlier.failures();
        long delay = RunPlanner.retryDelay(run, failures, asked);
        child.retries = child.retries.isEmpty() ? new HashMap<>() : child.retries;
        child.retries.put(
                run,
                new HostedChild.RunRetry(
                        failures + 1, obstacles, time.epochMillis() + delay, asked != null, firedAt, failure));
        changed(child, true);
    }

    /** Called when a change of the child's reminders, or the end of its run, is written. */
    void changed(HostedChild child, boolean runEnded) {
        child.inRun = runEnded ? null : child.inRun;
        if (!child.retries.isEmpty()) {
            if (child.is(HostedChild.Stage.STARTING)) {
                keepBackOffs(child);
            }
            child.retries.keySet().retainAll(Set.copyOf(child.record().spec().runs()));
            child.failingSince = child.retries.keySet().stream()
                    .mapToLong(PlannedRun::next)
                    .min()
                    .orElse(Long.MAX_VALUE);
        }
        setAlarm(child);
    }

    /** Keeps the back-off of each reminder that {@code onStart} has set again after its rollback. */
    private static void keepBackOffs(HostedChild child) {
        Map<String, HostedChild.RunRetry> byName = new HashMap<>();
        child.retries.forEach((run, retry) -> byName.put(run.name(), retry));
        for (PlannedRun run : child.record().spec().runs()) {
            HostedChild.RunRetry retry = byName.get(run.name());
            if (retry != null) {
                child.retries.put(
                        run,
                        new HostedChild.RunRetry(
                                retry.failures(),
                                retry.obstacles(),
                                Math.max(retry.at(), run.next()),
                                retry.asked(),
                                retry.firedAt(),
                                retry.failure()));
            }
        }
    }

    /** Removes the alarm of a child. */
    void forget(HostedChild child) {
        if (child.alarm != null) {
            alarms.remove(child.alarm);
            child.alarm = null;
        }
    }

    boolean keepsAwake(HostedChild child) {
        return child.inRun == child.process()
                || RunPlanner.isDue(child.record().spec(), time.epochMillis() + awakeMillis);
    }

    /** The same when memory is short. A run that waits for its retry then lets its child sleep. */
    boolean keepsAwakeInCrowd(HostedChild child) {
        PlannedRun first = RunPlanner.first(
                child.record().spec(), run -> child.retries.containsKey(run) ? RunPlanner.NEVER : run.attemptAt());
        return child.inRun == child.process()
                || (first != null
                        && !child.retries.containsKey(first)
                        && first.attemptAt() <= time.epochMillis() + awakeMillis);
    }

    /**
     * Notes the last attempts of the runs that wait for a retry now. The result can be used on any thread.
     *
     * @param keepsDelay false for a move, because the next host may have the code or the connection that this one lacks.
     *     A delay that the application has named stays anyway
     */
    static UnaryOperator<StoredSpec> withAttempts(HostedChild child, boolean keepsDelay) {
        Map<PlannedRun, HostedChild.RunRetry> retries = Map.copyOf(child.retries);
        return spec -> retries.isEmpty()
                ? spec
                : spec.withRuns(spec.runs().stream()
                        .map(run -> {
                            HostedChild.RunRetry retry = retries.get(run);
                            return retry == null ? run : attempted(run, retry, keepsDelay);
                        })
                        .toList());
    }

    private static PlannedRun attempted(PlannedRun run, HostedChild.RunRetry retry, boolean keepsDelay) {
        String text = AttemptCount.withCounts(retry.failure(), retry.obstacles(), failuresOf(run, retry));
        return run.attempted(retry.firedAt(), text, keepsDelay || retry.asked() ? retry.at() : retry.firedAt());
    }

    /** Those that are noted in the record, and those on this node. */
    private static int failuresOf(PlannedRun run, HostedChild.@Nullable RunRetry retry) {
        int noted = run.awaitsRetry() ? AttemptCount.in(run.notedFailure(), 1) : 0;
        return noted + (retry == null ? 0 : retry.failures());
    }

    private void setTimer() {
        if (alarms.isEmpty()) {
            return;
        }
        // not in epoch millis, because the common time can be set forward while the timer runs
        long at = time.millis() + Math.max(0, alarms.first().at() - time.epochMillis());
        if (timer != null && timerAt <= at) {
            return;
        }
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        timerAt = at;
        timer = threads.control().after(at - time.millis(), () -> {
            timer = null;
            runDue();
        });
    }

    /** Starts all runs that are due. Also called at each sweep, because the clock can be set forward. */
    void runDue() {
        long now = time.epochMillis();
        while (!alarms.isEmpty() && alarms.first().at() <= now) {
            HostedChild child = alarms.first().child();
            forget(child);
            try {
                runDue(child, now);
            } catch (RuntimeException e) {
                calculateLater(child, e);
            }
        }
        setTimer();
    }

    private void runDue(HostedChild child, long now) {
        PlannedRun run = firstOf(child);
        if (run == null || dueAt(child, run) > now || !child.is(HostedChild.Stage.RUNNING)) {
            setAlarm(child);
            return;
        }
        Recurrence recurrence = Recurrence.of(child.record().spec(), run);
        PlannedRun timed = recurrence == null ? run : recurrence.asScheduled(run.next(), run.last());
        if (child.inRun == null
                && !child.retries.containsKey(run)
                && RunPlanner.isSkipped(timed, now)) { // else it has begun before
            child.inRun = child.process();
            PlannedRun next = RunPlanner.skip(timed, now);
            logMissed(child, run, next);
            skip(child, run, run.isReminder() ? PlannedRun.reminder(run.name(), next.next(), next.last()) : next);
        } else {
            PastRun over = new PastRun(run.next(), now, now, null);
            // if this fails, the run would be repeated for ever
            RunPlanner.ended(child.record().spec().withRuns(List.of(timed)), timed, over, null);
            child.inRun = child.process();
            child.touchedMillis = time.millis();
            HostedChild.RunRetry retry = child.retries.get(run);
            boolean isRetry = run.awaitsRetry() || retry != null;
            int obstacles = retry == null ? AttemptCount.obstaclesIn(run.notedFailure()) : retry.obstacles();
            begin(new GivenRun(this, child, child.process(), run, isRetry, obstacles, failuresOf(run, retry)));
        }
    }

    private void begin(GivenRun given) {
        HostedChild child = given.child();
        if (!announces(child)) {
            given.process().run(given);
        } else if (records.whyNothingStarts() != null) {
            given.notDone();
        } else {
            Runnable announced = () -> {
                if (child.writer.isStored()) {
                    given.process().run(given);
                } else {
                    beginWhenStored(given);
                }
            };
            child.writer.change(BetweenRuns::end, announced, () -> {});
        }
    }

    /** A repetition of the write would not help with a database that is always slow. */
    private void beginWhenStored(GivenRun given) {
        var unused = records.whenStored(given.child().record())
                .whenCompleteAsync(
                        (stored, failure) -> {
                            if (Boolean.TRUE.equals(stored)) {
                                given.process().run(given);
                            } else {
                                given.notDone();
                            }
                        },
                        threads.control());
    }

    /** The next time of a run cannot be calculated here, for example because this JVM does not know its time zone. */
    private void calculateLater(HostedChild child, RuntimeException e) {
        LOG.error("cannot calculate when child '{}' runs next; trying again in a minute", child.name, e);
        child.inRun = null;
        setAlarm(child, time.epochMillis() + CALCULATE_AGAIN_MILLIS);
    }

    /** A run that was given to a child. Its methods are called on the child's thread. */
    private record GivenRun(
            DueRuns runs,
            HostedChild child,
            RunningChild process,
            PlannedRun run,
            boolean isRetry,
            int obstacles,
            int failures)
            implements DueRun {

        @Override
        public String name() {
            return run.name();
        }

        @Override
        public boolean isReminder() {
            return run.isReminder();
        }

        @Override
        public long scheduledFor() {
            return run.next();
        }

        @Override
        public @Nullable Long nextBy(Recurrence recurrence, long firedAt) {
            long next = RunPlanner.after(recurrence.asScheduled(run.next(), null), firedAt);
            return next == RunPlanner.NEVER ? null : next;
        }

        @Override
        public boolean isPlanned() {
            StoredSpec spec = child.writer.plannedSpec();
            return !spec.paused() && spec.runs().contains(run);
        }

        @Override
        public ChildChange.@Nullable EndOfRun ended(long firedAt, @Nullable String failure, @Nullable Long again) {
            if (again != null && again == Due.PUT_OFF.toEpochMilli()) {
                repeatAfter(PUT_OFF_MILLIS);
                return null;
            }
            PastRun past = new PastRun(run.next(), firedAt, runs.time.epochMillis(), failure);

            return new ChildChange.EndOfRun(run, past, again, runs.announces(child));
        }

        @Override
        public void report(ChildChange.EndOfRun end) {
            runs.onControl(this, () -> runs.events.ran(child, run.name(), end.past()));
        }

        @Override
        public void reportAttempt(long firedAt, String failure) {
            PastRun attempt = new PastRun(run.next(), firedAt, runs.time.epochMillis(), failure);
            runs.onControl(this, () -> runs.events.ran(child, run.name(), attempt));
        }

        @Override
        public void notDone() {
            repeatAfter(REPEAT_MILLIS);
        }

        @Override
        public void backOff(long firedAt, String failure, @Nullable Duration asked, boolean metObstacle) {
            runs.onControl(this, () -> runs.backOff(this, firedAt, failure, asked, metObstacle));
        }

        private void repeatAfter(long millis) {
            runs.onControl(this, () -> {
                child.inRun = null;
                runs.setAlarm(child, isPlanned() ? runs.time.epochMillis() + millis : 0);
            });
        }
    }

    /** Runs an action, unless the child has restarted since. Then the next instance repeats the run. */
    private void onControl(GivenRun given, Runnable action) {
        threads.control().execute(() -> {
            if (given.child().isCurrent(given.process())) {
                action.run();
            }
        });
    }

    private void skip(HostedChild child, PlannedRun missed, PlannedRun next) {
        UnaryOperator<ChildRecord> skipped = record -> record.withSpec(
                record.spec().runs().contains(missed) ? record.spec().withRun(next) : record.spec());
        child.writer.change(skipped, () -> changed(child, true), () -> {});
    }

    private static void logMissed(HostedChild child, PlannedRun run, PlannedRun next) {
        LOG.info(
                "child '{}' missed '{}' at {}; its next run is at {}",
                child.name,
                run.name(),
                Instant.ofEpochMilli(run.next()),
                Instant.ofEpochMilli(next.next()));
    }
}
