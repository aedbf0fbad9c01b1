package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.boot.programs.Attempt.CheckedException;
import io.github.distributedsupervisor.boot.programs.Step.Effect;
import io.github.distributedsupervisor.boot.programs.Step.Work;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** Does what its {@link Script} says. {@link Actors} has a subclass for each kind of child. */
@Durable(false)
abstract class ActorChild implements Actor, Child, Stateful<List<String>> {

    private final List<String> state = new ArrayList<>();
    private transient Sinks.Many<String> elements = Sinks.many().unicast().onBackpressureBuffer();
    private ChildContext context;
    private transient Script script;

    @Autowired
    private JdbcTemplate jdbc;

    @Override
    public void onStart(ChildContext started) {
        context = started;
        // a late hint of a message can create a child again after its program
        script = Objects.requireNonNullElseGet(
                Script.RUNNING.get(Script.key(started.id())), () -> new Script(Step.of(0, Work.CALL)));
        script.node = started.node().name();
        script.rests = false;
        script.keepAwake(started);
    }

    @Override
    public void onStop(StopReason reason) {
        script.rests = reason == StopReason.PASSIVATED || reason == StopReason.TERMINATED;
        script.terminated.compareAndSet(false, reason == StopReason.TERMINATED);
    }

    Attempt attempt() {
        return new Attempt(script, jdbc, context.supervisor(), this::make);
    }

    private void sendLate(String mark) {
        DurableMessages messages = context.supervisor().messages().after(Duration.ofHours(1));
        Step.Naming naming = Step.Naming.of(mark);
        if (naming == Step.Naming.CANCELS) {
            messages.cancel(context.name());
        }
        (naming == Step.Naming.REPLACES ? messages.named(context.name()) : messages)
                .to(context.name().substring(0, context.name().indexOf(':')), context.id(), Actor.class)
                .note(mark + ".late");
    }

    private void make(Effect effect, String mark) {
        switch (effect) {
            case STATE -> state.add(mark);
            case REMINDER -> context.remind(mark, Duration.ofDays(1));
            case DELAYED_SEND -> sendLate(mark);
            case ELEMENT -> elements.tryEmitNext(mark);
            case TERMINATION -> context.terminate();
            default -> throw new IllegalArgumentException(effect.name());
        }
    }

    void hear(Signal signal) throws CheckedException, IOException {
        if (signal.id().equals(script.id)) {
            attempt().run();
        }
    }

    void tick() throws CheckedException, IOException {
        if (script.cue.step.work() == Work.PERIODIC) {
            attempt().run();
        }
    }

    @Override
    public void call() throws CheckedException, IOException {
        attempt().run();
    }

    @Override
    public void once() throws CheckedException, IOException {
        attempt().run();
    }

    @Override
    public void keyed(String key) throws CheckedException, IOException {
        attempt().run();
    }

    @Override
    public String crowd(String key) {
        return "x".repeat(1_100);
    }

    @Override
    public void onCast(Object message) throws CheckedException, IOException {
        attempt().run();
    }

    @Override
    public void onSchedule(Due due) throws CheckedException, IOException {
        attempt().run();
    }

    @Override
    public CompletableFuture<Void> callLater() {
        return attempt().runAsFuture();
    }

    @Override
    public CompletableFuture<Void> onceLater() {
        return attempt().runAsFuture();
    }

    @Override
    public CompletableFuture<Void> keyedLater(String key) {
        return attempt().runAsFuture();
    }

    @Override
    public CompletableFuture<Void> add(String mark) {
        state.add(mark);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void note(String mark) {
        state.add(mark);
    }

    @Override
    public void jam() {
        script.jam.attempt(Jam.MESSAGE);
    }

    @Override
    public void setReminder() {
        context.remind(DUE, Duration.ZERO);
    }

    @Override
    public void setTimer() {
        context.schedule(Duration.ZERO, () -> attempt().runAsLambda());
    }

    @Override
    public void consume() {
        context.consume(
                CompletableFuture.completedFuture(1), result -> attempt().runAsLambda(), failure -> {});
    }

    @Override
    public Flux<String> untilCancelled() {
        return elements().doOnCancel(() -> attempt().runAsLambda());
    }

    @Override
    public Flux<String> elements() {
        elements = Sinks.many().unicast().onBackpressureBuffer();
        elements.tryEmitNext(OPEN);
        return elements.asFlux();
    }

    @Override
    public void completeElements() {
        elements.tryEmitComplete();
    }

    @Override
    public View view() {
        script.keepAwake(context);
        return new View(
                captureState(), context.reminders().keySet().stream().sorted().toList());
    }

    @Override
    public List<String> captureState() {
        return List.copyOf(state);
    }

    @Override
    public void restoreState(List<String> saved) {
        state.addAll(saved);
    }
}
