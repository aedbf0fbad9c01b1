package io.github.distributedsupervisor.test.internal.transactions;

import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.MessageTable.NewMessage;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A message with all columns of its table.
 *
 * @param spared whether a marker has spared it
 * @param origin the {@linkplain #textOf text} of the header value that names its sender or publisher; {@link
 *     #UNKNOWN_ORIGIN} if it may have one that cannot be read, and null if it has none
 */
record MessageRow(
        StoredMessage message,
        boolean delayed,
        long key,
        long variant,
        @Nullable String name,
        boolean spared,
        @Nullable String origin) {

    static final String UNKNOWN_ORIGIN = "";

    enum State {
        DUE,
        DELAYED,
        DEAD_LETTER,
        RETRYING,
        REFUSED
    }

    static MessageRow of(long id, NewMessage sent) {
        StoredMessage message = new StoredMessage(id, sent.receiver(), sent.dueSince(), sent.content(), null);
        return new MessageRow(
                message, sent.delayed(), sent.key(), sent.variant(), sent.name(), false, originOf(message));
    }

    private static @Nullable String originOf(StoredMessage message) {
        String publisher = MessageContent.origin(message, MessageContent.PUBLISHER);
        String child = publisher == null ? MessageContent.origin(message, MessageContent.SENDER) : publisher;
        if (child != null) {
            return textOf(MessageContent.bytesOf(child));
        }
        return mayBeEvent(message) || MessageContent.headersOf(message) == null ? UNKNOWN_ORIGIN : null;
    }

    static boolean mayBeEvent(StoredMessage message) {
        return message.receiver().endsWith(":" + DurableListener.ID);
    }

    /** Has one character for each byte. */
    static String textOf(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    long id() {
        return message.id();
    }

    String receiver() {
        return message.receiver();
    }

    String type() {
        return MessageTable.typeOf(receiver());
    }

    long dueSince() {
        return message.dueSince();
    }

    boolean hasFailed() {
        return message.failure() != null;
    }

    /** 0 unless it has failed. */
    long retryAt() {
        MessageFailure failure = message.failure();
        return failure == null ? 0 : failure.retryAt();
    }

    /** When its delay or its wait for a retry ends. */
    long readyAt() {
        return delayed ? Math.max(dueSince(), retryAt()) : retryAt();
    }

    boolean isDue() {
        return !delayed && state() != State.REFUSED;
    }

    State state() {
        MessageFailure failure = message.failure();
        if (failure == null) {
            return delayed ? State.DELAYED : State.DUE;
        }
        return switch (failure.status()) {
            case DEAD_LETTER -> State.DEAD_LETTER;
            case RETRYING -> State.RETRYING;
            case REFUSED -> State.REFUSED;
        };
    }

    MessageRow withFailure(@Nullable MessageFailure failure) {
        return with(new StoredMessage(id(), receiver(), dueSince(), message.content(), failure));
    }

    MessageRow withReceiver(String other) {
        return with(new StoredMessage(id(), other, dueSince(), message.content(), message.failure()));
    }

    private MessageRow with(StoredMessage other) {
        return new MessageRow(other, delayed, key, variant, name, spared, origin);
    }

    MessageRow withDelay(boolean waits) {
        return new MessageRow(message, waits, key, variant, name, spared, origin);
    }

    MessageRow withKey(long other) {
        return new MessageRow(message, delayed, other, variant, name, spared, origin);
    }

    MessageRow withoutName() {
        return new MessageRow(message, delayed, key, variant, null, false, origin);
    }

    MessageRow asSpared() {
        return new MessageRow(message, delayed, key, variant, name, true, origin);
    }
}
