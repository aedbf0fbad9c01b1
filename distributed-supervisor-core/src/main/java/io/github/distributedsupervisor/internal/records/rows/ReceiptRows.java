package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.ReceiptEntries;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import io.github.distributedsupervisor.internal.support.Batches;
import io.github.distributedsupervisor.internal.support.Portions;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Finds and deletes the rows of receipts. Any thread.
 *
 * <p>A receipt is first saved in its child's record, so it is atomic with the state however that write ends. Each write of
 * the record also writes the receipt's row, until the instance has seen one confirmed. Only then may the receipt leave
 * the record. So a key that is in neither place has not been used.
 */
final class ReceiptRows implements ReceiptStore {

    private static final int FOUND_TOGETHER = 32;

    private final RowParts parts;
    private final Rows rows;
    private final ReceiptTable table;
    private final Batches<ReceiptTable.Key, Optional<StoredReceipt>> lookups;
    private final AtomicInteger seekers = new AtomicInteger();

    /** A receipt in a tombstone whose row nobody has seen confirmed. */
    private record Expected(ChildRecord tombstone, StoredReceipt receipt) {

        ReceiptTable.Key key() {
            return new ReceiptTable.Key(tombstone.name(), receipt.key());
        }

        boolean isMetBy(Optional<StoredReceipt> row) {
            return row.isPresent() && row.get().expiresAt() >= receipt.expiresAt();
        }
    }

    ReceiptRows(RowParts parts, StoreSetup store) {
        this.parts = parts;
        this.rows = parts.rows();
        this.table = store.table().receipts();
        this.lookups = new Batches<>(
                store.timer(), key -> Batches.FULL / FOUND_TOGETHER, keys -> rows.call(() -> table.find(keys)));
    }

    /** A thread that is alone asks by itself, which saves two switches of threads. The others share a statement. */
    @Override
    public @Nullable StoredReceipt find(String child, UUID key) {
        ReceiptTable.Key wanted = new ReceiptTable.Key(child, key);
        StoreProbe.Outage outage = rows.writes.probe.outage();
        if (outage != null) {
            return rows.writes.reader().await(CompletableFuture.failedFuture(outage.cause()));
        }
        try {
            Optional<StoredReceipt> found = seekers.incrementAndGet() == 1
                    ? findAlone(wanted)
                    : rows.writes.reader().await(lookups.add(wanted));
            return found.orElse(null);
        } finally {
            seekers.decrementAndGet();
        }
    }

    private Optional<StoredReceipt> findAlone(ReceiptTable.Key key) {
        try {
            return table.find(List.of(key)).get(0);
        } catch (RuntimeException e) {
            var unused = rows.writes.probe.ask();
            throw e;
        }
    }

    @Override
    public boolean erase(String child) {
        boolean any = false;
        while (rows.query(same -> table.deleteOf(child, Rows.PAGE)) > 0) {
            any = true;
        }
        return any;
    }

    /**
     * Begins to save those tombstones again whose receipts lack a row, and returns their names. MySQL and H2 write a record
     * and its receipts with two statements, and a node can die between them. Blocks.
     */
    Set<String> saveMissing(List<ChildRecord> records) {
        long now = parts.time().receiptMillis();
        List<Expected> all = records.stream()
                .filter(record -> record.phase() == Phase.REMOVED)
                .flatMap(tombstone -> ReceiptEntries.unsaved(tombstone.state(), true).stream()
                        .filter(receipt -> receipt.expiresAt() > now)
                        .map(receipt -> new Expected(tombstone, receipt)))
                .toList();
        Set<String> names = new HashSet<>();
        for (List<Expected> some : Portions.split(all, FOUND_TOGETHER)) {
            List<Optional<StoredReceipt>> found = rows.query(same ->
                    same.receipts().find(some.stream().map(Expected::key).toList()));
            for (int i = 0; i < some.size(); i++) {
                ChildRecord tombstone = some.get(i).tombstone();
                if (!some.get(i).isMetBy(found.get(i)) && names.add(tombstone.name())) {
                    var unused = rows.writes.save(tombstone, Wait.NOT_AT_ALL);
                }
            }
        }
        return names;
    }

    /** Deletes one page of the rows that have expired, and returns whether there may be more. Blocks. */
    boolean deleteExpired() {
        long now = parts.time().receiptMillis();
        return rows.query(same -> table.deleteExpired(now, Rows.PAGE)) == Rows.PAGE;
    }
}
