package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.boot.programs.Attempt.CheckedException;
import io.github.distributedsupervisor.boot.programs.Attempt.ListedException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.availability.AvailabilityState;
import reactor.core.publisher.Flux;

/** The ways to make a child attempt the current step of its {@link Script}, and to look at it. */
interface Actor {

    /** The first element of each stream. */
    String OPEN = "open";

    /** The reminder that attempts a step. */
    String DUE = "due";

    record View(List<String> state, List<String> reminders) {}

    /** The content of an event about one node, which reaches all workers of a type there. */
    record Signal(String type, String id) implements AvailabilityState {}

    void call() throws ListedException, CheckedException, IOException;

    @Once
    void once() throws ListedException, CheckedException, IOException;

    void keyed(@RequestKey String key) throws ListedException, CheckedException, IOException;

    CompletableFuture<Void> callLater() throws ListedException;

    @Once
    CompletableFuture<Void> onceLater() throws ListedException;

    CompletableFuture<Void> keyedLater(@RequestKey String key) throws ListedException;

    @Once
    CompletableFuture<Void> add(String mark);

    /** Has no effect but a large receipt. */
    String crowd(@RequestKey String key);

    void note(String mark);

    /** The message of a {@link Jam}. */
    void jam();

    void setReminder();

    void setTimer();

    void consume();

    Flux<String> untilCancelled();

    Flux<String> elements();

    void completeElements();

    View view();
}
