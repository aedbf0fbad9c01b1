package io.github.distributedsupervisor.boot.streams;

import io.github.distributedsupervisor.Cancellable;
import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.Unconfirmed;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A child that does what its test tells it. */
interface Stage {

    Flux<Object> stream(String script);

    @Unconfirmed
    Flux<Object> unconfirmed(String script);

    Flux<Object> declaring(String script) throws NoSuchElementException;

    Mono<Object> mono(String script);

    @Cancellable
    Mono<Object> cancellableMono(String script);

    @Cancellable
    CompletableFuture<Object> cancellableFuture(String script);

    void run(String script);

    @Cast
    void runLater(String script);

    int count();
}
