package io.github.distributedsupervisor.boot.once.renamed;

import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** An application with two tiers. It has its own package, in which the starter does not find the jobs of the old version. */
@AutoConfigurationPackage
@Import({NewVersion.Billing.class, NewVersion.Sessions.class})
public class NewVersion {

    @Profile("worker")
    public static class Billing {
        public final AtomicInteger runs = new AtomicInteger();

        @Scheduled(fixedDelay = 50)
        @OncePerCluster("billing")
        void bill() {
            runs.incrementAndGet();
        }
    }

    @Profile("web")
    @Component("sessions")
    public static class Sessions {
        public final AtomicInteger runs = new AtomicInteger();

        @Scheduled(fixedDelay = 50)
        @OncePerCluster
        void expire() {
            runs.incrementAndGet();
        }
    }
}
