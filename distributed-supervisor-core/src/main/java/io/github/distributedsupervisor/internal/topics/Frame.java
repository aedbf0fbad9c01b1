package io.github.distributedsupervisor.internal.topics;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.operations.TopicStatistics;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one node tells another about topics at one time.
 *
 * @param instance differs for each supervisor that a member has run
 * @param session grows with each frame that opens
 * @param opens whether it begins its session, and has all subscriptions
 * @param afterLoss whether messages may have been lost since the last frame that has arrived
 * @param leftOut as in a {@link Receipt}, which may not come any more after a farewell
 * @param farewell whether the sender will publish nothing more
 * @param subscriptions the numbers of the sender's backlogs by their keys, or {@link #NONE} for one that has ended
 */
record Frame(
        long instance,
        long session,
        boolean opens,
        boolean afterLoss,
        boolean leftOut,
        boolean farewell,
        Map<String, Long> subscriptions,
        List<Addressed> messages) {

    /** No backlog has this number. */
    static final long NONE = 0;

    /** The name in the envelope, which no child can have. */
    static final String ADDRESS = "(topics)";

    /** The first byte, which is no signal of streams. */
    private static final byte FRAME = 127;

    private static final byte QUESTION = 126;

    // in the place of a length
    private static final int SAME_TOPIC = -1;
    private static final int OVERFLOW = -1;
    private static final int UNKNOWN_COMMIT = -2;

    /** @param backlog its number on the receiving node; {@link #NONE} while the sender lacks that node's list */
    record Addressed(TopicMessage message, long backlog) {

        /** The most bytes that it takes in a frame. */
        int length() {
            return lengthOf(message.key) + Integer.BYTES + message.bytes.length;
        }
    }

    /**
     * The reply to a frame.
     *
     * @param leftOut whether the replying node has ever published something without sending it to the other
     */
    record Receipt(long instance, boolean leftOut) {

        Reply toReply() {
            ByteBuffer out = ByteBuffer.allocate(Long.BYTES + 1).putLong(instance);
            return new Reply.Answer(Payload.ofBytes(out.put(byteOf(leftOut)).array()));
        }

        static Receipt of(Reply.Answer answer) {
            ByteBuffer in = ByteBuffer.wrap(answer.payload().encodedBytes());
            return new Receipt(in.getLong(), in.get() != 0);
        }
    }

    private static byte byteOf(boolean flag) {
        return (byte) (flag ? 1 : 0);
    }

    private static int lengthOf(String key) {
        return Integer.BYTES + Character.BYTES * key.length() + Long.BYTES;
    }

    Envelope toEnvelope(String sender) {
        int length = 5 + 2 * Long.BYTES + 2 * Integer.BYTES;
        for (String key : subscriptions.keySet()) {
            length += lengthOf(key);
        }
        Addressed last = null;
        for (Addressed each : messages) {
            length += each.length() - (hasSameTopic(each, last) ? lengthOf(each.message().key) - Integer.BYTES : 0);
            last = each;
        }
        ByteBuffer out =
                ByteBuffer.allocate(length).put(FRAME).putLong(instance).putLong(session);
        out.put(byteOf(opens)).put(byteOf(afterLoss)).put(byteOf(leftOut)).put(byteOf(farewell));
        out.putInt(subscriptions.size());
        subscriptions.forEach((key, number) -> putTopic(out, key, number));
        putMessages(out);
        return envelopeOf(out.array(), sender);
    }

    private static boolean hasSameTopic(Addressed one, @Nullable Addressed other) {
        return other != null
                && one.backlog() == other.backlog()
                && one.message().key.equals(other.message().key);
    }

    private void putMessages(ByteBuffer out) {
        out.putInt(messages.size());
        Addressed last = null;
        for (Addressed each : messages) {
            TopicMessage message = each.message();
            if (hasSameTopic(each, last)) {
                out.putInt(SAME_TOPIC);
            } else {
                putTopic(out, message.key, each.backlog());
            }
            if (message.gap == null) {
                out.putInt(message.bytes.length).put(message.bytes);
            } else {
                out.putInt(message.gap.equals(Gap.UNKNOWN_COMMIT) ? UNKNOWN_COMMIT : OVERFLOW);
            }
            last = each;
        }
    }

    /** UTF-8 would give two names with half of a surrogate pair the same bytes. */
    private static void putTopic(ByteBuffer out, String key, long number) {
        out.putInt(key.length());
        for (int i = 0; i < key.length(); i++) {
            out.putChar(key.charAt(i));
        }
        out.putLong(number);
    }

    private static Envelope envelopeOf(byte[] content, String sender) {
        return new Envelope(
                ADDRESS,
                Envelope.Kind.STREAM_SIGNAL,
                Payload.ofBytes(content),
                Peer.SILENT_TICKS * Topics.TICK_MILLIS,
                List.of(),
                sender,
                0,
                0,
                Map.of());
    }

    /** Null for something that this version cannot read. */
    static @Nullable Frame of(Envelope envelope) {
        ByteBuffer in = ByteBuffer.wrap(envelope.payload().encodedBytes());
        try {
            if (in.get() != FRAME) {
                return null;
            }
            return new Frame(
                    in.getLong(),
                    in.getLong(),
                    in.get() != 0,
                    in.get() != 0,
                    in.get() != 0,
                    in.get() != 0,
                    readSubscriptions(in),
                    readMessages(in));
        } catch (BufferUnderflowException e) {
            return null;
        }
    }

    private static Map<String, Long> readSubscriptions(ByteBuffer in) {
        Map<String, Long> subscriptions = new HashMap<>();
        for (int left = in.getInt(); left > 0; left--) {
            subscriptions.put(readKey(in, in.getInt()), in.getLong());
        }
        return subscriptions;
    }

    private static List<Addressed> readMessages(ByteBuffer in) {
        List<Addressed> messages = new ArrayList<>();
        String key = "";
        long backlog = NONE;
        for (int left = in.getInt(); left > 0; left--) {
            int characters = in.getInt();
            if (characters != SAME_TOPIC) {
                key = readKey(in, characters);
                backlog = in.getLong();
            }
            int length = in.getInt();
            if (length < 0) {
                Gap gap = length == UNKNOWN_COMMIT ? Gap.UNKNOWN_COMMIT : Gap.OVERFLOW;
                messages.add(new Addressed(new TopicMessage(key, gap), backlog));
            } else {
                byte[] bytes = new byte[available(length, in)];
                in.get(bytes);
                messages.add(new Addressed(new TopicMessage(key, bytes), backlog));
            }
        }
        return messages;
    }

    private static String readKey(ByteBuffer in, int length) {
        char[] characters = new char[available(length, in)];
        for (int i = 0; i < length; i++) {
            characters[i] = in.getChar();
        }
        return new String(characters);
    }

    private static int available(int length, ByteBuffer in) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return length;
    }

    /** Asks a node for its numbers. */
    static Envelope question(String sender) {
        return envelopeOf(new byte[] {QUESTION}, sender);
    }

    static boolean isQuestion(Envelope envelope) {
        byte[] content = envelope.payload().encodedBytes();
        return content.length > 0 && content[0] == QUESTION;
    }

    static Reply answerWith(TopicStatistics numbers) {
        return new Reply.Answer(Payload.ofBytes(ByteBuffer.allocate(2 * Integer.BYTES + 4 * Long.BYTES)
                .putInt(numbers.topics())
                .putInt(numbers.subscribers())
                .putLong(numbers.bufferedBytes())
                .putLong(numbers.published())
                .putLong(numbers.delivered())
                .putLong(numbers.missed())
                .array()));
    }

    static TopicStatistics numbersIn(Reply.Answer answer) {
        ByteBuffer in = ByteBuffer.wrap(answer.payload().encodedBytes());
        return new TopicStatistics(in.getInt(), in.getInt(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }
}
