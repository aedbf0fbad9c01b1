package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.test.ChildProbe;
import io.github.distributedsupervisor.test.ChildTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

@ChildTest
class EarlyRunTest {

    private final List<Instant> runs = new ArrayList<>();
    private final Schedule hourly = Schedule.of(
                    MergedAnnotation.of(Scheduled.class, Map.of("cron", "@hourly", "zone", "UTC"))
                            .synthesize(),
                    text -> text,
                    () -> runs.add(ScheduledRun.current().orElseThrow().scheduledFor()))
            .orElseThrow();

    @Test
    void runThatIsDueDuringTheStartStaysDue() {
        Jobs starting = new Jobs();
        starting.add(List.of(hourly));
        starting.gate().open();
        var instances = List.of(
                        new OpenJobs().create(hourly), new ScheduledJob(new Timetable(List.of(hourly)), starting))
                .iterator();
        ChildProbe<ScheduledJob> job =
                ChildProbe.of(ScheduledJob.class, arguments -> instances.next()).start();
        job.advance(Duration.ofMinutes(59));

        job.move();
        job.advance(Duration.ofSeconds(61));
        assertThat(runs).isEmpty();

        starting.use(new ThreadPoolTaskScheduler(), new StaticListableBeanFactory());
        job.advance(Duration.ofSeconds(1));
        assertThat(runs).containsExactly(Instant.parse("2026-01-01T01:00:00Z"));
    }
}
