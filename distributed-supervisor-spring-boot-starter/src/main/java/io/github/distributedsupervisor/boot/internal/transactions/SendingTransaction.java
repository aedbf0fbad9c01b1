package io.github.distributedsupervisor.boot.internal.transactions;

import io.github.distributedsupervisor.boot.internal.store.JdbcMessageTable;
import java.sql.Connection;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Finds Spring's transaction on the thread that sends a durable message. */
public record SendingTransaction(TransactionManagers managers) implements JdbcMessageTable.Sender {

    /** Marks a transaction whose commit has begun. Spring calls it active until its {@code afterCommit} callbacks have run. */
    private static final TransactionSynchronization COMMITTED = new TransactionSynchronization() {};

    private static final TransactionExecutionListener MARKS_COMMITS = new TransactionExecutionListener() {
        @Override
        public void beforeCommit(TransactionExecution transaction) {
            if (transaction.isNewTransaction() && TransactionSynchronizationManager.isSynchronizationActive()) {
                TransactionSynchronizationManager.registerSynchronization(COMMITTED);
            }
        }
    };

    /** Called at the start, before anything can be sent. */
    public static void watchCommits(BeanFactory beanFactory) {
        beanFactory
                .getBeanProvider(ConfigurableTransactionManager.class)
                .forEach(manager -> manager.addListener(MARKS_COMMITS));
    }

    @Override
    public @Nullable Connection connection(String receiver) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()
                || TransactionSynchronizationManager.getSynchronizations().contains(COMMITTED)) {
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
                    && managers.hasTables(dataSource)) {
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
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                if (status == STATUS_COMMITTED) {
                    action.run();
                }
            }
        });
    }
}
