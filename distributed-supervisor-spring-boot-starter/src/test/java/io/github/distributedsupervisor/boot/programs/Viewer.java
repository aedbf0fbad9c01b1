package io.github.distributedsupervisor.boot.programs;

import static io.github.distributedsupervisor.boot.programs.ClusterRunner.until;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

/** The subscriber of a stream of an {@link Actor}. */
final class Viewer {

    private final List<String> elements = new CopyOnWriteArrayList<>();
    private final Disposable subscription;
    private volatile boolean ended;

    /** Returns when the stream is open. */
    Viewer(Flux<String> stream) {
        subscription = stream.subscribe(elements::add, failure -> ended = true, () -> ended = true);
        until("the stream is open", () -> elements.contains(Actor.OPEN));
    }

    void cancel() {
        subscription.dispose();
    }

    List<String> awaitEnd() {
        until("the stream ends", () -> ended);
        return elements;
    }
}
