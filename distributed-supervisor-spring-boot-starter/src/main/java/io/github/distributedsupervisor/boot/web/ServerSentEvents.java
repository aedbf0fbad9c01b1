package io.github.distributedsupervisor.boot.web;

import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.boot.TopicFlux;
import io.github.distributedsupervisor.boot.internal.web.StreamEnds;
import io.github.distributedsupervisor.exception.StreamEndedException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.reactivestreams.Publisher;
import org.springframework.http.codec.ServerSentEvent;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Signal;

/**
 * Sends the stream of a child to a browser's {@code EventSource}, which then outlasts moves, restarts and failovers.
 *
 * <pre>
 * &#64;GetMapping("/chats/{id}")
 * Flux&lt;ServerSentEvent&lt;Object&gt;&gt; lines(&#64;PathVariable String id) {
 *     return ServerSentEvents.of(supervisor.entity("chat", id, Chat.class).lines());
 * }
 * </pre>
 *
 * <ul>
 *   <li>The response begins with a comment, at the latest after half a second. Further comments keep proxies from
 *       closing it, and let the server notice a browser that is gone.
 *   <li>After a failure that a new request may get past, the response ends quietly, and the browser connects again
 *       after a second.
 *   <li>Any other failure is thrown if the response has not begun. The browser then gets an error status and gives up.
 *   <li>Otherwise a stream that is over sends a last event named {@code end}, whose data is {@code completed},
 *       {@code terminated} or {@code failed}. The page should then close its {@code EventSource}.
 * </ul>
 *
 * <p>With WebFlux on Tomcat, a closed browser occasionally makes Tomcat log an error about {@code asyncComplete()}. Any
 * {@code Flux} can cause that, and the stream is released all the same.
 *
 * <p>Through {@code entity}, a browser that connects again creates a terminated child anew; through
 * {@code existingEntity}, it gets 404. The cause of the event with the data {@code failed} is logged as a warning.
 *
 * <p>Without {@code ServerSentEvents}, a temporary failure before the first element gives 503. After it, and with
 * problem details, a response of the type {@code text/event-stream} ends quietly. With any other type, the server
 * breaks the connection and logs the exception, so that the client does not take a part for the whole.
 */
public final class ServerSentEvents {

    private static final Duration HEARTBEAT = Duration.ofSeconds(10);
    /** So long the status stays open, so that a refusal can still set it. */
    private static final Duration FIRST_COMMENT = Duration.ofMillis(500);

    private static final ServerSentEvent<Object> OPEN = ServerSentEvent.builder()
            .comment("open")
            .retry(Duration.ofSeconds(1))
            .build();
    private static final Signal<Object> BEAT = Signal.next(comment("alive"));
    /** Merged streams of one child fail together. Without this hook, Reactor logs the second failure as an error. */
    private static final String DROPPED_FAILURES = "reactor.onErrorDropped.local";

    private ServerSentEvents() {}

    /**
     * Turns a stream into events, with a comment every 10 seconds.
     *
     * @param stream each element is the data of one event. Map it to a {@link ServerSentEvent} to give it a name, or
     *     an id that the browser sends as {@code Last-Event-ID} when it connects again
     * @return what the method of a controller returns. It reads the stream only as fast as the response is written
     */
    public static Flux<ServerSentEvent<Object>> of(Publisher<?> stream) {
        return of(stream, HEARTBEAT);
    }

    /**
     * Turns the messages of a topic into events. When some may have been missed, the response ends, and the browser connects
     * again. To begin each response with the current state, pass {@link TopicFlux#of(Topic, Supplier)} instead.
     *
     * @param topic each message is the data of one event
     * @return what the method of a controller returns
     * @since 0.8.0
     */
    public static Flux<ServerSentEvent<Object>> of(Topic<?> topic) {
        return of(TopicFlux.of(topic));
    }

    /**
     * Turns a stream into events.
     *
     * @param stream as for {@link #of(Publisher)}
     * @param heartbeat the time between two comments. Spring MVC notices a closed browser within two of them
     * @return what the method of a controller returns
     */
    public static Flux<ServerSentEvent<Object>> of(Publisher<?> stream, Duration heartbeat) {
        Objects.requireNonNull(stream, "stream");
        if (heartbeat.isNegative() || heartbeat.isZero()) {
            throw new IllegalArgumentException("the heartbeat must be positive, but is " + heartbeat);
        }
        Flux<Signal<Object>> signals = Flux.<Object>from(stream)
                .contextWrite(context -> context.put(DROPPED_FAILURES, (Consumer<Throwable>) ServerSentEvents::log))
                .materialize();
        Flux<Signal<Object>> beats =
                Flux.interval(FIRST_COMMENT, heartbeat).onBackpressureDrop().map(count -> BEAT);
        return Flux.merge(1, signals, beats)
                .takeUntil(signal -> !signal.isOnNext())
                .index((index, signal) -> index == 0 ? first(signal) : Flux.just(eventOf(signal)))
                .concatMap(events -> events, 0);
    }

    private static Flux<ServerSentEvent<Object>> first(Signal<Object> signal) {
        Throwable failure = signal.getThrowable();
        if (failure != null && !StreamEnds.isTemporary(unwrapped(failure))) {
            return Flux.error(failure);
        }
        return BEAT.equals(signal) ? Flux.just(OPEN) : Flux.just(OPEN, eventOf(signal));
    }

    @SuppressWarnings("unchecked") // an event is only read
    private static ServerSentEvent<Object> eventOf(Signal<Object> signal) {
        Object element = signal.get();
        if (element != null) {
            return element instanceof ServerSentEvent<?> event
                    ? (ServerSentEvent<Object>) event
                    : ServerSentEvent.builder(element).build();
        }
        Throwable failure = signal.getThrowable();
        if (failure == null) {
            return end("completed");
        }
        log(failure);
        Throwable cause = unwrapped(failure);
        if (StreamEnds.isTemporary(cause)) {
            return comment("reconnect");
        }
        return end(cause instanceof StreamEndedException ? "terminated" : "failed");
    }

    private static void log(Throwable failure) {
        StreamEnds.log(unwrapped(failure));
    }

    /** What a retry has given up on, or the first of several failures. */
    private static Throwable unwrapped(Throwable failure) {
        Throwable cause = failure.getCause();
        return Exceptions.isRetryExhausted(failure) && cause != null
                ? cause
                : Exceptions.unwrapMultipleExcludingTracebacks(failure).get(0);
    }

    private static ServerSentEvent<Object> comment(String text) {
        return ServerSentEvent.builder().comment(text).build();
    }

    private static ServerSentEvent<Object> end(String how) {
        return ServerSentEvent.<Object>builder(how).event("end").build();
    }
}
