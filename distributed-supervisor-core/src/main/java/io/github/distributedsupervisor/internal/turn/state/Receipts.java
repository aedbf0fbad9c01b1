package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.records.ReceiptEntries;
import io.github.distributedsupervisor.internal.records.ReceiptFrame;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a child remembers of the calls that take effect once. A receipt is dropped only when no repetition of its call
 * can be executed any more. All times are in epoch millis. Not thread-safe.
 * With a database, the receipt of a request key moves to a row; {@link ReceiptEntries} has the format.
 */
public final class Receipts {

    /** The answer of a call that has begun, but not ended. */
    private static final byte[] OPEN = {};

    private static final byte[] NO_DETAILS = {};

    private static final long PRUNE_MILLIS = 1_000;

    private final Map<Id, Receipt> keyed = new LinkedHashMap<>();
    private final Map<UUID, Sender> senders = new LinkedHashMap<>();
    private int bytesOfKeys;
    private int bytesOfDetails;
    private int bytesOfNumbers;
    private int withRows;
    private long prunedAt;

    /** The last result of {@link #frame()}. */
    private byte @Nullable [] frame;

    private boolean changed;

    /** The size of the keyed receipts at the end of that frame; 0 when one of them has changed. */
    private int framedKeyBytes;

    /** When the last of them expires. */
    private long keysUntil;

    /** The keyed receipts that follow them. */
    private final Map<Id, Receipt> newKeys = new LinkedHashMap<>();

    /**
     * Identifies a call.
     *
     * @param source the sending process, or the hash of a request key
     * @param number the sender's number for the call, from 1; 0 for a request key
     */
    public record Id(UUID source, long number) {

        public static Id ofKey(UUID hash) {
            return new Id(hash, 0);
        }

        public boolean isKey() {
            return number == 0;
        }

        private Id ofDetails() {
            return ofKey(ReceiptEntries.idOfDetails(source));
        }
    }

    /** The receipt of one call. */
    public static final class Receipt {

        private final Id id;
        private final long arguments;
        private final byte[] details;
        private final long until;
        private final byte[] answer;

        /** See {@link ReceiptEntries#NO_ROW}. */
        private final long row;

        private Receipt(Id id, long arguments, byte[] details, long until, byte[] answer, long row) {
            this.row = row;
            this.id = id;
            this.arguments = arguments;
            this.details = details;
            this.until = until;
            this.answer = answer;
        }

        /** The receipt of a call that begins. */
        public static Receipt open(Id id, long arguments, byte[] details, long until) {
            return new Receipt(id, arguments, details, until, OPEN, ReceiptEntries.NO_ROW);
        }

        public Receipt ended(long newUntil, byte[] newAnswer) {
            return new Receipt(id, arguments, details, newUntil, newAnswer, row);
        }

        Receipt lasting(long newUntil) {
            return ended(newUntil, answer);
        }

        /** The receipt in a row, as one whose row is still to be written. */
        static Receipt of(StoredReceipt stored) {
            ByteBuffer in = ByteBuffer.wrap(stored.content());
            return read(in).withDetails(read(in)).withRow(stored.expiresAt());
        }

        private Receipt withDetails(Receipt entry) {
            return new Receipt(id, arguments, entry.answer, until, answer, entry.arguments);
        }

        Receipt withRow(long newRow) {
            return new Receipt(id, arguments, details, until, answer, newRow);
        }

        /** Whether {@link #expiresAt} is that of its row. */
        boolean needsRow() {
            return row > 0;
        }

        /** When it may leave the record without a row. */
        long expiresAt() {
            return Math.max(until, row);
        }

        /** What else identifies the request; may be empty. */
        public byte[] details() {
            return details;
        }

        /** The hash of the method and its arguments; 0 without a request key. */
        public long arguments() {
            return arguments;
        }

        /** Null until the call has ended. */
        public byte @Nullable [] answer() {
            return answer.length == 0 ? null : answer;
        }

        int bytes() {
            return ReceiptEntries.BYTES + answer.length;
        }

        private int bytesOfDetails() {
            return details.length == 0 && row == ReceiptEntries.NO_ROW ? 0 : ReceiptEntries.BYTES + details.length;
        }
    }

    /** A process that numbers its calls. */
    private static final class Sender {

        static final int BYTES = 32;

        final NavigableMap<Long, Receipt> receipts = new TreeMap<>();
        long lowestOpen;
        long until;
    }

