package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.calls.content.Thrown;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives the batches of one {@link Outbox}, and returns replies in their responses. The newest batch waits for the
 * next reply, to whichever message. Replies that find no waiting batch gather until the next one arrives. Any thread,
 * but one batch at a time; nothing waits.
 */
public final class Inbox {

    /** A response ends with the reply that reaches this size. */
    static final long FULL_BYTES = 1024 * 1024;

    private final Queue<NumberedReply> gathered = new ArrayDeque<>();
    private @Nullable Consumer<List<NumberedReply>> waiting;
    private long newest;

    /**
     * Delivers the messages of a batch in order. Its response never has a reply to a later batch, so the outbox knows
     * which replies may be lost with it.
     *
     * @param deliver gets a message and the consumer for its reply
     * @param respond called once
     */
    public <M> void receive(
            Batch<M> batch, BiConsumer<M, Consumer<Reply>> deliver, Consumer<List<NumberedReply>> respond) {
        boolean overtaken;
        Consumer<List<NumberedReply>> released;
        synchronized (this) {
            overtaken = batch.number() < newest; // possible when the connection was replaced
            newest = Math.max(newest, batch.number());
            released = overtaken ? respond : takeWaiting();
        }
        if (released != null) {
            released.accept(List.of());
        }
        long next = batch.first();
        for (M message : batch.messages()) {
            long number = next++;
            deliver.accept(message, reply -> offer(new NumberedReply(number, reply), null));
        }
        if (!overtaken) {
            offer(null, respond);
        }
    }

    /** Adds a reply or a batch, and responds as soon as there are both. */
    private void offer(@Nullable NumberedReply reply, @Nullable Consumer<List<NumberedReply>> batch) {
        Consumer<List<NumberedReply>> respond;
        List<NumberedReply> replies;
        synchronized (this) {
            if (reply != null) {
                gathered.add(reply);
            }
            respond = batch != null ? batch : waiting;
            if (respond == null || gathered.isEmpty()) {
                waiting = respond;
                return;
            }
            waiting = null;
            replies = takeReplies();
        }
        respond.accept(replies);
    }

    private List<NumberedReply> takeReplies() {
        List<NumberedReply> replies = new ArrayList<>();
        for (long bytes = 0; bytes < FULL_BYTES && !gathered.isEmpty(); ) {
            NumberedReply next = gathered.remove();
            replies.add(next);
            bytes += sizeOf(next.reply());
        }
        return replies;
    }

    private static long sizeOf(Reply reply) {
        if (reply instanceof Reply.Failed failed) {
            Thrown thrown = failed.thrown();
            return Payload.NULL.size() + failed.stack().length() + (thrown == null ? 0 : thrown.size());
        }
        return (reply instanceof Reply.Answer answer ? answer.payload() : Payload.NULL).size();
    }

    private synchronized @Nullable Consumer<List<NumberedReply>> takeWaiting() {
        Consumer<List<NumberedReply>> taken = waiting;
        waiting = null;
        return taken;
    }

    synchronized boolean hasReplies() {
        return !gathered.isEmpty();
    }

    /** Ends the waiting batch, because nobody asks for replies any more. */
    void close() {
        Consumer<List<NumberedReply>> released = takeWaiting();
        if (released != null) {
            released.accept(List.of());
        }
    }
}
