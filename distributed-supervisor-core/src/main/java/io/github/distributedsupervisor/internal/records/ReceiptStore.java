package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The rows of receipts in the database set-up. They are written with the records of their children. Any thread. */
public interface ReceiptStore extends ReceiptFinder {

    /**
     * The hashes of the next rows of a child, in an order of the database; the first ones for null. Blocks, and fails like {@link #find}.
     *
     * @return empty if the store has no time for that now
     */
    Optional<List<UUID>> keysOf(String child, @Nullable UUID after, int limit);

    /** Writes the rows that the tombstone of this name lacks, because its node has died between two statements. Blocks. */
    void completeEnded(String child);

    /** The same for all tombstones of a type whose names have no tenant. */
    void completeEndedWithPlainNames(String type);

    /** Gives some rows of a child to another, or deletes them for null. Returns whether there was one. Blocks. */
    boolean move(String child, Predicate<StoredReceipt> which, @Nullable String other);

    /** Deletes all rows of a child, and returns whether it had any. Blocks, and fails like {@link #find}. */
    boolean erase(String child);
}
