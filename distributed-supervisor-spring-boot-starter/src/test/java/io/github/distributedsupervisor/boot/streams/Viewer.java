package io.github.distributedsupervisor.boot.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;

/** A subscriber that keeps what it gets. */
final class Viewer extends BaseSubscriber<Object> {

    final Queue<Object> seen = new ConcurrentLinkedQueue<>();
    volatile Throwable failure;
    volatile boolean complete;
    private final long first;

    private Viewer(long first) {
        this.first = first;
    }

    static Viewer of(Flux<?> stream) {
        return of(stream, Long.MAX_VALUE);
    }

    static Viewer of(Flux<?> stream, long demand) {
        return stream.subscribeWith(new Viewer(demand));
    }

    @Override
    protected void hookOnSubscribe(Subscription subscription) {
        request(first);
    }

    @Override
    protected void hookOnNext(Object element) {
        seen.add(element);
    }

    @Override
    protected void hookOnError(Throwable thrown) {
        failure = thrown;
    }

    @Override
    protected void hookOnComplete() {
        complete = true;
    }

    void awaitElements(int count) {
        Theatre.soon().until(() -> seen.size() >= count || failure != null);
        assertThat(seen.size()).as("elements before %s", failure).isEqualTo(count);
    }

    Throwable awaitFailure() {
        Theatre.soon().until(() -> failure != null || complete);
        assertThat(failure).isNotNull();
        return failure;
    }

    StreamEndedException awaitEnd(Reason... reasons) {
        assertThat(awaitFailure()).isInstanceOf(StreamEndedException.class);
        StreamEndedException ended = (StreamEndedException) failure;
        assertThat(ended.reason()).as(ended.getMessage()).isIn(List.of(reasons));
        return ended;
    }
}
