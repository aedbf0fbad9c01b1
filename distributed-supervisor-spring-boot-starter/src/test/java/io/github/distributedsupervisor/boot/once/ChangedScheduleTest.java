package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.test.ChildProbe;
import io.github.distributedsupervisor.test.ChildTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.Scheduled;

/** A job follows the schedule of the node that runs it, however far away its times are. */
@ChildTest
class ChangedScheduleTest {

    /** The time at which each {@link ChildProbe} begins. */
    private static final Instant MIDNIGHT = Instant.parse("2026-01-01T00:00:00Z");

    private final List<Duration> runs = new ArrayList<>();
    private Map<String, Object> attributes = Map.of();
    private String property = "";
    private boolean providerIsDown;
    private final ChildProbe<ScheduledJob> job = ChildProbe.of(ScheduledJob.class, arguments -> create());

    private ScheduledJob create() {
        Schedule schedule = Schedule.of(
                        AnnotationUtils.synthesizeAnnotation(attributes, Scheduled.class, null),
                        text -> text.replace("${property}", property),
                        this::run)
                .orElseThrow();
        return new OpenJobs().create(schedule);
    }

    private void run() {
        if (providerIsDown) {
            throw new RetryLaterException("the provider is down");
        }
        runs.add(Duration.between(MIDNIGHT, ScheduledRun.current().orElseThrow().scheduledFor()));
    }

    private void start(Map<String, Object> newAttributes, String value) {
        attributes = newAttributes;
        property = value;
        job.start();
        job.advance(Duration.ZERO);
    }

    private void deploy(String value) {
        property = value;
        job.move();
        job.advance(Duration.ZERO);
    }

    @ParameterizedTest
    @CsvSource({
        "fixedDelay, MILLISECONDS, 1",
        "fixedRate, MILLISECONDS, 1",
        "fixedDelay, SECONDS, 1",
        "fixedRate, SECONDS, 1",
        "initialDelay, MILLISECONDS, 0",
        "initialDelay, SECONDS, 0"
    })
    void longestTimeNeverEnds(String attribute, TimeUnit unit, int expected) {
        start(Map.of(attribute, Long.MAX_VALUE, "timeUnit", unit), "");

        deploy("");
        deploy("");

        assertThat(runs).hasSize(expected);
        assertThat(job.restarts()).isZero();
    }

    @Test
    void changedZoneAppliesToTheNextRun() {
        start(Map.of("cron", "0 0 12 * * *", "zone", "${property}"), "UTC");

        deploy("Asia/Tokyo");
        job.advance(Duration.ofHours(13));

        assertThat(runs).containsExactly(Duration.ofHours(3));
    }

    @ParameterizedTest
    @CsvSource({
        // the job is deployed again after one minute
        "fixedRate, 1h, 5m, PT6M",
        "fixedRate, 5m, 1h, PT61M",
        "fixedRate, 1h, 1h, PT1H",
        "fixedDelay, 1h, 0s, PT1M",
        "fixedDelay, 9223372036854775807, 5m, PT6M",
        ", 1h, 5m, PT6M",
        // the first run is over
        "fixedRate, 10s, 5m, PT10S",
        ", 10s, 5m, PT10S"
    })
    void changedInitialDelayAppliesToTheFirstRun(String period, String before, String after, Duration expected) {
        start(
                period == null
                        ? Map.of("initialDelayString", "${property}")
                        : Map.of("initialDelayString", "${property}", period, 86_400_000L),
                before);
        job.advance(Duration.ofMinutes(1));

        deploy(after);
        deploy(after);
        job.advance(Duration.ofHours(2));

        assertThat(runs).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "cron, 0 0 12 * * *, 0 0 2 * * *, PT2H",
        "fixedRateString, 1d, 2h, PT2H",
        "fixedDelayString, 9223372036854775807, 2h, PT2H"
    })
    void changedPeriodAppliesToTheNextRun(String attribute, String before, String after, Duration last) {
        start(Map.of(attribute, "${property}", "zone", "UTC"), before);

        deploy(after);
        job.advance(Duration.ofHours(1));
        job.advance(Duration.ofMinutes(61));

        assertThat(runs.get(runs.size() - 1)).isBetween(last, last.plusMinutes(1));
    }

    @ParameterizedTest
    @CsvSource({
        "cron, 0 0 1 * * *, 0 0 5 * * *, PT5H",
        "cron, 0 0 1 * * *, '0 0 1,4 * * *', PT4H",
        "fixedRateString, 1d, 4h, PT5H"
    })
    void changedScheduleFinishesTheRunThatIsDue(String attribute, String before, String after, Duration next) {
        providerIsDown = true;
        start(
                attribute.equals("cron")
                        ? Map.of(attribute, "${property}", "zone", "UTC")
                        : Map.of(attribute, "${property}", "initialDelayString", "1h"),
                before);
        job.advance(Duration.ofMinutes(61));

        deploy(after);
        deploy(before);
        deploy(after);
        providerIsDown = false;
        job.advance(Duration.ofMinutes(2));
        job.advance(next.minusHours(1));

        assertThat(runs).containsExactly(Duration.ofHours(1), next);
    }

    @Test
    void expressionThatNeverOccursEndsTheRunThatIsDue() {
        providerIsDown = true;
        start(Map.of("cron", "${property}", "zone", "UTC"), "0 0 1 * * *");
        job.advance(Duration.ofMinutes(61));

        deploy("0 0 0 31 2 *");
        providerIsDown = false;
        job.advance(Duration.ofHours(1));

        assertThat(runs).isEmpty();
    }

    @Test
    void longCronExpressionRuns() {
        String all = IntStream.range(0, 60).mapToObj(Integer::toString).collect(Collectors.joining(","));
        start(Map.of("cron", all + " " + all + " 1 * * *", "zone", "UTC"), "");

        job.advance(Duration.ofHours(1));

        assertThat(runs).containsExactly(Duration.ofHours(1));
    }
}
