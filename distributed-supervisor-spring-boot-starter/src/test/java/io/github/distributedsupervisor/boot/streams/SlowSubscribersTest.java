package io.github.distributedsupervisor.boot.streams;

import static io.github.distributedsupervisor.boot.streams.StageChild.script;
import static io.github.distributedsupervisor.boot.streams.Theatre.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SubmissionPublisher;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** A slow subscriber holds up neither the others nor the child. */
@Tag("slow")
class SlowSubscribersTest {

    private final Theatre theatre = new Theatre();

    @AfterEach
    void stop() {
        theatre.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"best effort", "all or nothing", "buffer", "replay"})
    void slowReaderOfASinkFailsAlone(String kind) {
        Sinks.Many<Object> sink = switch (kind) {
            case "best effort" -> Sinks.many().multicast().directBestEffort();
            case "all or nothing" -> Sinks.many().multicast().directAllOrNothing();
            case "buffer" -> Sinks.many().multicast().onBackpressureBuffer();
            default -> Sinks.many().replay().limit(10);
        };
        Stage stage = theatre.start(1);
        Flux<Object> shared = stage.stream(script(child -> sink.asFlux()));
        Viewer slow = Viewer.of(shared, 1);
        Viewer fast = Viewer.of(shared);

        for (int sent = 5_000; sent <= 20_000; sent += 5_000) {
            stage.run(script(child -> Flux.range(0, 5_000).subscribe(each -> sink.tryEmitNext(child.increment()))));
            fast.awaitElements(sent);
        }

        slow.awaitEnd(Reason.TOO_SLOW);
        assertThat(List.copyOf(fast.seen))
                .isEqualTo(Flux.range(1, 20_000).collectList().block());
        assertThat(fast.failure).isNull();
    }

    @Test
    void slowReaderOfAPublisherOnAnotherThreadFailsAlone() {
        Stage stage = theatre.start(1);
        try (SubmissionPublisher<Integer> publisher = new SubmissionPublisher<>()) {
            Flux<Object> shared = stage.stream(script(child -> JdkFlowAdapter.flowPublisherToFlux(publisher)));
            Viewer slow = Viewer.of(shared, 1);
            Viewer fast = Viewer.of(shared);
            Viewer paused = Viewer.of(stage.stream(script(child -> Flux.range(0, 2_000))), 1);
            stage.count();

            new Thread(() -> IntStream.range(0, 3_000).forEach(publisher::submit)).start();

            fast.awaitElements(3_000);
            slow.awaitEnd(Reason.TOO_SLOW);
            paused.requestUnbounded();
            paused.awaitElements(2_000);
        }
    }

    @Test
    void readersThatTakeOneElementASecondHoldUpNoOtherChildForAMinute() throws InterruptedException {
        SubmissionPublisher<String> publisher = new SubmissionPublisher<>();
        String shared = script(child -> JdkFlowAdapter.flowPublisherToFlux(publisher));
        String own = script(child -> Flux.range(0, 100_000).subscribeOn(Schedulers.boundedElastic()));
        Viewer local = Viewer.of(theatre.start(0).stream(shared), 1);
        Viewer remote = Viewer.of(theatre.start(1).stream(shared), 1);
        Viewer harmless = Viewer.of(theatre.start(1).stream(own), 1);
        Viewer fast = Viewer.of(theatre.start(1).stream(shared));
        soon().until(() -> publisher.getNumberOfSubscribers() == 3);
        Disposable pace = Flux.interval(Duration.ofSeconds(1))
                .subscribe(second -> List.of(local, remote, harmless).forEach(each -> each.request(1)));
        Thread feeder = new Thread(() -> IntStream.range(0, 10_000).forEach(i -> publisher.submit("line " + i)));
        try {
            feeder.start();

            fast.awaitElements(10_000);
            List.of(local, remote, harmless).forEach(Viewer::requestUnbounded);
            local.awaitEnd(Reason.TOO_SLOW);
            remote.awaitEnd(Reason.TOO_SLOW);
            harmless.awaitElements(100_000);
        } finally {
            pace.dispose();
            List.of(local, remote).forEach(Viewer::cancel);
            feeder.join();
        }
    }

    @Test
    void childThatWaitsForItsPublisherIsNeverStuck() {
        Stage stage = theatre.start(1);
        // with the common pool, submit may deliver the elements itself instead of waiting
        SubmissionPublisher<Integer> publisher =
                new SubmissionPublisher<>(task -> new Thread(task).start(), Flow.defaultBufferSize());
        Flux<Object> shared = stage.stream(script(child -> JdkFlowAdapter.flowPublisherToFlux(publisher)));
        String burst = script(child -> Flux.range(0, 5_000).subscribe(publisher::submit));
        Viewer viewer = Viewer.of(shared, 5_000);

        stage.run(burst);
        viewer.awaitElements(5_000);
        stage.run(burst);

        viewer.awaitEnd(Reason.TOO_SLOW);
    }

    @Test
    void subscribersThatBlockHoldUpNoOther() {
        Flux<Object> numbers = theatre.start(1).stream(script(child -> Flux.range(0, 1_000)));
        Semaphore gate = new Semaphore(0);
        for (int i = 0; i < 20; i++) {
            numbers.next().subscribe(first -> gate.acquireUninterruptibly());
        }

        soon().until(() -> gate.getQueueLength() == 20);
        Viewer.of(numbers).awaitElements(1_000);
        gate.release(20);
    }

    @Test
    void endlessSourceThatAMethodSetsOffGivesTheThreadBack() {
        Stage stage = theatre.start(0);
        Flux<Object> endless = Flux.generate(sink -> sink.next(1));
        Viewer pushed =
                Viewer.of(stage.stream(script(child -> child.counts.asFlux().concatMap(each -> endless))));
        Viewer paced = Viewer.of(
                stage.stream(script(child ->
                        child.counts.asFlux().publishOn(Schedulers.parallel()).concatMap(each -> endless))),
                20_000);

        stage.run(script(StageChild::increment));

        assertThat(pushed.awaitFailure()).hasMessageMatching(".*(publishOn|behind the child).*");
        paced.awaitElements(20_000);
    }
}
