package io.github.distributedsupervisor.shop;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The shop with jobs, workers and a listener with keys. */
@EnableScheduling
@Import(ShopApplication.class)
public class BackOffice {

    public record Shipped(String customer) {}

    public static void main(String[] arguments) {
        SpringApplication.run(BackOffice.class, arguments);
    }

    @Scheduled(fixedDelayString = "2s")
    @OncePerCluster("restock")
    void restock() {}

    @Scheduled(cron = "0 30 3 * * MON-FRI", zone = "Europe/Berlin")
    @OncePerCluster("accounting.nightlyReconciliation")
    void reconcile() {
        if (ShopApplication.BROKEN.contains("ledger")) {
            throw new IllegalStateException("the ledger is locked");
        }
    }

    @DurableEventListener(value = "webhook", key = "#event.customer")
    void call(Shipped event) {
        if (ShopApplication.BROKEN.contains(event.customer())) {
            throw RetryLaterException.after(Duration.ofHours(1), "the endpoint is down");
        }
    }

    /** Crashes at each message. */
    @SupervisedChild("feed")
    static class Feed implements Child {

        @Override
        public void onCast(Object message) {
            throw new IllegalStateException("the exchange has closed the connection");
        }

        @Override
        public void onSchedule(Due due) {}
    }
}
