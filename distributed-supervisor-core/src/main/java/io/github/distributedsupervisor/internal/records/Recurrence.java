package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.internal.records.StoredSpec.PastRun;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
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
 */
public record Recurrence(String reminder, String schedule, Missed missed) {

    /** No name of a reminder has it. */
    private static final String SEPARATOR = "\t";

    public static Recurrence of(String reminder, Schedule schedule) {
        return new Recurrence(reminder, schedule.toString(), schedule.missed());
    }

    /** Null for the name of a real reminder. */
    public static @Nullable Recurrence ofEntry(String name) {
        if (!isEntry(name)) {
            return null;
        }
        String[] parts = name.split(SEPARATOR, 3);
        return new Recurrence(parts[0], parts[2], Missed.valueOf(parts[1]));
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
        return reminder + SEPARATOR + missed + SEPARATOR + schedule;
    }

    /** The run of the reminder as that of a schedule, whose rules it follows. */
    public PlannedRun asScheduled(long next, @Nullable PastRun last) {
        return new PlannedRun(reminder, schedule, missed, next, last);
    }
}
