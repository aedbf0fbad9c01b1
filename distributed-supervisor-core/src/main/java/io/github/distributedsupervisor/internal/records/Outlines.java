package io.github.distributedsupervisor.internal.records;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Shortens the large values of a record for its {@linkplain ChildRecord#isOutline outline}. */
final class Outlines {

    /** An outline keeps a state or arguments up to this size, because a second read would cost more than the copy. */
    private static final int OUTLINE_BYTES = 1_024;

    /** Of larger ones it keeps this many bytes, which tell their format, followed by {@link #LEFT_OUT}. */
    private static final int HEAD_BYTES = 16;

    /** Differs in each process, so no real value ends with it. */
    private static final byte[] LEFT_OUT = UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);

    private Outlines() {}

    static byte[] shortened(byte[] bytes) {
        return isLarge(bytes)
                ? ByteBuffer.allocate(HEAD_BYTES + LEFT_OUT.length)
                        .put(bytes, 0, HEAD_BYTES)
                        .put(LEFT_OUT)
                        .array()
                : bytes;
    }

    static boolean isShortened(byte @Nullable [] bytes) {
        return bytes != null
                && bytes.length == HEAD_BYTES + LEFT_OUT.length
                && Arrays.equals(bytes, HEAD_BYTES, bytes.length, LEFT_OUT, 0, LEFT_OUT.length);
    }

    static boolean isLarge(byte @Nullable [] bytes) {
        return bytes != null && bytes.length > OUTLINE_BYTES;
    }
}
