package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.internal.turn.transactions.StoredReceipt;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The entries that follow the senders in a {@link ReceiptFrame}. Pure functions.
 *
 * <p>An entry has an id, a value, a time, and some bytes with their length. The receipt of a request key is followed by an
 * entry with its details, whose id follows from the first. The value of that entry tells of the receipt's row. A node of
 * 0.6.0 ignores it, and writes {@link #NO_ROW}.
 */
public final class ReceiptEntries {

    /** The size of an entry without its bytes. */
    public static final int BYTES = 34;

    /** The receipt is only in the record. A positive value is the expiry of a row that may not be written yet. */
    public static final long NO_ROW = 0;

    public static final long HAS_ROW = -1;

    /** The format of a frame with a {@link Gap}. */
    public static final int FORMAT = 12;

    private static final int VALUE_AT = 16;
    private static final int UNTIL_AT = 24;
    private static final int LENGTH_AT = 32;

    private ReceiptEntries() {}

    /**
     * Says that recent receipts are only in their rows. Its entry has a negative length, which a node of 0.6.0 cannot read.
     * So that node does not start the child, where it would execute a retry again.
     *
     * @param until when the last of them is no longer recent
     * @param fullBytes with so many bytes of receipts, a node of 0.6.0 refuses all keys that it does not know
     */
    public record Gap(long until, int fullBytes) {

        public void writeTo(ByteBuffer out) {
            out.putLong(0).putLong(0).putLong(fullBytes).putLong(until).putShort((short) -FORMAT);
        }
    }

    /** Reads the entry at the position if that is a gap. */
    public static @Nullable Gap readGap(ByteBuffer in) {
        int at = in.position();
        if (in.getShort(at + LENGTH_AT) != -FORMAT) {
            return null;
        }
        in.position(at + BYTES);
        return new Gap(in.getLong(at + UNTIL_AT), (int) in.getLong(at + VALUE_AT));
    }

    public static UUID idOfDetails(UUID key) {
        return new UUID(key.getMostSignificantBits() + 1, key.getLeastSignificantBits());
    }

    /** What a receipt adds to {@link Gap#fullBytes}. */
    public static int bytesOfKey(StoredReceipt receipt) {
        return endOf(ByteBuffer.wrap(receipt.content()), 0);
    }

    /**
     * The receipts whose rows may be missing.
     *
     * @param alsoOpen whether to include the calls without an answer. While such a call runs, it can still free its key
     */
    public static List<StoredReceipt> unsaved(byte @Nullable [] saved, boolean alsoOpen) {
        return asRows(saved, alsoOpen, (row, recentUntil) -> row);
    }

    /** The receipts that have rows, as rows that expire when they are no longer recent. The record does not know more. */
    public static List<StoredReceipt> withRows(byte @Nullable [] saved) {
        return asRows(saved, true, (row, recentUntil) -> row == HAS_ROW ? recentUntil : NO_ROW);
    }

    /** @param expiry of a row, from what the receipt tells of it; a receipt without a positive one is left out */
    private static List<StoredReceipt> asRows(byte @Nullable [] saved, boolean alsoOpen, LongBinaryOperator expiry) {
        if (saved == null || !ReceiptFrame.isIn(saved)) {
            return List.of();
        }
        List<StoredReceipt> rows = new ArrayList<>(1);
        ByteBuffer in = ReceiptFrame.entriesOf(saved);
        for (int at = in.position(), next; at < in.limit(); at = next) {
            next = endOf(in, at);
            long row = next < in.limit() && hasDetailsAt(in, at, next) ? in.getLong(next + VALUE_AT) : NO_ROW;
            long recentUntil = in.getLong(at + UNTIL_AT);
            long expiresAt = expiry.applyAsLong(row, recentUntil);
            if (expiresAt > 0 && (alsoOpen || next - at > BYTES)) {
                byte[] content = Arrays.copyOfRange(saved, at, endOf(in, next));
                ByteBuffer.wrap(content).putLong(next - at + VALUE_AT, HAS_ROW);
                rows.add(new StoredReceipt(idAt(in, at), expiresAt, recentUntil, content));
            }
        }
        return rows;
    }

    private static boolean hasDetailsAt(ByteBuffer in, int at, int next) {
        return in.getLong(at + UNTIL_AT) != 0 && idAt(in, next).equals(idOfDetails(idAt(in, at)));
    }

    public static @Nullable Gap gapIn(byte @Nullable [] saved) {
        ByteBuffer in = ReceiptFrame.entriesOf(saved);
        for (int at = in.position(); at < in.limit(); at = endOf(in, at)) {
            Gap gap = readGap(in.position(at));
            if (gap != null) {
                return gap;
            }
        }
        return null;
    }

    /** Puts these receipts in the place of the gap. They come first, because a reader keeps the later of two. */
    @SuppressWarnings("ByteBufferBackingArray") // the frame is a whole array
    public static byte[] withoutGap(byte[] saved, List<StoredReceipt> recent) {
        ByteBuffer senders = ReceiptFrame.receiptsOf(saved);
        ByteBuffer in = ReceiptFrame.entriesOf(saved);
        int length = senders.remaining() - BYTES;
        for (StoredReceipt receipt : recent) {
            length += receipt.content().length;
        }
        byte[] state = Objects.requireNonNullElse(ReceiptFrame.stateOf(saved), new byte[0]);
        ByteBuffer out =
                ReceiptFrame.around(state, length, ReceiptFrame.until(saved)).put(senders.limit(in.position()));
        recent.forEach(receipt -> out.put(receipt.content()));
        for (int at = in.position(); at < in.limit(); at = endOf(in, at)) {
            if (in.getShort(at + LENGTH_AT) >= 0) {
                out.put(saved, at, endOf(in, at) - at);
            }
        }
        return out.array();
    }

    private static UUID idAt(ByteBuffer in, int at) {
        return new UUID(in.getLong(at), in.getLong(at + Long.BYTES));
    }

    private static int endOf(ByteBuffer in, int at) {
        return at + BYTES + Math.max(0, in.getShort(at + LENGTH_AT));
    }
}
