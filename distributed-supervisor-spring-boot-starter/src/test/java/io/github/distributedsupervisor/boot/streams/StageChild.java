package io.github.distributedsupervisor.boot.streams;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedChild;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Runs scripts, which the nodes of one JVM find by their keys. */
@SupervisedChild("stage")
@Durable(false)
public class StageChild implements Stage, Child, Stateful<Integer> {

    private static final Map<String, Function<StageChild, ?>> SCRIPTS = new ConcurrentHashMap<>();

    final Sinks.Many<Object> counts = Sinks.many().multicast().directBestEffort();
    ChildContext context;
    int count;

    @Durable
    @SupervisedChild("durable-stage")
    public static class Saved extends StageChild {}

    static String script(Function<StageChild, ?> script) {
        String key = UUID.randomUUID().toString();
        SCRIPTS.put(key, script);
        return key;
    }

    int increment() {
        counts.tryEmitNext(++count);
        return count;
    }

    int crash() {
        throw new IllegalStateException("as told");
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private <T> T play(String script) {
        return (T) SCRIPTS.get(script).apply(this);
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
    }

    @Override
    public void onStop(StopReason reason) {
        counts.tryEmitComplete();
    }

    @Override
    public Flux<Object> stream(String script) {
        return play(script);
    }

    @Override
    public Flux<Object> unconfirmed(String script) {
        return play(script);
    }

    @Override
    public Flux<Object> declaring(String script) {
        return play(script);
    }

    @Override
    public Mono<Object> mono(String script) {
        return play(script);
    }

    @Override
    public Mono<Object> cancellableMono(String script) {
        return play(script);
    }

    @Override
    public CompletableFuture<Object> cancellableFuture(String script) {
        return play(script);
    }

    @Override
    public void run(String script) {
        play(script);
    }

    @Override
    public void runLater(String script) {
        play(script);
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public Integer captureState() {
        return count;
    }

    @Override
    public void restoreState(Integer state) {
        count = state;
    }
}
