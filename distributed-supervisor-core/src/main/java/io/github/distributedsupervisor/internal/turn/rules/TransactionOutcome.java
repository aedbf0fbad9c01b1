package io.github.distributedsupervisor.internal.turn.rules;

import io.github.distributedsupervisor.internal.bridge.Obstacle;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.turn.transactions.BrokenTransactionException;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.turn.transactions.UnknownCommitException;
import org.jspecify.annotations.Nullable;

/**
 * What has become of a transaction.
 *
 * @param transaction null unless it has begun
 * @param result what the method has returned, after its advice
 * @param failure what the method has thrown, after its advice
 * @param inside what that advice has got from the transaction
 * @param written whether the library's own statements have succeeded, so that the commit may have been sent
 */
public record TransactionOutcome(
        Stage stage,
        @Nullable Transaction transaction,
        @Nullable Object result,
        @Nullable Throwable failure,
        @Nullable Throwable inside,
        boolean written) {

    /** For a method without a transaction. */
    public static final TransactionOutcome NONE = new TransactionOutcome(Stage.NONE, null, null, null, null, false);

    /** How far a transaction has come. */
    public enum Stage {
        NONE,
        /** Advice has answered or refused the call before its transaction. */
        SKIPPED,
        NOT_BEGUN,
        OPEN,
        ROLLED_BACK,
        /** The commit was refused, or its outcome is unknown. */
        COMMIT_FAILED,
        COMMITTED
    }

    public static TransactionOutcome notBegun(Throwable why) {
        return new TransactionOutcome(Stage.NOT_BEGUN, null, null, why, why, false);
    }

    /**
     * The exception that ends a turn which has not committed. Advice may translate it, or give a caller a result instead. But it
     * cannot hide a failure of the library, or one of work that would then be lost.
     */
    public @Nullable Throwable failureOfTurn(boolean hasCaller) {
        boolean ofLibrary = stage == Stage.NOT_BEGUN
                || inside instanceof NotCommittedException
                || inside instanceof UnknownCommitException
                || inside instanceof BrokenTransactionException;
        return ofLibrary || (failure == null && !hasCaller) ? inside : failure;
    }

    /** See {@link Transaction#meetsSetback}. */
    public boolean meetsSetback(Throwable thrown) {
        return transaction != null && transaction.meetsSetback(thrown);
    }

    public Obstacle obstacleOf(Throwable thrown) {
        return transaction == null ? Obstacle.NONE : transaction.obstacleOf(thrown);
    }

    /** See {@link Transaction#explain}. */
    public String explain(Throwable thrown) {
        return transaction == null ? "" : transaction.explain(thrown);
    }
}
