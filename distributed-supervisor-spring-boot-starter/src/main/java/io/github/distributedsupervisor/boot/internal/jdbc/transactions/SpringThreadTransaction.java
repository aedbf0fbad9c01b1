package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.internal.bridge.CommitOutcome;
import io.github.distributedsupervisor.internal.bridge.ThreadTransaction;
import io.github.distributedsupervisor.internal.bridge.TransactionOfTest;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Finds Spring's transaction on the current thread. Can be loaded without Spring's transactions. */
public final class SpringThreadTransaction implements ThreadTransaction {

    /** Called by {@link java.util.ServiceLoader}. */
    public SpringThreadTransaction() {}

    @Override
    public @Nullable String writingTransaction() {
        return Libraries.TRANSACTIONS && mayWrite() && !hasEnded()
                ? Objects.requireNonNullElse(TransactionSynchronizationManager.getCurrentTransactionName(), "")
                : null;
    }

    @Override
    public boolean whenCompleted(Consumer<CommitOutcome> listener) {
        return Libraries.TRANSACTIONS
                && TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive()
                && !TransactionOfTest.isOfTest(TransactionSynchronizationManager.getCurrentTransactionName())
                && Sends.current().whenCompleted(listener);
    }

    private static boolean mayWrite() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
    }

    /**
     * Spring calls a transaction active while the callbacks after its end run. If its manager has no {@link
     * ManagerListener}, only the stack shows an {@code afterCommit}. That may have begun the current transaction,
     * so it must belong to one of its own callbacks.
     */
    private static boolean hasEnded() {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            return true;
        }
        if (TransactionSynchronizationManager.getResource(Sends.class) instanceof Sends sends && sends.isWatched()) {
            return sends.hasEnded();
        }
        List<TransactionSynchronization> callbacks = TransactionSynchronizationManager.getSynchronizations();
        return !callbacks.isEmpty()
                && StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                        .walk(frames ->
                                frames.anyMatch(frame -> frame.getMethodName().equals("afterCommit")
                                        && callbacks.stream().anyMatch(frame.getDeclaringClass()::isInstance)));
    }
}
