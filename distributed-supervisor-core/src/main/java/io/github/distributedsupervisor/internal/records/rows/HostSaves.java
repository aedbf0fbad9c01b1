package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import io.github.distributedsupervisor.internal.turn.transactions.StoredChild;
import io.github.distributedsupervisor.internal.turn.transactions.StoredReceipt;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Lets {@code StoreWrites} save the changes of hosts in their rows. */
final class HostSaves {

    private final RowTable table;
    private final LostChanges losses;
    private final ConfirmedReceipts receipts;
    private final Predicate<StoredChild> writeBack;

    /** @param writeBack gets a record without a row, and tells whether this node runs the child, so that the row will return */
    HostSaves(RowTable table, LostChanges losses, ConfirmedReceipts receipts, Predicate<StoredChild> writeBack) {
        this.table = table;
        this.losses = losses;
        this.receipts = receipts;
        this.writeBack = writeBack;
    }

    List<WriteResult> saveAll(List<StoredChild> children) {
        List<RowTable.Row> rows = new ArrayList<>(children.size());
        children.forEach(child -> rows.add(rowOf(child).following(losses.confirmedRevision(child.name()))));
        long lossCount = losses.count(); // only now, because a loss clears the confirmed revisions
        List<WriteResult> results = new ArrayList<>(children.size());
        if (lossCount > 0
                && children.stream()
                        .anyMatch(child -> !receipts.lost(child, lossCount, 1).isEmpty())) {
            rows.forEach(row -> results.add(saveWithLostReceipts(row)));
        } else {
            for (boolean changed : table.save(rows)) {
                RowTable.Row row = rows.get(results.size());
                if (changed) {
                    receipts.saved(row.child(), lossCount);
                }
                results.add(changed ? WriteResult.SAVED : whyUnchanged(row));
            }
        }
        children.stream()
                .filter(StoredChild::removed)
                .forEach(ended -> receipts.forget(ended.name())); // a purge may follow
        return results;
    }

    /** Saves the record once for each page of them. */
    private WriteResult saveWithLostReceipts(RowTable.Row row) {
        long lossCount = losses.count();
        List<StoredReceipt> lost = receipts.lost(row.child(), lossCount, Rows.PAGE);
        do {
            StoredChild child = row.child().withReceipts(lost);
            if (!table.save(List.of(new RowTable.Row(child, row.dueAt(), row.lowestRevision())))
                    .get(0)) {
                return whyUnchanged(row);
            }
            receipts.saved(child, lossCount);
            lost = receipts.lost(child, lossCount, Rows.PAGE);
        } while (!lost.isEmpty());
        return WriteResult.SAVED;
    }

    private static RowTable.Row rowOf(StoredChild child) {
        boolean runs = child.phase().equals(Phase.RUNNING.name());
        return new RowTable.Row(
                child, runs ? RowRules.NOT_SET : RowRules.dueAt(StoreReader.parse(child.name(), child.content())));
    }

    /** Only a transactional child must stop because the database has lost its row. */
    private WriteResult whyUnchanged(RowTable.Row refused) {
        StoredChild child = refused.child();
        Version row = table.versions(List.of(child.name())).get(child.name());
        RowTable.Row overAnyRow = new RowTable.Row(child, refused.dueAt());
        if (row != null && !RowRules.maySave(refused, row) && RowRules.maySave(overAnyRow, row)) {
            losses.replacing(child.name(), row);
            return saveWithLostReceipts(overAnyRow);
        }
        if (row == null
                ? !RecordFormat.isTransactional(child) && writeBack.test(child)
                : RowRules.maySave(refused, row)) {
            throw new IllegalStateException("its row is missing, or a trigger prevents its update");
        }
        return WriteResult.SUPERSEDED;
    }
}
