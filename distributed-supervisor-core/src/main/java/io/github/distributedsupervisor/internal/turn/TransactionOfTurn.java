package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.CurrentChild.InTransaction;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.transactions.BrokenTransactionException;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.turn.transactions.Obstacle;
import io.github.distributedsupervisor.internal.turn.transactions.StoredMessage;
import io.github.distributedsupervisor.internal.turn.transactions.Transaction;
import io.github.distributedsupervisor.internal.turn.transactions.Transactions;
import io.github.distributedsupervisor.internal.turn.transactions.UnknownCommitException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The transaction of one turn, from its beginning to its outcome. The advice of the method may run before and after it, and
 * sees its failure as in a bean. Used on the child's thread only.
 */
final class TransactionOfTurn {

    private static final Logger LOG = LogText.logger(TransactionOfTurn.class);

    /** How long an open transaction waits for a change that the host has begun during its method. */
    private static final long HOST_MILLIS = 2_000;

    /** What has become of the transaction. */
    enum Result {
        /** The method has none, or advice has answered or refused the call before it. */
        NONE,
        NOT_BEGUN,
        OPEN,
        ROLLED_BACK,
        /** The commit was refused, or its outcome is unknown. */
        COMMIT_FAILED,
        COMMITTED
    }

    /** What the transaction asks of its turn. The failure is what the method has thrown, or null when it has returned. */
    interface Turn {

        default void begins() {}

        default boolean mayCommit(@Nullable Object value, @Nullable Throwable failure) {
            return failure == null;
        }

        /** Called when the application has sent all its SQL. */
        ChildChange collect();
    }

    private final InstanceParts parts;
    private final CommitPolicy.Durable saves;
    private final Transactions.Boundary boundary;
    private final @Nullable StoredMessage received;

    private Result result = Result.NONE;
    private @Nullable Transaction transaction;

    /** What the advice outside the transaction has got from it. */
    private @Nullable Throwable thrown;

    TransactionOfTurn(
            InstanceParts parts,
            CommitPolicy.Durable saves,
            Transactions.Boundary boundary,
            @Nullable StoredMessage received) {
        this.parts = parts;
        this.saves = saves;
        this.boundary = boundary;
        this.received = received;
    }

    /** Calls a method with its advice. */
    @Nullable
    Object call(Transactions.Code withAdvice, Turn turn) throws Throwable {
        String outage = parts.owner().owner().outage();
        if (outage != null) {
            result = Result.NOT_BEGUN;
            thrown = new NotCommittedException("the database does not answer: " + outage);
            throw thrown;
        }
        CurrentChild.set(InTransaction.AROUND);
        try {
            return completed(boundary.call(parts.child().get(), withAdvice, method -> around(method, turn)));
        } catch (Throwable e) {
            if (result == Result.COMMITTED && thrown == null) {
                LOG.warn("advice has failed after a transaction of child '{}' had committed", parts.name(), e);
            }
            throw e;
        } finally {
            CurrentChild.set(InTransaction.NO);
        }
    }

    /** Commits a turn whose method has run without a transaction. Returns null, or why that has failed. */
    @Nullable
    Throwable commitAfterMethod(Runnable statements, Turn turn) {
        try {
            around(
                    () -> {
                        statements.run();
                        return null;
                    },
                    turn);
            return null;
        } catch (Throwable e) {
            return result == Result.NOT_BEGUN
                    ? new NotCommittedException("it cannot begin a transaction: " + LogText.explain(e), e)
                    : e;
        } finally {
            CurrentChild.set(InTransaction.NO);
        }
    }

    private @Nullable Object around(Transactions.Code method, Turn turn) throws Throwable {
        if (transaction != null) {
            throw new IllegalStateException(
                    "advice has called a transactional method of child '" + parts.name()
                            + "' a second time, which would find the changes of the first attempt. Remove that retry. Runs, messages,"
                            + " and calls with @Once or @RequestKey are retried after a conflict anyway",
                    thrown);
        }
        try {
            result = Result.NOT_BEGUN;
            thrown = null;
            transaction = parts.child().maker.watch(boundary.begin(parts.name()));
            result = Result.OPEN;
            CurrentChild.set(InTransaction.OPEN);
            return runIn(transaction, method, turn);
        } catch (Throwable e) {
            thrown = e;
            throw e;
        } finally {
            CurrentChild.set(InTransaction.AROUND);
        }
    }

    private @Nullable Object runIn(Transaction open, Transactions.Code method, Turn turn) throws Throwable {
        Object returned;
        Object value;
        try {
            turn.begins();
            returned = method.run();
            value = completed(returned);
        } catch (Throwable e) {
            end(open, turn, null, e);
            throw e;
        }
        end(open, turn, value, null);
        return returned;
    }

