package com.example.gateway;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.web.ServerSentEvents;
import java.util.Map;
import java.util.Set;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** What operators and their dashboards use, on any replica. */
@RestController
class GatewayController {

    private static final String SITE = "/sites/{site:[a-z0-9-]{1,40}}";

    private final DistributedSupervisor supervisor;
    private final OnlineChargers online;
    private final Sites sites;

    GatewayController(DistributedSupervisor supervisor, OnlineChargers online, Sites sites) {
        this.supervisor = supervisor;
        this.online = online;
        this.sites = sites;
    }

    @PostMapping(SITE + "/chargers/{id:[a-z0-9-]{1,40}}/{command:start|stop}")
    Mono<String> ask(@PathVariable String site, @PathVariable String id, @PathVariable String command) {
        return supervisor.child(Charger.nameOf(site, id), Charger.class).ask(command);
    }

    @GetMapping("/chargers")
    Map<String, String> chargers() {
        return online.nodes();
    }

    @GetMapping(SITE + "/chargers")
    Mono<Set<String>> chargersOf(@PathVariable String site) {
        return supervisor.child("site:" + site, Site.class).chargers();
    }

    @GetMapping(SITE + "/limits")
    Flux<ServerSentEvent<Object>> limitsOf(@PathVariable String site) {
        return ServerSentEvents.of(Limit.topicOf(site, supervisor));
    }

    @PutMapping(SITE)
    Mono<Void> save(@PathVariable String site, @RequestParam int amperes) {
        return waiting(() -> sites.save(site, amperes));
    }

    @DeleteMapping(SITE)
    Mono<Void> delete(@PathVariable String site) {
        return waiting(() -> sites.delete(site));
    }

    private static Mono<Void> waiting(Runnable work) {
        return Mono.<Void>fromRunnable(work).subscribeOn(Schedulers.boundedElastic());
    }
}
