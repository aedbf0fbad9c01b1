package io.github.distributedsupervisor.boot.internal.transactions;

import io.github.distributedsupervisor.boot.internal.store.TablePlace;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Lets a starting child see the commits of its previous instance. An application that routes read-only transactions to a replica
 * fetches their connections lazily, so it is enough to remove that flag. One transaction around {@code onStart} would hold a
 * connection while the child waits for others, and would fail after an exception that the child has caught.
 */
final class LatestReads {

    private static final Logger LOGGER = LogText.logger(LatestReads.class);
    private static final ThreadLocal<@Nullable Start> STARTING = new ThreadLocal<>();

    private record Start(String child, AtomicBoolean warned) {}

    private final AtomicBoolean warned = new AtomicBoolean();

    /** Applies to the transactions of this thread until the result is run. */
    Runnable begin(String child) {
        STARTING.set(new Start(child, warned));
        return STARTING::remove;
    }

    static void begun(Object manager, TransactionExecution transaction) {
        Start start = STARTING.get();
        DataSource source = start == null ? null : TransactionManagers.dataSourceOf(manager);
        if (start == null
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
            if (mayRoute
                    && !start.warned().get()
                    && isReplica(holder)
                    && !start.warned().getAndSet(true)) {
                LOGGER.warn(
                        "The transactional child '{}' reads from a replica while it starts, so it may miss its own last"
                                + " commits and overwrite them. Put @Transactional on its onStart. This is logged only once.",
                        start.child());
            }
        }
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
