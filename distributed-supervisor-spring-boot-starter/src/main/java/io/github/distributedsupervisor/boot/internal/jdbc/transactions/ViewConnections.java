package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Lets a request give back the connection that its entity manager keeps after a query if {@code spring.jpa.open-in-view} is on.
 * Otherwise the requests that wait for a child could hold all connections, while that child waits for one.
 */
public final class ViewConnections {

    private ViewConnections() {}

    /** The entity managers of this thread keep their objects, and borrow a connection again when they need one. */
    public static void release() {
        if (Libraries.HIBERNATE && !TransactionSynchronizationManager.isActualTransactionActive()) {
            TransactionSynchronizationManager.getResourceMap().values().forEach(HibernateSession::releaseConnection);
        }
    }
}