    /** Reads the receipts before a saved state, without those that have expired. */
    public static Receipts of(byte @Nullable [] saved, long now) {
        Receipts all = new Receipts();
        ByteBuffer in = ReceiptFrame.receiptsOf(saved);
        for (int left = in.hasRemaining() ? in.getInt() : 0; left > 0; left--) {
            all.heardFrom(new UUID(in.getLong(), in.getLong()), in.getLong(), in.getLong());
        }
        Receipt last = null;
        while (in.hasRemaining()) {
            if (ReceiptEntries.skipGap(in)) {
                continue;
            }
            Receipt next = read(in);
            last = last != null && next.id.equals(last.id.ofDetails()) ? last.withDetails(next) : next;
            all.put(last);
        }
        all.prune(now);
        return all;
    }

    /** The receipt of a numbered call has no time of its own, and has its number in the place of the arguments. */
    private static Receipt read(ByteBuffer in) {
        UUID source = new UUID(in.getLong(), in.getLong());
        long value = in.getLong();
        long until = in.getLong();
        byte[] answer = new byte[in.getShort()];
        in.get(answer);
        return until == 0
                ? new Receipt(new Id(source, value), 0, NO_DETAILS, 0, answer, ReceiptEntries.NO_ROW)
                : new Receipt(Id.ofKey(source), value, NO_DETAILS, until, answer, ReceiptEntries.NO_ROW);
    }

    private static void write(Receipt receipt, ByteBuffer out) {
        boolean isKey = receipt.id.isKey();
        write(receipt.id.source(), out)
                .putLong(isKey ? receipt.arguments : receipt.id.number())
                .putLong(isKey ? receipt.until : 0)
                .putShort((short) receipt.answer.length)
                .put(receipt.answer);
        if (receipt.bytesOfDetails() > 0) {
            write(receipt.id.ofDetails().source(), out)
                    .putLong(receipt.row)
                    .putLong(receipt.until)
                    .putShort((short) receipt.details.length)
                    .put(receipt.details);
        }
    }

    private static ByteBuffer write(UUID id, ByteBuffer out) {
        return out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    }

    /** The bytes to save: the state itself when there are no receipts. */
    public byte[] addTo(byte[] state) {
        return Objects.requireNonNull(ReceiptFrame.joined(frame(), state));
    }

    /**
     * Returns the receipts without a state, or null when there are none. The array stays the same until they change, so
     * nobody may write to it.
     */
    public byte @Nullable [] frame() {
        if (changed) {
            byte[] next = bytes() == 0 ? null : encode();
            frame = Arrays.equals(next, frame) ? frame : next; // others compare it with theirs at each call
            framedKeyBytes = bytesOfKeys + bytesOfDetails;
            newKeys.clear();
            changed = false;
        }
        return frame;
    }

    /** Copies the keyed receipts of the last frame if they are unchanged, and encodes the others. */
    @SuppressWarnings("ByteBufferBackingArray") // the frame is a whole array
    private byte[] encode() {
        Collection<Receipt> keys = (framedKeyBytes == 0 ? keyed : newKeys).values();
        keysUntil = framedKeyBytes == 0 ? 0 : keysUntil;
        for (Receipt receipt : keys) {
            keysUntil = Math.max(keysUntil, receipt.expiresAt());
        }
        long until = keysUntil;
        for (Sender sender : senders.values()) {
            until = Math.max(until, sender.until);
        }
        ByteBuffer out =
                ReceiptFrame.around(new byte[0], Integer.BYTES + bytes(), until).putInt(senders.size());
        senders.forEach(
                (id, sender) -> write(id, out).putLong(sender.lowestOpen).putLong(sender.until));
        senders.values().forEach(sender -> sender.receipts.values().forEach(receipt -> write(receipt, out)));
        if (frame != null) {
            out.put(frame, frame.length - framedKeyBytes, framedKeyBytes);
        }
        keys.forEach(receipt -> write(receipt, out));
        return out.array();
    }

    /** Notes that a sender waits for no call below a number, and drops the receipts of those. */
    public void heardFrom(UUID id, long lowestOpen, long until) {
        changed = true;
        Sender sender = senders.get(id);
        if (sender == null) {
            sender = new Sender();
            senders.put(id, sender);
            bytesOfNumbers += Sender.BYTES;
        }
        sender.lowestOpen = Math.max(sender.lowestOpen, lowestOpen);
        sender.until = Math.max(sender.until, until);
        drop(sender.receipts.headMap(sender.lowestOpen).values());
    }

    private void drop(Collection<Receipt> receipts) {
        receipts.forEach(this::uncount);
        receipts.clear();
    }

    private void uncount(@Nullable Receipt receipt) {
        if (receipt != null) {
            count(receipt, -1);
        }
    }

    private void count(Receipt receipt, int sign) {
        if (receipt.id.isKey()) {
            bytesOfKeys += sign * receipt.bytes();
            bytesOfDetails += sign * receipt.bytesOfDetails();
            withRows += hasRow(receipt) ? sign : 0;
        } else {
            bytesOfNumbers += sign * receipt.bytes();
        }
    }

