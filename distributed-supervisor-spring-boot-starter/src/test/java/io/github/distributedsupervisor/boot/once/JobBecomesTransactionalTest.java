package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.applications.Applications;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

@Tag("slow")
class JobBecomesTransactionalTest {

    private static final List<Instant> RUNS = new CopyOnWriteArrayList<>();

    @RegisterExtension
    final Applications applications = new Applications();

    static class Apart {
        @Scheduled(fixedDelay = 50)
        @OncePerCluster(value = "billing", transactional = false)
        @Transactional
        public void bill() {
            RUNS.add(ScheduledRun.current().orElseThrow().scheduledFor());
        }
    }

    static class Together {
        @Scheduled(fixedDelay = 50)
        @OncePerCluster("billing")
        @Transactional
        public void bill() {
            RUNS.add(ScheduledRun.current().orElseThrow().scheduledFor());
        }
    }

    private static void awaitRuns() {
        int before = RUNS.size();
        await().until(() -> RUNS.size() > before + 3);
    }

    @Test
    void goesOnThroughARollingUpdateAndItsRollback() {
        ConfigurableApplicationContext running = applications.start(Apart.class);
        awaitRuns();

        for (Class<?> version : List.of(Together.class, Apart.class)) {
            ConfigurableApplicationContext next = applications.start(version);
            running.close();
            running = next;
            awaitRuns();
        }

        assertThat(List.copyOf(RUNS)).isSorted().doesNotHaveDuplicates();
    }
}
