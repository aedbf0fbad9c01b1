package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.internal.calls.MessageContent;
import io.github.distributedsupervisor.internal.protocol.Payload;
import io.github.distributedsupervisor.internal.protocol.Reply;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import io.github.distributedsupervisor.internal.transactions.StoredMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The durable messages that one instance has read, and the hints that have made it read. A hint has no message, because it
 * could overtake one that was lost. Used on the child's thread only, except where noted.
 */
final class MessageInbox {

    /** The reply to a hint when nothing is left that could be delivered now. */
    static final Reply DONE = Reply.Accepted.INSTANCE;

    /** The reply that asks for another hint. */
    static final Reply MORE = new Reply.Answer(Payload.NULL);

    final MessageTable table;

    private final InstanceParts parts;
    private final Queue<StoredMessage> batch = new ArrayDeque<>();

    /** The hints that have come since the last read began, and those that wait for the end of the batch. */
    private final List<Delivery> unread = new ArrayList<>(1);

    private final List<Delivery> served = new ArrayList<>(1);
    private boolean more;
    private boolean mailboxIsNext;
    private boolean createdForNothing;
    private boolean mayBeCreated;
    private volatile boolean active;

    MessageInbox(InstanceParts parts, MessageTable table) {
        this.parts = parts;
        this.table = table;
    }

    void hinted(Delivery hint) {
        long now = parts.services().time().nanos();
        unread.removeIf(each -> each.isExpired(now)); // during an outage
        unread.add(hint);
        active = true;
    }

    /** Whether there is a message to handle, or a reason to read. Can be called on any thread. */
    boolean isActive() {
        return active;
    }

    /** The next message, which stays until it is {@link #handled}. Null when there is none, or the mailbox has its turn. */
    @Nullable
    StoredMessage next() {
        if (!active || (mailboxIsNext && parts.mailbox().hasNext())) {
            mailboxIsNext = false;
            return null;
        }
        if (batch.isEmpty()) {
            read();
        }
        StoredMessage next = batch.peek();
        if (next == null || next.holdsBack(parts.services().time().epochMillis())) {
            endBatch(DONE);
            return null;
        }
        return next;
    }

    /** Whether the last read has found nothing, although a hint that may have created this child had asked for it. */
    boolean wasCreatedForNothing() {
        return createdForNothing;
    }

    /** Whether the messages are handled for which a hint may have created this child. */
    boolean hasServedItsCreator() {
        return mayBeCreated && !active;
    }

    private void read() {
        served.addAll(unread);
        unread.clear();
        try {
            MessageTable.Batch read = table.next(parts.name());
            batch.addAll(read.messages());
            more = read.more();
            mayBeCreated = served.stream()
                    .anyMatch(hint -> MessageContent.CREATES.equals(
                            hint.envelope().headers().get(MessageContent.HINT)));
            createdForNothing = mayBeCreated && batch.isEmpty();
        } catch (RuntimeException e) {
            parts.owner().setBack("cannot read its durable messages: " + LogText.explain(e)); // a sweep hints again
        }
    }

    /** The next message waits for its transaction. A large one is read again then, because thousands of children may wait. */
    void putBack() {
        if (batch.element().content().length > MessageTable.BATCH_BYTES) {
            batch.clear();
        }
    }

    /** The next message has taken effect, or was set aside. */
    void handled() {
        mailboxIsNext = true;
        batch.remove();
        if (batch.isEmpty()) {
            endBatch(more ? MORE : DONE);
        }
    }

    /** The next message has failed. A sweep hints again when it is due. */
    void heldBack() {
        endBatch(DONE);
    }

    /** The row of the next message has changed. */
    void readAgain() {
        batch.clear();
    }

    /** The next instance goes on. */
    void stop() {
        served.addAll(unread);
        unread.clear();
        endBatch(MORE);
    }

    private void endBatch(Reply reply) {
        List<Delivery> answered = List.copyOf(served);
        served.clear();
        batch.clear();
        active = !unread.isEmpty();
        answered.forEach(hint -> hint.reply(reply));
    }
}
