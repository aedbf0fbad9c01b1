package io.github.distributedsupervisor.boot.internal.web;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.spi.ExceptionForm;
import java.io.Serial;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.server.ResponseStatusException;

/** Carries the status, the headers and the problem details of Spring's web exceptions from a child to its caller. */
public record StatusForm<E extends ErrorResponseException>(Class<E> type) implements ExceptionForm<E> {

    public static void registerWith(DistributedSupervisorBuilder builder) {
        builder.exceptionForm(new StatusForm<>(ResponseStatusException.class))
                .exceptionForm(new StatusForm<>(ErrorResponseException.class));
    }

    @Override
    public Object describe(E exception, Predicate<Object> sendable) {
        ProblemDetail body = exception.getBody();
        Map<String, List<String>> headers = plain(exception.getHeaders());
        Map<String, @Nullable Object> properties = new LinkedHashMap<>();
        if (body.getProperties() != null) {
            properties.putAll(body.getProperties());
        }
        properties.values().removeIf(value -> value == null || !sendable.test(value));
        return new @Nullable Object[] {
            exception.getStatusCode().value(),
            body.getDetail(),
            body.getTitle(),
            Objects.toString(body.getType(), null),
            headers,
            properties
        };
    }

    @Override
    @SuppressWarnings("unchecked") // as describe has made them
    public E recreate(@Nullable String message, @Nullable Object description) {
        Object[] parts = (Object[]) Objects.requireNonNull(description);
        HttpHeaders headers = new HttpHeaders();
        ((Map<String, List<String>>) parts[4]).forEach(headers::addAll);
        HttpStatusCode status = HttpStatusCode.valueOf((Integer) parts[0]);
        ResponseStatusException copy = headers.isEmpty()
                ? new ResponseStatusException(status, (String) parts[1])
                : new WithHeaders(status, (String) parts[1], headers);
        copy.setTitle((String) parts[2]);
        if (parts[3] instanceof String uri) {
            copy.setType(URI.create(uri));
        }
        ((Map<String, Object>) parts[5]).forEach(copy.getBody()::setProperty);
        return type.cast(copy);
    }

    static Map<String, List<String>> plain(HttpHeaders headers) {
        Map<String, List<String>> plain = new LinkedHashMap<>();
        headers.forEach((name, values) -> plain.put(name, new ArrayList<>(values)));
        return plain;
    }

    /** Only a subclass can have headers. */
    private static final class WithHeaders extends ResponseStatusException {

        @Serial
        private static final long serialVersionUID = 1L;

        private final HttpHeaders headers;

        WithHeaders(HttpStatusCode status, @Nullable String reason, HttpHeaders headers) {
            super(status, reason);
            this.headers = headers;
        }

        @Override
        public HttpHeaders getHeaders() {
            return headers;
        }
    }
}
