package io.github.distributedsupervisor.test.internal.transactions;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.transactions.Permits;
import io.github.distributedsupervisor.internal.transactions.Transaction;
import io.github.distributedsupervisor.internal.transactions.Transactions;
import io.github.distributedsupervisor.spi.StoredChild;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * Joins a row in memory to each transaction. The row is locked before the commit, and written after it.
 *
 * @param application its transactions write no row
 */
public record MemoryTransactions(Transactions application, RowLocks rows) implements Transactions {

    /** The rows as a transaction sees them. */
    public interface RowLocks {

        /** Keeps others from changing the row, if it has exactly the revision before. Returns whether it has. */
        boolean lock(StoredChild next);

        /** Never fails, because the application's transaction may have committed. */
        void unlock(StoredChild next, boolean committed);
    }

    @Override
    public void check(Child child, Class<?> type) {
        application.check(child, type);
    }

    @Override
    public @Nullable Boundary boundaryOf(Child child, Class<?> type, Method method) {
        Boundary found = application.boundaryOf(child, type, method);
        return found == null
                ? null
                : new Boundary() {
                    @Override
                    public Permits permits() {
                        return found.permits();
                    }

                    @Override
                    public Transaction begin(String name) {
                        return new WithRow(found.begin(name), rows);
                    }
                };
    }

    @Override
    public Cause causeOf(Throwable failure) {
        return application.causeOf(failure);
    }

    @Override
    public Runnable watch(String child, Class<?> type, @Nullable Method method) {
        return application.watch(child, type, method);
    }

    private static final class WithRow extends ForwardingTransaction {

        private final RowLocks rows;
        private @Nullable StoredChild locked;

        WithRow(Transaction begun, RowLocks rows) {
            super(begun);
            this.rows = rows;
        }

        @Override
        public boolean write(StoredChild row) {
            locked = super.write(row) && rows.lock(row) ? row : null;
            return locked != null;
        }

        @Override
        public void commit(Steps steps) {
            try {
                super.commit(new Steps() {
                    @Override
                    public void writeRow() {
                        steps.writeRow();
                    }

                    @Override
                    public void committed() {
                        unlock(true);
                        steps.committed();
                    }

                    @Override
                    public void ended() {
                        steps.ended();
                    }
                });
            } finally {
                unlock(false);
            }
        }

        private void unlock(boolean committed) {
            StoredChild row = locked;
            locked = null;
            if (row != null) {
                rows.unlock(row, committed);
            }
        }
    }
}
