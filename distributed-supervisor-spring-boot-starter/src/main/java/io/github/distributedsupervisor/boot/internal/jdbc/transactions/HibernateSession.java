package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import java.sql.SQLException;
import org.hibernate.CacheMode;
import org.hibernate.TransactionException;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.resource.transaction.spi.TransactionObserver;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Loaded only with Hibernate. */
record HibernateSession(SessionImplementor session) implements OrmSession {

    static @Nullable OrmSession find(Object manager) {
        return manager instanceof ResourceTransactionManager resources
                        && TransactionSynchronizationManager.getResource(resources.getResourceFactory())
                                instanceof EntityManagerHolder holder
                        && holder.getEntityManager().getDelegate() instanceof SessionImplementor session
                ? new HibernateSession(session)
                : null;
    }

    /** Hibernate calls its observers after the flush, Envers, the checks of optimistic locks, and all synchronizations. */
    @Override
    public void beforeCommit(Runnable action) {
        session.getTransactionCoordinator().addObserver(new TransactionObserver() {
            @Override
            public void afterBegin() {}

            @Override
            public void beforeCompletion() {
                action.run();
            }

            @Override
            public void afterCompletion(boolean successful, boolean delayed) {
                session.getTransactionCoordinator().removeObserver(this); // advice may keep the session open
            }
        });
    }

    @Override
    public RuntimeException failedCommit(SQLException failure) {
        return new TransactionException("Unable to commit against JDBC Connection", failure);
    }

    @Override
    public void afterCommit(Runnable action) {
        session.getTransaction().registerSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                if (status == Status.STATUS_COMMITTED) {
                    action.run();
                }
            }
        });
    }

    @Override
    public boolean hasConnection() {
        return session.getJdbcCoordinator().getLogicalConnection().isPhysicallyConnected();
    }

    @Override
    public boolean isInTransaction() {
        return session.getTransaction().isActive();
    }

    @Override
    public void rollBackIfActive() {
        if (session.isOpenOrWaitingForAutoClose() && isInTransaction()) {
            session.getTransaction().rollback();
        }
    }

    /** Closes a resource of a thread if it is an entity manager. */
    static void close(@Nullable Object resource) {
        if (resource instanceof EntityManagerHolder holder) {
            EntityManagerFactoryUtils.closeEntityManager(holder.getEntityManager());
        }
    }

    /** Lets a resource of a thread release its connection if it is an entity manager without a transaction or an open cursor. */
    static void releaseConnection(Object resource) {
        if (resource instanceof EntityManagerHolder holder
                && holder.getEntityManager().isOpen()
                && holder.getEntityManager().getDelegate() instanceof SessionImplementor session
                && !session.isTransactionInProgress()) {
            var connection = session.getJdbcCoordinator().getLogicalConnection();
            if (!connection.getResourceRegistry().hasRegisteredResources()) {
                connection.manualDisconnect();
            }
        }
    }

    @Override
    public void bypassCache() {
        session.setCacheMode(CacheMode.REFRESH);
    }
}
