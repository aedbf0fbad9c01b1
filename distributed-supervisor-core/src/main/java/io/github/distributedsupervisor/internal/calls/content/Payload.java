package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The content of a message or an answer: the object itself if it is small and immutable, otherwise its encoded bytes. */
public final class Payload {

    /** The estimated size of the objects that hold a message while it is sent or waits, in bytes. */
    private static final int WRAPPING = 512;

    /**
     * The encoded size of a value is at most so many times its {@link Footprint}. A character takes up to three bytes, or
     * six as an escape of JSON, and each record comes with the names of its class and fields.
     */
    private static final int MOST_GROWTH = 8;

    /** An answer without content. */
    public static final Payload NULL = new Payload(null, null, null);

    private final @Nullable Object object;
    private final byte @Nullable [] bytes;
    private final @Nullable Object about;
    private final long size;

    /**
     * @param about the class of the encoded object, or the signature of the called method; null when not known
     */
    private Payload(@Nullable Object object, byte @Nullable [] bytes, @Nullable Object about) {
        this.object = object;
        this.bytes = bytes;
        this.about = about;
        this.size = WRAPPING + (bytes != null ? bytes.length : Footprint.of(object));
    }

    /**
     * Keeps a small immutable value as it is, after a check that it could also be sent to another node. Encodes any other
     * value now, so that later changes by the sender have no effect.
     */
    public static Payload of(@Nullable Object value, MessageCodec codec) {
        if (value == null) {
            return NULL;
        }
        if (!Immutability.isImmutable(value)) {
            return new Payload(null, codec.encode(value), value.getClass());
        }
        Payload kept = new Payload(value, null, null);
        if (kept.size >= Footprint.LARGE) {
            return kept.encoded(codec);
        }
        codec.check(value);
        return kept;
    }

    /**
     * The payload of a method call. The sender does not use the array again, so it needs a copy only when one of its
     * elements is mutable.
     */
    public static Payload ofCall(@Nullable Object[] parts, MessageCodec codec) {
        for (Object part : parts) {
            if (part != null && !Immutability.isImmutable(part)) {
                return new Payload(null, codec.encode(parts), parts[0]);
            }
        }
        Payload kept = new Payload(parts, null, null);
        if (kept.size >= Footprint.LARGE) {
            return kept.encoded(codec);
        }
        for (Object part : parts) {
            if (part != null) {
                codec.check(part);
            }
        }
        return kept;
    }

    public static Payload ofBytes(byte[] bytes) {
        return new Payload(null, bytes, null);
    }

    /** The signature in the payload of a method call, on the node of its sender. */
    public String signature() {
        return String.valueOf(object instanceof Object[] call ? call[0] : about);
    }

    /** The name of the called method, or the simple class name of the message. */
    public String operation() {
        if (about instanceof String signature) {
            return methodOf(signature);
        }
        Object known = object != null ? object : about;
        return known == null ? "" : operationOf(known);
    }

    /** The name of the called method, or the simple class name, for a decoded message. */
    public static String operationOf(Object message) {
        if (message instanceof Object[] call && call.length > 0 && call[0] instanceof String signature) {
            return methodOf(signature);
        }
        if (message instanceof Class<?> type) {
            return type.getSimpleName();
        }
        return message.getClass().getSimpleName();
    }

    private static String methodOf(String signature) {
        int end = signature.indexOf('(');
        return end < 0 ? signature : signature.substring(0, end);
    }

    /** The estimated number of bytes that this uses in memory. */
    public long size() {
        return size;
    }

    /**
     * Returns the same content, or refuses it if it is too large for another node, wherever its receiver runs. Content that
     * could be that large is encoded, because only its bytes tell.
     */
    public Payload checked(SizeLimits limits, String what, String child, MessageCodec codec) {
        Payload measured = size * MOST_GROWTH > limits.message() ? encoded(codec) : this;
        if (measured.bytes != null) {
            limits.checkMessage(what, child, measured.bytes);
        }
        return measured;
    }

    /** The same content, encoded. */
    public Payload encoded(MessageCodec codec) {
        if (object == null) {
            return this;
        }
        Object known = object instanceof Object[] call ? call[0] : object.getClass();
        return new Payload(null, codec.encode(object), known);
    }

    /** The encoded content. */
    public byte[] bytes(MessageCodec codec) {
        return bytes != null ? bytes : codec.encode(object);
    }

    /** The encoded content. Throws an exception when it is not encoded yet. */
    public byte[] encodedBytes() {
        return Objects.requireNonNull(bytes, "not encoded");
    }

    /** The decoded content, for the receiver. */
    public @Nullable Object value(MessageCodec codec) {
        return bytes != null ? codec.decode(bytes) : object;
    }
}
