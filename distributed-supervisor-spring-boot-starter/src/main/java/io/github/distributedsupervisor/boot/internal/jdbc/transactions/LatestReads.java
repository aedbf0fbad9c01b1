package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.TablePlace;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Lets a starting child see the commits of its previous instance. An application that routes read-only transactions to a replica
 * fetches their connections lazily, so it is enough to remove that flag. One transaction around {@code onStart} would hold a
 * connection while the child waits for others, and would fail after an exception that the child has caught.
 */
final class LatestReads {

    private static final Logger LOGGER = LogText.logger(LatestReads.class);
    private static final ThreadLocal<@Nullable String> STARTING = new ThreadLocal<>();

    private LatestReads() {}

    /** Applies to the transactions of this thread until the result is run. */
    static Runnable begin(String child) {
        STARTING.set(child);
        return STARTING::remove;
    }

    static void begun(Object manager, @Nullable DataSource source, TransactionExecution transaction) {
        String child = STARTING.get();
        if (child == null
                || source == null
                || !(TransactionSynchronizationManager.getResource(source) instanceof ConnectionHolder holder)) {
            return;
        }
        OrmSession session = OrmSession.of(manager);
        if (session != null) {
            session.bypassCache();
        }
        if (transaction.isReadOnly()) {
            TransactionSynchronizationManager.setCurrentTransactionReadOnly(false);
            allowWrites(holder);
            boolean mayRoute = source instanceof DelegatingDataSource || source instanceof AbstractRoutingDataSource;
            if (mayRoute && isReplica(holder)) {
                refuseResult(child);
            }
        }
    }

    /** An exception at the beginning would leave the transaction open. One before its commit still keeps the rows from the child. */
    private static void refuseResult(String child) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                throw new IllegalStateException(
                        "the transactional child '" + EntityName.readable(child) + "' reads from a replica while it"
                                + " starts, so it could miss its own last commits and overwrite them. Put @Transactional on its"
                                + " onStart");
            }
        });
    }

    private static void allowWrites(ConnectionHolder holder) {
        try {
            holder.getConnection().setReadOnly(false);
        } catch (SQLException | RuntimeException e) {
            LOGGER.debug("A read-only transaction has its server already", e);
        }
    }

    private static boolean isReplica(ConnectionHolder holder) {
        try {
            return TablePlace.isReplica(holder.getConnection());
        } catch (SQLException | RuntimeException e) {
            LOGGER.debug("Cannot ask whether a server is a replica", e); // then the child's own query fails too
            return false;
        }
    }
}
