package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import io.github.distributedsupervisor.internal.turn.transactions.StoredChild;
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
        List<WriteResult> results = save(rows);
        for (StoredChild child : children) {
            if (child.removed()) {
                receipts.forget(child.name()); // a purge may follow
            }
        }
        return results;
    }

    /** After a loss, each row takes some of its lost receipts along, and is saved again until none is left. */
    private List<WriteResult> save(List<RowTable.Row> rows) {
        long lossCount = losses.count(); // after the confirmed revisions were read, because a loss clears them
        int share = Math.max(1, Rows.PAGE / rows.size());
        List<RowTable.Row> full = lossCount == 0
                ? rows
                : rows.stream()
                        .map(row -> row.withReceipts(receipts.lost(row.child(), lossCount, share)))
                        .toList();
        List<WriteResult> results = new ArrayList<>(rows.size());
        for (boolean changed : table.save(full)) {
            RowTable.Row row = rows.get(results.size());
            if (changed) {
                receipts.saved(full.get(results.size()).child(), lossCount);
                boolean whole = lossCount == 0
                        || receipts.lost(row.child(), lossCount, 1).isEmpty();
                results.add(whole ? WriteResult.SAVED : save(List.of(row)).get(0));
            } else {
                results.add(whyUnchanged(row));
            }
        }
        return results;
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
            return save(List.of(overAnyRow)).get(0);
        }
        if (row == null
                ? !RecordFormat.isTransactional(child) && writeBack.test(child)
                : RowRules.maySave(refused, row)) {
            throw new IllegalStateException("its row is missing, or a trigger prevents its update");
        }
        return WriteResult.SUPERSEDED;
    }
}
