package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.boot.internal.jdbc.pool.SilentConnections;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.JoinedCommit;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import io.github.distributedsupervisor.internal.bridge.Obstacle;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.transactions.BrokenTransactionException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.core.PriorityOrdered;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.AbstractTransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The transaction around the method of one turn. Spring commits it, and the turn writes its row when no code of the application
 * is left to run before that commit.
 */
final class TurnTransaction implements Transaction {

    private static final Logger LOGGER = LogText.logger(TurnTransaction.class);
    private static final ThreadLocal<@Nullable TurnTransaction> CURRENT = new ThreadLocal<>();

    private final TransactionalMethods.Definition method;
    private final TurnStatements rows;
    private final SessionLimits limits;
    private final AbstractTransactionStatus status;
    private final @Nullable String isolating;
    private final TransactionTimes times;
    private final AfterTransaction afterwards = new AfterTransaction();
    private final SkippedCleanup cleanup = new SkippedCleanup();
    private final JoinedCommit joined = new JoinedCommit();
    private Stage stage = Stage.OPEN;
    private boolean awaitsCompletion;
    private boolean endedOnConnection;
    private Runnable endOfWatch = () -> {};
    private @Nullable GuardedConnection guard;
    private @Nullable OrmSession session;
    private @Nullable Steps steps;
    private final List<StoredMessage> handled = new ArrayList<>(1);
    private List<StoredReceipt.Key> newKeys = List.of();

    /** What a step of the turn has thrown during the commit, which Hibernate and Spring would wrap. */
    private @Nullable RuntimeException failedStep;

    private enum Stage {
        OPEN,
        /** The row of the child is written, and the commit is next or was sent with it. */
        WRITTEN,
        COMMITTED
    }

    /** @param isolating null when the driver sets the isolation level */
    private TurnTransaction(
            TransactionalMethods.Definition method,
            @Nullable Child owner,
            TurnStatements rows,
            @Nullable String isolating) {
        DefaultTransactionDefinition definition = new DefaultTransactionDefinition(method.attribute());
        definition.setName(method.name());
        int timeout = definition.getTimeout() > 0
                ? definition.getTimeout()
                : method.manager().spring().getDefaultTimeout();
        this.method = method;
        this.rows = rows;
        this.limits = new SessionLimits(rows, timeout, owner);
        this.times = new TransactionTimes(limits.idleSeconds, System::nanoTime);
        this.isolating = isolating;
        if (isolating != null) {
            definition.setIsolationLevel(TransactionDefinition.ISOLATION_DEFAULT);
        }
        this.status = (AbstractTransactionStatus) cleanup.begin(method.manager(), definition);
    }

    static Transaction begin(
            String child,
            TransactionalMethods.Definition method,
            @Nullable Child owner,
            TurnStatements rows,
            OutsideSql outside) {
        ManagerListener.addTo(method.manager().spring());
        AtomicBoolean queriesFirst = method.manager().queriesFirst();
        String isolating =
                queriesFirst.get() ? null : rows.isolating(method.attribute().getIsolationLevel());
        TurnTransaction transaction = new TurnTransaction(method, owner, rows, isolating);
        try {
            transaction.prepare();
        } catch (RuntimeException | Error e) {
            transaction.rollBack();
            if (isolating != null && SqlFailure.of(e.getCause()) == SqlFailure.TOO_LATE) {
                queriesFirst.set(true);
                return begin(child, method, owner, rows, outside);
            }
            throw e;
        }
        CURRENT.set(transaction);
        transaction.afterwards.begin();
        transaction.endOfWatch = outside.watchBeside(child, method.name());
        return transaction;
    }

    private void prepare() {
        if (!status.isNewTransaction()) {
            throw new IllegalStateException(
                    "the application has left a transaction open on the thread of " + method.name());
        }
        if (!(TransactionSynchronizationManager.getResource(method.manager().dataSource())
                instanceof ConnectionHolder holder)) {
            throw new IllegalStateException(
                    "the transaction manager of " + method.name()
                            + " does not share its JDBC connection. With JPA, set a JpaDialect that does, such as that of Hibernate");
        }
        guard = new GuardedConnection(holder, this::beforeCall);
        TransactionSynchronizationManager.registerSynchronization(new First());
        awaitsCompletion = true;
        session = OrmSession.of(method.manager().spring());
        if (session != null) {
            session.afterCommit(this::committed);
        }
        onConnection("begin", connection -> {
            limits.beforeFirstStatement(connection);
            isolate(connection);
            limits.begin(connection);
            SilentConnections.inUse(() -> Optional.of(connection)); // a lazy one is borrowed by now
            return true;
        });
    }

