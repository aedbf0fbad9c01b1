package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The statements that read and delete receipts. {@link RowTable} and transactions write them. Any thread; the methods block. */
public interface ReceiptTable {

    /** A request key of one child. */
    record Key(String child, UUID hash) {}

    /** The results are in the order of the keys. */
    List<Optional<StoredReceipt>> find(List<Key> keys);

    /** Returns how many it has deleted. */
    int deleteExpired(long now, int limit);

    /** Returns how many it has deleted. */
    int deleteOf(String child, int limit);
}