    /** Whether the sender no longer waits for this call. It may have run, although it has no receipt. */
    public boolean isClosed(Id id) {
        if (id.isKey()) {
            return false;
        }
        Sender sender = senders.get(id.source());
        return sender == null || id.number() < sender.lowestOpen;
    }

    public @Nullable Receipt find(Id id) {
        if (id.isKey()) {
            return keyed.get(id);
        }
        Sender sender = senders.get(id.source());
        return sender == null ? null : sender.receipts.get(id.number());
    }

    public void put(Receipt receipt) {
        Id id = receipt.id;
        if (isClosed(id)) {
            return;
        }
        changed = true;
        count(receipt, 1);
        if (id.isKey()) {
            replaced(keyed.put(id, receipt), framedKeyBytes == 0 ? null : newKeys.put(id, receipt));
        } else {
            uncount(Objects.requireNonNull(senders.get(id.source())).receipts.put(id.number(), receipt));
        }
    }

    /** Frees the request key or the number of a call that has had no effect. */
    public void cancel(Id id) {
        changed = true;
        if (id.isKey()) {
            replaced(keyed.remove(id), newKeys.remove(id));
        } else if (!isClosed(id)) {
            uncount(Objects.requireNonNull(senders.get(id.source())).receipts.remove(id.number()));
        }
    }

    /** Forgets a keyed receipt. Unless it was among the new ones, the next frame cannot copy from the last. */
    private void replaced(@Nullable Receipt old, @Nullable Receipt amongNew) {
        uncount(old);
        if (old != null && amongNew == null) {
            framedKeyBytes = 0;
        }
    }

    /** Notes the rows that a confirmed write of this frame has made. */
    public void wereSaved(byte[] savedFrame) {
        for (StoredReceipt saved : ReceiptEntries.unsaved(savedFrame, false)) {
            Receipt current = keyed.get(Id.ofKey(saved.key()));
            if (current != null && current.row == saved.expiresAt() && current.answer() != null) {
                put(current.withRow(ReceiptEntries.HAS_ROW));
            }
        }
    }

    /** Drops the receipts that have rows. The newest answer stays, so that the record tells whether a retry is likely. */
    public void dropThoseWithRows() {
        if (withRows == 0 || keyed.size() == 1) {
            return;
        }
        Receipt newest = null;
        for (Receipt receipt : keyed.values()) {
            if ((hasRow(receipt) || (receipt.needsRow() && receipt.answer() != null))
                    && (newest == null || receipt.until >= newest.until)) {
                newest = receipt;
            }
        }
        for (Receipt receipt : List.copyOf(keyed.values())) {
            if (hasRow(receipt) && !receipt.equals(newest)) {
                cancel(receipt.id);
            }
        }
    }

    /** Passes on the hash of each request key. */
    void forEachKey(Consumer<UUID> receiver) {
        keyed.keySet().forEach(id -> receiver.accept(id.source()));
    }

    private static boolean hasRow(Receipt receipt) {
        return receipt.row == ReceiptEntries.HAS_ROW;
    }

    /** Drops what has expired. It looks at all receipts, so it does that at most once a second. */
    public void prune(long now) {
        if (now - prunedAt < PRUNE_MILLIS) {
            return;
        }
        prunedAt = now;
        if (keyed.values().removeIf(receipt -> receipt.expiresAt() <= now)) {
            changed = true;
            framedKeyBytes = 0;
        }
        changed |= senders.values().removeIf(sender -> sender.until <= now);
        withRows = 0;
        bytesOfKeys = 0;
        bytesOfDetails = 0;
        bytesOfNumbers = senders.size() * Sender.BYTES;
        keyed.values().forEach(receipt -> count(receipt, 1));
        senders.values().forEach(sender -> sender.receipts.values().forEach(receipt -> count(receipt, 1)));
    }

    public int bytes() {
        return bytesOfKeys + bytesOfDetails + bytesOfNumbers;
    }

    /** The size of the receipts for request keys, without their details. */
    public int bytesOfKeys() {
        return bytesOfKeys;
    }

    public int bytesOfDetails() {
        return bytesOfDetails;
    }

    /** The size of the receipts for calls that only their sender repeats. */
    public int bytesOfNumbers() {
        return bytesOfNumbers;
    }

    /** The part of the saved bytes that is the state of the child; null when there are only receipts. */
    public static byte @Nullable [] stateIn(byte @Nullable [] saved) {
        return ReceiptFrame.stateOf(saved);
    }

    public static boolean areIn(byte[] saved) {
        return ReceiptFrame.isIn(saved);
    }
}
