package io.github.distributedsupervisor.boot.internal.web;

import io.github.distributedsupervisor.spi.ExceptionForm;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.util.MimeType;
import org.springframework.web.client.RestClientResponseException;

/** Carries the response in an exception of {@code RestClient}, so that a subclass such as {@code NotFound} arrives. */
final class ResponseForm implements ExceptionForm<RestClientResponseException> {

    @Override
    public Class<RestClientResponseException> type() {
        return RestClientResponseException.class;
    }

    @Override
    public Object describe(RestClientResponseException exception, Predicate<Object> sendable) {
        Map<String, List<String>> headers =
                StatusForm.plain(Objects.requireNonNullElse(exception.getResponseHeaders(), HttpHeaders.EMPTY));
        return new Object[] {
            exception.getStatusCode().value(),
            exception.getStatusText(),
            headers,
            exception.getResponseBodyAsByteArray()
        };
    }

    @Override
    @SuppressWarnings("unchecked") // as describe has made them
    public RestClientResponseException recreate(@Nullable String message, @Nullable Object description) {
        Object[] parts = (Object[]) Objects.requireNonNull(description);
        HttpHeaders headers = new HttpHeaders();
        ((Map<String, List<String>>) parts[2]).forEach(headers::addAll);
        MimeType content = headers.getContentType();
        return new RestClientResponseException(
                Objects.toString(message, ""),
                (Integer) parts[0],
                (String) parts[1],
                headers,
                (byte[]) parts[3],
                content == null ? null : content.getCharset());
    }
}
