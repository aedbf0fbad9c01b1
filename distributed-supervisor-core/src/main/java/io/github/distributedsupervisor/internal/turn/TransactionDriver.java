package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.CurrentChild.InTransaction;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome;
import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome.Stage;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Drives one transaction from its beginning to its outcome: it begins, runs the method, and then commits or rolls back. The
 * advice of the method may run before and after that, and sees its failure as in a bean. {@code docs/design/transactions.md}
 * has the rules. Used on one thread.
 */
public final class TransactionDriver implements Transactions.Scope, Transaction.Steps {

    private static final Logger LOG = LogText.logger(TransactionDriver.class);

    /** What commits together with the application's SQL. Its methods are called in this order. */
    public interface Party {

        /** The id of the short lease that holds the child; null if none does. */
        default @Nullable String shortLease() {
            return null;
        }

        /** Returns the transaction, or a wrapper of it. */
        default Transaction begun(Transaction open) {
            return open;
        }

        /** Called when the method has ended. Its rollback rules are asked afterwards. */
        default boolean mayCommit(TransactionOutcome soFar) {
            return soFar.failure() == null;
        }

        /**
         * Called when the application has sent all its SQL. An exception rolls back. A successful write must be its last step that
         * can fail, because the commit may be sent with it.
         */
        void write(Transaction open);

        /** Called as soon as the commit is certain, before the listeners of the application run. */
        default void committed() {}

        /** Called when the commit has thrown an exception, also one that came afterwards. Throws what the advice gets. */
        default void commitThrew(Throwable failure, TransactionOutcome soFar) throws Throwable {
            throw failure;
        }

        /** Whether advice may call the method again after its transaction has ended. */
        default boolean mayRepeat() {
            return false;
        }
    }

    private final String name;
    private final Transactions.Boundary boundary;
    private final Party party;

    private Stage stage = Stage.SKIPPED;
    private @Nullable Transaction transaction;
    private @Nullable Throwable inside;
    private boolean written;

    /** @param name of the child */
    public TransactionDriver(String name, Transactions.Boundary boundary, Party party) {
        this.name = name;
        this.boundary = boundary;
        this.party = party;
    }

    /** Calls a method of a child with its advice. */
    TransactionOutcome call(Child child, Transactions.Code withAdvice) {
        CurrentChild.set(InTransaction.AROUND);
        try {
            return outcome(completed(boundary.call(child, withAdvice, this)), null);
        } catch (Throwable e) {
            if (stage == Stage.COMMITTED && inside == null) {
                LOG.warn("advice has failed after a transaction of child '{}' had committed", name, e);
            }
            return outcome(null, e);
        } finally {
            CurrentChild.set(InTransaction.NO);
        }
    }

    /** Commits statements of the library, after a method that has run without a transaction. Any failure is a failed commit. */
    TransactionOutcome commit(Runnable statements) {
        try {
            around(() -> {
                statements.run();
                return null;
            });
            return outcome(null, null);
        } catch (Throwable e) {
            Throwable failure = stage == Stage.NOT_BEGUN
                    ? new NotCommittedException("it cannot begin a transaction: " + LogText.explain(e), e)
                    : e;
            stage = Stage.COMMIT_FAILED;
            return outcome(null, failure);
        }
    }

    /** The outcome so far, with what the advice has made of it. */
    public TransactionOutcome outcome(@Nullable Object result, @Nullable Throwable failure) {
        return new TransactionOutcome(stage, transaction, result, failure, inside, written);
    }

    @Override
    public @Nullable Object around(Transactions.Code method) throws Throwable {
        if (transaction != null && !party.mayRepeat()) {
            throw new IllegalStateException(
                    "advice has called a transactional method of child '" + EntityName.readable(name)
                            + "' a second time, which would find the changes of the first attempt. Remove that retry. Runs, messages,"
                            + " and calls with @Once or @RequestKey are retried after a conflict anyway",
                    inside);
        }
        if (stage == Stage.COMMITTED) {
            return null; // advice retries after a callback has failed
        }
        InTransaction outside = CurrentChild.transaction();
        stage = Stage.NOT_BEGUN;
        inside = null;
        written = false;
        try {
            String lease = party.shortLease();
            transaction = lease == null ? boundary.begin(name) : boundary.begin(name, lease);
            stage = Stage.OPEN;
            CurrentChild.set(InTransaction.OPEN);
            return run(method);
        } catch (Throwable e) {
            inside = e;
            throw e;
        } finally {
            CurrentChild.set(outside);
        }
    }

    private @Nullable Object run(Transactions.Code method) throws Throwable {
        Object returned;
        Object value;
        try {
            transaction = party.begun(open());
            returned = method.run();
            value = completed(returned);
        } catch (Throwable e) {
            end(outcome(null, e));
            throw e;
        }
        end(outcome(value, null));
        return returned;
    }

    private @Nullable Object completed(@Nullable Object returned) throws Throwable {
        if (!(returned instanceof CompletionStage<?> later)) {
            return returned;
        }
        if (!later.toCompletableFuture().isDone()) {
            throw new IllegalStateException(
                    "child '" + EntityName.readable(name) + "' has returned an answer that is completed later,"
                            + " but the transaction of its method ends now");
        }
        try {
            return later.toCompletableFuture().getNow(null);
        } catch (CompletionException e) {
            throw Objects.requireNonNullElse(e.getCause(), e);
        }
    }

    private void end(TransactionOutcome ofMethod) throws Throwable {
        stage = Stage.ROLLED_BACK;
        try {
            if (party.mayCommit(ofMethod) && !open().mustRollBack(ofMethod.failure())) {
                stage = Stage.COMMIT_FAILED;
                sendCommit();
            }
        } finally {
            if (stage == Stage.ROLLED_BACK) {
                ended();
                open().rollBack();
            }
        }
    }

    private void sendCommit() throws Throwable {
        try {
            open().commit(this);
        } catch (Throwable e) { // Kotlin and Lombok throw checked exceptions anywhere
            party.commitThrew(e, outcome(null, e));
        }
    }

    @Override
    public void writeRow() {
        party.write(open());
        written = true;
    }

    @Override
    public boolean mayCommitWithRow() {
        return true;
    }

    @Override
    public void committed() {
        stage = Stage.COMMITTED;
        ended();
        party.committed();
    }

    @Override
    public void ended() {
        CurrentChild.set(InTransaction.ENDED);
    }

    private Transaction open() {
        return Objects.requireNonNull(transaction);
    }
}
