package io.github.distributedsupervisor.internal.time;

import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.StoredSpec.PastRun;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.support.BackOff;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the schedules and reminders of a child are due. The next time is calculated from the one before, not
 * from the clock, so no run is lost or repeated when a child moves to a node with another clock. All times are in epoch
 * millis.
 *
 * <p>The planned runs of a child are part of its record, so backups, merges and the store cover them. The next time is
 * calculated from the previous one, and is written together with the end of a run. A move therefore neither repeats nor
 * skips a run.
 *
 * <p>A run counts as missed when it is ten seconds late, because most failovers take less. A coordinator wakes a
 * passivated child shortly before its run. When an operator asks for a run, that is stored as a reminder, so it does
 * not shift the schedule. Spring parses the cron expressions, so they mean the same as in {@code @Scheduled}.
 */
public final class RunPlanner {

    /** A run that is late by more than this counts as missed. Moves and most failovers take less time. */
    static final long LATE_MILLIS = 10_000;

    /** The next time of a schedule that has no further runs. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final BackOff RETRIES = BackOff.doubling(100, PlannedRun.LONGEST_RETRY_MILLIS);

    private RunPlanner() {}

    /** Plans the first run of each schedule, when a child is created. */
    public static StoredSpec begin(StoredSpec spec, long now) {
        return spec.runs().isEmpty()
                ? spec
                : spec.withRuns(spec.runs().stream()
                        .map(run -> planned(run, next(run, now, now), run.last()))
                        .toList());
    }

    /**
     * Sets or cancels a reminder.
     *
     * @param due null to cancel it
     */
    public static StoredSpec remind(StoredSpec spec, String reminder, @Nullable Long due) {
        if (due != null) {
            return spec.withRun(PlannedRun.reminder(reminder, due, null));
        }
        return spec.withRuns(spec.runs().stream()
                .filter(run -> !(run.isReminder() && run.name().equals(reminder)))
                .toList());
    }

    /** Sets and cancels several reminders at once. */
    public static StoredSpec remind(StoredSpec spec, Map<String, @Nullable Long> reminders) {
        if (reminders.isEmpty()) {
            return spec;
        }
        List<PlannedRun> runs = new ArrayList<>(spec.runs());
        runs.removeIf(run -> run.isReminder() && reminders.containsKey(run.name()));
        reminders.forEach((name, due) -> {
            if (due != null) {
                runs.add(PlannedRun.reminder(name, due, null));
            }
        });
        return spec.withRuns(List.copyOf(runs));
    }

    /** When the reminders of a child are due, by name. */
    public static Map<String, Long> reminders(StoredSpec spec) {
        return spec.runs().stream()
                .filter(PlannedRun::isReminder)
                .collect(Collectors.toMap(PlannedRun::name, PlannedRun::next));
    }

    /**
     * Plans a run of a schedule or reminder for now. For a schedule, this adds a reminder with the same name, so the
     * planned times of the schedule do not change.
     *
     * @param now the planned time of the run; a repeated request with the same time has no effect
     * @return null when the child has no schedule or reminder with this name, or its runs are paused
     */
    public static @Nullable StoredSpec runNow(StoredSpec spec, String name, long now) {
        List<PlannedRun> named =
                spec.runs().stream().filter(run -> run.name().equals(name)).toList();
        if (spec.paused() || named.isEmpty()) {
            return null;
        }
        if (named.stream().anyMatch(run -> run.isReminder() && run.next() <= now)) {
            return spec; // it runs already, or is about to
        }
        PastRun last = null;
        for (PlannedRun run : named) {
            last = run.isReminder() || last == null ? run.shownLast() : last;
        }
        return last != null && last.scheduledFor() == now ? spec : spec.withRun(PlannedRun.reminder(name, now, last));
    }

    /** The run that is due first; null when nothing is planned, or all is paused. */
    public static @Nullable PlannedRun first(StoredSpec spec) {
        return first(spec, PlannedRun::next);
    }

