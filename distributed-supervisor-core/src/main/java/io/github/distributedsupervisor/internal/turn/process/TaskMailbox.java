package io.github.distributedsupervisor.internal.turn.process;

import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.internal.bridge.ChildMailbox;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Puts the tasks of a child's factory into the child's {@link Mailbox}, as calls that never expire. */
record TaskMailbox(String name, Mailbox mailbox, ProcessServices services) implements ChildMailbox {

    private static final Duration NEVER = Duration.ofDays(36_500);

    @Override
    public boolean isOpen() {
        return mailbox.isOpen();
    }

    @Override
    @SuppressWarnings("unchecked") // each key has objects of one class
    public <T> T keptAcrossRollbacks(Object key, T first) {
        return (T) mailbox.keep(key, first);
    }

    @Override
    public CompletableFuture<@Nullable Void> submit(Task task) {
        Envelope envelope;
        try {
            envelope = new Envelope(
                    name,
                    Envelope.Kind.CALL,
                    Payload.NULL,
                    NEVER.toMillis(),
                    List.of(),
                    "",
                    0,
                    0,
                    services.calls().contexts().capture(name));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
        CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
        long expires = services.time().nanos() + NEVER.toNanos();
        mailbox.offer(new Delivery(envelope, expires, reply -> complete(ended, reply), task));
        return ended;
    }

    private void complete(CompletableFuture<@Nullable Void> ended, Reply reply) {
        Runnable completion = reply instanceof Reply.Answer || reply instanceof Reply.Failed
                ? () -> ended.complete(null)
                : () -> ended.completeExceptionally(failureOf(reply));
        try { // this can be the control thread, which must not run the callbacks of the future
            services.executor().execute(completion);
        } catch (RejectedExecutionException e) {
            completion.run(); // the supervisor is closed
        }
    }

    private RuntimeException failureOf(Reply reply) {
        if (reply instanceof Reply.Invalid invalid) {
            return new InvalidMessageException("child '" + name + "': " + invalid.message(), null);
        }
        if (reply instanceof Reply.Lost lost) {
            return new ChildUnavailableException("child '" + name + "': " + lost.cause());
        }
        return reply.equals(Reply.Refused.FULL)
                ? new MailboxFullException("the mailbox of child '" + name + "' on node '"
                        + services.node().get().name() + "' is full; slow down, or raise"
                        + " distributed-supervisor.mailbox.capacity or distributed-supervisor.mailbox.max-memory")
                : new ChildUnavailableException("child '" + name + "' has stopped on this node");
    }
}
