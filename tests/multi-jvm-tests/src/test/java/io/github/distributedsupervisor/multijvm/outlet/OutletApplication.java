package io.github.distributedsupervisor.multijvm.outlet;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.time.Duration;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Has a listener, a job and a worker beside its {@link Basket}s. Each of them writes down the price that it sees. */
@SpringBootApplication(proxyBeanMethods = false, excludeName = "io.github.distributedsupervisor.test.RealSupervisors")
@EnableScheduling
public class OutletApplication {

    @Component
    static class BackOffice {

        private final Journal journal;
        private final Prices prices;

        BackOffice(Journal journal, Prices prices) {
            this.journal = journal;
            this.prices = prices;
        }

        @DurableEventListener("mail")
        @Transactional
        void mail(Basket.Ordered event) {
            journal.write("mail", "", event.request(), prices.price());
        }

        @Scheduled(cron = "* * * * * *")
        @OncePerCluster("report")
        void report() {
            journal.write("report", "", "", prices.price());
        }
    }

    @SupervisedChild("feed")
    static class Feed implements Child {

        private final Journal journal;
        private final Prices prices;

        Feed(Journal journal, Prices prices) {
            this.journal = journal;
            this.prices = prices;
        }

        @Override
        public void onStart(ChildContext context) {
            Duration second = Duration.ofSeconds(1);
            context.scheduleAtFixedRate(second, second, () -> journal.write("feed", "", "", prices.price()));
        }
    }

    @Bean
    ChildSpec feed() {
        return ChildSpec.of(Feed.class).name("feed");
    }
}
