package io.github.distributedsupervisor.internal.turn.mailbox;

import io.github.distributedsupervisor.internal.bridge.ChildMailbox;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A message in a mailbox. Each gets exactly one reply.
 *
 * @param envelope the message
 * @param expiresAtNanos when the caller stops waiting for the answer
 * @param replyTo receives the reply, on any thread; must not block
 * @param task runs instead of a method of the child; null for a message
 */
public record Delivery(
        Envelope envelope, long expiresAtNanos, Consumer<Reply> replyTo, ChildMailbox.@Nullable Task task) {

    /** For a message. */
    public Delivery(Envelope envelope, long expiresAtNanos, Consumer<Reply> replyTo) {
        this(envelope, expiresAtNanos, replyTo, null);
    }

    /** When the message arrived at this node. */
    public long arrivedAtNanos() {
        return expiresAtNanos - TimeUnit.MILLISECONDS.toNanos(envelope.remainingMillis());
    }

    /** Whether somebody waits for an answer. */
    public boolean hasCaller() {
        return task == null && envelope.kind().isAnswered();
    }

    /** Whether it is refused when it cannot finish in time. A hint at durable messages has no effect of its own. */
    public boolean canBeLate() {
        return hasCaller() && !envelope.headers().containsKey(MessageContent.HINT);
    }

    public long timeoutNanos() {
        return TimeUnit.MILLISECONDS.toNanos(envelope.timeoutMillis());
    }

    /** When it is too late for even the shortest call. */
    long lateAtNanos() {
        return expiresAtNanos - DeadlinePolicy.reserve(timeoutNanos());
    }

    public boolean isExpired(long nowNanos) {
        return nowNanos - expiresAtNanos > 0;
    }

    public void reply(Reply reply) {
        replyTo.accept(reply);
    }

    /** A copy that ignores every reply after the first. */
    Delivery once() {
        return new Delivery(envelope, expiresAtNanos, new FirstReply(replyTo), task);
    }

    /** One object for the flag and the receiver, because each call needs both. */
    private static final class FirstReply extends AtomicBoolean implements Consumer<Reply> {

        private final transient Consumer<Reply> receiver;

        FirstReply(Consumer<Reply> receiver) {
            this.receiver = receiver;
        }

        @Override
        public void accept(Reply reply) {
            if (compareAndSet(false, true)) {
                receiver.accept(reply);
            }
        }
    }

    public Delivery losingAnswer() {
        return new Delivery(envelope, expiresAtNanos, reply -> reply(new Reply.Lost("the test has asked for that")));
    }
}
