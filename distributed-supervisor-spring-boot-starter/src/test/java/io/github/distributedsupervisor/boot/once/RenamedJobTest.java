package io.github.distributedsupervisor.boot.once;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.boot.once.renamed.NewVersion;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;

@Tag("slow")
class RenamedJobTest {

    @RegisterExtension
    final Applications applications = new Applications();

    static class OldVersion {
        final AtomicInteger runs = new AtomicInteger();

        @Scheduled(fixedDelay = 50)
        @OncePerCluster("invoices")
        void send() {
            runs.incrementAndGet();
        }
    }

    private AtomicInteger runsOfWorker() {
        return applications
                .start(NewVersion.class, "spring.profiles.active=worker")
                .getBean(NewVersion.Billing.class)
                .runs;
    }

    @Test
    void jobWithAWhollyNewNameWaitsUntilTheOldOneHasStopped() {
        ConfigurableApplicationContext old = applications.start(OldVersion.class);
        await().until(() -> old.getBean(OldVersion.class).runs.get() > 0);

        AtomicInteger runs = runsOfWorker();
        await().during(Duration.ofSeconds(2)).until(() -> runs.get() == 0);

        old.close();
        await().until(() -> runs.get() > 0);
    }

    @Test
    void newJobDoesNotWaitForThatOfAnotherTier() {
        ConfigurableApplicationContext web = applications.start(NewVersion.class, "spring.profiles.active=web");
        await().until(() -> web.getBean(NewVersion.Sessions.class).runs.get() > 0);

        AtomicInteger runs = runsOfWorker();

        await().until(() -> runs.get() > 0);
    }
}
