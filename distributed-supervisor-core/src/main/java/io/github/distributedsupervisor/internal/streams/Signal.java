package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the node of a subscriber says to the node of the child.
 *
 * @param id the number of the stream or call among those of the sender
 * @param bytes for a pull: the frame ends with the element that reaches this size
 */
record Signal(Type type, long id, int bytes) {

    /** Sent by ordinal: add new values only at the end. */
    @SuppressWarnings("EnumOrdinal")
    enum Type {
        /** Waits for elements or the end. */
        PULL,
        /** The subscriber still has elements. It takes none, and asks only whether the stream has ended. */
        CHECK,
        CANCEL,
        /** Asks for the numbers of the node. */
        COUNT,
        /** The subscriber is still taking the elements that it has. */
        READING;

        byte code() {
            return (byte) ordinal();
        }

        static @Nullable Type of(byte code) {
            return code >= 0 && code < values().length ? values()[code] : null;
        }
    }

    private static final int LENGTH = 1 + Long.BYTES + Integer.BYTES;

    Envelope toEnvelope(String sender) {
        byte[] content = ByteBuffer.allocate(LENGTH)
                .put(type.code())
                .putLong(id)
                .putInt(bytes)
                .array();
        return new Envelope(
                "",
                Envelope.Kind.STREAM_SIGNAL,
                Payload.ofBytes(content),
                Streams.SILENT_TICKS * Streams.TICK_MILLIS,
                List.of(),
                sender,
                0,
                0,
                Map.of());
    }

    /** Null for a signal that this version does not know. */
    static @Nullable Signal of(Envelope envelope) {
        ByteBuffer content = ByteBuffer.wrap(envelope.payload().encodedBytes());
        Type type = content.remaining() < LENGTH ? null : Type.of(content.get());
        return type == null ? null : new Signal(type, content.getLong(), content.getInt());
    }
}
