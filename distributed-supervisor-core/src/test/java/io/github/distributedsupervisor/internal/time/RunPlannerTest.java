package io.github.distributedsupervisor.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.StoredSpec.PastRun;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunPlannerTest {

    private static final long MINUTE = 60_000;
    private static final long BEGIN = 1_000 * MINUTE;

    private static PlannedRun everyMinute(Missed missed, long next) {
        return new PlannedRun("beat", "PT1M", missed, next, null);
    }

    private static StoredSpec spec(PlannedRun... runs) {
        return new StoredSpec("type", "child", new byte[0], Restart.PERMANENT, Shutdown.infinity())
                .withRuns(List.of(runs));
    }

    private static PastRun ended(PlannedRun run, long firedAt) {
        return new PastRun(run.next(), firedAt, firedAt + 5, null);
    }

    private static PlannedRun after(PlannedRun run, PastRun past) {
        return RunPlanner.ended(spec(run), run, past, null).runs().get(0);
    }

    @Test
    void firstRunIsOnePeriodAfterCreation() {
        StoredSpec begun = RunPlanner.begin(spec(everyMinute(Missed.ONCE, 0)), BEGIN);

        assertThat(begun.runs()).containsExactly(everyMinute(Missed.ONCE, BEGIN + MINUTE));
    }

    @Test
    void specWithoutSchedulesIsNotCopied() {
        StoredSpec spec = spec();

        assertThat(RunPlanner.begin(spec, BEGIN)).isSameAs(spec);
    }

    @Test
    void clockDoesNotChangeTimeOfNextRun() {
        PlannedRun run = everyMinute(Missed.ONCE, BEGIN);

        for (long clock : new long[] {BEGIN - 3_000, BEGIN, BEGIN + 3_000}) {
            assertThat(after(run, ended(run, clock)).next()).isEqualTo(BEGIN + MINUTE);
        }
    }

    @Test
    void slightlyLateRunsAreAllMadeUpFor() {
        PlannedRun run = new PlannedRun("beat", "PT1S", Missed.SKIP, BEGIN, null);
        long now = BEGIN + RunPlanner.LATE_MILLIS;

        assertThat(RunPlanner.isSkipped(run, now)).isFalse();
        assertThat(after(run, ended(run, now)).next()).isEqualTo(BEGIN + 1_000);
    }

    @Test
    void oneRunMakesUpForAllMissedOnes() {
        PlannedRun run = everyMinute(Missed.ONCE, BEGIN);
        long now = BEGIN + 100 * MINUTE + 500;

        assertThat(RunPlanner.isSkipped(run, now)).isFalse();
        assertThat(after(run, ended(run, now)).next()).isEqualTo(BEGIN + 101 * MINUTE);
    }

    @Test
    void skipsMissedRunsWhenToldSo() {
        PlannedRun run = everyMinute(Missed.SKIP, BEGIN);
        long now = BEGIN + 100 * MINUTE + 30_000;

        assertThat(RunPlanner.isSkipped(run, now)).isTrue();
        assertThat(RunPlanner.skip(run, now).next()).isEqualTo(BEGIN + 101 * MINUTE);
    }

    @Test
    void aRunThatAwaitsItsRetryIsNotMissed() {
        PlannedRun run = everyMinute(Missed.SKIP, BEGIN).attempted(BEGIN, "down", BEGIN);

        assertThat(RunPlanner.isSkipped(run, BEGIN + 100 * MINUTE)).isFalse();
    }

    @Test
    void skippingKeepsOnlyTheNewestDueRun() {
        PlannedRun run = new PlannedRun("beat", "PT1S", Missed.SKIP, BEGIN, null);

        assertThat(RunPlanner.skip(run, BEGIN + 100 * MINUTE + 500).next()).isEqualTo(BEGIN + 100 * MINUTE);
    }

    @Test
    void remembersTheLastRun() {
        PlannedRun run = everyMinute(Missed.ONCE, BEGIN);
        PastRun past = ended(run, BEGIN + 7);

        assertThat(after(run, past).last()).isEqualTo(past);
    }

    @Test
    void reminderIsOverAfterItsRun() {
        PlannedRun run = PlannedRun.reminder("trial-over", BEGIN, null);

        assertThat(RunPlanner.ended(spec(run), run, ended(run, BEGIN), null).runs())
                .isEmpty();
    }

    @Test
    void reminderSetAgainKeepsItsLastRun() {
        PlannedRun run = PlannedRun.reminder("again", BEGIN, null);
        PastRun past = ended(run, BEGIN);

        assertThat(RunPlanner.ended(spec(run), run, past, BEGIN).runs())
                .containsExactly(PlannedRun.reminder("again", BEGIN, past));
    }

    @Test
    void reminderReplacedDuringItsRunStays() {
        PlannedRun run = PlannedRun.reminder("again", BEGIN, null);
        StoredSpec replaced = RunPlanner.remind(spec(run), "again", BEGIN + 1);

        assertThat(RunPlanner.ended(replaced, run, ended(run, BEGIN), null)).isEqualTo(replaced);
    }

    @Test
    void runNowLeavesTheTimesOfTheSchedule() {
        PlannedRun run = everyMinute(Missed.ONCE, BEGIN);
        StoredSpec asked = RunPlanner.runNow(spec(run), "beat", 7);
        PlannedRun extra = RunPlanner.first(asked);
        PastRun past = ended(extra, 8);

        StoredSpec after = RunPlanner.ended(asked, extra, past, null);

        assertThat(extra).isEqualTo(PlannedRun.reminder("beat", 7, null));
        assertThat(after.runs()).containsExactly(new PlannedRun("beat", "PT1M", Missed.ONCE, BEGIN, past));
        assertThat(RunPlanner.runNow(after, "beat", 7)).as("asked for again").isSameAs(after);
    }

    @Test
    void runNowKeepsReminderThatIsDue() {
        StoredSpec due = spec(PlannedRun.reminder("bill", BEGIN, null));

        assertThat(RunPlanner.runNow(due, "bill", BEGIN + 7)).isSameAs(due);
    }

    @Test
    void pausedSpecHasNoNextRun() {
        StoredSpec paused = spec(everyMinute(Missed.ONCE, BEGIN)).paused(true);

        assertThat(RunPlanner.first(paused)).isNull();
        assertThat(RunPlanner.runNow(paused, "beat", 7)).isNull();
        assertThat(RunPlanner.first(paused.paused(false))).isNotNull();
    }

    @Test
    void newReminderReplacesOnlyReminderWithSameName() {
        StoredSpec spec = spec(
                everyMinute(Missed.ONCE, 9),
                PlannedRun.reminder("beat", 5, null),
                PlannedRun.reminder("other", 7, null));

        StoredSpec changed = RunPlanner.remind(spec, "beat", 8L);

        assertThat(changed.runs()).hasSize(3);
        assertThat(RunPlanner.reminders(changed)).containsEntry("beat", 8L).containsEntry("other", 7L);
        assertThat(RunPlanner.first(changed).name()).isEqualTo("other");
        assertThat(RunPlanner.remind(changed, "beat", null).runs())
                .contains(everyMinute(Missed.ONCE, 9))
                .hasSize(2);
    }

    @Test
    void aBackOffDoesNotBeginAgainAfterASleep() {
        PlannedRun run = PlannedRun.reminder("pay", BEGIN, null);
        PlannedRun slept = run.attempted(BEGIN, "down", BEGIN + 100);

        assertThat(RunPlanner.retryDelay(run, 0, null)).isEqualTo(100);
        assertThat(RunPlanner.retryDelay(run, 3, null)).isEqualTo(800);
        assertThat(RunPlanner.retryDelay(run, 5_000, null)).isEqualTo(60_000);
        assertThat(RunPlanner.retryDelay(slept, 0, null)).isEqualTo(60_000);
        assertThat(RunPlanner.retryDelay(slept, 0, Duration.ofHours(1))).isEqualTo(3_600_000);
    }
}
