package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The entries that follow the senders in a {@link ReceiptFrame}. Pure functions.
 *
 * <p>An entry has an id, a value, a time, and some bytes with their length. The receipt of a request key is followed by an
 * entry with its details, whose id follows from the first. The value of that entry tells of the receipt's row.
 */
public final class ReceiptEntries {

    /** The size of an entry without its bytes. */
    public static final int BYTES = 34;

    /** The receipt is only in the record. A positive value is the expiry of a row that may not be written yet. */
    public static final long NO_ROW = 0;

    public static final long HAS_ROW = -1;

    /** The length of an entry that format 12 has in the place of receipts that are only in their rows. */
    private static final short GAP = -12;

    private static final int VALUE_AT = 16;
    private static final int UNTIL_AT = 24;
    private static final int LENGTH_AT = 32;

    private ReceiptEntries() {}

    /** Skips the entry at the position if that is a gap, which says nothing that a reader needs. */
    public static boolean skipGap(ByteBuffer in) {
        boolean isGap = in.getShort(in.position() + LENGTH_AT) == GAP;
        in.position(in.position() + (isGap ? BYTES : 0));
        return isGap;
    }

    public static UUID idOfDetails(UUID key) {
        return new UUID(key.getMostSignificantBits() + 1, key.getLeastSignificantBits());
    }

    /**
     * The receipts whose rows may be missing.
     *
     * @param alsoOpen whether to include the calls without an answer. While such a call runs, it can still free its key
     */
    public static List<StoredReceipt> unsaved(byte @Nullable [] saved, boolean alsoOpen) {
        if (saved == null || !ReceiptFrame.isIn(saved)) {
            return List.of();
        }
        List<StoredReceipt> rows = new ArrayList<>(1);
        ByteBuffer in = ReceiptFrame.entriesOf(saved);
        for (int at = in.position(), next; at < in.limit(); at = next) {
            next = endOf(in, at);
            long expiresAt = next < in.limit() && hasDetailsAt(in, at, next) ? in.getLong(next + VALUE_AT) : NO_ROW;
            if (expiresAt > 0 && (alsoOpen || next - at > BYTES)) {
                byte[] content = Arrays.copyOfRange(saved, at, endOf(in, next));
                ByteBuffer.wrap(content).putLong(next - at + VALUE_AT, HAS_ROW);
                rows.add(new StoredReceipt(idAt(in, at), expiresAt, content));
            }
        }
        return rows;
    }

    /** Who has made the call of a row, and what else identifies its request. They are the value of its second entry. */
    public static byte[] detailsOf(StoredReceipt row) {
        ByteBuffer in = ByteBuffer.wrap(row.content());
        int second = endOf(in, 0);
        return Arrays.copyOfRange(row.content(), second + BYTES, endOf(in, second));
    }

    /** Whether the receipt of some request key has such details. */
    public static boolean hasDetails(byte @Nullable [] saved, Predicate<byte[]> test) {
        if (saved == null || !ReceiptFrame.isIn(saved)) {
            return false;
        }
        ByteBuffer in = ReceiptFrame.entriesOf(saved);
        for (int at = in.position(), next; at < in.limit(); at = next) {
            next = endOf(in, at);
            if (next < in.limit()
                    && hasDetailsAt(in, at, next)
                    && test.test(Arrays.copyOfRange(saved, next + BYTES, endOf(in, next)))) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasDetailsAt(ByteBuffer in, int at, int next) {
        return in.getLong(at + UNTIL_AT) != 0 && idAt(in, next).equals(idOfDetails(idAt(in, at)));
    }

    private static UUID idAt(ByteBuffer in, int at) {
        return new UUID(in.getLong(at), in.getLong(at + Long.BYTES));
    }

    private static int endOf(ByteBuffer in, int at) {
        return at + BYTES + Math.max(0, in.getShort(at + LENGTH_AT));
    }
}
