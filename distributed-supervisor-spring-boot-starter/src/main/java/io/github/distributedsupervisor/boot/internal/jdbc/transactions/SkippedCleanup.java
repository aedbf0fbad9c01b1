package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.internal.support.LogText;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * Does the cleanup that Spring skips when a callback throws an exception that it does not expect: any exception of
 * {@code afterBegin}, or a checked one before the commit or rollback, as Kotlin and Lombok can throw. The library
 * retries such work and reuses its thread, so each leak would add up. Serves one transaction, on its thread.
 */
final class SkippedCleanup {

    private static final Logger LOGGER = LogText.logger(SkippedCleanup.class);
    private static final ThreadLocal<@Nullable SkippedCleanup> BEGINNING = new ThreadLocal<>();

    private final Set<Object> earlierResources =
            Set.copyOf(TransactionSynchronizationManager.getResourceMap().keySet());
    private List<TransactionSynchronization> synchronizations = List.of();
    private @Nullable TransactionStatus beginning;

    /** Begins a transaction, and rolls it back if a listener of the manager fails. */
    TransactionStatus begin(TransactionManagers.Manager manager, TransactionDefinition definition) {
        BEGINNING.set(this);
        try {
            return manager.spring().getTransaction(definition);
        } catch (Throwable e) {
            if (beginning != null && !beginning.isCompleted() && SendingTransaction.isOpen(manager.dataSource())) {
                rollBack(manager, beginning);
            }
            throw e;
        } finally {
            BEGINNING.set(null);
        }
    }

    /** Notes the status of a transaction, which Spring returns only if all listeners succeed. */
    static void begins(TransactionExecution transaction) {
        SkippedCleanup current = BEGINNING.get();
        if (current != null
                && (current.beginning == null || current.beginning.isCompleted())
                && transaction instanceof TransactionStatus status) {
            current.beginning = status;
        }
    }

    /** Rolls back, and throws only a fatal error of the JVM. */
    static void rollBack(TransactionManagers.Manager manager, TransactionStatus status) {
        try {
            manager.spring().rollback(status);
        } catch (Throwable e) {
            if (e instanceof VirtualMachineError fatal && !(e instanceof StackOverflowError)) {
                throw fatal;
            }
            LOGGER.debug("The rollback of {} has failed", status.getTransactionName(), e);
        }
    }

    /** Copies the synchronizations before callbacks run, because Spring drops them after such an exception. */
    void noteSynchronizations() {
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            synchronizations = TransactionSynchronizationManager.getSynchronizations();
        }
    }

    /** Calls {@code afterCompletion}, then frees the resources that callbacks have bound since the last copy. */
    void complete(int outcome) {
        TransactionSynchronizationUtils.invokeAfterCompletion(synchronizations, outcome);
        for (Object key :
                List.copyOf(TransactionSynchronizationManager.getResourceMap().keySet())) {
            if (!earlierResources.contains(key)) {
                close(TransactionSynchronizationManager.unbindResourceIfPossible(key));
            }
        }
    }

    private static void close(@Nullable Object resource) {
        if (resource instanceof ConnectionHolder holder && holder.getConnectionHandle() != null) {
            JdbcUtils.closeConnection(holder.getConnection());
        } else if (Libraries.HIBERNATE) {
            HibernateSession.close(resource);
        }
    }
}
