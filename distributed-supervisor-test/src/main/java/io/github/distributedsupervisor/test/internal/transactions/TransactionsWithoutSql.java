package io.github.distributedsupervisor.test.internal.transactions;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.bridge.FairShareGate;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.turn.classes.TransactionAnnotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The transactions of children without a transaction manager. They follow the annotations, and hold nothing. Any thread. */
public final class TransactionsWithoutSql implements Transactions {

    private static final int DEEPEST = 20;

    private static final Set<String> OUTSIDE_TURNS = Stream.concat(
                    Stream.of("onStart", "onStop"),
                    Stream.of(Stateful.class.getMethods()).map(Method::getName))
            .collect(Collectors.toUnmodifiableSet());

    private static final Set<String> OF_DATABASE = Set.of(
            "org.springframework.jdbc.CannotGetJdbcConnectionException",
            "org.springframework.transaction.CannotCreateTransactionException",
            "java.sql.SQLTransientConnectionException");

    private static final Set<String> OF_CONTENTION = Set.of(
            "org.springframework.dao.ConcurrencyFailureException",
            "org.springframework.dao.QueryTimeoutException",
            "org.springframework.transaction.TransactionTimedOutException",
            "jakarta.persistence.OptimisticLockException");

    private final FairShareGate gate = new FairShareGate(FairSharePolicy.of(Integer.MAX_VALUE));

    @Override
    public void check(Child child, Class<?> type) {
        Stream.of(type.getMethods())
                .filter(method ->
                        !Modifier.isStatic(method.getModifiers()) && !OUTSIDE_TURNS.contains(method.getName()))
                .forEach(method -> annotationOf(type, method).ifPresent(its -> requireAtomic(type, method, its)));
    }

    private static void requireAtomic(Class<?> type, Method method, TransactionAnnotation annotation) {
        String who = type.getName() + "." + method.getName() + " must commit together with its child, but ";
        if (!annotation.isRequired()) {
            throw new IllegalStateException(who + "has another propagation than REQUIRED. Remove the propagation");
        }
        if (Stream.of(CompletionStage.class, Future.class, Flow.Publisher.class)
                .anyMatch(later -> later.isAssignableFrom(method.getReturnType()))) {
            throw new IllegalStateException(who + "its work is asynchronous. Let it return its result itself");
        }
    }

    private static Optional<TransactionAnnotation> annotationOf(Class<?> type, Method method) {
        return TransactionAnnotation.of(type, method).filter(TransactionAnnotation::mayWrite);
    }

    @Override
    public @Nullable Boundary boundaryOf(Child child, Class<?> type, Method method) {
        return annotationOf(type, method)
                .filter(TransactionAnnotation::beginsTransaction)
                .map(annotation -> new Empty(annotation, gate))
                .orElse(null);
    }

    @Override
    public boolean isReadOnly(Class<?> type, Method method) {
        return TransactionAnnotation.isReadOnly(type, method);
    }

    @Override
    public Boundary afterMethod() {
        return new Empty(null, gate);
    }

    /** A mock may throw what a database would. */
    @Override
    public Cause causeOf(Throwable failure) {
        List<Throwable> causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(DEEPEST)
                .toList();
        if (causes.stream().anyMatch(each -> isOneOf(OF_DATABASE, each) || isOutageOrConflict(each))) {
            return Cause.DATABASE;
        }
        return causes.stream().anyMatch(each -> isOneOf(OF_CONTENTION, each)) ? Cause.CONTENTION : Cause.CHILD;
    }

    private static boolean isOutageOrConflict(Throwable failure) {
        return failure instanceof SQLException sql
                && String.valueOf(sql.getSQLState()).matches("(08|40).+");
    }

    private static boolean isOneOf(Set<String> names, Throwable failure) {
        return Stream.<Class<?>>iterate(failure.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> names.contains(type.getName()));
    }

    /** It has no state, so it is its own beginning. */
    private record Empty(@Nullable TransactionAnnotation annotation, FairShareGate gate)
            implements Boundary, Transaction {

        @Override
        public Transaction begin(String child) {
            return this;
        }

        @Override
        public boolean mustRollBack(@Nullable Throwable failure) {
            return failure != null && annotation != null && annotation.rollsBackOn(failure);
        }

        @Override
        public boolean commitsDespite(Throwable failure) {
            return !mustRollBack(failure);
        }

        @Override
        public boolean write(StoredChild row) {
            return true;
        }

        @Override
        public void commit(Steps steps) {
            steps.writeRow();
            steps.committed();
        }

        @Override
        public boolean wasRefused(Throwable failure) {
            return false;
        }

        @Override
        public void rollBack() {}
    }
}
