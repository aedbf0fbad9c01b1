package io.github.distributedsupervisor.test.internal.database;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.records.rows.MemoryRows;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.test.internal.transactions.MemoryTransactions;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The rows of one supervisor as one node sees them. A change of a row waits while a transaction that has written it commits. */
final class LockedRows extends MemoryRows implements MemoryTransactions.RowLocks {

    private final MemoryStore store;

    LockedRows(String node, MemoryStore store) {
        super(node, store);
        this.store = store;
    }

    @Override
    public List<Boolean> save(List<Row> rows) {
        return whenUnlocked(rows.stream(), () -> super.save(rows));
    }

    @Override
    public List<Taken> take(List<Take> takes) {
        return whenUnlocked(takes.stream().map(Take::row), () -> super.take(takes));
    }

    private <T> T whenUnlocked(Stream<Row> changed, Supplier<T> statement) {
        List<String> names = changed.map(row -> row.child().name()).toList();
        return store.onRows(rows -> {
            store.database().awaitUnlocked(rows, names);
            return statement.get();
        });
    }

    @Override
    public Transactions transactions() {
        return new MemoryTransactions(store.access().transactions(), this, store.messages());
    }

    @Override
    public boolean lock(StoredChild next) {
        try {
            return store.onRows(rows -> {
                StoredChild row = rows.children.get(next.name());
                return row != null
                        && row.incarnation() == next.incarnation()
                        && row.revision() == next.revision() - 1
                        && rows.locked.add(next.name());
            });
        } catch (IllegalStateException outage) {
            throw new NotCommittedException(String.valueOf(outage.getMessage()), outage);
        }
    }

    @Override
    public void unlock(StoredChild next, boolean committed) {
        store.database().unlock(store.supervisor(), next, committed);
    }
}
