package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The rows of receipts in the database set-up. They are written with the records of their children. Any thread. */
public interface ReceiptStore {

    /** The row may have expired. Blocks, and throws an exception when the database does not tell. */
    @Nullable
    StoredReceipt find(String child, UUID key);

    /** Deletes all rows of a child, and returns whether it had any. Blocks, and fails like {@link #find}. */
    boolean erase(String child);
}
