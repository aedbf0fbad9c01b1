package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.ReceiptEntries;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.support.Batches;
import io.github.distributedsupervisor.internal.support.Portions;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds and deletes the rows of receipts. Any thread.
 *
 * <p>A receipt is first saved in its child's record, so it is atomic with the state however that write ends. Each write of
 * the record also writes the receipt's row, until the instance has seen one confirmed. Only then may the receipt leave
 * the record. So a key that is in neither place has not been used.
 */
final class ReceiptRows implements ReceiptStore {

    /** MariaDB turns a list of 1,000 keys into a join, which can lock the whole table. */
    private static final int MOVED_AT_ONCE = 500;

    private static final int FOUND_TOGETHER = 32;

    private final RowParts parts;
    private final Rows rows;
    private final ReceiptTable table;
    private final Batches<List<StoredReceipt.Key>, List<Optional<StoredReceipt>>> lookups;
    private final AtomicInteger seekers = new AtomicInteger();
    private final AtomicBoolean readsKeys = new AtomicBoolean();

    /** A receipt in a tombstone whose row nobody has seen confirmed. */
    private record Expected(ChildRecord tombstone, StoredReceipt receipt) {

        StoredReceipt.Key key() {
            return new StoredReceipt.Key(tombstone.name(), receipt.key());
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
                store.timer(),
                keys -> keys.size() * (Batches.FULL / FOUND_TOGETHER),
                all -> rows.call(() -> findAll(all)));
    }

    /** The keys of one search share a statement, so that a receipt that is being moved is in one of its places. */
    private List<List<Optional<StoredReceipt>>> findAll(List<List<StoredReceipt.Key>> searches) {
        Iterator<Optional<StoredReceipt>> found =
                table.find(searches.stream().flatMap(List::stream).toList()).iterator();
        return searches.stream()
                .map(keys -> keys.stream().map(key -> found.next()).toList())
                .toList();
    }

    /** A thread that is alone asks by itself, which saves two switches of threads. The others share a statement. */
    @Override
    public List<Optional<StoredReceipt>> find(List<StoredReceipt.Key> keys) {
        StoreProbe.Outage outage = rows.writes.probe.outage();
        if (outage != null) {
            return rows.writes.reader().await(CompletableFuture.failedFuture(outage.cause()));
        }
        try {
            return seekers.incrementAndGet() == 1
                    ? onThisThread(() -> table.find(keys))
                    : rows.writes.reader().await(lookups.add(keys));
        } finally {
            seekers.decrementAndGet();
        }
    }

    private <T> T onThisThread(Supplier<T> query) {
        try {
            return query.get();
        } catch (RuntimeException e) {
            var unused = rows.writes.probe.ask();
            throw e;
        }
    }

    /** One thread at a time, so that many children which wake together leave the connections to the searches. */
    @Override
    public Optional<List<UUID>> keysOf(String child, @Nullable UUID after, int limit) {
        if (rows.writes.probe.outage() != null || !readsKeys.compareAndSet(false, true)) {

            return Optional.empty();
        }
        try {
            return Optional.of(onThisThread(() -> table.keysOf(child, after, limit)));
        } finally {
            readsKeys.set(false);
        }
    }

    @Override
    public boolean move(String child, Predicate<StoredReceipt> which, @Nullable String other) {
        boolean any = false;
        List<StoredReceipt> page = rows.query(same -> table.of(child, null, MOVED_AT_ONCE));
        while (!page.isEmpty()) {
            List<UUID> keys =
                    page.stream().filter(which).map(StoredReceipt::key).toList();
            if (!keys.isEmpty()) {
                any = true;
                move(child, keys, other);
            }
            UUID last = page.get(page.size() - 1).key();
            page = page.size() < MOVED_AT_ONCE ? List.of() : rows.query(same -> table.of(child, last, MOVED_AT_ONCE));
        }
        return any;
    }

    /** The other child may have written a receipt again, which its record had. */
    private void move(String child, List<UUID> keys, @Nullable String other) {
        if (other != null && rows.query(same -> table.move(child, keys, other))) {
            return;
        }
        if (other != null && keys.size() > 1) {
            keys.forEach(key -> move(child, List.of(key), other));
        } else {
            rows.query(same -> {
                table.delete(child, keys);
                return true;
            });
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

    @Override
    public void completeEnded(String child) {
        completeEnded(List.of(child));
    }

    @Override
    public void completeEndedWithPlainNames(String type) {
        List<RowTable.Head> page = List.of(RowTable.Head.before(RowRules.NOT_SET));
        do {
            RowTable.Head after = page.get(page.size() - 1);
            page = rows.inForeground().query(same -> same.plainTombstones(type, after, Rows.PAGE));
            completeEnded(page.stream().map(RowTable.Head::name).toList());
        } while (page.size() == Rows.PAGE);
    }

    private void completeEnded(List<String> names) {
        rows.inForeground().load(names, records -> {
            for (ChildRecord tombstone : lackingRows(records)) {
                if (rows.writes.reader().await(rows.writes.save(tombstone, Wait.BRIEFLY)) == WriteResult.UNKNOWN) {
                    throw new RecordStoreException(
                            "cannot save the receipts of the ended child '" + tombstone.name() + "'",
                            new TimeoutException("the database has not confirmed the save"));
                }
            }
            return true;
        });
    }

    /** Begins to save those tombstones again whose receipts lack a row, and returns their names. Blocks. */
    Set<String> saveMissing(List<ChildRecord> records) {
        Set<String> names = new HashSet<>();
        for (ChildRecord tombstone : lackingRows(records)) {
            names.add(tombstone.name());
            var unused = rows.writes.save(tombstone, Wait.NOT_AT_ALL);
        }
        return names;
    }

    /** MySQL and H2 write a record and its receipts with two statements, and a node can die between them. */
    private Collection<ChildRecord> lackingRows(List<ChildRecord> records) {
        long now = parts.time().receiptMillis();
        List<Expected> all = records.stream()
                .filter(record -> record.phase() == Phase.REMOVED)
                .flatMap(tombstone -> ReceiptEntries.unsaved(tombstone.state(), true).stream()
                        .filter(receipt -> receipt.expiresAt() > now)
                        .map(receipt -> new Expected(tombstone, receipt)))
                .toList();
        Map<String, ChildRecord> lacking = new LinkedHashMap<>();
        for (List<Expected> some : Portions.split(all, FOUND_TOGETHER)) {
            List<Optional<StoredReceipt>> found = rows.query(same ->
                    same.receipts().find(some.stream().map(Expected::key).toList()));
            for (int i = 0; i < some.size(); i++) {
                ChildRecord tombstone = some.get(i).tombstone();
                if (!some.get(i).isMetBy(found.get(i))) {
                    lacking.put(tombstone.name(), tombstone);
                }
            }
        }
        return lacking.values();
    }

    /** Deletes one page of the rows that have expired, and returns whether there may be more. Blocks. */
    boolean deleteExpired() {
        long now = parts.time().receiptMillis();
        return rows.query(same -> table.deleteExpired(now, Rows.PAGE)) == Rows.PAGE;
    }
}
