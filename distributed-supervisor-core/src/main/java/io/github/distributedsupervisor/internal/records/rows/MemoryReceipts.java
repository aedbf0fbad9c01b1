package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The statements on the receipts of {@link MemoryRows}. */
record MemoryReceipts(MemoryRows.Access access) implements ReceiptTable {

    private static final UUID LOWEST = new UUID(Long.MIN_VALUE, Long.MIN_VALUE);

    @Override
    public List<Optional<StoredReceipt>> find(List<StoredReceipt.Key> keys) {
        return access.run(tables -> keys.stream()
                .map(key -> Optional.ofNullable(tables.receipts.get(key)))
                .toList());
    }

    @Override
    public List<UUID> keysOf(String child, @Nullable UUID after, int limit) {
        return access.run(tables -> rowsOf(tables, child)
                .map(row -> row.getKey().hash())
                .dropWhile(hash -> after != null && hash.compareTo(after) <= 0)
                .limit(limit)
                .toList());
    }

    @Override
    public int deleteExpired(long now, int limit) {
        return delete(
                tables -> tables.receipts.entrySet().stream()
                        .filter(row -> row.getValue().expiresAt() <= now),
                limit);
    }

    @Override
    public int deleteOf(String child, int limit) {
        return delete(tables -> rowsOf(tables, child), limit);
    }

    private static Stream<Map.Entry<StoredReceipt.Key, StoredReceipt>> rowsOf(MemoryRows.Tables tables, String child) {
        return tables.receipts.tailMap(new StoredReceipt.Key(child, LOWEST)).entrySet().stream()
                .takeWhile(row -> row.getKey().child().equals(child));
    }

    private int delete(
            Function<MemoryRows.Tables, Stream<Map.Entry<StoredReceipt.Key, StoredReceipt>>> rows, int limit) {
        return access.run(tables -> {
            List<StoredReceipt.Key> keys =
                    rows.apply(tables).limit(limit).map(Map.Entry::getKey).toList();
            keys.forEach(tables.receipts::remove);
            return keys.size();
        });
    }
}
