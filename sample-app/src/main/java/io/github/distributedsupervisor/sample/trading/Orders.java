package io.github.distributedsupervisor.sample.trading;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.sample.feed.Instrument;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.context.annotation.Profile;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Profile("!no-database")
@Component
@EnableScheduling
class Orders {

    private final DistributedSupervisor supervisor;

    Orders(DistributedSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    @Scheduled(fixedDelayString = "2s")
    @OncePerCluster
    void place() {
        for (String id : Portfolio.IDS) {
            Instrument any = Instrument.ALL.get(ThreadLocalRandom.current().nextInt(Instrument.ALL.size()));
            supervisor.messages().to(Portfolio.class, id).buy(any.symbol());
        }
    }
}
