package io.github.distributedsupervisor.boot.internal.transactions;

import io.github.distributedsupervisor.boot.internal.store.JdbcMessageTable;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Finds Spring's transaction on the thread that sends a durable message. */
public record SendingTransaction(TransactionManagers managers) implements JdbcMessageTable.Sender {

    /** Spring calls a transaction active until its {@code afterCommit} callbacks have run, so its end must be watched. */
    static void commitBegins(Object manager) {
        Sends.current().session = OrmSession.of(manager);
    }

    /** Spring skips {@code afterCompletion} when a callback throws a checked exception, as Kotlin and Lombok can. */
    static void forgetLast() {
        TransactionSynchronizationManager.unbindResourceIfPossible(Sends.class);
    }

    /** Whether this thread has a transaction of this data source. */
    static boolean isOpen(DataSource dataSource) {
        return TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder
                && isInTransaction(dataSource, holder);
    }

    @Override
    public @Nullable Connection connection(String receiver) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()
                || Sends.current().hasEnded()) {
            return null; // also in a listener that runs when the transaction has ended
        }
        String refusal = "nothing was sent to child '" + receiver + "', because the transaction '"
                + TransactionSynchronizationManager.getCurrentTransactionName() + "' ";
        if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            throw new IllegalStateException(
                    refusal + "is read-only. A durable message is a row, so remove readOnly = true");
        }
        for (Map.Entry<Object, Object> resource :
                Map.copyOf(TransactionSynchronizationManager.getResourceMap()).entrySet()) {
            if (resource.getKey() instanceof DataSource dataSource
                    && resource.getValue() instanceof ConnectionHolder holder
                    && isInTransaction(dataSource, holder)
                    && managers.mayHaveTables(dataSource)) {
                return holder.getConnection();
            }
        }
        throw new IllegalStateException(
                refusal + "belongs to another DataSource than the tables of the supervisor, so the message"
                        + " could not commit with it. Keep those tables in that database, or send outside the transaction");
    }

    /**
     * Spring also keeps the connection of another data source that was only used during the transaction. It calls that one
     * synchronized, like the connection of a JDBC transaction, and unlike that of JPA.
     */
    private static boolean isInTransaction(DataSource dataSource, ConnectionHolder holder) {
        return holder.getConnectionHandle() != null
                && (!holder.isSynchronizedWithTransaction() || new JdbcView(dataSource).hasTransaction());
    }

    /** Only a transaction manager may ask whether a connection has a transaction. */
    private static final class JdbcView extends DataSourceTransactionManager {
        JdbcView(DataSource dataSource) {
            super(dataSource);
        }

        boolean hasTransaction() {
            return isExistingTransaction(doGetTransaction());
        }
    }

    @Override
    public void afterCommit(Runnable action) {
        Sends.current().afterCommit.add(action);
    }

    /** The one synchronization for all sends of a transaction. It comes before those of the application. */
    private static final class Sends implements TransactionSynchronization, PriorityOrdered {

        private final List<Runnable> afterCommit = new ArrayList<>(0);
        private boolean committed;

        /** Null until the commit begins, and without Hibernate. */
        private @Nullable OrmSession session;

        static Sends current() {
            if (TransactionSynchronizationManager.getResource(Sends.class) instanceof Sends known) {
                return known;
            }
            Sends sends = new Sends();
            TransactionSynchronizationManager.registerSynchronization(sends);
            sends.resume();
            return sends;
        }

        boolean hasEnded() {
            return committed || (session != null && !session.isInTransaction());
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void suspend() {
            forgetLast();
        }

        @Override
        public void resume() {
            forgetLast();
            TransactionSynchronizationManager.bindResource(Sends.class, this);
        }

        @Override
        public void afterCommit() {
            if (!committed) {
                committed = true;
                afterCommit.forEach(Runnable::run);
            }
        }

        @Override
        public void afterCompletion(int status) {
            suspend();
            if (status == STATUS_COMMITTED) {
                afterCommit(); // skipped when that of another synchronization has failed
            }
        }
    }
}
