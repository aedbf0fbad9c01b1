package io.github.distributedsupervisor.boot.transactional;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** A transaction manager whose next commit on this thread fails as the method has asked. */
class FaultyCommits extends JdbcTransactionManager {

    enum Failure {
        NONE,
        /** As a deferred constraint does. */
        REFUSED,
        LOST_BEFORE,
        LOST_AFTER
    }

    static final ThreadLocal<Failure> NEXT = ThreadLocal.withInitial(() -> Failure.NONE);

    final AtomicInteger beginsToFail = new AtomicInteger();
    final AtomicInteger open = new AtomicInteger();
    final AtomicInteger mostOpen = new AtomicInteger();

    FaultyCommits(DataSource dataSource) {
        super(dataSource);
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {
        if (beginsToFail.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new CannotCreateTransactionException("the pool is empty");
        }
        super.doBegin(transaction, definition);
        mostOpen.accumulateAndGet(open.incrementAndGet(), Math::max);
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
        Failure failure = NEXT.get();
        NEXT.remove();
        if (failure == Failure.NONE || failure == Failure.LOST_AFTER) {
            super.doCommit(status);
        } else {
            doRollback(status);
        }
        if (failure != Failure.NONE) {
            throw new TransactionSystemException(
                    "no commit", new SQLException("as asked", failure == Failure.REFUSED ? "23505" : "08006"));
        }
    }

    @Override
    protected void doCleanupAfterCompletion(Object transaction) {
        open.decrementAndGet();
        super.doCleanupAfterCompletion(transaction);
    }
}
