package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.spi.MessageObserver;
import io.github.distributedsupervisor.spi.MessageObserver.Handling;
import io.github.distributedsupervisor.spi.MessageObserver.Message;
import io.github.distributedsupervisor.spi.MessageObserver.Mode;
import io.github.distributedsupervisor.spi.MessageObserver.Sending;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Calls the user's {@link MessageObserver}. Its exceptions are logged and do not affect the message. */
public final class Observing {

    private static final Logger LOG = LogText.logger(Observing.class);

    private final String supervisor;
    private final MessageObserver observer;

    public Observing(String supervisor, MessageObserver observer) {
        this.supervisor = supervisor;
        this.observer = observer;
    }

    /** Tells the observer that a message is being sent. Returns null when the observer fails. */
    public @Nullable Sending sending(String child, Envelope.Kind kind, Payload payload) {
        return quietly(() -> {
            Message message =
                    new Message(supervisor, EntityName.readable(child), null, 0, mode(kind), payload.operation());
            Sending sending = observer.sending(message);
            return new QuietSending(sending, Map.copyOf(sending.headers()));
        });
    }

    /** For a durable message or a run, whose call begins with its signature. */
    public @Nullable Handling handling(
            String child, Map<String, String> headers, Object call, String type, long incarnation) {
        return handling(
                new Envelope(child, Envelope.Kind.INVOKE_CAST, Payload.NULL, 0, List.of(), "", 0, 0, headers),
                call,
                type,
                incarnation);
    }

    public @Nullable Handling handling(Envelope envelope, Object message, String type, long incarnation) {
        return quietly(() -> new QuietHandling(observer.handling(
                new Message(
                        supervisor,
                        EntityName.readable(envelope.name()),
                        type,
                        incarnation,
                        mode(envelope.kind()),
                        Payload.operationOf(message)),
                CallerContexts.without(envelope.headers()))));
    }

    private static Mode mode(Envelope.Kind kind) {
        return switch (kind) {
            case CALL, INVOKE, INVOKE_ONCE, SUBSCRIBE, STREAM_SIGNAL -> Mode.CALL;
            case CAST, INVOKE_CAST -> Mode.CAST;
            case SEND -> Mode.SEND;
        };
    }

    private static <T> @Nullable T quietly(Supplier<T> action) {
        try {
            return action.get();
        } catch (RuntimeException e) {
            LOG.warn("the message observer failed", e);
            return null;
        }
    }

    private static void quietly(Runnable action) {
        quietly(() -> {
            action.run();
            return true;
        });
    }

    private record QuietSending(Sending sending, Map<String, String> headers) implements Sending {
        @Override
        public void ended(@Nullable Throwable failure) {
            quietly(() -> sending.ended(failure));
        }
    }

    private record QuietHandling(Handling handling) implements Handling {
        @Override
        public void left() {
            quietly(handling::left);
        }

        @Override
        public void ended(@Nullable Throwable failure) {
            quietly(() -> handling.ended(failure));
        }
    }
}