    /** Cleans the connection before Spring resets or closes it, if {@code afterCompletion} has not done that. */
    private void beforeCall(String name) {
        if (status.isCompleted()) {
            endOnConnection();
        } else if (name.equals("close")) {
            limits.restore();
        } else if (name.equals("createStatement") || name.startsWith("prepare")) {
            times.statementBegins();
        }
    }

    /** Spring is told the level, because it may compare that of each method which joins. */
    private void isolate(Connection connection) throws SQLException {
        if (isolating != null) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(isolating);
            }
            TransactionSynchronizationManager.setCurrentTransactionIsolationLevel(
                    method.attribute().getIsolationLevel());
        }
    }

    static boolean isOfTurn(TransactionExecution transaction) {
        TurnTransaction current = CURRENT.get();
        return current != null && current.status.equals(transaction);
    }

    static TurnTransaction current() {
        return Objects.requireNonNull(CURRENT.get());
    }

    static TransactionStatus currentStatus() {
        return current().status;
    }

    /**
     * If the method has asked for a rollback itself, its result counts. If only a bean has, the commit fails. A method may also have
     * replaced the exception of a statement by a checked one.
     */
    @Override
    public boolean mustRollBack(@Nullable Throwable failure) {
        return failure == null
                ? status.isLocalRollbackOnly()
                : method.attribute().rollbackOn(failure)
                        || status.isRollbackOnly()
                        || SqlFailure.isAborted(guard().target);
    }

    @Override
    public void demandNew(List<StoredReceipt.Key> keys) {
        newKeys = keys;
    }

    @Override
    public boolean write(StoredChild row) {
        return write(row.name(), row);
    }

    @Override
    public void writeWithoutRow(String child) {
        write(child, null);
    }

    private boolean write(String child, @Nullable StoredChild row) {
        if (guard().wasRolledBack()) {
            throw new BrokenTransactionException(child);
        }
        return onConnection("write the row of the child", connection -> {
            limits.commitBegins(connection);
            return rows.write(connection, child, row, newKeys, handled, mayJoinCommit() ? joined : null);
        });
    }

    /**
     * No code of the application may be left to run before the commit, as it may be in another transaction manager. And a server may
     * have ended an older transaction for being idle, which only a separate statement can tell from a lost commit.
     */
    private boolean mayJoinCommit() {
        Class<?> manager = method.manager().spring().getClass();
        return times.isYoung()
                && (session != null
                        || manager == JdbcTransactionManager.class
                        || manager == DataSourceTransactionManager.class)
                && Objects.requireNonNull(steps).mayCommitWithRow();
    }

    @Override
    public boolean delete(StoredMessage message) {
        handled.add(message); // saves a round trip
        return true;
    }

    @Override
    public void commit(Steps ofTurn) {
        steps = ofTurn;
        cleanup.noteSynchronizations();
        Runnable clearCaches = Libraries.MYBATIS ? WithMyBatis.clearingOfCaches() : () -> {};
        try {
            method.manager().spring().commit(status);
        } catch (RuntimeException e) {
            throw failedStep != null ? failedStep : e;
        } finally {
            rollBack();
            if (stage != Stage.COMMITTED) {
                clearCaches.run();
            }
        }
    }

    /** Called after all synchronizations and listeners of Spring. */
    static void commitBegins(TransactionExecution transaction) {
        if (isOfTurn(transaction)) {
            current().writeRowLast();
        }
    }

    /** So the turn saves what the last flush has left, and waits for no lock while it holds its row. */
    private void writeRowLast() {
        if (session != null) {
            session.beforeCommit(this::writeRow);
            return;
        }
        if (!(method.manager().spring() instanceof DataSourceTransactionManager) && !status.isRollbackOnly()) {
            status.flush(); // another provider of JPA
        }
        writeRow();
    }

    private void writeRow() {
        try {
            if (status.isRollbackOnly()) {
                throw markedRollbackOnly();
            }
            Objects.requireNonNull(steps, "only the turn may commit its transaction")
                    .writeRow();
            stage = Stage.WRITTEN;
        } catch (RuntimeException e) {
            failedStep = e;
            throw e;
        }
        SQLException ofCommit = joined.failure(); // the manager must get it where it expects a failed commit
        if (ofCommit != null && session == null) {
            guard().failCommit(ofCommit);
            return;
        }
        guard().release();
        // on a closed connection, the mapper's own commit fails, and it then knows that the outcome is unknown
        if (ofCommit != null && session != null && !onConnection("commit", Connection::isClosed)) {
            throw session.failedCommit(ofCommit);
        }
    }

    private RuntimeException markedRollbackOnly() {
        return new UnexpectedRollbackException("The transaction of " + method.name()
                + " was marked as rollback-only, probably by an exception that was caught");
    }

    /** Throws nothing, because Hibernate must still update its caches. */
    private void committed() {
        if (stage != Stage.WRITTEN) {
            return;
        }
        stage = Stage.COMMITTED;
        try {
            onConnection("confirm the commit", connection -> {
                joined.confirm();
                rows.confirm(connection);
                return true;
            });
            afterwards.decided(true);
            Objects.requireNonNull(steps).committed();
        } catch (RuntimeException e) {
            failedStep = e;
        }
        limits.restore(); // the callbacks of the application may outlast them
    }

    /** Comes before the listeners of the application. */
    private final class First implements TransactionSynchronization, PriorityOrdered {

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void beforeCompletion() {
            cleanup.noteSynchronizations();
        }

        @Override
        public void afterCommit() {
            if (stage == Stage.OPEN) { // Hibernate has rolled back silently, after Spring had looked for the mark
                throw markedRollbackOnly();
            }
            committed();
            if (failedStep != null) {
                throw failedStep;
            }
        }

        @Override
        public void afterCompletion(int outcome) {
            awaitsCompletion = false;
            afterwards.decided(false);
            if (steps != null) {
                steps.ended();
            }
            endOnConnection();
            if (session != null) {
                session.rollBackIfActive();
            }
        }
    }

    /** Rolls back unless the turn has committed, and gives the connection back to Spring. Can be repeated. */
    private void endOnConnection() {
        if (endedOnConnection) {
            return; // it may be back in its pool
        }
        endedOnConnection = true;
        guard().release();
        try {
            // Spring does not roll back after each exception of a callback, and auto-commit would then commit.
            if (stage != Stage.COMMITTED && !guard().target.getAutoCommit()) {
                guard().target.rollback();
            }
        } catch (SQLException | RuntimeException e) {
            LOGGER.debug("The connection of a transaction is closed or broken", e);
        }
        limits.restore();
    }

    @Override
    public boolean meetsSetback(Throwable failure) {
        return SpringTransactions.causesOf(failure).stream()
                .anyMatch(each -> SqlFailure.of(each) == SqlFailure.READ_ONLY);
    }

    /** Another provider of JPA than Hibernate may check its optimistic locks after the row is written. */
    @Override
    public boolean wasRefused(Throwable failure) {
        if (stage == Stage.COMMITTED || joined.hasSucceeded()) {
            return false;
        }
        return failure instanceof OptimisticLockingFailureException
                || SpringTransactions.causesOf(failure).stream().anyMatch(SqlFailure::refusesCommit);
    }

    @Override
    public void rollBack() {
        try {
            if (!status.isCompleted()) {
                SkippedCleanup.rollBack(method.manager(), status);
            }
            if (awaitsCompletion) {
                cleanup.complete(
                        switch (stage) {
                            case OPEN -> TransactionSynchronization.STATUS_ROLLED_BACK;
                            case WRITTEN -> TransactionSynchronization.STATUS_UNKNOWN;
                            case COMMITTED -> TransactionSynchronization.STATUS_COMMITTED;
                        });
            }
        } finally {
            CURRENT.set(null);
            endOfWatch.run();
            afterwards.end();
        }
    }

    @Override
    public Obstacle obstacleOf(Throwable failure) {
        return FailureClassifier.of(failure, times);
    }

    /** Names the time limit and the remedy, because a driver may only report a broken connection. */
    RuntimeException explained(RuntimeException failure) {
        return times.isOverdue() && FailureClassifier.isOutOfTime(failure, times)
                ? new TransactionTimedOutException("Nothing was saved" + explain(failure), failure)
                : failure;
    }

    @Override
    public String explain(Throwable failure) {
        if (failure instanceof OptimisticLockingFailureException) {
            return ". If the version comes from the caller, no retry can succeed. Then compare the versions yourself, and"
                    + " throw an exception with the status 409";
        }
        return !times.isOverdue()
                ? ""
                : ". The transaction was open for more than " + limits.idleSeconds
                        + " s, and the database ends one that is idle for so long. If " + method.name()
                        + " needs more time, set it in @Transactional(timeout = ...)";
    }

    private interface Sql {
        boolean run(Connection connection) throws SQLException;
    }

    private boolean onConnection(String task, Sql sql) {
        times.statementBegins();
        try {
            return sql.run(guard().target);
        } catch (SQLException e) {
            String advice = SqlFailure.of(e) == SqlFailure.ABORTED
                    ? ", which is impossible because the method has caught the exception of a statement. PostgreSQL commits nothing"
                            + " after that. Avoid the error, for example with ON CONFLICT, or let the exception pass"
                    : "";
            throw new UncategorizedSQLException(task + advice, null, e);
        }
    }

    private GuardedConnection guard() {
        return Objects.requireNonNull(guard);
    }
}
