package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import java.util.List;
import java.util.Optional;

/** Looks for the rows of receipts. */
public interface ReceiptFinder {

    /** The rows in the order of the keys. They may have expired. Blocks, and throws an exception when the database does not tell. */
    List<Optional<StoredReceipt>> find(List<StoredReceipt.Key> keys);
}
