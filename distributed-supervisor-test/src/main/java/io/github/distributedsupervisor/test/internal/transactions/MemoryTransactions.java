package io.github.distributedsupervisor.test.internal.transactions;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.bridge.FairShareGate;
import io.github.distributedsupervisor.internal.bridge.PoolGate;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.turn.transactions.SeparateSqlException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Joins a row in memory to each transaction. The row is locked before the commit, and written after it.
 *
 * @param application its transactions write no row
 */
public record MemoryTransactions(Transactions application, RowLocks rows, MemoryMessages messages)
        implements Transactions {

    private static final ThreadLocal<@Nullable WithRow> CURRENT = new ThreadLocal<>();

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
        return found == null ? null : withRow(found);
    }

    @Override
    public Boundary afterMethod() {
        return withRow(application.afterMethod());
    }

    /** Runs an action with the commit of this thread's turn. Returns false when it has no transaction. */
    public static boolean whenTurnCommits(Runnable action) {
        WithRow current = CURRENT.get();
        return current != null && current.withCommit.add(action);
    }

    private Boundary withRow(Boundary found) {
        return new Boundary() {
            @Override
            public FairShareGate gate() {
                return found.gate();
            }

            @Override
            public Transaction begin(String name) {
                WithRow begun = new WithRow(found.begin(name), rows, messages);
                CURRENT.set(begun);
                return begun;
            }

            @Override
            public @Nullable Object call(Child child, Code withAdvice, Transactions.Scope scope) throws Throwable {
                return found.call(child, withAdvice, scope);
            }

            @Override
            public boolean commitsDespite(Throwable failure) {
                return found.commitsDespite(failure);
            }

            @Override
            public AtomicBoolean changesResultLater() {
                return found.changesResultLater();
            }
        };
    }

    @Override
    public boolean isReadOnly(Class<?> type, Method method) {
        return application.isReadOnly(type, method);
    }

    @Override
    public PoolGate gateOf(@Nullable Object manager) {
        return application.gateOf(manager);
    }

    @Override
    public Cause causeOf(Throwable failure) {
        return application.causeOf(failure);
    }

    @Override
    public Runnable watch(String child, Class<?> type, @Nullable Method method) {
        return application.watch(child, type, method);
    }

    @Override
    public @Nullable SeparateSqlException refusedSql() {
        return application.refusedSql();
    }

    @Override
    public Runnable readLatest(String child) {
        return application.readLatest(child);
    }

    private static final class WithRow extends ForwardingTransaction {

        private final RowLocks rows;
        private final MemoryMessages messages;
        private final List<Runnable> withCommit = new ArrayList<>();
        private @Nullable StoredChild locked;

        WithRow(Transaction begun, RowLocks rows, MemoryMessages messages) {
            super(begun);
            this.messages = messages;
            this.rows = rows;
        }

        @Override
        public boolean write(StoredChild row) {
            locked = super.write(row) && rows.lock(row) ? row : null;
            return locked != null;
        }

        @Override
        public boolean delete(StoredMessage message) {
            MessageRows reached;
            try {
                reached = messages.rows().get();
            } catch (IllegalStateException outage) {
                throw new NotCommittedException(String.valueOf(outage.getMessage()), outage);
            }
            withCommit.add(() -> reached.delete(message.id()));
            return reached.isDue(message.id());
        }

        @Override
        public void rollBack() {
            CURRENT.remove();
            super.rollBack();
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
                        CURRENT.remove();
                        withCommit.forEach(Runnable::run);
                        unlock(true);
                        steps.committed();
                    }

                    @Override
                    public void ended() {
                        CURRENT.remove();
                        steps.ended();
                    }
                });
            } finally {
                CURRENT.remove();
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
