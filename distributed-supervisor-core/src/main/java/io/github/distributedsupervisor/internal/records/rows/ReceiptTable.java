package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The statements that read and delete receipts. {@link RowTable} and transactions write them. Any thread; the methods block. */
public interface ReceiptTable {

    /** The results are in the order of the keys. */
    List<Optional<StoredReceipt>> find(List<StoredReceipt.Key> keys);

    /** The hashes of the next receipts of a child, in an order of the database; the first ones for null. */
    List<UUID> keysOf(String child, @Nullable UUID after, int limit);

    /** Returns how many it has deleted. */
    int deleteExpired(long now, int limit);

    /** The next receipts of a child, in the order of their hashes' bytes; the first ones for null. */
    default List<StoredReceipt> of(String child, @Nullable UUID after, int limit) {
        return List.of();
    }

    /** Gives some receipts of a child to another. Returns false, and moves none, if that has one of their keys. */
    default boolean move(String child, List<UUID> keys, String other) {
        throw new UnsupportedOperationException("this database has no entities with plain names");
    }

    default void delete(String child, List<UUID> keys) {
        throw new UnsupportedOperationException("this database has no entities with plain names");
    }

    /** Returns how many it has deleted. */
    int deleteOf(String child, int limit);
}
