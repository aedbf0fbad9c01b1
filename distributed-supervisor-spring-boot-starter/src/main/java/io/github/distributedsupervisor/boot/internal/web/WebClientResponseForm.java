package io.github.distributedsupervisor.boot.internal.web;

import io.github.distributedsupervisor.spi.ExceptionForm;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.codec.HttpMessageReader;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeStrategies;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientResponseException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Carries the response in an exception of {@code WebClient}, so that a subclass such as {@code NotFound} arrives. */
public final class WebClientResponseForm implements ExceptionForm<WebClientResponseException> {

    /** What {@code getMessage} appends if the status is no error. The copy appends it again. */
    private static final String HINT = "(?s), but response failed with cause: .*";

    private final SingletonSupplier<List<HttpMessageReader<?>>> readers;

    /** The copy decodes its body like a client from this builder, because the child's codecs cannot be sent. */
    public WebClientResponseForm(Supplier<WebClient.Builder> builder) {
        this.readers = SingletonSupplier.of(() -> readersOf(builder.get()));
    }

    /** A builder shows its codecs only while it builds a client. */
    private static List<HttpMessageReader<?>> readersOf(WebClient.Builder builder) {
        AtomicReference<@Nullable List<HttpMessageReader<?>>> found = new AtomicReference<>();
        builder.clone()
                .clientConnector((method, uri, request) -> Mono.never())
                .codecs(codecs -> found.set(codecs.getReaders()))
                .build();
        return Objects.requireNonNullElseGet(
                found.get(), () -> ExchangeStrategies.withDefaults().messageReaders());
    }

    @Override
    public Class<WebClientResponseException> type() {
        return WebClientResponseException.class;
    }

    @Override
    public Object describe(WebClientResponseException exception, Predicate<Object> sendable) {
        return new ErrorReply(
                        exception.getStatusCode(),
                        exception.getStatusText(),
                        exception.getHeaders(),
                        exception.getResponseBodyAsByteArray())
                .description();
    }

    @Override
    public WebClientResponseException recreate(@Nullable String message, @Nullable Object description) {
        ErrorReply reply = ErrorReply.of(description);
        WebClientResponseException copy = new WebClientResponseException(
                Objects.toString(message, "").replaceFirst(HINT, ""),
                reply.getStatusCode(),
                reply.getStatusText(),
                reply.getHeaders(),
                reply.bytes(),
                reply.charset(),
                /* request= */ null);
        copy.setBodyDecodeFunction(type -> bodyOf(reply, type));
        return copy;
    }

    /** The body is in memory, so the future is complete at once. {@code block()} would fail on a thread of Reactor. */
    private @Nullable Object bodyOf(ErrorReply reply, ResolvableType type) {
        WebClientResponseException original = ClientResponse.create(reply.getStatusCode(), readers.obtain())
                .headers(headers -> headers.addAll(reply.getHeaders()))
                .body(Flux.just(DefaultDataBufferFactory.sharedInstance.wrap(reply.bytes())))
                .build()
                .createException()
                .toFuture()
                .getNow(null);
        return Objects.requireNonNull(original).getResponseBodyAs(ParameterizedTypeReference.forType(type.getType()));
    }
}
