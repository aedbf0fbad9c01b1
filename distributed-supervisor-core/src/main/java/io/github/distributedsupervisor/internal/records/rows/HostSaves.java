package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Lets {@code StoreWrites} save the changes of hosts in their rows. */
final class HostSaves {

    private final RowTable table;
    private final LostChanges losses;
    private final Predicate<StoredChild> writeBack;

    /** @param writeBack gets a record without a row, and tells whether this node runs the child, so that the row will return */
    HostSaves(RowTable table, LostChanges losses, Predicate<StoredChild> writeBack) {
        this.table = table;
        this.losses = losses;
        this.writeBack = writeBack;
    }

    List<WriteResult> saveAll(List<StoredChild> children) {
        List<RowTable.Row> rows = new ArrayList<>(children.size());
        children.forEach(child -> rows.add(rowOf(child).following(losses.confirmedRevision(child.name()))));
        return save(rows);
    }

    private List<WriteResult> save(List<RowTable.Row> rows) {
        List<WriteResult> results = new ArrayList<>(rows.size());
        for (boolean changed : table.save(rows)) {
            results.add(changed ? WriteResult.SAVED : whyUnchanged(rows.get(results.size())));
        }
        return results;
    }

    private static RowTable.Row rowOf(StoredChild child) {
        boolean runs = child.phase().equals(Phase.RUNNING.name());
        return new RowTable.Row(
                child, runs ? RowRules.NOT_SET : RowRules.dueAt(StoreReader.parse(child.name(), child.content())));
    }

    /** A child that follows its row must stop if the database has lost that. Any other one writes it again. */
    private WriteResult whyUnchanged(RowTable.Row refused) {
        StoredChild child = refused.child();
        Version row = table.versions(List.of(child.name())).get(child.name());
        RowTable.Row overAnyRow = new RowTable.Row(child, refused.dueAt());
        if (row != null && !RowRules.maySave(refused, row) && RowRules.maySave(overAnyRow, row)) {
            losses.replacing(child.name(), row);
            return save(List.of(overAnyRow)).get(0);
        }
        if (row == null ? !RecordFormat.followsRow(child) && writeBack.test(child) : RowRules.maySave(refused, row)) {
            throw new IllegalStateException("its row is missing, or a trigger prevents its update");
        }
        return WriteResult.SUPERSEDED;
    }
}
