package io.github.distributedsupervisor.compatibility.transactions;

import io.github.distributedsupervisor.DistributedSupervisor;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ShopController {

    private final DistributedSupervisor supervisor;
    private final Articles articles;

    ShopController(DistributedSupervisor supervisor, Articles articles) {
        this.supervisor = supervisor;
        this.articles = articles;
    }

    @PostMapping("/stock/{id}")
    long take(@PathVariable String id, @RequestParam String key, @RequestParam long count) {
        return supervisor.entity("stock", id, Stock.class).take(key, count);
    }

    @PostMapping("/accounts/{id}")
    long deposit(@PathVariable String id, @RequestParam String key, @RequestParam long amount) {
        articles.findById(id);
        return supervisor.entity("account", id, Account.class).deposit(key, amount);
    }
}
