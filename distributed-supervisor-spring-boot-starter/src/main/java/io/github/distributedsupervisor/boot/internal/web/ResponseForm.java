package io.github.distributedsupervisor.boot.internal.web;

import io.github.distributedsupervisor.spi.ExceptionForm;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.http.HttpHeaders;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientResponseException;

/** Carries the response in an exception of {@code RestClient}, so that a subclass such as {@code NotFound} arrives. */
public final class ResponseForm implements ExceptionForm<RestClientResponseException> {

    private static final String RESPONSE = ErrorReply.class.getName();

    private static final ClientHttpRequestFactory NO_REQUESTS = (uri, method) -> {
        throw new IllegalStateException("this client only converts responses");
    };

    private final SingletonSupplier<RestClient> reader;

    /** The copy converts its body like a client from this builder, because the child's converters cannot be sent. */
    public ResponseForm(Supplier<RestClient.Builder> builder) {
        this.reader = SingletonSupplier.of(() -> readerLike(builder.get()));
    }

    /** Spring applies converters only to a client's own responses. This client gets each as an attribute, and sends nothing. */
    private static RestClient readerLike(RestClient.Builder builder) {
        List<HttpMessageConverter<?>> converters = convertersOf(builder);
        return RestClient.builder()
                .requestFactory(NO_REQUESTS)
                .configureMessageConverters(all -> converters.forEach(all::addCustomConverter))
                .requestInterceptor((request, body, next) -> (ClientHttpResponse)
                        Objects.requireNonNull(request.getAttributes().get(RESPONSE)))
                .build();
    }

    /** A builder shows its converters only while it builds a client. One that was not configured has none until then. */
    private static List<HttpMessageConverter<?>> convertersOf(RestClient.Builder builder) {
        List<HttpMessageConverter<?>> found = new ArrayList<>();
        builder.clone()
                .requestFactory(NO_REQUESTS)
                .configureMessageConverters(all -> {
                    all.build().forEach(found::add);
                    if (found.isEmpty()) {
                        all.registerDefaults().build().forEach(found::add);
                    }
                })
                .build();
        return found;
    }

    @Override
    public Class<RestClientResponseException> type() {
        return RestClientResponseException.class;
    }

    @Override
    public Object describe(RestClientResponseException exception, Predicate<Object> sendable) {
        return new ErrorReply(
                        exception.getStatusCode(),
                        exception.getStatusText(),
                        Objects.requireNonNullElse(exception.getResponseHeaders(), HttpHeaders.EMPTY),
                        exception.getResponseBodyAsByteArray())
                .description();
    }

    @Override
    public RestClientResponseException recreate(@Nullable String message, @Nullable Object description) {
        ErrorReply reply = ErrorReply.of(description);
        RestClientResponseException copy = new RestClientResponseException(
                Objects.toString(message, ""),
                reply.getStatusCode(),
                reply.getStatusText(),
                reply.getHeaders(),
                reply.bytes(),
                reply.charset());
        copy.setBodyConvertFunction(type -> bodyOf(reply, type));
        return copy;
    }

    private @Nullable Object bodyOf(ErrorReply reply, ResolvableType type) {
        return reader.obtain()
                .get()
                .uri(URI.create("about:blank"))
                .attribute(RESPONSE, reply)
                .exchangeForRequiredValue((request, response) ->
                        Optional.ofNullable(response.bodyTo(ParameterizedTypeReference.forType(type.getType()))))
                .orElse(null);
    }
}
