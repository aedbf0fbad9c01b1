package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.internal.jdbc.messages.MessageInserts;
import io.github.distributedsupervisor.internal.bridge.CommitOutcome;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The one synchronization for all sends of a transaction. It comes before those of the application. */
final class Sends implements TransactionSynchronization, PriorityOrdered {

    /** A sweep finds the receivers of further messages. */
    private static final int MOST_HINTS = 1_000;

    /** Those whose {@link #inBulk} this thread is running, also suspended ones. */
    private static final ThreadLocal<List<Sends>> IN_BULK = ThreadLocal.withInitial(List::of);

    private final List<Runnable> afterCommit = new ArrayList<>(0);

    /** The messages to topics, which also hear of a rollback. */
    private final List<Consumer<CommitOutcome>> publications = new ArrayList<>(0);

    /** What there was at each savepoint that followed a send. */
    private final Map<Object, Mark> savepoints = new WeakHashMap<>(0);

    /** Null unless it tells of the commit. */
    private @Nullable ManagerListener manager;

    /** A send has failed in a database whose transactions go on after an error. */
    private @Nullable RuntimeException failure;

    private boolean committed;

    /** Null until the commit begins, and without Hibernate. */
    private @Nullable OrmSession session;

    /** The messages that wait for the end of {@link #inBulk}; null outside it. */
    private @Nullable List<Waiting> bulk;

    /** @param connection what Spring holds for the data source in the transaction of the message */
    private record Waiting(
            DataSource dataSource,
            @Nullable Object connection,
            MessageInserts inserts,
            MessageTable.NewMessage message) {

        boolean goesWith(Waiting other) {
            return dataSource.equals(other.dataSource) && inserts.equals(other.inserts);
        }
    }

    /** @param waiting how many messages of the current bulk have come before */
    private record Mark(
            int actions,
            int publications,
            int waiting,
            @Nullable RuntimeException failure) {}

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

    void begunBy(ManagerListener listenedTo) {
        manager = listenedTo;
    }

    @Nullable
    DataSource dataSource() {
        return manager == null ? null : manager.source();
    }

    void insert(DataSource dataSource, MessageInserts inserts, MessageTable.NewMessage message, Runnable hint) {
        Object connection = TransactionSynchronizationManager.getResource(dataSource);
        if (IN_BULK.get().stream().anyMatch(outer -> !outer.equals(this) && outer.waitsFor(connection))) {
            throw new IllegalStateException("nothing was sent to child '" + EntityName.readable(message.receiver())
                    + "', because a message from inside the transaction of another database would overtake those that"
                    + " wait for the end of inBulk. Send it outside inBulk, or outside that transaction");
        }
        try {
            if (bulk != null) {
                bulk.add(new Waiting(dataSource, connection, inserts, message));
            } else {
                inserts.inTransactionOf(dataSource, List.of(message));
            }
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

    /** The transaction of another manager suspends only the synchronizations, and leaves the connection on the thread. */
    private boolean waitsFor(@Nullable Object connection) {
        return bulk != null && !bulk.isEmpty() && Objects.equals(bulk.get(0).connection(), connection);
    }

    /** Also inserts after an exception, because the application may catch that and commit. */
    void inBulk(Runnable sends) {
        if (bulk != null) {
            sends.run();
            return;
        }
        bulk = new ArrayList<>();
        List<Sends> outer = IN_BULK.get();
        IN_BULK.set(Stream.concat(outer.stream(), Stream.of(this)).toList());
        try {
            sends.run();
        } catch (Throwable e) {
            try {
                endBulk();
            } catch (RuntimeException second) {
                e.addSuppressed(second);
            }
            throw e;
        } finally {
            IN_BULK.set(outer);
        }
        endBulk();
    }

    private void endBulk() {
        List<Waiting> all = bulk;
        if (all == null) {
            return;
        }
        bulk = null;
        savepoints.replaceAll((savepoint, mark) -> mark.waiting() == 0
                ? mark
                : new Mark(
                        mark.actions(),
                        mark.publications(),
                        0,
                        new IllegalStateException(
                                "the rollback to a savepoint that was set inside inBulk has taken back"
                                        + " messages that were sent before it. Set the savepoint outside inBulk")));
        try {
            for (int from = 0; from < all.size(); ) {
                Waiting first = all.get(from);
                List<MessageTable.NewMessage> alike = all.subList(from, all.size()).stream()
                        .takeWhile(first::goesWith)
                        .map(Waiting::message)
                        .toList();
                first.inserts().inTransactionOf(first.dataSource(), alike);
                from += alike.size();
            }
        } catch (RuntimeException e) {
            failure = e; // only some of them are saved
            throw e;
        }
    }

    /** The code of a bulk may commit the transaction by itself. */
    @Override
    public void beforeCommit(boolean readOnly) {
        endBulk();
        if (failure != null && !isWatched()) {
            throw failure;
        }
    }

    void whenCommitted(Runnable action) {
        afterCommit.add(action);
    }

    /** Returns false when it has committed already. */
    boolean whenCompleted(Consumer<CommitOutcome> publication) {
        return !committed && publications.add(publication);
    }

    private void endPublications(int from, CommitOutcome outcome) {
        List<Consumer<CommitOutcome>> ending =
                publications.subList(Math.min(publications.size(), from), publications.size());
        List<Consumer<CommitOutcome>> ended = List.copyOf(ending);
        ending.clear();
        ended.forEach(publication -> publication.accept(outcome));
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
        if (!afterCommit.isEmpty() || !publications.isEmpty() || failure != null) {
            savepoints.put(
                    savepoint,
                    new Mark(afterCommit.size(), publications.size(), bulk == null ? 0 : bulk.size(), failure));
        }
    }

    @Override
    public void savepointRollback(Object savepoint) {
        Mark mark = savepoints.getOrDefault(savepoint, new Mark(0, 0, 0, null));
        endPublications(mark.publications(), CommitOutcome.ROLLED_BACK);
        if (bulk != null) {
            bulk.subList(Math.min(bulk.size(), mark.waiting()), bulk.size()).clear();
        }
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
            endPublications(0, CommitOutcome.COMMITTED);
        }
    }

    @Override
    public void afterCompletion(int status) {
        bulk = null; // its code has rolled the transaction back
        suspend();
        if (status == STATUS_COMMITTED) {
            afterCommit(); // skipped when that of another synchronization has failed
        }
        endPublications(
                0,
                switch (status) {
                    case STATUS_COMMITTED -> CommitOutcome.COMMITTED;
                    case STATUS_ROLLED_BACK -> CommitOutcome.ROLLED_BACK;
                    default -> CommitOutcome.UNKNOWN;
                });
    }
}
