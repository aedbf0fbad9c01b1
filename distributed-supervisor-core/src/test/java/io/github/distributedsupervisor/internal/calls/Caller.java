package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Lets the simulation call a child through its channel, as a thread of the application does. */
public record Caller(Channels channels, UUID sender, long thread) {

    /** Sends a call, which is a plain one if it has no {@link OnceMethod}. */
    public void call(
            String name,
            Payload call,
            @Nullable OnceMethod once,
            long timeoutMillis,
            BiConsumer<@Nullable Reply, @Nullable RuntimeException> result) {
        Envelope.Kind kind = once == null ? Envelope.Kind.INVOKE : Envelope.Kind.INVOKE_ONCE;
        long deadline = channels.time.nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        Pending pending = new Pending(kind, call, List.of(), deadline, Map.of(), result);
        pending.origin = thread;
        pending.repeatable = once == null ? null : new RepeatableCall(once, sender, Map.of());
        try {
            channels.whereabouts.requireAccess(name);
        } catch (NodeUnavailableException e) {
            result.accept(null, e);
            return;
        }
        channels.send(name, pending);
    }
}
