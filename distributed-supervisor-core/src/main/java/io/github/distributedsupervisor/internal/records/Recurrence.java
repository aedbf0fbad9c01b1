package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.internal.records.StoredSpec.PastRun;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The schedule of a recurring reminder. The record has two ordinary reminders for it, so it needs no new format and commits
 * like them. One has the name and the next time. The other is never due, and its name is the {@link #entry}.
 *
 * @param schedule as text, because this JVM may not know its zone
 * @param ofStart whether the start of the child has set it, so that a later start may change it
 */
public record Recurrence(String reminder, String schedule, Missed missed, boolean ofStart) {

    /** No name of a reminder has it. */
    private static final String SEPARATOR = "\t";

    private static final String OF_START = ";start";

    /** A child is woken some seconds before its run, so at its start a run that is this near counts as due. */
    private static final long NEAR_MILLIS = 60_000;

    public static Recurrence of(String reminder, Schedule schedule, boolean ofStart) {
        return new Recurrence(reminder, schedule.toString(), schedule.missed(), ofStart);
    }

    /** Null for the name of a real reminder. */
    public static @Nullable Recurrence ofEntry(String name) {
        if (!isEntry(name)) {
            return null;
        }
        String[] parts = name.split(SEPARATOR, 3);
        Missed missed = Missed.valueOf(parts[1].replace(OF_START, ""));
        return new Recurrence(parts[0], parts[2], missed, parts[1].endsWith(OF_START));
    }

    public static boolean isEntry(String name) {
        return name.contains(SEPARATOR);
    }

    /** By the names of their reminders. */
    public static Map<String, Recurrence> among(Stream<String> names) {
        Map<String, Recurrence> found = new HashMap<>();
        names.map(Recurrence::ofEntry).filter(Objects::nonNull).forEach(each -> found.put(each.reminder(), each));
        return found;
    }

    /** Null unless the run belongs to a recurring reminder. */
    public static @Nullable Recurrence of(StoredSpec spec, PlannedRun run) {
        return run.isReminder()
                ? among(spec.runs().stream().map(PlannedRun::name)).get(run.name())
                : null;
    }

    public String entry() {
        return reminder + SEPARATOR + missed + (ofStart ? OF_START : "") + SEPARATOR + schedule;
    }

    /** Whether the two differ at most in who has set them. */
    public boolean hasScheduleOf(@Nullable Recurrence other) {
        return other != null && schedule.equals(other.schedule) && missed == other.missed;
    }

    /**
     * When the reminder is due after a start has replaced another schedule with this one, in epoch millis. A run that
     * is due, or waits for an operator, stays. A new period counts from the beginning of the old one, so moves between
     * old and new code postpone nothing.
     *
     * @param pending when it is due so far
     * @param first the first time of this schedule from now on
     */
    public long dueAfter(Recurrence before, long pending, long first, long now) {
        if (schedule.equals(before.schedule) || pending <= now + NEAR_MILLIS || pending == Long.MAX_VALUE) {
            return pending;
        }
        if (isCron() || before.isCron()) {
            return first;
        }
        Duration longer = Duration.parse(schedule).minus(Duration.parse(before.schedule));
        return Math.max(now, pending + longer.toMillis());
    }

    private boolean isCron() {
        return schedule.contains(" ");
    }

    /** The run of the reminder as that of a schedule, whose rules it follows. */
    public PlannedRun asScheduled(long next, @Nullable PastRun last) {
        return new PlannedRun(reminder, schedule, missed, next, last);
    }
}
