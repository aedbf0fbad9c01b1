package io.github.distributedsupervisor.boot.streams;

import static io.github.distributedsupervisor.boot.streams.StageChild.script;
import static io.github.distributedsupervisor.boot.streams.Theatre.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Streams while nodes and the database fail. */
@Tag("slow")
@ParameterizedClass
@ValueSource(booleans = {false, true})
class StreamFaultsTest {

    private static final String COUNTS = script(child -> child.counts.asFlux());
    private static final String ENDLESS = script(child -> Flux.generate(sink -> sink.next(child.increment())));

    private final Theatre theatre;

    StreamFaultsTest(boolean withDatabase) {
        theatre = new Theatre(withDatabase);
    }

    @AfterEach
    void stop() {
        theatre.close();
    }

    @Test
    void killedHostEndsIdleAndStalledStreamsAndTakesNothingBack() {
        Stage stage = theatre.start(1, ChildSpec.of(StageChild.Saved.class));
        Viewer idle = Viewer.of(stage.stream(script(child -> Flux.never())));
        Viewer stalled = Viewer.of(stage.stream(ENDLESS), 1);
        AtomicInteger last = new AtomicInteger();
        Viewer busy = Viewer.of(stage.stream(ENDLESS)
                .cast(Integer.class)
                .doOnNext(last::set)
                .ignoreElements()
                .flux());
        soon().until(() -> last.get() > 5_000);

        theatre.cluster.kill(0);

        Stream.of(idle, stalled, busy).forEach(viewer -> viewer.awaitEnd(Reason.UNREACHABLE, Reason.NOT_SAVED));
        assertThat(stage.count()).isGreaterThanOrEqualTo(last.get());
        theatre.awaitNothingLeft();
    }

    @Test
    void killedSubscriberCancelsItsStreamsAndCalls() {
        Stage stage = theatre.start(1);
        AtomicInteger open = new AtomicInteger();
        Mono<Object> endless =
                Mono.never().doOnSubscribe(each -> open.incrementAndGet()).doOnCancel(open::decrementAndGet);
        Viewer.of(stage.stream(script(child -> endless.flux())));
        Viewer.of(stage.cancellableMono(script(child -> endless)).flux());
        soon().until(() -> open.get() == 2);

        theatre.cluster.kill(1);

        soon().until(() -> open.get() == 0);
        assertThat(theatre.from(0).count()).isZero();
        theatre.awaitNothingLeft();
    }

    @Test
    void isolatedHostEndsItsStreamsOnBothSides() {
        Viewer local = Viewer.of(theatre.start(0).stream(COUNTS));
        Viewer remote = Viewer.of(theatre.from(1).stream(COUNTS));
        theatre.from(1).run(script(StageChild::increment));
        remote.awaitElements(1);

        theatre.cluster.database().makeUnavailableFor(0);
        theatre.cluster.partition(0);

        local.awaitEnd(Reason.LEASE_LOST);
        remote.awaitEnd(Reason.UNREACHABLE);
        theatre.awaitNothingLeft();
    }

    @Test
    void elementsOfADurableChildWaitForTheDatabase() {
        Stage stage = theatre.start(1, ChildSpec.of(StageChild.Saved.class));
        Viewer confirmed = Viewer.of(stage.stream(COUNTS));
        Viewer unconfirmed = Viewer.of(stage.unconfirmed(COUNTS));
        stage.count();

        theatre.cluster.database().makeUnavailable();
        stage.runLater(script(StageChild::increment));

        unconfirmed.awaitElements(1);
        await().during(Duration.ofSeconds(1)).until(confirmed.seen::isEmpty);
        theatre.cluster.database().makeAvailable();
        soon().until(() -> confirmed.seen.contains(1) || StreamEndedException.isTemporary(confirmed.failure));
    }

    @Test
    void quietAndStalledStreamsOutlastTheLimitOfSilence() {
        Stage stage = theatre.start(1);
        Viewer stalled = Viewer.of(stage.stream(script(child -> Flux.range(0, 5_000))), 1);
        Viewer quiet = Viewer.of(stage.stream(COUNTS));

        await().during(Duration.ofSeconds(24)).until(() -> stalled.failure == null && quiet.failure == null);

        stage.run(script(StageChild::increment));
        quiet.awaitElements(1);
        theatre.move();
        stalled.awaitEnd(Reason.MOVED);
    }

    @Test
    void nodeThatShutsDownEndsItsSubscriptions() {
        Stage stage = theatre.start(1);
        Viewer viewer = Viewer.of(stage.stream(COUNTS));

        theatre.cluster.supervisor(1).beginShutdown();
        assertThat(viewer.awaitEnd(Reason.CLOSED).canResubscribe()).isFalse();
        theatre.cluster.stop(1);

        Viewer.of(stage.stream(COUNTS)).awaitEnd(Reason.CLOSED);
        theatre.awaitNothingLeft();
    }

    @Test
    void subscriptionWakesASleepingChild() {
        Stage stage = theatre.start(1, ChildSpec.of(StageChild.Saved.class).passivateAfter(Duration.ofMillis(200)));
        stage.run(script(StageChild::increment));
        await().until(() ->
                theatre.cluster.supervisor().whereis(theatre.name).orElseThrow().status() == ChildStatus.PASSIVE);

        assertThat(stage.stream(ENDLESS).blockFirst()).isEqualTo(2);
    }

    @Test
    void streamsEndWhenTheirOwnMemberHasStopped() {
        Stage stage = theatre.start(0);
        List<Viewer> viewers = List.of(Viewer.of(stage.stream(COUNTS)), Viewer.of(stage.stream(ENDLESS), 1));
        stage.count();

        theatre.cluster.node(0).hazelcast().getLifecycleService().terminate();

        viewers.forEach(viewer -> assertThat(viewer.awaitFailure()).isInstanceOf(StreamEndedException.class));
    }
}
