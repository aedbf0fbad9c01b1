package io.github.distributedsupervisor.boot.internal.web;

import io.github.distributedsupervisor.spi.ExceptionForm;
import java.io.Serial;
import java.net.URI;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.web.reactive.function.client.WebClientRequestException;

/** Carries the exception for a request of {@code WebClient} that got no response. Its headers stay behind, because they hold credentials. */
public final class WebClientRequestForm implements ExceptionForm<WebClientRequestException> {

    @Override
    public Class<WebClientRequestException> type() {
        return WebClientRequestException.class;
    }

    @Override
    public Object describe(WebClientRequestException exception, Predicate<Object> sendable) {
        return new String[] {exception.getMethod().name(), exception.getUri().toString()};
    }

    @Override
    public WebClientRequestException recreate(@Nullable String message, @Nullable Object description) {
        String[] parts = (String[]) Objects.requireNonNull(description);
        return new WithLaterCause(message, HttpMethod.valueOf(parts[0]), URI.create(parts[1]));
    }

    /** Spring's constructor needs a cause, but a copy gets its own afterwards. */
    private static final class WithLaterCause extends WebClientRequestException {

        @Serial
        private static final long serialVersionUID = 1L;

        private @Nullable Throwable later;

        WithLaterCause(@Nullable String message, HttpMethod method, URI uri) {
            super(new Throwable(message), method, uri, HttpHeaders.EMPTY);
        }

        @Override
        public synchronized Throwable initCause(@Nullable Throwable cause) {
            later = cause;
            return this;
        }

        @Override
        public synchronized @Nullable Throwable getCause() {
            return later;
        }
    }
}
