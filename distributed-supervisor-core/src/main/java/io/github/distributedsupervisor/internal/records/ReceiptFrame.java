package io.github.distributedsupervisor.internal.records;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Puts the receipts of calls before the state of a child, so that both are saved together. The format is {@link #MARK},
 * the length of the receipts, the time until which they are needed, the receipts, and the state. A tombstone, and the
 * child that follows it, have receipts without a state.
 */
public final class ReceiptFrame {

    /** Takes the place of the version of a state. No real state has this version. */
    private static final int MARK = 0x8D57_A7E8;

    private static final int LENGTH_AT = 4;
    private static final int UNTIL_AT = 8;

    /** An outline keeps just as many bytes. */
    private static final int HEAD = 16;

    /** The receipts begin with the number of their senders, and so many bytes for each. */
    private static final int SENDER = 32;

    private ReceiptFrame() {}

    /** Creates a frame, whose position is where the caller must write the receipts. */
    public static ByteBuffer around(byte[] state, int length, long until) {
        return ByteBuffer.allocate(HEAD + length + state.length)
                .put(HEAD + length, state)
                .putInt(MARK)
                .putInt(length)
                .putLong(until);
    }

    /**
     * Puts a state behind its receipts.
     *
     * @param receipts a frame without a state; null when there are none
     */
    public static byte @Nullable [] joined(byte @Nullable [] receipts, byte @Nullable [] state) {
        if (receipts == null || state == null) {
            return receipts == null ? state : receipts;
        }
        byte[] both = Arrays.copyOf(receipts, receipts.length + state.length);
        System.arraycopy(state, 0, both, receipts.length, state.length);
        return both;
    }

    public static boolean isIn(byte @Nullable [] saved) {
        return saved != null && saved.length >= HEAD && ByteBuffer.wrap(saved).getInt() == MARK;
    }

    static boolean isNeeded(byte @Nullable [] saved, long now) {
        return saved != null && isIn(saved) && ByteBuffer.wrap(saved).getLong(UNTIL_AT) > now;
    }

    /** Until when its receipts are needed, in epoch millis; 0 without any. */
    static long until(byte @Nullable [] saved) {
        return saved != null && isIn(saved) ? ByteBuffer.wrap(saved).getLong(UNTIL_AT) : 0;
    }

    /** Empty when there are none. */
    public static ByteBuffer receiptsOf(byte @Nullable [] saved) {
        return saved != null && isIn(saved)
                ? ByteBuffer.wrap(saved, HEAD, endOf(saved) - HEAD)
                : ByteBuffer.allocate(0);
    }

    /** Its {@link ReceiptEntries}, at their positions in the array. Empty when there are none. */
    static ByteBuffer entriesOf(byte @Nullable [] saved) {
        ByteBuffer in = receiptsOf(saved);
        int senders = in.hasRemaining() ? in.getInt() : 0;
        return in.position(in.position() + senders * SENDER);
    }

    /** Null when there is none. */
    public static byte @Nullable [] stateOf(byte @Nullable [] saved) {
        if (saved == null || !isIn(saved)) {
            return saved;
        }
        return endOf(saved) == saved.length ? null : Arrays.copyOfRange(saved, endOf(saved), saved.length);
    }

    /** The receipts of both without a state; null when there are none. Of two for one call, a reader keeps the later. */
    @SuppressWarnings("ByteBufferBackingArray") // the frame is a whole array
    static byte @Nullable [] union(byte @Nullable [] earlier, byte @Nullable [] later) {
        if (later == null || !isIn(later)) {
            return earlier != null && isIn(earlier) ? withoutState(earlier) : null;
        }
        if (earlier == null || !isIn(earlier)) {
            return withoutState(later);
        }
        ByteBuffer first = receiptsOf(earlier);
        ByteBuffer second = receiptsOf(later);
        int firstSenders = first.getInt();
        int secondSenders = second.getInt();
        long until = Math.max(until(earlier), until(later));
        ByteBuffer both = around(new byte[0], Integer.BYTES + first.remaining() + second.remaining(), until)
                .putInt(firstSenders + secondSenders)
                .put(take(first, firstSenders * SENDER))
                .put(take(second, secondSenders * SENDER));
        return both.put(first).put(second).array();
    }

    private static byte[] take(ByteBuffer from, int length) {
        byte[] part = new byte[length];
        from.get(part);
        return part;
    }

    static byte[] withoutState(byte[] saved) {
        return Arrays.copyOf(saved, endOf(saved));
    }

    private static int endOf(byte[] saved) {
        return HEAD + ByteBuffer.wrap(saved).getInt(LENGTH_AT);
    }
}
