package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.internal.bridge.ChildTransaction;
import io.github.distributedsupervisor.internal.bridge.CurrentRun;
import java.util.Objects;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Watches how the transaction around one call of a child's method ends. Can be loaded without Spring's transactions. */
final class MethodTransaction {

    private static final String MANAGER = "org.springframework.transaction.support.AbstractPlatformTransactionManager";
    private static final boolean PRESENT = ClassUtils.isPresent(MANAGER, MethodTransaction.class.getClassLoader());

    private final ChildTransaction child;
    private boolean committed;
    private @Nullable Throwable rolledBackBy;

    private MethodTransaction(ChildTransaction child) {
        this.child = child;
    }

    /** Null unless this thread is in a transaction that may write. */
    static @Nullable MethodTransaction watch(Supplier<ChildTransaction> child) {
        if (!PRESENT || !WithTransactions.mayWrite()) {
            return null;
        }
        MethodTransaction watched = new MethodTransaction(child.get());
        WithTransactions.whenCommitted(() -> watched.committed = true);
        return watched;
    }

    /** Watches the next attempt of a retried method. The state to go back to is still that before the first. */
    MethodTransaction again() {
        MethodTransaction next = Objects.requireNonNullElse(watch(() -> child), this);
        next.rolledBackBy = rolledBackBy;
        return next;
    }

    /** Calls a method in its transaction, which rolls back if the method is a run that is going to be retried. */
    @Nullable
    Object proceed(MethodInvocation call) throws Throwable {
        Throwable failure = null;
        try {
            return call.proceed();
        } catch (Throwable e) {
            failure = e;
            throw e;
        } finally {
            if (CurrentRun.retry().follows(failure)) {
                rolledBackBy = failure;
                WithTransactions.setRollbackOnly();
            }
        }
    }

    /** Reports such a rollback after advice has recovered from its exception, so that the state is not saved alone. */
    void reportResult() {
        if (rolledBackBy != null && !committed) {
            child.commitFailed(rolledBackBy);
        }
    }

    boolean hasCommitted() {
        return committed;
    }

    /**
     * Tells the supervisor what an exception of the call means.
     *
     * @param returned whether the method itself has ended without an exception
     */
    void report(Throwable failure, boolean returned) {
        if (committed && returned) {
            child.failedAfterCommit(failure);
        } else if (committed) {
            child.committedDespite(failure);
        } else if (returned || isFailedCommit(failure)) {
            child.commitFailed(failure);
        }
    }

    /**
     * Whether an exception arose while Spring tried to commit any transaction. Only the stack trace
     * tells: the class is the same as for a statement that fails, and a {@code TransactionExecutionListener} does not
     * get the exception of a flush.
     */
    static boolean isFailedCommit(Throwable failure) {
        boolean inCommit = false;
        for (StackTraceElement frame : failure.getStackTrace()) { // the innermost comes first
            if (frame.getClassName().equals(MANAGER) && frame.getMethodName().equals("triggerAfterCommit")) {
                return inCommit;
            }
            inCommit |= frame.getClassName().equals(MANAGER)
                    && frame.getMethodName().equals("commit");
        }
        return inCommit;
    }

    private static final class WithTransactions {

        static boolean mayWrite() {
            return TransactionSynchronizationManager.isActualTransactionActive()
                    && TransactionSynchronizationManager.isSynchronizationActive()
                    && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
        }

        static void setRollbackOnly() {
            try {
                TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            } catch (NoTransactionException e) {
                // an aspect of the application has begun the transaction, and decides on it
            }
        }

        /** Not with {@code afterCommit}, which is skipped when that of another synchronization fails. */
        static void whenCommitted(Runnable action) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    if (status == STATUS_COMMITTED) {
                        action.run();
                    }
                }
            });
        }
    }
}
