package io.github.distributedsupervisor.boot.streams;

import static io.github.distributedsupervisor.boot.streams.StageChild.script;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.test.ChildProbe;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Who holds up a shared source fails within a minute, and who holds up nobody may be as slow as it likes. */
class SharedSourcesTest {

    private static final int STEPS_IN_A_SECOND = 10;

    private final ChildProbe<StageChild> probe = ChildProbe.of(StageChild.class).start();
    private final Stage stage = probe.as(Stage.class);
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    /** Its tasks run outside the child. */
    private final Scheduler otherThread = Schedulers.fromExecutor(tasks::add);

    private final List<Runnable> eachStep = new ArrayList<>();
    private IntFunction<Object> element = number -> "element " + number;
    private int step;
    private int emitted;

    /** Sources that go at the pace of their slowest subscriber. */
    enum Shared {
        SUBMISSION_PUBLISHER,
        SINK,
        SINK_WITH_OPERATORS
    }

    private Flux<Object> source(Shared kind, int perSecond) {
        if (kind == Shared.SUBMISSION_PUBLISHER) {
            SubmissionPublisher<Object> publisher = new SubmissionPublisher<>(tasks::add, 256);
            feed(perSecond, () -> publisher.estimateMaximumLag() < 256 && publisher.submit(next()) >= 0);
            return JdkFlowAdapter.flowPublisherToFlux(publisher);
        }
        Sinks.Many<Object> sink = Sinks.many().multicast().onBackpressureBuffer();
        feed(perSecond, () -> sink.tryEmitNext(next()).isSuccess());
        return kind == Shared.SINK
                ? sink.asFlux()
                : sink.asFlux().publishOn(otherThread).map(each -> "copy of " + each);
    }

    private Object next() {
        return element.apply(emitted++);
    }

    private void feed(int perSecond, BooleanSupplier emit) {
        eachStep.add(() -> {
            for (int i = 0; i < perSecond / STEPS_IN_A_SECOND && emit.getAsBoolean(); i++) {
                runTasks();
            }
        });
    }

    private Flux<Object> ownSource() {
        return Flux.range(0, Integer.MAX_VALUE).map(element::apply).subscribeOn(otherThread);
    }

    private Viewer slowReader(Flux<?> source, int elements, int everySeconds) {
        Viewer viewer = Viewer.of(stage.stream(script(child -> source)), 1);
        eachStep.add(() -> {
            if (elements > 0 && step % (everySeconds * STEPS_IN_A_SECOND) == 0) {
                viewer.request(elements);
            }
        });
        return viewer;
    }

