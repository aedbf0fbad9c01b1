package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.Shutdown;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The spec of a child in its record. It always has a name, and its arguments are encoded.
 *
 * @param passivateMillis how long the child must be idle before it is put to sleep; 0 for never
 * @param answers class names of the unchecked exceptions that are answers to the caller and do not crash the child
 * @param runs the planned runs: the next run of each schedule, and the reminders
 * @param paused whether the planned runs are paused
 * @param notes where the spec comes from, and whether the child is suspended
 */
public record StoredSpec(
        String type,
        String name,
        byte[] arguments,
        Restart restart,
        Shutdown shutdown,
        RestartIntensity intensity,
        @Nullable NodePin pin,
        long passivateMillis,
        Set<String> answers,
        List<PlannedRun> runs,
        boolean paused,
        SpecNotes notes) {

    private static final byte[] NOTHING = {};
    private static final long USUAL_SLEEP_MILLIS = 120_000;

    /** Without notes. */
    public StoredSpec(
            String type,
            String name,
            byte[] arguments,
            Restart restart,
            Shutdown shutdown,
            RestartIntensity intensity,
            @Nullable NodePin pin,
            long passivateMillis,
            Set<String> answers,
            List<PlannedRun> runs,
            boolean paused) {
        this(
                type,
                name,
                arguments,
                restart,
                shutdown,
                intensity,
                pin,
                passivateMillis,
                answers,
                runs,
                paused,
                SpecNotes.NONE);
    }

    /** With the default restart intensity, and without anything that is optional. */
    public StoredSpec(String type, String name, byte[] arguments, Restart restart, Shutdown shutdown) {
        this(type, name, arguments, restart, shutdown, RestartIntensity.DEFAULT, null, 0, Set.of(), List.of(), false);
    }

    /**
     * The next run of a schedule, or a reminder.
     *
     * @param schedule the schedule as text; empty for a reminder
     * @param missed what happens to missed runs
     * @param next when it is due, in epoch millis; 0 until the child is created
     * @param last the last run; null when there was none
     */
    public record PlannedRun(
            String name,
            String schedule,
            Missed missed,
            long next,
            @Nullable PastRun last) {

        /** The delay between the retries of a run doubles up to this. */
        public static final long LONGEST_RETRY_MILLIS = 60_000;

        public static PlannedRun reminder(String name, long due, @Nullable PastRun last) {
            return new PlannedRun(name, "", Missed.ONCE, due, last);
        }

        public boolean isReminder() {
            return schedule.isEmpty();
        }

        /**
         * Notes a failed attempt, so that its child can sleep until the retry. The note is stored as the last run,
         * which ends at the time of the retry.
         */
        public PlannedRun attempted(long firedAt, String failure, long retryAt) {
            return new PlannedRun(name, schedule, missed, next, new PastRun(next, firedAt, retryAt, failure));
        }

        /** Whether such an attempt is noted. */
        public boolean awaitsRetry() {
            return last != null && last.scheduledFor() == next && last.failure() != null;
        }

        /** The failure of that attempt; empty when there is none. */
        public String notedFailure() {
            return last != null && awaitsRetry() ? String.valueOf(last.failure()) : "";
        }

        /** When the next attempt is due, in epoch millis. */
        public long attemptAt() {
            return last != null && awaitsRetry() ? Math.max(next, last.endedAt()) : next;
        }

        /** The last run as operators see it. The duration of a noted attempt is not known. */
        public @Nullable PastRun shownLast() {
            return last != null && awaitsRetry()
                    ? new PastRun(next, last.firedAt(), last.firedAt(), last.failure())
                    : last;
        }

        private boolean sameName(PlannedRun other) {
            return name.equals(other.name) && isReminder() == other.isReminder();
        }
    }

    /**
     * A run that has ended. All times are in epoch millis.
     *
     * @param failure the exception that the child reported; null when there was none
     */
    public record PastRun(
            long scheduledFor,
            long firedAt,
            long endedAt,
            @Nullable String failure) {}

    /**
     * @param usual the restart intensity for a spec that has none; null if the application has set none
     */
    public static StoredSpec of(ChildSpec spec, String name, byte[] arguments, @Nullable RestartIntensity usual) {
        RestartIntensity chosen = spec.intensity().orElse(usual);
        return new StoredSpec(
                spec.type(),
                name,
                arguments,
                spec.restart(),
                spec.shutdown(),
                chosen != null ? chosen : RestartIntensity.DEFAULT,
                spec.pin().orElse(null),
                sleepMillisOf(spec),
                spec.answers(),
                runsOf(spec.schedules()),
                false,
                SpecNotes.of(spec, chosen));
    }

    /** Only a sleeping child expires, and each move begins the idle time of an awake one anew. So it sleeps soon. */
    private static long sleepMillisOf(ChildSpec spec) {
        long chosen = spec.passivateAfter().map(Duration::toMillis).orElse(0L);
        return spec.expireAfter()
                .map(expiry -> Math.min(expiry.toMillis(), chosen > 0 ? chosen : USUAL_SLEEP_MILLIS))
                .orElse(chosen);
    }

    private static List<PlannedRun> runsOf(Map<String, Schedule> schedules) {
        return schedules.entrySet().stream()
                .map(each -> new PlannedRun(
                        each.getKey(),
                        each.getValue().toString(),
                        each.getValue().missed(),
                        0,
                        null))
                .toList();
    }

    /** A copy without arguments, for a tombstone. */
    StoredSpec withoutArguments() {
        return new StoredSpec(
                type, name, NOTHING, restart, shutdown, intensity, pin, passivateMillis, Set.of(), List.of(), false);
    }

    /** A copy whose arguments have other bytes. */
    public StoredSpec withArguments(byte[] newArguments) {
        return new StoredSpec(
                type,
                name,
                newArguments,
                restart,
                shutdown,
                intensity,
                pin,
                passivateMillis,
                answers,
                runs,
                paused,
                notes);
    }

    /** A copy with another preferred or required node. */
    public StoredSpec pinned(@Nullable NodePin newPin) {
        return new StoredSpec(
                type,
                name,
                arguments,
                restart,
                shutdown,
                intensity,
                newPin,
                passivateMillis,
                answers,
                runs,
                paused,
                notes);
    }

    /** A copy of a new spec that says where it comes from. */
    public StoredSpec from(SpecNotes.Origin origin) {
        return with(new SpecNotes(
                origin,
                origin.isDeployed() ? pin : null,
                notes.chosenShutdown(),
                notes.chosenIntensity(),
                false,
                notes.expireMillis(),
                notes.owner(),
                notes.backOff()));
    }

    /** A copy whose child must not start, or may start again. */
    public StoredSpec suspended(boolean suspended) {
        return with(new SpecNotes(
                notes.origin(),
                notes.declaredPin(),
                notes.chosenShutdown(),
                notes.chosenIntensity(),
                suspended,
                notes.expireMillis(),
                notes.owner(),
                notes.backOff()));
    }

    /** A copy whose entity belongs to this tenant, or to none. */
    public StoredSpec ownedBy(@Nullable String tenant) {
        return Objects.equals(tenant, notes.owner())
                ? this
                : with(new SpecNotes(
                        notes.origin(),
                        notes.declaredPin(),
                        notes.chosenShutdown(),
                        notes.chosenIntensity(),
                        notes.suspended(),
                        notes.expireMillis(),
                        tenant,
                        notes.backOff()));
    }

    public StoredSpec with(SpecNotes newNotes) {
        return with(answers, newNotes);
    }

    StoredSpec with(Set<String> newAnswers, SpecNotes newNotes) {
        return new StoredSpec(
                type,
                name,
                arguments,
                restart,
                shutdown,
                intensity,
                pin,
                passivateMillis,
                newAnswers,
                runs,
                paused,
                newNotes);
    }

    /** A copy of a template for one child. */
    public StoredSpec named(String newName) {
        return new StoredSpec(
                type,
                newName,
                arguments,
                restart,
                shutdown,
                intensity,
                pin,
                passivateMillis,
                answers,
                runs,
                paused,
                notes);
    }

    /** Whether the application has said how long the stop of this child may take. */
    public boolean hasOwnShutdown() {
        return notes.chosenShutdown() || !SpecNotes.isDefault(shutdown);
    }

    /** Whether its restarts can exceed its limit. Jobs and listeners have a limit that no child can reach. */
    public boolean limitsRestarts() {
        return hasOwnIntensity() && intensity.within().toMillis() > 1;
    }

    /** Whether the application has limited the restarts of this child. */
    public boolean hasOwnIntensity() {
        return notes.chosenIntensity() || !intensity.equals(RestartIntensity.DEFAULT);
    }

    /** A copy with other planned runs. */
    public StoredSpec withRuns(List<PlannedRun> newRuns) {
        return planned(newRuns, paused);
    }

    /** A copy whose planned runs are paused or resumed. */
    public StoredSpec paused(boolean newPaused) {
        return planned(runs, newPaused);
    }

    private StoredSpec planned(List<PlannedRun> newRuns, boolean newPaused) {
        return new StoredSpec(
                type,
                name,
                arguments,
                restart,
                shutdown,
                intensity,
                pin,
                passivateMillis,
                answers,
                newRuns,
                newPaused,
                notes);
    }

    /** A copy with one more planned run. It replaces the schedule or reminder with the same name, if there is one. */
    public StoredSpec withRun(PlannedRun run) {
        List<PlannedRun> newRuns = new ArrayList<>(runs);
        newRuns.removeIf(run::sameName);
        newRuns.add(run);
        return withRuns(List.copyOf(newRuns));
    }

    @Override
    public String toString() {
        return "StoredSpec[" + type + " " + name + " " + restart + "]";
    }
}
