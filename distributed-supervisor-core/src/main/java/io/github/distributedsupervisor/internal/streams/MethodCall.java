package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** One method call with its arguments, which can be sent any number of times. */
public interface MethodCall {

    String child();

    /** See {@link Streams#publisher}. */
    Flow.Publisher<Object> publisher();

    /** See {@link Streams#cancellable}. */
    CompletableFuture<@Nullable Object> sendCancellable();

    /**
     * Sends the call through the channel of its child.
     *
     * @param headers are added to the message
     * @param end the call is observed until this completes; null to observe it until its answer
     */
    CompletableFuture<@Nullable Object> send(
            Envelope.Kind kind, Map<String, String> headers, @Nullable CompletableFuture<?> end);

    /** The exception that the caller gets for a reply that is no answer. */
    Exception failureOf(Reply reply);
}
