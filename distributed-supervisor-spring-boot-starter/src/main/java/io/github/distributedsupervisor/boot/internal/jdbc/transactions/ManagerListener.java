package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.context.Routers;
import io.github.distributedsupervisor.boot.internal.jdbc.pool.SilentConnections;
import io.github.distributedsupervisor.internal.bridge.CurrentEvent;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Tells the library when a transaction manager of the application begins, commits or ends a transaction.
 *
 * @param source null for a manager without JDBC, such as that of MongoDB
 */
public record ManagerListener(
        ConfigurableTransactionManager manager, @Nullable DataSource source) implements TransactionExecutionListener {

    ManagerListener(ConfigurableTransactionManager manager) {
        this(manager, TransactionManagers.dataSourceOf(manager));
    }

    /** Called at the start, before anything can be sent. */
    public static void addToAll(BeanFactory beanFactory) {
        SqlClients.managers(beanFactory).forEach(ManagerListener::addTo);
    }

    /** Puts it behind all other listeners, which may still run SQL. Other threads may be reading the old list. */
    static void addTo(ConfigurableTransactionManager manager) {
        List<TransactionExecutionListener> all = new ArrayList<>(manager.getTransactionExecutionListeners());
        if (all.isEmpty() || !(all.get(all.size() - 1) instanceof ManagerListener)) {
            all.removeIf(ManagerListener.class::isInstance);
            all.add(new ManagerListener(manager));
            manager.setTransactionExecutionListeners(all);
        }
    }

    @Override
    public void beforeBegin(TransactionExecution transaction) {
        if (source != null) {
            Routers.requireTargetOfSender(source);
        }
        CurrentEvent.services().ifPresent(services -> services.begins(transaction, manager));
        SkippedCleanup.begins(transaction);
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            Sends.forgetLast();
        }
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        if (failure != null) {
            ended(transaction);
        } else if (transaction.isNewTransaction()) {
            if (!transaction.isReadOnly() && CurrentEvent.id() != null) {
                SilentConnections.inUse(this::borrowedConnection);
            }
            LatestReads.begun(manager, source, transaction);
            if (hasSynchronizations(transaction) && !transaction.isReadOnly()) {
                Sends.current().begunBy(this);
            }
        }
    }

    /** Empty if the transaction borrows it later, because the application may not have chosen its tenant yet. */
    Optional<Connection> borrowedConnection() throws SQLException {
        if (source == null
                || source.isWrapperFor(LazyConnectionDataSourceProxy.class)
                || !(TransactionSynchronizationManager.getResource(source) instanceof ConnectionHolder holder)) {
            return Optional.empty();
        }
        OrmSession session = OrmSession.of(manager);
        boolean borrowed = session != null
                ? session.hasConnection()
                : holder.getConnectionHandle() instanceof SimpleConnectionHandle;
        return borrowed && !(holder.getConnection() instanceof ConnectionProxy)
                ? Optional.of(holder.getConnection())
                : Optional.empty();
    }

    /** A manager without synchronizations of its own must not act on those of a transaction around its own. */
    private static boolean hasSynchronizations(TransactionExecution transaction) {
        return transaction instanceof DefaultTransactionStatus status
                && status.isNewTransaction()
                && status.isNewSynchronization()
                && TransactionSynchronizationManager.isSynchronizationActive();
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
        if (transaction.isNewTransaction() && TransactionSynchronizationManager.isSynchronizationActive()) {
            Sends.current().commitBegins(manager);
            TurnTransaction.commitBegins(transaction);
        }
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        ended(transaction);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        ended(transaction);
    }

    private static void ended(TransactionExecution transaction) {
        CurrentEvent.services().ifPresent(services -> services.ended(transaction));
    }
}
