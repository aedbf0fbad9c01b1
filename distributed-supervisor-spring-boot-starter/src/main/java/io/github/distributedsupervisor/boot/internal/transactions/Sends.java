package io.github.distributedsupervisor.boot.internal.transactions;

import io.github.distributedsupervisor.boot.internal.store.MessageInserts;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The one synchronization for all sends of a transaction. It comes before those of the application. */
final class Sends implements TransactionSynchronization, PriorityOrdered {

    /** The usual transaction needs no buffer, and a missing table or right fails its first send. */
    private static final int UNBUFFERED = 8;

    /** A sweep finds the receivers of further messages. */
    private static final int MOST_HINTS = 1_000;

    private final List<Runnable> afterCommit = new ArrayList<>(0);

    /** How many of these actions there were at each savepoint that had some. */
    private final Map<Object, Integer> savepoints = new WeakHashMap<>(0);

    /** Null unless it is going to tell of the commit, so that messages may wait for that. */
    private @Nullable Object manager;

    private @Nullable SendBuffer buffer;
    private int sent;
    private boolean committed;

    /** Null until the commit begins, and without Hibernate. */
    private @Nullable OrmSession session;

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

    void insert(ConnectionHolder holder, MessageInserts inserts, MessageTable.NewMessage message, Runnable hint) {
        if (buffer == null && manager != null && sent >= UNBUFFERED) {
            buffer = SendBuffer.install(manager, holder, inserts);
        }
        if (buffer == null || !buffer.add(inserts, message)) {
            inserts.on(holder.getConnection(), List.of(message));
        }
        sent++;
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
        try {
            if (buffer != null) {
                buffer.beforeCommit();
            }
        } finally {
            endBuffering();
        }
    }

    void endBuffering() {
        if (buffer != null) {
            buffer.remove();
        }
        buffer = null;
        manager = null;
    }

    @Override
    public void savepoint(Object savepoint) {
        if (!afterCommit.isEmpty()) {
            savepoints.put(savepoint, afterCommit.size());
        }
    }

    @Override
    public void savepointRollback(Object savepoint) {
        afterCommit
                .subList(Math.min(afterCommit.size(), savepoints.getOrDefault(savepoint, 0)), afterCommit.size())
                .clear();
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
        endBuffering();
        if (status == STATUS_COMMITTED) {
            afterCommit(); // skipped when that of another synchronization has failed
        }
    }
}
