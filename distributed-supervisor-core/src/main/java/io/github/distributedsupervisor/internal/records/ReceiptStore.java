package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The rows of receipts in the database set-up. They are written with the records of their children. Any thread. */
public interface ReceiptStore {

    /** The rows in the order of the keys. They may have expired. Blocks, and throws an exception when the database does not tell. */
    List<Optional<StoredReceipt>> find(List<StoredReceipt.Key> keys);

    /** Gives some rows of a child to another, or deletes them for null. Returns whether there was one. Blocks. */
    boolean move(String child, Predicate<StoredReceipt> which, @Nullable String other);

    /** Deletes all rows of a child, and returns whether it had any. Blocks, and fails like {@link #find}. */
    boolean erase(String child);
}
