package com.example.gateway;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Registration;
import io.github.distributedsupervisor.boot.TopicFlux;
import java.time.Duration;
import java.util.Map;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.socket.WebSocketHandler;
import org.springframework.web.reactive.socket.WebSocketSession;
import org.springframework.web.util.UriTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/** Registers each WebSocket for as long as it is open, and subscribes it to the limits of its site. */
@Component
class ChargerConnections implements WebSocketHandler {

    static final String PATH = "/sockets/{site:[a-z0-9-]{1,40}}/{id:[a-z0-9-]{1,40}}";

    private static final UriTemplate TEMPLATE = new UriTemplate(PATH);

    private final DistributedSupervisor supervisor;
    private final Sinks.Empty<Void> shutdown = Sinks.empty();

    ChargerConnections(DistributedSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    @Override
    public Mono<Void> handle(WebSocketSession session) {
        Map<String, String> path =
                TEMPLATE.match(session.getHandshakeInfo().getUri().getPath());
        String site = path.getOrDefault("site", "");
        String name = Charger.nameOf(site, path.getOrDefault("id", ""));
        return serve(name, new ChargerSocket(session), site).or(shutdown.asMono());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a registration that has failed needs no closing
    private Mono<Void> serve(String name, ChargerSocket socket, String site) {
        var registration = supervisor.registerAsync(name, Charger.class, socket);
        return Mono.fromFuture(registration)
                .map(registered -> registered.onReplaced(socket::disconnect))
                .then(socket.serve(limitsOf(site)))
                .doFinally(signal -> registration.thenAccept(Registration::close));
    }

    /** A limit that was missed does no harm, because the next one follows within seconds. */
    private Flux<Limit> limitsOf(String site) {
        return TopicFlux.of(Limit.topicOf(site, supervisor))
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Duration.ofSeconds(1)));
    }

    /** Sends the chargers to other replicas, because the web server would wait for their sockets. */
    @EventListener(ContextClosedEvent.class)
    void disconnectAll() {
        shutdown.tryEmitEmpty();
    }
}
