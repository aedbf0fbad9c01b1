package io.github.distributedsupervisor.boot.streams;

import static io.github.distributedsupervisor.boot.streams.StageChild.script;
import static io.github.distributedsupervisor.boot.streams.Theatre.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.operations.OpenStreams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Streams and cancellations, each from the child's own node (0) and from another one (1). */
class StreamsTest {

    private static Theatre theatre;

    private final AtomicInteger cancelled = new AtomicInteger();

    @BeforeAll
    static void start() {
        theatre = new Theatre();
    }

    @AfterEach
    void nothingIsLeft() {
        theatre.cluster.supervisor(0).terminateChild(theatre.name);
        theatre.awaitNothingLeft();
    }

    @AfterAll
    static void stop() {
        theatre.close();
    }

    private String counts() {
        return script(child -> child.counts.asFlux().doOnCancel(cancelled::incrementAndGet));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void eachSubscriptionCallsTheMethodAndGetsAllElementsInOrder(int node) {
        Stage stage = theatre.start(node);
        Flux<Object> numbers = stage.stream(script(child -> Flux.range(child.increment(), 5_000)));
        assertThat(stage.count()).isZero();

        assertThat(numbers.collectList().block())
                .isEqualTo(Flux.range(1, 5_000).collectList().block());
        assertThat(numbers.limitRate(1).collectList().block())
                .isEqualTo(Flux.range(2, 5_000).collectList().block());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void elementsAreCopies(int node) {
        List<Integer> growing = new ArrayList<>();
        String lists = script(child -> Flux.range(1, 2).doOnNext(growing::add).map(number -> growing));

        assertThat(theatre.start(node).stream(lists).collectList().block()).containsExactly(List.of(1), List.of(1, 2));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void demandAndCancellationReachTheSource(int node) {
        Stage stage = theatre.start(node);
        Viewer viewer = Viewer.of(
                stage.stream(script(child ->
                        Flux.generate(sink -> sink.next(child.increment())).doOnCancel(cancelled::incrementAndGet))),
                5);

        viewer.awaitElements(5);
        soon().during(Duration.ofMillis(200)).until(() -> stage.count() <= 512);
        viewer.request(2_000);
        viewer.awaitElements(2_005);
        viewer.cancel();

        soon().until(() -> cancelled.get() == 1);
        assertThat(stage.count()).isLessThanOrEqualTo(2_005 + 3 * 256);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void largeElementsAreHardlyReadAhead(int node) {
        Stage stage = theatre.start(node);
        Viewer viewer = Viewer.of(
                stage.stream(script(child -> Flux.generate(sink -> sink.next(new byte[900_000 + child.increment()])))),
                1);

        viewer.awaitElements(1);
        soon().during(Duration.ofMillis(200)).until(() -> stage.count() <= 3);
        viewer.cancel();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void saturatedStreamHoldsUpNeitherCallsNorAMove(int node) {
        Stage stage = theatre.start(node);
        Viewer viewer = Viewer.of(stage.stream(script(child -> Flux.generate(sink -> sink.next(child.increment()))))
                .ignoreElements()
                .flux());
        soon().until(() -> stage.count() > 5_000);

        theatre.move();

        assertThat(viewer.awaitEnd(Reason.MOVED))
                .hasMessageContainingAll(theatre.name, "node-0", "Subscribe again")
                .matches(StreamEndedException::isTemporary);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void crashAndTerminationAreNoCompletion(int node) {
        Stage stage = theatre.start(node);
        Viewer first = Viewer.of(stage.stream(counts()));
        stage.run(script(StageChild::increment));
        stage.runLater(script(StageChild::crash));
        assertThat(first.awaitEnd(Reason.CRASHED).canResubscribe()).isTrue();
        assertThat(first.seen).containsExactly(1);

        Viewer second = Viewer.of(stage.stream(counts()));
        stage.count();
        theatre.cluster.supervisor(node).terminateChild(theatre.name);

        assertThat(second.awaitEnd(Reason.TERMINATED).canResubscribe()).isFalse();
        assertThat(cancelled).hasValue(2);
        assertThat(Viewer.of(stage.stream(counts())).awaitFailure()).isInstanceOf(ChildNotFoundException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void failureOfASourceFollowsItsElementsAndIsNoCrash(int node) {
        Stage stage = theatre.start(node);
        String failing =
                script(child -> Flux.just(child.increment()).concatWith(Flux.error(new NoSuchElementException("dry"))));
        Viewer viewer = Viewer.of(stage.stream(failing));

        assertThat(viewer.awaitFailure())
                .isInstanceOf(ChildInvocationException.class)
                .hasMessageContaining("dry");
        assertThat(viewer.seen).containsExactly(1);
        assertThat(Viewer.of(stage.declaring(failing)).awaitFailure()).isInstanceOf(NoSuchElementException.class);
        assertThat(stage.count()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void whatCannotBeSentFailsTheStream(int node) {
        Stage stage = theatre.start(node);
        Function<Object, Throwable> failureOf = element -> Viewer.of(stage.stream(script(
                        child -> Flux.never().startWith(List.of(element)).doOnCancel(cancelled::incrementAndGet))))
                .awaitFailure();

        assertThat(failureOf.apply(Thread.currentThread())).isInstanceOf(InvalidMessageException.class);
        assertThat(failureOf.apply(new byte[2_000_000])).isInstanceOf(MessageTooLargeException.class);
        assertThat(Viewer.of(stage.stream(script(child -> null))).awaitFailure())
                .hasMessageContaining("returned null");
        soon().until(() -> cancelled.get() == 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void durableChildEmitsNothingThatItsCrashTakesBack(int node) {
        Stage stage = theatre.start(node, ChildSpec.of(StageChild.Saved.class));
        Viewer confirmed = Viewer.of(stage.stream(counts()));
        Viewer unconfirmed = Viewer.of(stage.unconfirmed(counts()));
        stage.run(script(StageChild::increment));
        confirmed.awaitElements(1);

        stage.runLater(script(child -> child.increment() + child.crash()));

        confirmed.awaitEnd(Reason.CRASHED);
        unconfirmed.awaitEnd(Reason.CRASHED);
        assertThat(confirmed.seen).containsExactly(1);
        assertThat(unconfirmed.seen).containsExactly(1, 2);
        assertThat(stage.count()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void lastWordsOfADurableChildArrive(int node) {
        Stage stage = theatre.start(node, ChildSpec.of(StageChild.Saved.class));
        Viewer viewer = Viewer.of(stage.stream(counts()));

        stage.run(script(child -> {
            child.context.stop();
            return child.increment();
        }));

        viewer.awaitEnd(Reason.STOPPED);
        assertThat(viewer.seen).containsExactly(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void cancellableMethodEndsWithItsCaller(int node) {
        Stage stage = theatre.start(node);
        AtomicInteger begun = new AtomicInteger();
        Mono<Object> endless =
                Mono.never().doOnSubscribe(each -> begun.incrementAndGet()).doOnCancel(cancelled::incrementAndGet);
        stage.run(script(StageChild::increment));

        Disposable mono = stage.cancellableMono(script(child -> endless)).subscribe();
        stage.cancellableMono(script(child -> Mono.just(child.increment())))
                .subscribe()
                .dispose(); // it waits behind the first
        stage.stream(script(child -> Flux.just(child.increment()))).subscribe().dispose();
        Function<StageChild, CompletableFuture<Object>> asFuture = child -> endless.toFuture();
        CompletableFuture<Object> future = stage.cancellableFuture(script(asFuture));
        soon().until(() -> begun.get() == 1);
        mono.dispose();
        soon().until(() -> begun.get() == 2);
        future.cancel(true);

        assertThat(stage.count()).isEqualTo(1);
        assertThat(cancelled).hasValue(2);
        assertThat(stage.cancellableMono(script(child -> Mono.just("done"))).block())
                .isEqualTo("done");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void timeoutFreesTheChildOfACancellableMethod(int node) {
        Stage stage = theatre.start(node);
        stage.run(script(StageChild::increment));
        Stage impatient = theatre.cluster
                .supervisor(node)
                .ref(theatre.name)
                .timeout(Duration.ofMillis(200))
                .as(Stage.class);

        assertThatThrownBy(impatient.cancellableMono(script(child -> Mono.never()))::block)
                .isInstanceOf(SupervisorException.class);

        assertThat(stage.count()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void otherMethodsRunToTheirEnd(int node) {
        Stage stage = theatre.start(node);

        stage.mono(script(child -> Mono.delay(Duration.ofMillis(50)).map(late -> child.increment())))
                .subscribe()
                .dispose();

        assertThat(stage.count()).isEqualTo(1);
    }

    @Test
    void childConsumesAnEndlessStreamOfAnotherAndAnswersMeanwhile() {
        Flux<Object> endless = theatre.start(1).stream(
                script(child -> Flux.generate(sink -> sink.next(1)).doOnCancel(cancelled::incrementAndGet)));
        Stage stage = theatre.start(1, ChildSpec.of(StageChild.Saved.class));

        stage.run(script(child -> child.context.consume(
                JdkFlowAdapter.publisherToFlowPublisher(endless), each -> child.increment(), failure -> {}, () -> {})));
        soon().until(() -> stage.count() > 1_000);
        theatre.move();

        soon().until(() -> cancelled.get() == 1);
        assertThat(stage.count()).isGreaterThan(1_000);
    }

    @Test
    void everyNodeTellsItsNumbers() {
        Stage stage = theatre.start(1);
        Viewer.of(stage.stream(counts()));
        stage.count();

        assertThat(theatre.operations(1).streams().values())
                .containsExactlyInAnyOrder(new OpenStreams(1, 0, 0), new OpenStreams(0, 1, 0));
    }

    @Test
    void durableChildThatTerminatesItselfSaysGoodbye() {
        Stage stage = theatre.start(1, ChildSpec.of(StageChild.Saved.class));
        Viewer viewer = Viewer.of(stage.stream(counts()));

        stage.run(script(child -> {
            child.context.terminate();
            return child.increment();
        }));

        viewer.awaitEnd(Reason.TERMINATED);
        assertThat(viewer.seen).containsExactly(1);
    }
}
