package io.github.distributedsupervisor.boot.internal.web;

import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.springframework.http.MediaType;

/** What the failure of a stream means for a response with server-sent events, and how it is logged. */
public final class StreamEnds {

    private static final Logger LOGGER = LogText.logger(StreamEnds.class);
    /** These are part of a child's life, which has its own log. */
    private static final Set<Reason> ROUTINE =
            Set.of(Reason.MOVED, Reason.CRASHED, Reason.STOPPED, Reason.TERMINATED, Reason.CLOSED);
    /** For each kind of failure, the minute in which it was last reported. */
    private static final ConcurrentMap<Object, Long> REPORTED = new ConcurrentHashMap<>();

    private StreamEnds() {}

    /** Whether a new request may succeed, on this node or another. A stream may also be built on calls. */
    public static boolean isTemporary(Throwable failure) {
        if (failure instanceof StreamEndedException ended) {
            return ended.reason() != Reason.TERMINATED;
        }
        if (failure instanceof ChildInvocationException ofSource) {
            Throwable cause = ofSource.getCause();
            return !ofSource.crashed() && cause != null && isTemporary(cause);
        }
        return CallProblem.wasNotDelivered(failure)
                || failure instanceof RetryLaterException
                || failure instanceof ChildCallTimeoutException
                || failure instanceof OutcomeUnknownException
                || failure instanceof TimeoutException;
    }

    /** A temporary failure meets all browsers at once, and again each second. So it gets one line a minute. */
    public static void log(Throwable failure) {
        Reason reason = failure instanceof StreamEndedException ended ? ended.reason() : null;
        if (reason == null && !isTemporary(failure)) {
            Throwable trace = new Throwable(CallProblem.oneLine(failure));
            trace.setStackTrace(failure.getStackTrace());
            LOGGER.warn("A stream of server-sent events has failed", trace);
            return;
        }
        boolean news = reason == null ? isNews(failure.getClass()) : !ROUTINE.contains(reason) && isNews(reason);
        LOGGER.atLevel(news ? Level.INFO : Level.DEBUG)
                .log("A response with server-sent events ends: {}", CallProblem.oneLine(failure));
    }

    private static boolean isNews(Object kind) {
        Long minute = TimeUnit.NANOSECONDS.toMinutes(System.nanoTime());
        return !minute.equals(REPORTED.put(kind, minute));
    }

    /**
     * Logs the end of a response that has begun, if it can end as if it were complete. Only server-sent events can:
     * with any other type, the client would take a part for the whole, so the server must break the connection.
     */
    static boolean endsQuietly(Throwable failure, @Nullable String contentType) {
        boolean quiet = failure instanceof StreamEndedException
                && contentType != null
                && contentType.startsWith(MediaType.TEXT_EVENT_STREAM_VALUE);
        if (quiet) {
            log(failure);
        }
        return quiet;
    }
}
