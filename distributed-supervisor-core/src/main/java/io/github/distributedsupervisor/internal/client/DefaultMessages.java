package io.github.distributedsupervisor.internal.client;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.MessageContent;
import io.github.distributedsupervisor.internal.messaging.MessageSender;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.DelayedMessages;
import io.github.distributedsupervisor.internal.transactions.StoredMessage;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Answers operators about durable messages. Runs on the thread of the caller. */
record DefaultMessages(MessageSender.Parts parts) implements MessageOperations, DelayedMessages {

    private static final int MOST_LISTED = 1_000;

    @Override
    public MessageBacklog backlog() {
        return ask(() -> parts.table().backlog(parts.context().time().epochMillis()), MessageBacklog.NONE);
    }

    @Override
    public MessageBacklog recentBacklog() {
        return parts.hints().recentBacklog();
    }

    @Override
    public void releaseWithin(Duration time) {
        long until = parts.context().time().epochMillis() + time.toMillis();
        for (boolean more = parts.hints().mayHaveMessages(); more; ) {
            more = parts.table().releaseDelayed(until);
        }
        parts.hints().sweep();
    }

    @Override
    public List<FailedMessage> failed(int limit) {
        if (limit < 1 || limit > MOST_LISTED) {
            throw new IllegalArgumentException("limit must be from 1 to " + MOST_LISTED + ", but is " + limit);
        }
        return ask(() -> parts.table().failed(limit), List.<StoredMessage>of()).stream()
                .map(message -> MessageContent.describe(
                        message,
                        Objects.requireNonNull(message.failure()),
                        parts.types().codec(),
                        parts.types().classOfEntity(message.receiver())))
                .toList();
    }

    @Override
    public boolean repeat(long id) {
        return change(() -> parts.table().repeat(id));
    }

    @Override
    public boolean discard(long id) {
        return change(() -> parts.table().discard(id));
    }

    /** Returns whether the receiver had a message. */
    boolean deleteAll(String receiver) {
        return ask(() -> parts.table().deleteAll(receiver), false);
    }

    private boolean change(Supplier<Boolean> statement) {
        boolean changed = ask(statement, false);
        parts.hints().sweep();
        return changed;
    }

    private <T> T ask(Supplier<T> statement, T withoutMessages) {
        try {
            return parts.hints().mayHaveMessages() ? statement.get() : withoutMessages;
        } catch (RuntimeException e) {
            throw new SupervisorException(
                    "the database has not answered about durable messages: " + LogText.explain(e), e);
        }
    }
}
