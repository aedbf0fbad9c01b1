package io.github.distributedsupervisor.boot.streams;

import static io.github.distributedsupervisor.boot.streams.StageChild.script;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Cancellable;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.Consumption;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.test.ChildProbe;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Streams and background work of a child that is tested alone. */
class ProbedStreamsTest {

    private final ChildProbe<StageChild> probe = ChildProbe.of(StageChild.class)
            .spec(spec -> spec.passivateAfter(Duration.ofMinutes(1)))
            .start();
    private final Stage stage = probe.as(Stage.class);
    private final List<Object> heard = new ArrayList<>();

    private Consumption consume(StageChild child, Flux<?> source, Consumer<Object> onNext) {
        return child.context.consume(
                JdkFlowAdapter.publisherToFlowPublisher(source.doOnCancel(() -> heard.add("cancelled"))),
                onNext,
                heard::add,
                () -> heard.add("complete"));
    }

    @Test
    void streamFollowsItsDemandAtOnce() {
        Viewer viewer = Viewer.of(stage.stream(script(child -> Flux.range(1, 1_000))), 2);
        assertThat(viewer.seen).containsExactly(1, 2);

        viewer.request(998);

        assertThat(viewer.seen).hasSize(1_000);
        assertThat(viewer.complete).isTrue();
    }

    @Test
    void streamKeepsTheChildAwakeUntilItIsCancelled() {
        Viewer viewer = Viewer.of(stage.stream(script(child -> child.counts.asFlux())));
        probe.advance(Duration.ofHours(1));
        assertThat(probe.status()).contains(ChildStatus.RUNNING);

        viewer.cancel();
        probe.advance(Duration.ofMinutes(2));

        assertThat(probe.stopReason()).contains(StopReason.PASSIVATED);
    }

    @Test
    void cancellationReachesTheChildAtOnce() {
        CompletableFuture<Object> work = new CompletableFuture<>();

        stage.cancellableFuture(script(child -> work)).cancel(true);

        assertThat(work).isCancelled();
        assertThat(stage.count()).isZero();
    }

    @Test
    void consumedPublisherStaysFewElementsAhead() {
        AtomicInteger made = new AtomicInteger();
        List<Integer> ahead = new ArrayList<>();

        stage.run(script(child -> consume(
                child, Flux.range(1, 500).doOnNext(made::set), each -> ahead.add(made.get() - child.increment()))));

        assertThat(ahead).hasSize(500).allMatch(count -> count < 32);
        assertThat(heard).containsExactly("complete");
    }

    @Test
    void noHandlerRunsAfterTheChildHasCancelled() {
        AtomicReference<Consumption> reading = new AtomicReference<>();

        stage.run(script(child -> reading.getAndSet(consume(child, Flux.range(1, 500), each -> {
            heard.add(each);
            reading.get().cancel();
        }))));

        assertThat(heard).containsExactly(1, "cancelled");
    }

    @Test
    void stopCancelsPublishersAndFutures() {
        CompletableFuture<Object> future = new CompletableFuture<>();
        stage.run(script(child -> consume(child, Flux.never(), heard::add)));
        stage.run(script(child -> child.context.consume(future, heard::add, heard::add)));
        probe.advance(Duration.ofHours(1));

        probe.move();

        assertThat(heard).containsExactly("cancelled");
        assertThat(future).isCancelled();
    }

    @Test
    void futureGivesItsResultOrItsOwnFailure() {
        IOException failure = new IOException("no line");

        stage.run(
                script(child -> child.context.consume(CompletableFuture.completedStage(null), heard::add, heard::add)));
        stage.run(script(child ->
                child.context.consume(CompletableFuture.failedFuture(failure).copy(), heard::add, heard::add)));

        assertThat(heard).containsExactly(null, failure);
        assertThat(probe.failure()).isEmpty();
    }

    @Test
    void openAnswerLetsOnlyItsOwnWorkContinue() {
        CompletableFuture<Object> earlier = new CompletableFuture<>();
        CompletableFuture<Object> own = new CompletableFuture<>();
        stage.run(script(child -> child.context.consume(earlier, heard::add, heard::add)));
        CompletableFuture<Object> answer = stage.mono(
                        script(child -> Mono.create(sink -> child.context.consume(own, sink::success, sink::error))))
                .toFuture();

        earlier.complete("earlier");
        probe.advance(Duration.ZERO);
        assertThat(heard).isEmpty();
        own.complete("own");
        probe.advance(Duration.ZERO);

        assertThat(answer).isCompletedWithValue("own");
        assertThat(heard).containsExactly("earlier");
    }

