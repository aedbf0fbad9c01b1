package io.github.distributedsupervisor.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.StoredSpec.PastRun;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cron expressions lead to the right times, also when daylight saving time begins or ends. */
class CronSchedulesTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    private static final StoredSpec SPEC =
            new StoredSpec("type", "child", new byte[0], Restart.PERMANENT, Shutdown.infinity());

    private static PlannedRun first(String cron, String begin) {
        long now = LocalDateTime.parse(begin).atZone(BERLIN).toInstant().toEpochMilli();
        PlannedRun run = new PlannedRun("run", Schedule.cron(cron, BERLIN).toString(), Missed.ONCE, 0, null);
        return RunPlanner.begin(SPEC.withRuns(List.of(run)), now).runs().get(0);
    }

    /** The local times of the first runs, if each run starts on time. */
    private static String times(String cron, String begin, int count) {
        List<String> times = new ArrayList<>();
        PlannedRun run = first(cron, begin);
        while (true) {
            times.add(Instant.ofEpochMilli(run.next())
                    .atZone(BERLIN)
                    .toOffsetDateTime()
                    .toString());
            if (times.size() == count) {
                return String.join(" ", times);
            }
            PastRun past = new PastRun(run.next(), run.next(), run.next(), null);
            run = RunPlanner.ended(SPEC.withRuns(List.of(run)), run, past, null)
                    .runs()
                    .get(0);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "first of month, 0 0 6 1 * *, 2027-01-31T12:00, 2027-02-01T06:00+01:00 2027-03-01T06:00+01:00 2027-04-01T06:00+02:00",
        "leap years, 0 0 6 29 2 *, 2027-01-01T00:00, 2028-02-29T06:00+01:00 2032-02-29T06:00+01:00",
        "last day of month, 0 0 6 L * *, 2028-01-31T12:00, 2028-02-29T06:00+01:00 2028-03-31T06:00+02:00",
        "last Friday, 0 0 6 * * 5L, 2027-01-01T00:00, 2027-01-29T06:00+01:00 2027-02-26T06:00+01:00",
        "second Monday, 0 0 6 * * MON#2, 2027-01-01T00:00, 2027-01-11T06:00+01:00 2027-02-08T06:00+01:00",
        "no such time in spring, 0 30 2 * * *, 2027-03-27T00:00, 2027-03-27T02:30+01:00 2027-03-29T02:30+02:00",
        "hourly in spring, 0 0 * * * *, 2027-03-28T00:30, 2027-03-28T01:00+01:00 2027-03-28T03:00+02:00",
        "twice that time in autumn, 0 30 2 * * *, 2027-10-30T12:00, 2027-10-31T02:30+02:00 2027-10-31T02:30+01:00",
        "hourly in autumn, 0 0 * * * *, 2027-10-31T01:30, 2027-10-31T02:00+02:00 2027-10-31T02:00+01:00"
                + " 2027-10-31T03:00+01:00",
    })
    void runsAt(String what, String cron, String begin, String expected) {
        assertThat(times(cron, begin, expected.split(" ").length)).as(what).isEqualTo(expected);
    }

    @Test
    void scheduleWithoutFurtherTimesNeverRuns() {
        PlannedRun run = first("0 0 6 31 2 *", "2027-01-01T00:00");

        StoredSpec spec = new StoredSpec("type", "child", new byte[0], Restart.PERMANENT, Shutdown.infinity());
        assertThat(RunPlanner.first(spec.withRuns(List.of(run)))).isNull();
    }

    @Test
    void refusesInvalidExpression() {
        assertThatThrownBy(() -> Schedule.cron("0 0 25 * * *", BERLIN)).isInstanceOf(IllegalArgumentException.class);
    }
}
