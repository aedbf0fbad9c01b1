package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.streams.Streams;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** The child behind a reference or an interface. */
interface ProbedTarget {

    String name();

    /** The streams of a receiver, and an action that runs its waiting work. */
    record Serving(Streams streams, Runnable runAll) {}

    /** What serves the streams and cancellable calls. */
    Serving serving();

    CompletableFuture<@Nullable Object> ask(
            Envelope.Kind kind, Object message, List<Class<?>> declared, Map<String, String> headers);

    default CompletableFuture<@Nullable Object> ask(Envelope.Kind kind, Object message) {
        return ask(kind, message, List.of(), Map.of());
    }

    @Nullable
    Object call(Envelope.Kind kind, Object message, List<Class<?>> declared) throws ExecutionException;

    default @Nullable Object call(Envelope.Kind kind, Object message) {
        try {
            return call(kind, message, List.of());
        } catch (ExecutionException e) {
            throw (RuntimeException) Objects.requireNonNull(e.getCause());
        }
    }

    Exception failureOf(Reply reply, List<Class<?>> declared);

    /** Returns whether there is such a child. */
    boolean tell(Envelope.Kind kind, Object message);

    default ProbedTarget withTimeout(Duration timeout) {
        return this;
    }

    default ProbedTarget boundTo(String tenant) {
        return this;
    }

    default ProbedTarget existing() {
        return this;
    }
}
