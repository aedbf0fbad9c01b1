package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.internal.turn.transactions.StoredReceipt;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The recent receipts whose rows the instances of a node have seen confirmed. A child that is not transactional keeps its
 * state when the database goes back, so it must keep the receipts of that state too. All instances share one limit, beyond
 * which the oldest receipts go, because a database loses its newest rows first. Any thread.
 */
public final class ConfirmedReceipts {

    /** An estimate for the objects around the content of a receipt. */
    private static final int OBJECT_BYTES = 180;

    private final long mostBytes;
    private final Deque<Kept> oldestFirst = new ArrayDeque<>();
    private long bytes;

    private record Kept(Map<UUID, StoredReceipt> ofInstance, StoredReceipt receipt) {}

    /** The part of one instance. It needs no closing, because its receipts go like all others. */
    public final class OfInstance {

        private final Map<UUID, StoredReceipt> receipts = new ConcurrentHashMap<>();

        private OfInstance() {}

        public void add(StoredReceipt receipt) {
            keep(new Kept(receipts, receipt));
        }

        /** Null unless it is still recent. */
        public @Nullable StoredReceipt find(UUID key, long now) {
            StoredReceipt receipt = receipts.get(key);
            return receipt != null && receipt.recentUntil() > now ? receipt : null;
        }

        /** The recent ones, beginning with the one that stays so for longest. */
        public List<StoredReceipt> recent(long now) {
            return receipts.values().stream()
                    .filter(receipt -> receipt.recentUntil() > now)
                    .sorted(Comparator.comparingLong(StoredReceipt::recentUntil).reversed())
                    .toList();
        }
    }

    public ConfirmedReceipts(long mostBytes) {
        this.mostBytes = mostBytes;
    }

    public OfInstance newInstance() {
        return new OfInstance();
    }

    private synchronized void keep(Kept kept) {
        kept.ofInstance().put(kept.receipt().key(), kept.receipt());
        oldestFirst.addLast(kept);
        bytes += bytesOf(kept);
        while (bytes > mostBytes) {
            forget(oldestFirst.removeFirst());
        }
    }

    /** Frees the memory of those that are no longer recent. */
    public synchronized void prune(long now) {
        for (int left = oldestFirst.size(); left > 0; left--) {
            Kept kept = oldestFirst.removeFirst();
            if (kept.receipt().recentUntil() > now) {
                oldestFirst.addLast(kept);
            } else {
                forget(kept);
            }
        }
    }

    /** Leaves a later receipt of the same key. */
    private void forget(Kept kept) {
        kept.ofInstance().remove(kept.receipt().key(), kept.receipt());
        bytes -= bytesOf(kept);
    }

    private static int bytesOf(Kept kept) {
        return OBJECT_BYTES + kept.receipt().content().length;
    }
}
