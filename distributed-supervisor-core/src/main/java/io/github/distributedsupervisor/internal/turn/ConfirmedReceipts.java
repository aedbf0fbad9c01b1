package io.github.distributedsupervisor.internal.turn;

import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The recent receipts whose rows an instance has seen confirmed. A child that is not transactional keeps its state when the
 * database goes back, so it must keep the receipts of that state too. Not thread-safe.
 */
final class ConfirmedReceipts {

    /** The oldest comes first. Each has the expiry for a new row. */
    private final Map<Receipts.Id, Receipts.Receipt> receipts = new LinkedHashMap<>();

    private int bytes;

    /** Forgets the oldest ones if there is no room. */
    void add(Receipts.Id id, Receipts.Receipt receipt, int mostBytes) {
        Receipts.Receipt earlier = receipts.remove(id);
        receipts.put(id, receipt);
        bytes += receipt.bytes() - (earlier == null ? 0 : earlier.bytes());
        for (Iterator<Receipts.Receipt> oldest = receipts.values().iterator(); bytes > mostBytes; oldest.remove()) {
            bytes -= oldest.next().bytes();
        }
    }

    /** Forgets those that are no longer recent. */
    void prune(long now) {
        receipts.values().removeIf(receipt -> !receipt.isRecent(now));
        bytes = receipts.values().stream().mapToInt(Receipts.Receipt::bytes).sum();
    }

    Receipts.@Nullable Receipt find(Receipts.Id id) {
        return receipts.get(id);
    }

    Collection<Receipts.Receipt> all() {
        return receipts.values();
    }
}
