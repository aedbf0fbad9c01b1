package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.jdbc.MessageInserts;
import io.github.distributedsupervisor.internal.turn.transactions.MessageTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The one synchronization for all sends of a transaction. It comes before those of the application. */
final class Sends implements TransactionSynchronization, PriorityOrdered {

    /** A sweep finds the receivers of further messages. */
    private static final int MOST_HINTS = 1_000;

    private final List<Runnable> afterCommit = new ArrayList<>(0);

    /** What there was at each savepoint that followed a send. */
    private final Map<Object, Mark> savepoints = new WeakHashMap<>(0);

    /** Null unless it tells of the commit. */
    private @Nullable Object manager;

    /** A send has failed in a database whose transactions go on after an error. */
    private @Nullable RuntimeException failure;

    private boolean committed;

    /** Null until the commit begins, and without Hibernate. */
    private @Nullable OrmSession session;

    private record Mark(int actions, @Nullable RuntimeException failure) {}

    static Sends current() {
        if (TransactionSynchronizationManager.getResource(Sends.class) instanceof Sends known) {
            return known;
        }
        Sends sends = new Sends();
        TransactionSynchronizationManager.registerSynchronization(sends);
        sends.resume();
        return sends;
    }

    /** Spring skips {@code afterCompletion} when a callback throws a checked exception, as Kotlin and Lombok can. */
    static void forgetLast() {
        TransactionSynchronizationManager.unbindResourceIfPossible(Sends.class);
    }

    void begunBy(Object listenedTo) {
        manager = listenedTo;
    }

    @Nullable
    DataSource dataSource() {
        return manager == null ? null : TransactionManagers.dataSourceOf(manager);
    }

    void insert(DataSource dataSource, MessageInserts inserts, MessageTable.NewMessage message, Runnable hint) {
        try {
            inserts.inTransactionOf(dataSource, message);
        } catch (RuntimeException e) {
            if (inserts.mustRollBackAfter(e)) {
                failure = e;
            }
            throw e;
        }
        if (afterCommit.size() < MOST_HINTS) {
            whenCommitted(hint);
        }
    }

    void whenCommitted(Runnable action) {
        afterCommit.add(action);
    }

    /** Spring calls a transaction active until its {@code afterCommit} callbacks have run, so its end must be watched. */
    void commitBegins(Object committing) {
        session = OrmSession.of(committing);
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public void savepoint(Object savepoint) {
        if (!afterCommit.isEmpty() || failure != null) {
            savepoints.put(savepoint, new Mark(afterCommit.size(), failure));
        }
    }

    @Override
    public void savepointRollback(Object savepoint) {
        Mark mark = savepoints.getOrDefault(savepoint, new Mark(0, null));
        failure = mark.failure();
        afterCommit
                .subList(Math.min(afterCommit.size(), mark.actions()), afterCommit.size())
                .clear();
    }

    /** Whether it has been there since the transaction began. */
    boolean isWatched() {
        return manager != null;
    }

    boolean hasEnded() {
        return committed || (session != null && !session.isInTransaction());
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void suspend() {
        forgetLast();
    }

    @Override
    public void resume() {
        forgetLast();
        TransactionSynchronizationManager.bindResource(Sends.class, this);
    }

    @Override
    public void afterCommit() {
        if (!committed) {
            committed = true;
            afterCommit.forEach(Runnable::run);
        }
    }

    @Override
    public void afterCompletion(int status) {
        suspend();
        if (status == STATUS_COMMITTED) {
            afterCommit(); // skipped when that of another synchronization has failed
        }
    }
}
