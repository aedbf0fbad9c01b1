package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import java.util.HashMap;
import java.util.Map;

/** The number by which both nodes know a stream or a cancellable call. It travels in a header of the call. */
final class CallIds {

    static final long NONE = 0;
    /** The call was cancelled before it left. It is still sent, because the mailbox expects each number of a channel. */
    static final long CANCELLED = -1;
    /** Named like a part of the caller's context, so that observers do not get it . */
    private static final String HEADER = "context:#call";

    private CallIds() {}

    static Map<String, String> header(long id) {
        return Map.of(HEADER, Long.toString(id));
    }

    static long of(Envelope envelope) {
        String text = envelope.headers().isEmpty() ? null : envelope.headers().get(HEADER);
        return text == null ? NONE : Long.parseLong(text);
    }

    static Envelope cancelled(Envelope e) {
        Map<String, String> headers = new HashMap<>(e.headers());
        headers.putAll(header(CANCELLED));
        return new Envelope(
                e.name(),
                e.kind(),
                e.payload(),
                e.remainingMillis(),
                e.callers(),
                e.sender(),
                e.session(),
                e.sequence(),
                headers);
    }
}
