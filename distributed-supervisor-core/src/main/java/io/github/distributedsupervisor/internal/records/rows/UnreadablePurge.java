package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Purges a child whose row or entry cannot be read. The columns of its row still have its version. Blocks. */
record UnreadablePurge(RowParts parts, Timer timer, String name) {

    /** Changes nothing if the child may still run, or if its row changes meanwhile. */
    void attempt(BooleanSupplier runsNowhere) {
        // first, so that the take fails if a node that can read the row claims the child
        Version row = parts.rows().versions(List.of(name)).get(name);
        if (!runsNowhere.getAsBoolean()) {
            return;
        }
        ChildRecord tombstone = tombstoneOver(row);
        RowTable.Take take = new RowTable.Take(RowRules.rowOf(tombstone), row, RowTable.ANY_TERM);
        RowTable.Taken taken =
                parts.rows().query(table -> table.take(List.of(take))).get(0);
        if (taken == RowTable.Taken.LOCKED) {
            StoreBusyException locked = Rows.locked();
            throw new RecordStoreException(LogText.explain(locked), locked);
        }
        if (taken == RowTable.Taken.WRITTEN) {
            parts.rows().writes.losses().saved(tombstone);
            // a compare-and-set cannot replace an unreadable entry, and the tombstone needs none
            CompletableFuture<Boolean> dropped =
                    timer.within(RowAcquirer.MAP_MILLIS, parts.map().removeUnreadable(name));
            parts.rows().writes.reader().await(dropped);
        }
    }

    private ChildRecord tombstoneOver(@Nullable Version row) {
        long lowest = parts.lowestIncarnation();
        ChildRecord before = ChildRecord.unreadable(name, "")
                .removed(null, parts.time().epochMillis())
                .numbered(
                        row == null ? 0 : row.revision(),
                        UUID.randomUUID(),
                        Math.max(row == null ? 0 : row.incarnation(), lowest));
        return parts.rules().taken(row == null ? null : before, before.purged(), lowest);
    }
}
