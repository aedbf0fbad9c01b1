package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.turn.transactions.StoredReceipt;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The statements on the receipts of {@link MemoryRows}. */
record MemoryReceipts(MemoryRows.Access access) implements ReceiptTable {

    @Override
    public List<Optional<StoredReceipt>> find(List<Key> keys) {
        return access.run(tables -> keys.stream()
                .map(key -> Optional.ofNullable(tables.receipts.get(key)))
                .toList());
    }

    @Override
    public List<StoredReceipt> recent(String child, long now, int skipped, int limit) {
        return access.run(tables -> tables.receipts.entrySet().stream()
                .filter(row -> row.getKey().child().equals(child))
                .map(Map.Entry::getValue)
                .filter(receipt -> receipt.recentUntil() > now)
                .sorted(Comparator.comparingLong(StoredReceipt::recentUntil)
                        .reversed()
                        .thenComparing(StoredReceipt::key))
                .skip(skipped)
                .limit(limit)
                .toList());
    }

    @Override
    public int deleteExpired(long now, int limit) {
        return delete(row -> row.getValue().expiresAt() <= now, limit);
    }

    @Override
    public int deleteOf(String child, int limit) {
        return delete(row -> row.getKey().child().equals(child), limit);
    }

    private int delete(Predicate<Map.Entry<Key, StoredReceipt>> condition, int limit) {
        return access.run(tables -> {
            List<Key> keys = tables.receipts.entrySet().stream()
                    .filter(condition)
                    .limit(limit)
                    .map(Map.Entry::getKey)
                    .toList();
            keys.forEach(tables.receipts::remove);
            return keys.size();
        });
    }
}
