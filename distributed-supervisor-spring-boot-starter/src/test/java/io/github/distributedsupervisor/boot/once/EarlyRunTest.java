package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.scheduling.annotation.Scheduled;

class EarlyRunTest {

    @Test
    void runThatIsDueDuringTheStartStaysDue() {
        Scheduled daily =
                MergedAnnotation.of(Scheduled.class, Map.of("cron", "@daily")).synthesize();
        Schedule schedule =
                Schedule.of(daily, text -> text, () -> {}).stream().findFirst().orElseThrow();
        ScheduledRun due = new ScheduledRun("invoices", Instant.EPOCH, 1);
        Jobs jobs = new Jobs();
        jobs.add(List.of(schedule));

        assertThat(jobs.run(due, schedule)).isFalse();
        assertThat(jobs.inTransaction().run(due, schedule)).isFalse();
    }
}
