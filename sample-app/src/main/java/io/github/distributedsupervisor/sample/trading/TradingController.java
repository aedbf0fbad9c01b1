package io.github.distributedsupervisor.sample.trading;

import io.github.distributedsupervisor.DistributedSupervisor;
import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@Profile("!no-database")
@RestController
class TradingController {

    private final DistributedSupervisor supervisor;
    private final Confirmations confirmations;

    record View(TradeCounts counts, boolean providerDown) {}

    TradingController(DistributedSupervisor supervisor, Confirmations confirmations) {
        this.supervisor = supervisor;
        this.confirmations = confirmations;
    }

    @GetMapping("/api/trading")
    View view() {
        TradeCounts counts = Portfolio.IDS.stream()
                .map(id -> supervisor.entity(Portfolio.class, id).audit())
                .reduce(new TradeCounts(0, 0, 0), TradeCounts::plus);
        return new View(counts, confirmations.isProviderDown());
    }
}