    private @Nullable Object completed(@Nullable Object returned) throws Throwable {
        if (!(returned instanceof CompletionStage<?> stage)) {
            return returned;
        }
        if (!stage.toCompletableFuture().isDone()) {
            throw new IllegalStateException(
                    "child '" + parts.name() + "' has returned an answer that is completed later,"
                            + " but the transaction of its method ends now");
        }
        try {
            return stage.toCompletableFuture().getNow(null);
        } catch (CompletionException e) {
            throw Objects.requireNonNullElse(e.getCause(), e);
        }
    }

    private void end(Transaction open, Turn turn, @Nullable Object value, @Nullable Throwable failure) {
        result = Result.ROLLED_BACK;
        try {
            if (turn.mayCommit(value, failure) && !open.mustRollBack(failure)) {
                result = Result.COMMIT_FAILED;
                new Commit(open, turn::collect).run();
            }
        } finally {
            if (result == Result.ROLLED_BACK) {
                CurrentChild.set(InTransaction.ENDED);
                open.rollBack();
            }
        }
    }

    Result result() {
        return result;
    }

    /**
     * The exception that ends a turn which has not committed. Advice may translate it, or give a caller a result instead. But it
     * cannot hide a failure of the library, or one of work that would then be lost.
     */
    @Nullable
    Throwable failure(@Nullable Throwable afterAdvice, boolean hasCaller) {
        boolean ofLibrary = result == Result.NOT_BEGUN
                || thrown instanceof NotCommittedException
                || thrown instanceof UnknownCommitException
                || thrown instanceof BrokenTransactionException;
        return ofLibrary || (afterAdvice == null && !hasCaller) ? thrown : afterAdvice;
    }

    /** See {@link Transactions.Boundary#changesResultLater}. */
    AtomicBoolean changesResultLater() {
        return boundary.changesResultLater();
    }

    /** See {@link Transaction#meetsSetback}. */
    boolean meetsSetback(Throwable failure) {
        return transaction != null && transaction.meetsSetback(failure);
    }

    /** See {@link Transaction#obstacleOf}. */
    Obstacle obstacleOf(Throwable failure) {
        return transaction == null ? Obstacle.NONE : transaction.obstacleOf(failure);
    }

    /** See {@link Transaction#explain}. */
    String explain(Throwable failure) {
        return transaction == null ? "" : transaction.explain(failure);
    }

    /** What a commit has done with the row. */
    private enum Row {
        UNTOUCHED,
        /** It has another version than the one that this instance has confirmed last. */
        REPLACED,
        /** From here on, a failure may be an unknown outcome. */
        WRITTEN
    }

    private final class Commit implements Transaction.Steps {
        private final Transaction open;
        private final Supplier<ChildChange> collect;
        private Row row = Row.UNTOUCHED;
        private ChildChange change = ChildChange.NONE;
        private @Nullable HeldRecord record;

        Commit(Transaction open, Supplier<ChildChange> collect) {
            this.open = open;
            this.collect = collect;
        }

        /** Throws an exception unless the commit has certainly succeeded. */
        void run() {
            try {
                open.commit(this);
            } catch (Throwable e) { // Kotlin and Lombok throw checked exceptions anywhere
                if (result != Result.COMMITTED) {
                    endHold(e);
                    throw e;
                }
                parts.ending().reportIfFatal(e);
                LOG.warn("a callback has failed after a transaction of child '{}' had committed", parts.name(), e);
            }
        }

        @Override
        public void writeRow() {
            if (received != null && !open.delete(received)) {
                throw new NotCommittedException("its durable message was delivered or discarded meanwhile");
            }
            change = collect.get();
            record = hold();
            row = record.write(change, open) ? Row.WRITTEN : Row.REPLACED;
            if (row == Row.REPLACED) {
                throw new NotCommittedException("another node has taken the child, or the database has gone back");
            }
        }

        @Override
        public void committed() {
            result = Result.COMMITTED;
            ended();
            if (change.terminates()) {
                parts.ending().decideTermination();
            }
            saves.committedElsewhere(change, Objects.requireNonNull(record).committed());
        }

        @Override
        public void ended() {
            CurrentChild.set(InTransaction.ENDED);
        }

        private void endHold(Throwable failure) {
            boolean unknown = row == Row.WRITTEN && !open.wasRefused(failure);
            if (record != null && (unknown || row == Row.REPLACED)) {
                record.giveUp();
            } else if (record != null) {
                record.release();
            }
            if (unknown) {
                throw new UnknownCommitException(LogText.explain(failure), failure);
            }
        }
    }

    private HeldRecord hold() {
        CompletableFuture<HeldRecord> held = parts.owner().hold();
        try {
            return held.get(HOST_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            if (!held.cancel(false)) {
                var unused = held.thenAcceptAsync(HeldRecord::release, Runnable::run);
            }
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new NotCommittedException("it is being stopped, or its node is still writing its row", e);
        }
    }
}