    private Viewer readerOfAnotherMethod(Flux<?> source) {
        return Viewer.of(stage.unconfirmed(script(child -> source)));
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
            probe.advance(Duration.ZERO);
        }
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds * STEPS_IN_A_SECOND; i++) {
            step++;
            eachStep.forEach(Runnable::run);
            runTasks();
            probe.advance(Duration.ofSeconds(1).dividedBy(STEPS_IN_A_SECOND));
        }
    }

    /** A reader learns of its end after the elements that its node has. */
    private Throwable endOf(Viewer viewer) {
        viewer.request(2 * 256 + 1);
        pass(1);
        return viewer.failure;
    }

    private void assertTooSlow(Viewer viewer) {
        assertThat(endOf(viewer)).hasMessageContaining("holds up");
        viewer.awaitEnd(Reason.TOO_SLOW);
    }

    private void assertFreedWithin(int seconds, Viewer fast, int perSecond, Viewer... slow) {
        pass(seconds);
        for (int i = 0; i < 5; i++) {
            int before = fast.seen.size();
            pass(1);
            assertThat(fast.seen.size() - before).as("elements in a second").isGreaterThanOrEqualTo(perSecond);
        }
        List.of(slow).forEach(this::assertTooSlow);
    }

    @ParameterizedTest
    @CsvSource({
        "SUBMISSION_PUBLISHER, 1, 1",
        "SINK, 1, 1",
        "SINK_WITH_OPERATORS, 1, 1",
        "SUBMISSION_PUBLISHER, 1, 45",
        "SINK, 300, 20",
        "SUBMISSION_PUBLISHER, 30, 1",
        "SINK, 200, 1"
    })
    void slowReaderHoldsUpOthersForLessThanAMinute(Shared kind, int elements, int everySeconds) {
        Flux<Object> shared = source(kind, 1_000);
        Viewer slow = slowReader(shared, elements, everySeconds);
        Viewer fast = readerOfAnotherMethod(shared);

        assertFreedWithin(60, fast, 1_000, slow);
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 50_000, 300_000})
    void elementsMayBeLarge(int size) {
        String large = "x".repeat(size);
        element = number -> large;
        Flux<Object> shared = source(Shared.SINK, 1_000);
        Viewer slow = slowReader(shared, 1, 1);
        Viewer fast = Viewer.of(stage.unconfirmed(script(child -> shared.map(each -> "small"))));

        assertFreedWithin(60, fast, 1_000, slow);
    }

    @Test
    void backlogOfASlowReaderDoesNotFloodTheOthers() {
        String large = "x".repeat(50_000);
        element = number -> large;
        Flux<Object> shared = source(Shared.SINK, 100);
        Viewer slow = slowReader(shared, 1, 1);
        Viewer fast = readerOfAnotherMethod(shared);
        pass(5);

        slow.cancel();
        probe.advance(Duration.ZERO);

        assertThat(fast.failure).isNull();
        assertThat(fast.seen.size()).isGreaterThan(256);
    }

    @ParameterizedTest
    @EnumSource
    void severalSlowReadersFailTogether(Shared kind) {
        Flux<Object> shared = source(kind, 1_000);
        Viewer[] slow = {slowReader(shared, 1, 1), slowReader(shared, 2, 1), slowReader(shared, 1, 3)};

        assertFreedWithin(60, readerOfAnotherMethod(shared), 1_000, slow);
    }

    @ParameterizedTest
    @EnumSource
    void slowReaderMayStayUntilAnotherComes(Shared kind) {
        Flux<Object> shared = source(kind, 1_000);
        Viewer slow = slowReader(shared, 1, 1);
        pass(120);
        assertThat(endOf(slow)).isNull();

        assertFreedWithin(60, readerOfAnotherMethod(shared), 1_000, slow);
    }

    @Test
    void sharedSourceThatComputesOnRequestIsNoException() {
        Flux<Object> shared =
                Flux.range(0, 20_000).map(element::apply).publish().autoConnect(2);
        Viewer fast = readerOfAnotherMethod(shared);
        Viewer slow = slowReader(shared, 1, 1);

        pass(60);

        assertThat(fast.seen.size()).isEqualTo(20_000);
        assertTooSlow(slow);
    }

    @ParameterizedTest
    @EnumSource
    void readerOfASlowSourceNeverWaitsForLong(Shared kind) {
        Flux<Object> shared = source(kind, 10);
        Viewer slow = slowReader(shared, 1, 1);
        Viewer fast = readerOfAnotherMethod(shared);
        readerOfAnotherMethod(Flux.never());

        for (int i = 0; i < 20; i++) {
            int before = fast.seen.size();
            pass(20);
            assertThat(fast.seen.size()).isGreaterThan(before);
        }

        assertTooSlow(slow);
    }

    @Test
    void readersOfTheirOwnSourcesOutlastOneThatHoldsUpOthers() {
        Flux<Object> shared = source(Shared.SUBMISSION_PUBLISHER, 1_000);
        List<Viewer> harmless = List.of(slowReader(Flux.range(0, 1_000_000), 1, 1), slowReader(ownSource(), 1, 1));
        Viewer slow = slowReader(shared, 1, 1);

        assertFreedWithin(60, readerOfAnotherMethod(shared), 1_000, slow);
        pass(30);

        assertThat(harmless).allSatisfy(each -> assertThat(endOf(each)).isNull());
    }

    @Test
    void readerWithABufferOfItsOwnHoldsUpNobody() {
        Flux<Object> shared = source(Shared.SINK, 100);
        Viewer slow = slowReader(shared.onBackpressureBuffer(100_000), 1, 1);
        Viewer fast = readerOfAnotherMethod(shared);

        pass(200);

        assertThat(fast.seen.size()).isEqualTo(20_000);
        assertThat(endOf(slow)).isNull();
    }

    @Test
    void streamsThatAreQuietOrIrregularDoNotEndASlowReader() {
        Viewer slow = slowReader(ownSource(), 1, 1);
        Viewer.of(stage.stream(script(child -> Flux.never())));
        SplittableRandom random = new SplittableRandom(1);
        for (int seconds = 1; seconds <= 12; seconds++) {
            int steps = seconds * STEPS_IN_A_SECOND;
            emitWhen(() -> step % steps == 0);
            emitWhen(() -> random.nextInt(steps) == 0);
        }

        pass(1_800);

        assertThat(List.copyOf(slow.seen))
                .isEqualTo(IntStream.rangeClosed(0, 1_800).mapToObj(element).toList());
        assertThat(endOf(slow)).isNull();
    }

    @Test
    void quietStreamMakesTheBufferOfASlowReaderGrowOnlyOnce() {
        AtomicInteger read = new AtomicInteger();
        slowReader(ownSource().doOnNext(each -> read.incrementAndGet()), 1, 1);
        readerOfAnotherMethod(Flux.never());

        pass(200);

        assertThat(read).hasValueBetween(256, 1_100);
    }

    private void emitWhen(BooleanSupplier due) {
        Sinks.Many<Object> sink = Sinks.many().unicast().onBackpressureBuffer();
        readerOfAnotherMethod(sink.asFlux());
        eachStep.add(() -> {
            if (due.getAsBoolean()) {
                sink.tryEmitNext(step);
            }
        });
    }

    @Test
    void readerThatTakesNothingFailsSoonerIfTheSameMethodWaits() {
        Flux<Object> shared = source(Shared.SUBMISSION_PUBLISHER, 1_000);
        Viewer stalled = slowReader(shared, 0, 1);

        assertFreedWithin(12, Viewer.of(stage.stream(script(child -> shared))), 1_000, stalled);
    }
}
