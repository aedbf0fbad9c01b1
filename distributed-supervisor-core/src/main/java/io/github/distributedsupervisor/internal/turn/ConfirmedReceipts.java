package io.github.distributedsupervisor.internal.turn;

import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The recent receipts whose rows an instance has seen confirmed. A child that is not transactional keeps its state when the
 * database goes back, so it must keep the receipts of that state too. Not thread-safe.
 *
 * @param <I> the id of a receipt
 * @param <R> a receipt
 */
final class ConfirmedReceipts<I, R> {

    /** The oldest comes first. Each has the expiry for a new row. */
    private final Map<I, R> receipts = new LinkedHashMap<>();

    private final ToIntFunction<R> size;
    private int bytes;

    ConfirmedReceipts(ToIntFunction<R> size) {
        this.size = size;
    }

    /** Forgets the oldest ones if there is no room. */
    void add(I id, R receipt, int mostBytes) {
        R earlier = receipts.remove(id);
        receipts.put(id, receipt);
        bytes += size.applyAsInt(receipt) - (earlier == null ? 0 : size.applyAsInt(earlier));
        for (Iterator<R> oldest = receipts.values().iterator(); bytes > mostBytes; oldest.remove()) {
            bytes -= size.applyAsInt(oldest.next());
        }
    }

    /** Forgets those that are no longer recent. */
    void prune(Predicate<R> isRecent) {
        receipts.values().removeIf(isRecent.negate());
        bytes = receipts.values().stream().mapToInt(size).sum();
    }

    @Nullable
    R find(I id) {
        return receipts.get(id);
    }

    Collection<R> all() {
        return receipts.values();
    }
}
