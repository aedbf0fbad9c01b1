package io.github.distributedsupervisor.sample.trading;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.util.HashMap;
import java.util.Map;
import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@Profile("!no-database")
@RestController
class TradingController {

    private final DistributedSupervisor supervisor;
    private final Confirmations confirmations;

    record View(TradeCounts counts, long waiting, long discarded, boolean providerDown) {}

    TradingController(DistributedSupervisor supervisor, Confirmations confirmations) {
        this.supervisor = supervisor;
        this.confirmations = confirmations;
    }

    @GetMapping("/api/trading")
    View view() {
        Map<String, TradeCounts> audits = new HashMap<>();
        Portfolio.IDS.forEach(
                id -> audits.put(id, supervisor.entity(Portfolio.class, id).audit()));
        MessageBacklog backlog = supervisor.operations().messages().backlogOf("confirmation:events");
        long waiting = backlog.due() + backlog.deadLetters();
        // if no event has waited after the audit, then a trade of the audit without a confirmation never gets one
        long discarded = waiting > 0
                ? 0
                : audits.entrySet().stream()
                        .mapToLong(each -> confirmations.missing(
                                each.getKey(), each.getValue().inTable()))
                        .sum();
        TradeCounts counts = audits.values().stream().reduce(new TradeCounts(0, 0, 0), TradeCounts::plus);
        return new View(counts, waiting, discarded, confirmations.isProviderDown());
    }
}
