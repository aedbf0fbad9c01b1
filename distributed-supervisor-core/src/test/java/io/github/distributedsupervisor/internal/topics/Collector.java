package io.github.distributedsupervisor.internal.topics;

import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.exception.StreamEndedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** A subscriber of a stream that keeps what it gets. */
final class Collector<T> implements Flow.Subscriber<T> {

    final List<T> elements = new ArrayList<>();
    private final long demand;
    Runnable onBegin = () -> {};
    Flow.@Nullable Subscription subscription;

    @Nullable
    Throwable failure;

    Collector(long demand) {
        this.demand = demand;
    }

    static <T> Collector<T> of(Flow.Publisher<T> stream, long demand) {
        Collector<T> collector = new Collector<>(demand);
        stream.subscribe(collector);
        return collector;
    }

    static <T> Collector<T> of(Topic<T> topic) {
        return of(topic.stream(), Long.MAX_VALUE);
    }

    StreamEndedException.@Nullable Reason reason() {
        return failure == null ? null : ((StreamEndedException) failure).reason();
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription = given;
        onBegin.run();
        if (demand > 0) {
            given.request(demand);
        }
    }

    @Override
    public void onNext(T element) {
        elements.add(element);
    }

    @Override
    public void onError(Throwable thrown) {
        failure = thrown;
    }

    @Override
    public void onComplete() {
        failure = new AssertionError("a topic has no end");
    }
}
