package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.jdbc.messages.JdbcMessageTable;
import io.github.distributedsupervisor.boot.internal.jdbc.messages.MessageInserts;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Finds Spring's transaction on the thread that sends a durable message. */
public record SendingTransaction(TransactionManagers managers) implements JdbcMessageTable.Sender {

    /** Whether this thread has a transaction of this data source. */
    static boolean isOpen(DataSource dataSource) {
        return TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder
                && isInTransaction(holder);
    }

    @Override
    public @Nullable Connection connection(String receiver) {
        DataSource source = dataSourceFor(receiver);
        return source != null
                        && TransactionSynchronizationManager.getResource(source) instanceof ConnectionHolder holder
                ? holder.getConnection()
                : null;
    }

    private @Nullable DataSource dataSourceFor(String receiver) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()
                || Sends.current().hasEnded()) {
            return null; // also in a listener that runs when the transaction has ended
        }
        if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            throw refusal(receiver, "is read-only. A durable message is a row, so remove readOnly = true");
        }
        List<DataSource> open = new ArrayList<>();
        for (Object key :
                TransactionSynchronizationManager.getResourceMap().keySet().toArray()) {
            if (key instanceof DataSource dataSource && isOpen(dataSource) && managers.mayHaveTables(dataSource)) {
                open.add(dataSource);
            }
        }
        // All databases of a MySQL server reach the tables. The message belongs to the innermost transaction.
        Sends sends = Sends.current();
        DataSource innermost = sends.dataSource();
        if (!open.isEmpty() && (innermost == null ? !sends.isWatched() : managers.mayHaveTables(innermost))) {
            return open.contains(innermost) ? innermost : open.get(0);
        }
        throw refusal(
                receiver,
                "belongs to another DataSource than the tables of the supervisor, so the message"
                        + " could not commit with it. Keep those tables in that database, or send outside the transaction");
    }

    private static IllegalStateException refusal(String receiver, String reason) {
        return new IllegalStateException(MessageInserts.nothingSent(receiver) + ", because the transaction '"
                + TransactionSynchronizationManager.getCurrentTransactionName() + "' " + reason);
    }

    /**
     * Spring also keeps the connection of another data source that was only used during the transaction. It calls that one
     * synchronized, like the connection of a JDBC transaction, and unlike that of JPA.
     */
    private static boolean isInTransaction(ConnectionHolder holder) {
        return holder.getConnectionHandle() != null
                && (!holder.isSynchronizedWithTransaction() || JdbcView.INSTANCE.hasTransaction(holder));
    }

    /** Only a transaction manager may ask whether a connection has a transaction. */
    private static final class JdbcView extends DataSourceTransactionManager {
        static final JdbcView INSTANCE = new JdbcView();

        JdbcView() {
            super(new SimpleDriverDataSource()); // it is never asked for a connection
        }

        boolean hasTransaction(ConnectionHolder holder) {
            JdbcTransactionObjectSupport transaction = (JdbcTransactionObjectSupport) doGetTransaction();
            transaction.setConnectionHolder(holder);
            return isExistingTransaction(transaction);
        }
    }

    @Override
    public void afterCommit(Runnable action) {
        Sends.current().whenCommitted(action);
    }

    @Override
    public void inBulk(Runnable sends) {
        if (TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive()) {
            Sends.current().inBulk(sends);
        } else {
            sends.run();
        }
    }

    @Override
    public boolean insert(MessageInserts inserts, MessageTable.NewMessage message, Runnable committed) {
        DataSource source = dataSourceFor(message.receiver());
        if (source != null) {
            Sends.current().insert(source, inserts, message, committed);
        }
        return source != null;
    }
}
