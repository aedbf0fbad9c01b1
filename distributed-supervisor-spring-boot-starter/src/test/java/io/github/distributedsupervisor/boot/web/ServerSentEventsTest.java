package io.github.distributedsupervisor.boot.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.exception.SupervisorClosedException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.security.access.AccessDeniedException;
import reactor.core.Disposable;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;

/** The events for each way in which a stream can go on or end. */
class ServerSentEventsTest {

    private static Flux<String> events(Publisher<?> stream) {
        return ServerSentEvents.of(stream).map(ServerSentEventsTest::textOf);
    }

    private static String textOf(ServerSentEvent<Object> event) {
        return event.comment() != null
                ? ":" + event.comment()
                : (event.event() == null ? "" : event.event() + " ") + event.data();
    }

    private static StreamEndedException ended(Reason reason) {
        return new StreamEndedException(reason, "as told", null);
    }

    static Stream<Throwable> temporary() {
        return Stream.concat(
                Stream.of(Reason.values())
                        .filter(reason -> reason != Reason.TERMINATED)
                        .map(ServerSentEventsTest::ended),
                Stream.of(
                        new NodeUnavailableException("standby"),
                        new ChildUnavailableException("moving"),
                        new ChildCallTimeoutException("late"),
                        new RetryLaterException("the provider is down"),
                        new SupervisorClosedException("closed"),
                        new TimeoutException("of an operator"),
                        Exceptions.retryExhausted("given up", ended(Reason.MOVED)),
                        Exceptions.multiple(ended(Reason.MOVED), ended(Reason.MOVED))));
    }

    @ParameterizedTest
    @MethodSource
    void temporary(Throwable failure) {
        assertThat(events(Flux.error(failure)).toIterable()).containsExactly(":open", ":reconnect");
        assertThat(events(Flux.just(1).concatWith(Flux.error(failure))).toIterable())
                .containsExactly(":open", "1", ":reconnect");
    }

    static Stream<Throwable> permanent() {
        return Stream.of(
                new ChildNotFoundException("nobody"),
                new AccessDeniedException("not you"),
                new ChildInvocationException("room", "Bug", "the method has thrown", "", true),
                ended(Reason.TERMINATED));
    }

    @ParameterizedTest
    @MethodSource
    void permanent(Throwable failure) {
        assertThatThrownBy(events(Flux.error(failure))::blockFirst).isSameAs(failure);
        assertThat(events(Flux.just(1).concatWith(Flux.error(failure))).toIterable())
                .containsExactly(
                        ":open", "1", failure instanceof StreamEndedException ? "end terminated" : "end failed");
    }

    @Test
    void quietStreamBeginsWithAComment() {
        assertThat(events(Flux.never()).blockFirst()).isEqualTo(":open");
        assertThat(events(Flux.empty()).toIterable()).containsExactly(":open", "end completed");
    }

    @Test
    void slowResponseHoldsBackTheStreamAndTheHeartbeat() {
        AtomicInteger made = new AtomicInteger();
        List<Object> seen = new CopyOnWriteArrayList<>();
        Flux<Integer> endless = Flux.generate(sink -> sink.next(made.incrementAndGet()));

        Disposable response = ServerSentEvents.of(endless, Duration.ofMillis(1))
                .concatMap(event -> seen.add(event) && seen.size() < 10 ? Mono.empty() : Mono.never(), 0)
                .subscribe(null, seen::add);

        await().during(Duration.ofMillis(700)).until(() -> seen.size() == 10);
        assertThat(made).hasValueLessThan(13);
        response.dispose();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void mergedStreamsThatFailTogetherLogNoError(CapturedOutput output) {
        List<Subscriber<?>> subscribers = new CopyOnWriteArrayList<>();
        Publisher<Object> stream = subscriber -> {
            subscriber.onSubscribe(Operators.emptySubscription());
            subscribers.add(subscriber);
        };
        var all = events(Flux.merge(stream, stream)).collectList().toFuture();

        subscribers.forEach(each -> each.onError(ended(Reason.MOVED)));

        assertThat(all.join()).containsExactly(":open", ":reconnect");
        assertThat(output).doesNotContain("onErrorDropped");
    }

    @Test
    void heartbeatMustBePositive() {
        assertThatIllegalArgumentException().isThrownBy(() -> ServerSentEvents.of(Flux.never(), Duration.ZERO));
    }
}
