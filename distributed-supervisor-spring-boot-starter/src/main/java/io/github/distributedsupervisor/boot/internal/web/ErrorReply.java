package io.github.distributedsupervisor.boot.internal.web;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.util.MimeType;

/** The response in the exception of an HTTP client. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record ErrorReply(HttpStatusCode getStatusCode, String getStatusText, HttpHeaders getHeaders, byte[] bytes)
        implements ClientHttpResponse {

    @SuppressWarnings("unchecked") // as description has made them
    static ErrorReply of(@Nullable Object description) {
        Object[] parts = (Object[]) Objects.requireNonNull(description);
        HttpHeaders headers = new HttpHeaders();
        ((Map<String, List<String>>) parts[2]).forEach(headers::addAll);
        return new ErrorReply(
                HttpStatusCode.valueOf((Integer) parts[0]), (String) parts[1], headers, (byte[]) parts[3]);
    }

    /** A value that can be sent to another node. Receipts store it. */
    Object description() {
        return new Object[] {getStatusCode.value(), getStatusText, StatusForm.plain(getHeaders), bytes};
    }

    @Nullable
    Charset charset() {
        MimeType content = getHeaders.getContentType();
        return content == null ? null : content.getCharset();
    }

    @Override
    public InputStream getBody() {
        return new ByteArrayInputStream(bytes);
    }

    @Override
    public void close() {}
}
