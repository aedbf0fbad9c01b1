package io.github.distributedsupervisor.boot.containment;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.Clusters;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.boot.test.system.CapturedOutput;

/** A run that takes its node down is repeated twice, and then waits, so that the application can go on. */
@EnabledIf(Clusters.HAS_SERVER)
class ServerJobLossIT extends RunningPlant {

    private static final List<String> JOBS = List.of("plain-job", "transactional-job");

    /** A run that was cut off waits for the tolerance, and this is the shortest one for the lease of the plant. */
    @Override
    List<String> database() {
        List<String> properties = new ArrayList<>(Clusters.server());
        properties.add("distributed-supervisor.cluster.outage-tolerance=30s");
        return properties;
    }

    private List<Instant> dueTimes() {
        return JOBS.stream().map(job -> scheduleOf(job).next()).toList();
    }

    @Test
    void aRunWaitsAfterThreeLostNodes(CapturedOutput log) throws InterruptedException {
        AtomicInteger attempts = new AtomicInteger();
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        JOBS.forEach(job -> Plant.STEPS.put(job, () -> {
            attempts.incrementAndGet();
            over.join();
        }));
        try {
            JOBS.forEach(this::runNow);
            await().until(() -> attempts.get() == JOBS.size());
            List<Instant> due = dueTimes();
            for (int losses = 0; losses < 3; losses++) {
                int expected = JOBS.size() * (losses + 1);
                await().until(() -> attempts.get() == expected);
                Thread.sleep(3_000); // a child that has only just started would be suspected
                cluster.kill(0);
                Clusters.withoutWeb(() -> cluster.start(0));
            }

            await().until(() -> JOBS.stream().allMatch(job -> log.getAll().contains("The run of job '" + job + "'")));
            await().during(Duration.ofSeconds(3)).until(() -> attempts.get() == 3 * JOBS.size());
            assertThat(dueTimes()).isEqualTo(due);
        } finally {
            over.complete(true);
        }
    }
}