    @Test
    void exceptionOfAHandlerIsACrashEvenWhileAnAnswerIsOpen() {
        CompletableFuture<Object> answer = stage.mono(script(
                        child -> Mono.create(sink -> consume(child, Flux.range(1, 500), each -> child.crash()))))
                .toFuture();

        assertThat(probe.stopReason()).contains(StopReason.CRASHED);
        assertThat(answer).isCompletedExceptionally();
        assertThat(heard).containsExactly("cancelled");
    }

    interface Blocking {
        @Cancellable
        int count();
    }

    public static class Misplaced extends StageChild {
        @Override
        @Cancellable
        public Mono<Object> mono(String script) {
            return Mono.empty();
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void cancellableOnTheClassIsReported(CapturedOutput output) {
        ChildProbe.of(Misplaced.class).start().as(Stage.class).count();

        assertThat(output).contains("@Cancellable has no effect on", "Stage.mono");
    }

    interface Other {
        Flux<String> missing();
    }

    @Test
    void mistakesAreNamed() {
        assertThatThrownBy(() -> probe.as(Blocking.class))
                .hasMessageContaining("@Cancellable is for methods that return a future");
        assertThat(Viewer.of(probe.as(Other.class).missing()).failure).hasMessageContaining("has no method missing()");
        assertThatThrownBy(() -> consume(probe.child(), Flux.never(), heard::add))
                .hasMessageContaining("only from the child's own methods");
    }

    @SupervisedChild(value = "reentrant-stage", reentrant = true)
    public static class Reentrant extends StageChild {}

    @Test
    void reentrantChildThatStopsItselfCompletesItsAnswers() {
        ChildProbe<Reentrant> reentrant = ChildProbe.of(Reentrant.class).start();
        CompletableFuture<Object> result = new CompletableFuture<>();
        CompletableFuture<Object> answer = reentrant
                .as(Stage.class)
                .mono(script(child -> Mono.create(sink -> child.context.consume(result, sink::success, sink::error))))
                .toFuture();

        reentrant.as(Stage.class).run(script(child -> {
            child.context.stop();
            return result.complete("late");
        }));

        assertThat(answer).isCompletedWithValue("late");
        assertThat(reentrant.stopReason()).contains(StopReason.NORMAL);
    }

    @Test
    void readerThatStallsForAMinuteReleasesItsSource() {
        Viewer viewer = Viewer.of(
                stage.stream(script(child -> Flux.range(0, 5_000).doOnCancel(() -> heard.add("cancelled")))), 1);
        for (int i = 0; i < 5; i++) {
            probe.advance(Duration.ofSeconds(51));
            viewer.request(1);
        }
        assertThat(viewer.failure).isNull();

        probe.advance(Duration.ofSeconds(70));

        viewer.awaitEnd(StreamEndedException.Reason.TOO_SLOW);
        assertThat(heard).containsExactly("cancelled");
    }

    @Test
    void steadyReaderGetsAllElementsBeforeTheEnd() {
        Viewer viewer = Viewer.of(stage.stream(script(child -> child.counts.asFlux())), 1);
        stage.run(script(child -> Flux.range(0, 600).subscribe(each -> child.increment())));
        probe.terminate();

        for (int i = 0; i < 30; i++) {
            probe.advance(Duration.ofSeconds(1));
            viewer.request(20);
        }

        viewer.awaitEnd(StreamEndedException.Reason.TERMINATED);
        assertThat(viewer.seen).hasSize(600);
    }

    @Test
    void savedElementDoesNotWaitForTheAnswerToALaterMessage() {
        Stage durable = ChildProbe.of(StageChild.Saved.class).start().as(Stage.class);
        Viewer viewer = Viewer.of(durable.stream(script(child -> child.counts.asFlux())));
        durable.run(script(StageChild::increment));

        durable.run(script(child -> {
            durable.mono(script(same -> Mono.never())).subscribe();
            return child.increment();
        }));

        assertThat(viewer.seen).containsExactly(1, 2);
    }

    @Test
    void moveKeepsWhatACancellationHasChanged() {
        Viewer.of(stage.stream(script(child -> Flux.never().doOnCancel(child::increment))));

        probe.move();

        assertThat(stage.count()).isEqualTo(1);
    }
}
