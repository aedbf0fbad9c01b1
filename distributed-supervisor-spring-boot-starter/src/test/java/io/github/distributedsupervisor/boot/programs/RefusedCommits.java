package io.github.distributedsupervisor.boot.programs;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Refuses a commit on request, as a deferred constraint does. H2 has no such constraints. */
class RefusedCommits extends JdbcTransactionManager {

    private static final TransactionSynchronization REFUSAL = new TransactionSynchronization() {};

    RefusedCommits(DataSource dataSource) {
        super(dataSource);
    }

    static void refuseCurrent() {
        TransactionSynchronizationManager.registerSynchronization(REFUSAL);
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
        if (TransactionSynchronizationManager.getSynchronizations().contains(REFUSAL)) {
            doRollback(status);
            throw new TransactionSystemException("no commit", new SQLException("duplicate", "23505"));
        }
        super.doCommit(status);
    }
}