    /** The same for runs that may be delayed. */
    public static @Nullable PlannedRun first(StoredSpec spec, ToLongFunction<PlannedRun> dueAt) {
        if (spec.paused()) {
            return null;
        }
        PlannedRun first = null;
        for (PlannedRun run : spec.runs()) {
            if (run.next() != NEVER && (first == null || dueAt.applyAsLong(run) < dueAt.applyAsLong(first))) {
                first = run;
            }
        }
        return first;
    }

    /** Whether a run is due at the given time or earlier. */
    public static boolean isDue(StoredSpec spec, long time) {
        PlannedRun first = first(spec);
        return first != null && first.next() <= time;
    }

    /** Whether a run was missed and its schedule skips missed runs. One that has begun is not missed. */
    public static boolean isSkipped(PlannedRun run, long now) {
        return run.missed() == Missed.SKIP && !run.awaitsRetry() && isLate(run, now);
    }

    /**
     * Returns the delay before the next attempt of a run that has failed. A run whose child has slept since an earlier
     * attempt has reached the longest delay.
     *
     * @param failures the earlier failures of the run since its child came to this node
     * @param asked the delay that the child has asked for
     */
    public static long retryDelay(PlannedRun run, int failures, @Nullable Duration asked) {
        if (asked != null) {
            return Math.max(RETRIES.firstMillis(), asked.toMillis());
        }
        PastRun last = run.last();
        boolean hasSlept = last != null && run.awaitsRetry() && last.endedAt() > last.firedAt();
        return hasSlept ? RETRIES.longestMillis() : RETRIES.millis(failures);
    }

    private static boolean isLate(PlannedRun run, long now) {
        return now - run.next() > LATE_MILLIS;
    }

    /**
     * Replaces a run that is skipped. The new run is the newest one that is due but not late or, if there is none, the
     * next one.
     *
     * @param run a run of a schedule
     */
    public static PlannedRun skip(PlannedRun run, long now) {
        long next = next(run, run.next(), now - LATE_MILLIS);
        for (long later = next; later <= now; later = next(run, later, later)) {
            next = later;
        }
        return planned(run, next, run.last());
    }

    /**
     * Plans the next run after one has ended. A late run also makes up for the runs that were missed after it, so these
     * are not planned.
     *
     * @param again the next time of a reminder; null when it does not run again
     */
    public static StoredSpec ended(StoredSpec spec, PlannedRun run, PastRun past, @Nullable Long again) {
        if (!spec.runs().contains(run)) {
            return spec; // the reminder was replaced or cancelled meanwhile
        }
        if (run.isReminder()) {
            StoredSpec rest = again == null
                    ? remind(spec, run.name(), null)
                    : spec.withRun(PlannedRun.reminder(run.name(), again, past));
            return rest.withRuns(rest.runs().stream()
                    .map(each -> isScheduled(each, run.name()) ? planned(each, each.next(), past) : each)
                    .toList());
        }
        return spec.withRun(planned(run, after(run, past.firedAt()), past));
    }

    /** When a schedule is due after a run that has begun at this time. */
    public static long after(PlannedRun run, long firedAt) {
        return next(run, run.next(), isLate(run, firedAt) ? firedAt : run.next());
    }

    private static boolean isScheduled(PlannedRun run, String name) {
        return !run.isReminder() && run.name().equals(name);
    }

    private static long next(PlannedRun run, long known, long after) {
        return Schedule.parse(run.schedule())
                .next(Instant.ofEpochMilli(known), Instant.ofEpochMilli(after))
                .map(Instant::toEpochMilli)
                .orElse(NEVER);
    }

    private static PlannedRun planned(PlannedRun run, long next, @Nullable PastRun last) {
        return new PlannedRun(run.name(), run.schedule(), run.missed(), next, last);
    }
}
