package com.example.gateway;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.socket.WebSocketMessage;
import org.springframework.web.reactive.socket.WebSocketSession;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.publisher.Sinks;
import reactor.util.concurrent.Queues;

/** Speaks with one charger, which answers {@code 7 start} with {@code 7 ok}, and also gets lines such as {@code limit 16}. */
final class ChargerSocket implements Charger {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final WebSocketSession session;
    private final Sinks.Many<String> commands =
            Sinks.many().unicast().onBackpressureBuffer(Queues.<String>xs().get());
    private final Sinks.Empty<Void> closed = Sinks.empty();
    private final Map<String, MonoSink<String>> open = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();

    ChargerSocket(WebSocketSession session) {
        this.session = session;
    }

    /** Completes when the connection has ended. */
    Mono<Void> serve(Flux<Limit> limits) {
        Flux<String> lines = commands.asFlux().mergeWith(limits.map(limit -> "limit " + limit.amperes()));
        Mono<Void> sending = session.send(lines.map(session::textMessage));
        Mono<Void> receiving = session.receive()
                .map(WebSocketMessage::getPayloadAsText)
                .doOnNext(this::received)
                .then();
        return Mono.firstWithSignal(receiving, sending, closed.asMono()).doFinally(signal -> disconnect());
    }

    void disconnect() {
        closed.tryEmitEmpty();
    }

    @Override
    public Mono<String> ask(String command) {
        String number = Long.toString(numbers.incrementAndGet());
        return Mono.<String>create(answer -> {
                    open.put(number, answer.onDispose(() -> open.remove(number)));
                    if (commands.tryEmitNext(number + " " + command).isFailure()) {
                        answer.success();
                    }
                })
                .takeUntilOther(closed.asMono())
                .take(PATIENCE)
                .switchIfEmpty(Mono.error(
                        () -> new ResponseStatusException(HttpStatus.GATEWAY_TIMEOUT, "the charger has not answered")));
    }

    private void received(String line) {
        String[] parts = line.split(" ", 2);
        MonoSink<String> answer = open.get(parts[0]);
        if (answer != null && parts.length == 2) {
            answer.success(parts[1]);
        }
    }
}
