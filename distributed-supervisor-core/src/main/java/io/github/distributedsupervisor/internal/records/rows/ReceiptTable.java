package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import java.util.List;
import java.util.Optional;

/** The statements that read and delete receipts. {@link RowTable} and transactions write them. Any thread; the methods block. */
public interface ReceiptTable {

    /** The results are in the order of the keys. */
    List<Optional<StoredReceipt>> find(List<StoredReceipt.Key> keys);

    /** Returns how many it has deleted. */
    int deleteExpired(long now, int limit);

    /** Gives some receipts of a child to another. Returns false when none is left, or the other has one of their keys. */
    default boolean move(String child, String other) {
        throw new UnsupportedOperationException("this database has no entities with plain names");
    }

    /** Returns how many it has deleted. */
    int deleteOf(String child, int limit);
}
