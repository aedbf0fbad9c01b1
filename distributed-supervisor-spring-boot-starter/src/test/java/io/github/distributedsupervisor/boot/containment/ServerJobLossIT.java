package io.github.distributedsupervisor.boot.containment;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** A run that takes its node down is repeated twice, and then lets the application and the later runs go on. */
@EnabledIf(Clusters.HAS_SERVER)
class ServerJobLossIT extends RunningPlant {

    private static final List<String> JOBS = List.of("plain-job", "transactional-job");

    @Override
    List<String> database() {
        return Clusters.server();
    }

    @Test
    void aRunIsGivenUpAfterThreeLostNodes() throws InterruptedException {
        AtomicInteger attempts = new AtomicInteger();
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        JOBS.forEach(job -> Plant.STEPS.put(job, () -> {
            attempts.incrementAndGet();
            over.join();
        }));
        try {
            JOBS.forEach(this::runNow);
            for (int losses = 0; losses < 3; losses++) {
                int expected = JOBS.size() * (losses + 1);
                await().until(() -> attempts.get() == expected);
                Thread.sleep(3_000); // a child that has only just started would be suspected
                cluster.kill(0);
                Clusters.withoutWeb(() -> cluster.start(0));
            }

            JOBS.forEach(
                    job -> assertThat(awaitRun(job, Optional.empty()).failure()).contains("3 nodes were lost"));
            assertThat(attempts).hasValue(3 * JOBS.size());

            Plant.STEPS.clear();
            JOBS.forEach(job -> assertThat(awaitRun(job, runNow(job)).failure()).isNull());
        } finally {
            over.complete(true);
        }
    }
}
