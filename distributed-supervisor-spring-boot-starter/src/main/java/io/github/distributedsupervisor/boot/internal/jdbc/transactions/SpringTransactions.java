package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.boot.internal.jdbc.messages.JdbcMessageTable;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import io.github.distributedsupervisor.exception.LostTenantException;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.FairShareGate;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.PoolGate;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.turn.transactions.SeparateSqlException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.NestedTransactionNotSupportedException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.TransactionTimedOutException;

/** The transactions of the application, for the children of one supervisor. */
public record SpringTransactions(
        TransactionalMethods methods,
        TurnStatements rows,
        @Nullable MessageTable messages) implements Transactions {

    private static final int DEEPEST = 20;

    /** As an {@code EntityManager} throws it, which translates nothing. */
    private static final String STALE_ENTITY = "jakarta.persistence.OptimisticLockException";

    @Override
    public void check(Child child, Class<?> type) {
        if (!(child instanceof TransactionalJob)) {
            methods.checkChild(type);
        }
    }

    @Override
    public @Nullable Boundary boundaryOf(Child child, Class<?> type, Method method) {
        TransactionalMethods.Found found =
                child instanceof TransactionalJob job && method.getName().equals("onSchedule")
                        ? methods.find(job.beanClass(), job.method())
                        : methods.find(type, method);
        return found == null ? null : new OfSpring(found.definition(), found, child, rows, methods.outside());
    }

    @Override
    public boolean isReadOnly(Class<?> type, Method method) {
        return methods.isReadOnly(type, method);
    }

    @Override
    public PoolGate gateOf(@Nullable Object manager) {
        return methods.managers.gateOf(manager);
    }

    @Override
    public boolean whenCommitted(String receiver, Runnable action) {
        JdbcMessageTable.Sender sender = methods.sender();
        boolean inTransaction = sender.connection(receiver) != null;
        if (inTransaction) {
            sender.afterCommit(action);
        }
        return inTransaction;
    }

    @Override
    public Boundary afterMethod() {
        return new OfSpring(methods.afterMethod(), null, null, rows.withoutMethod(), methods.outside());
    }

    /** @param found null for a transaction that runs no code of the application */
    private record OfSpring(
            TransactionalMethods.Definition definition,
            TransactionalMethods.@Nullable Found found,
            @Nullable Child owner,
            TurnStatements rows,
            OutsideSql outside)
            implements Boundary {

        @Override
        public FairShareGate gate() {
            return definition.manager().gate();
        }

        @Override
        public Transaction begin(String child) {
            long began = System.nanoTime();
            try {
                return TurnTransaction.begin(child, definition, owner, rows, outside);
            } catch (CannotCreateTransactionException e) {
                throw e.getCause() instanceof LostTenantException lost ? lost : e;
            } finally {
                definition.manager().noteWait(child, Duration.ofNanos(System.nanoTime() - began));
            }
        }

        @Override
        public Transaction begin(String child, String shortLease) {
            return new OfSpring(definition, found, owner, rows.under(shortLease), outside).begin(child);
        }

        @Override
        public @Nullable Object call(Child child, Code withAdvice, Transactions.Scope scope) throws Throwable {
            TransactionalMethods.Found method = Objects.requireNonNull(found);
            if (child instanceof DurableListener.Target listener) {
                return TurnInterceptor.callBean(listener.bean(), method, withAdvice, scope);
            }
            return child instanceof TransactionalJob job
                    ? TurnInterceptor.runJob(job, method, withAdvice, scope)
                    : TurnInterceptor.callChild(child, method, withAdvice, scope);
        }

        @Override
        public boolean commitsDespite(Throwable failure) {
            return !definition.attribute().rollbackOn(failure);
        }

        @Override
        public AtomicBoolean changesResultLater() {
            return Objects.requireNonNull(found).changesResultLater();
        }
    }

    @Override
    public @Nullable SeparateSqlException refusedSql() {
        return methods.outside().refused();
    }

    @Override
    public Runnable readLatest(String child) {
        return LatestReads.begin(child);
    }

    @Override
    public Runnable watch(String child, Class<?> type, @Nullable Method method) {
        return methods.outside().watch(child, type, method);
    }

    @Override
    public Cause causeOf(Throwable failure) {
        List<Throwable> causes = causesOf(failure);
        if (causes.stream().anyMatch(each -> SqlFailure.of(each).mayBeReadOnly()) && methods.managers.evictReadOnly()) {
            return Cause.READ_ONLY;
        }
        if (causes.stream().anyMatch(SpringTransactions::isOfDatabase)) {
            return Cause.DATABASE;
        }
        return causes.stream().anyMatch(SpringTransactions::isContention) ? Cause.CONTENTION : Cause.CHILD;
    }

    /** The exception itself comes first. */
    static List<Throwable> causesOf(Throwable failure) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable each = failure; each != null && causes.size() < DEEPEST; each = each.getCause()) {
            causes.add(each);
        }
        // A deadlock on MySQL removes the savepoint of a nested transaction, and the failed rollback then hides it.
        for (Throwable each : List.copyOf(causes)) {
            Throwable hidden =
                    each instanceof TransactionSystemException rollback ? rollback.getApplicationException() : null;
            if (hidden != null && !causes.contains(hidden)) {
                causes.addAll(causesOf(hidden));
            }
        }
        return causes;
    }

    static boolean isOfDatabase(Throwable failure) {
        return failure instanceof CannotGetJdbcConnectionException
                || (failure instanceof CannotCreateTransactionException
                        && !(failure.getCause() instanceof LostTenantException)
                        && !(failure instanceof NestedTransactionNotSupportedException))
                || SqlFailure.of(failure).isPassing();
    }

    static boolean isConflict(Throwable failure) {
        return failure instanceof ConcurrencyFailureException
                || failure.getClass().getName().equals(STALE_ENTITY)
                || SqlFailure.of(failure) == SqlFailure.LOCKED;
    }

    /** Whether the timeout of the transaction has passed between two statements. Hibernate has no class for that. */
    static boolean isPastDeadline(Throwable failure) {
        return failure instanceof TransactionTimedOutException
                || (failure.getClass().getName().equals("org.hibernate.TransactionException")
                        && String.valueOf(failure.getMessage()).contains("timeout expired"));
    }

    private static boolean isContention(Throwable failure) {
        return isConflict(failure) || isPastDeadline(failure) || isTimeout(failure);
    }

    static boolean isTimeout(Throwable failure) {
        return failure instanceof QueryTimeoutException || SqlFailure.of(failure) == SqlFailure.TIMED_OUT;
    }
}
