package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.Defaults;
import io.github.distributedsupervisor.exception.ChildReplyException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.ClientErrors;
import io.github.distributedsupervisor.internal.calls.UncallableException;
import io.github.distributedsupervisor.internal.child.InstanceEnd.Warning;
import io.github.distributedsupervisor.internal.child.TransactionOfTurn.Result;
import io.github.distributedsupervisor.internal.child.TurnRules.ChildKind;
import io.github.distributedsupervisor.internal.child.TurnRules.End;
import io.github.distributedsupervisor.internal.child.TurnRules.Instance;
import io.github.distributedsupervisor.internal.child.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.transactions.BrokenTransactionException;
import io.github.distributedsupervisor.internal.transactions.DatabaseExceptions;
import io.github.distributedsupervisor.internal.transactions.SeparateSqlException;
import io.github.distributedsupervisor.internal.transactions.UnknownCommitException;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out how a turn has ended. What follows from that is left to {@link TurnRules}. Used on the child's thread only, except where noted. */
final class TurnEnds {

    private final InstanceParts parts;
    private final ChildObject child;
    private final Ending ending;
    private final FailedCommits commits;
    private volatile Set<String> ofSpec;

    TurnEnds(InstanceParts parts, FailedCommits commits) {
        this.parts = parts;
        this.child = parts.child();
        this.ending = parts.ending();
        this.ofSpec = child.maker.answers();
        this.commits = commits;
    }

    /** Replaces the business exceptions that the spec lists. Can be called on any thread. */
    void follow(Set<String> answers) {
        ofSpec = answers;
    }

    /**
     * @param thrown null when the code has returned
     * @param transaction what has become of the turn's own transaction so far
     * @param ranAlone false when other turns may have changed the instance while this one was open
     */
    EndOfTurn of(
            Work work,
            @Nullable Object result,
            @Nullable Throwable thrown,
            Result transaction,
            TurnTransactions transactions,
            boolean ranAlone) {
        Throwable separateSql = transactions.refusedSql(); // the method may have caught it
        Throwable failure = separateSql != null ? separateSql : thrown != null ? thrown : commits.swallowed();
        WorkKind kind = work.kind();
        boolean refused = failure != null
                && kind != WorkKind.RUN
                && kind != WorkKind.TIMER
                && !child.isDisposed()
                && child.isRefusal(child.get(), failure);
        End end =
                failure == null ? ofResult(transaction) : ofFailure(work, failure, refused, transaction, transactions);
        String why = switch (end) {
            case TRANSIENT_FAILURE, NO_TRANSACTION, UNKNOWN_COMMIT ->
                transactions.explain(end, Objects.requireNonNull(failure));
            case INTERRUPTION -> "was stopped during the call";
            case ABNORMAL_STOP -> "has crashed";
            default -> "";
        };
        // changes that may belong to other turns stay, like those of a plain child
        ChildKind ofChild = end == End.RETRY_LATER && !ranAlone ? ChildKind.PLAIN : child.kind();
        return new EndOfTurn(
                end,
                TurnRules.decide(ofChild, kind, end),
                result,
                end == End.ABNORMAL_STOP ? ending.failure() : failure,
                refused,
                why);
    }

    /** A state that cannot be captured is a crash, whatever the application has listed. */
    EndOfTurn ofFailedCapture(Work work, Throwable failure) {
        return new EndOfTurn(
                End.CRASH, TurnRules.decide(child.kind(), work.kind(), End.CRASH), null, failure, false, "");
    }

    private End ofResult(Result transaction) {
        return ending.crashed() && child.isDurable() ? End.ABNORMAL_STOP : orRollback(End.RESULT, transaction);
    }

    private static End orRollback(End end, Result transaction) {
        return transaction == Result.ROLLED_BACK
                ? End.ROLLBACK
                : transaction == Result.COMMIT_FAILED ? End.REFUSED_COMMIT : end;
    }

    private End ofFailure(
            Work work, Throwable failure, boolean refused, Result transaction, TurnTransactions transactions) {
        WorkKind kind = work.kind();
        boolean expected =
                kind != WorkKind.TIMER && (refused || isExpected(failure) || isDeclared(work.method(), failure));
        boolean commitsAnyway = transaction == Result.OPEN || commits.hasCommitted();
        FailedCommits.Loss loss = commits.lossBy(failure, expected);
        if (failure instanceof UnknownCommitException) {
            return End.UNKNOWN_COMMIT;
        }
        if (failure instanceof SeparateSqlException) {
            return End.SEPARATE_SQL;
        }
        if (FatalError.of(failure) != null && !expected) {
            return End.FATAL_ERROR;
        }
        if (transaction == Result.NOT_BEGUN) {
            return End.NO_TRANSACTION;
        }
        if (failure instanceof BrokenTransactionException) {
            return End.BROKEN_TRANSACTION;
        }
        // inside the transaction, each conflict rolls back, even if a business exception wraps it
        if (transactions.isTransient(
                failure, expected, expected && transaction != Result.OPEN && isChosen(work, failure))) {
            return End.TRANSIENT_FAILURE;
        }
        if (kind == WorkKind.ONCE_CALL && (ending.wasInterrupted() || (!expected && ending.isUnconfirmed(failure)))) {
            return End.INTERRUPTION; // a stop can cause any exception
        }
        if (ending.crashed() || loss == FailedCommits.Loss.INSTANCE || failure instanceof Error) {
            return expected ? End.ABNORMAL_STOP_WITH_ANSWER : End.CRASH;
        }
        if (transaction == Result.COMMIT_FAILED && asksForRetry(work, failure)) {
            return End.RETRY_LATER;
        }
        if (transaction == Result.COMMIT_FAILED || loss == FailedCommits.Loss.TURN) {
            return expected ? End.REFUSED_COMMIT : End.FAILED_COMMIT;
        }
        return expected ? ofExpected(work, failure, transaction, commitsAnyway) : End.CRASH;
    }

    private End ofExpected(Work work, Throwable failure, Result transaction, boolean commitsAnyway) {
        if (work.kind() == WorkKind.RUN && ending.wasInterrupted()) {
            return End.INTERRUPTION;
        }
        if (asksForRetry(work, failure)) {
            return End.RETRY_LATER;
        }
        boolean unfinished = failure instanceof InterruptedException && transaction == Result.OPEN;
        return unfinished
                ? End.ROLLBACK
                : orRollback(commitsAnyway ? End.COMMITTING_EXCEPTION : End.BUSINESS_EXCEPTION, transaction);
    }

    /** Without a stop, the child may have interrupted itself, so such a run is retried only once. */
    private boolean asksForRetry(Work work, Throwable failure) {
        if (failure instanceof InterruptedException) {
            return work.kind() == WorkKind.MESSAGE || (work.kind() == WorkKind.RUN && !work.isRetry());
        }
        ChildFactory factory = child.maker.factory();
        boolean ofJob = work.kind() == WorkKind.RUN && factory != null && factory.isUrgent();
        return failure instanceof RetryLaterException && (!ofJob || hasNewDefaults());
    }

    private boolean isExpected(Throwable failure) {
        return !(failure instanceof Error || failure instanceof RuntimeException)
                || failure instanceof RetryLaterException
                || failure instanceof UncallableException
                || (failure instanceof Exception && commits.cameAfterCommit(failure))
                || isListed(failure);
    }

    /** Whether the application has chosen an exception as the result, so that its cause does not matter. */
    private boolean isChosen(Work work, Throwable failure) {
        return isListed(failure)
                || isDeclared(work.method(), failure)
                || (work.kind().hasCaller()
                        && !(failure instanceof RuntimeException || DatabaseExceptions.isOne(failure)));
    }

    /** Whether the application has named this exception as a business exception. */
    boolean isListed(Throwable failure) {
        return failure instanceof ChildReplyException
                || (child.traits().entity() && ClientErrors.isOne(failure))
                || (failure instanceof Exception
                        && child.traits()
                                .isAnswer(
                                        failure,
                                        ofSpec,
                                        parts.services().calls().answers()));
    }

    /** {@code throws Exception} stands for the checked exceptions only, so that a crash stays recognizable. */
    private boolean isDeclared(@Nullable Method method, Throwable failure) {
        return child.traits().entity()
                && method != null
                && Stream.of(method.getExceptionTypes())
                        .anyMatch(type -> RuntimeException.class.isAssignableFrom(type) && type.isInstance(failure));
    }

    /** Whether the caller gets a business exception as itself, although its interface may not declare it. Can be called on any thread. */
    boolean keepsItsClass(Throwable failure) {
        return child.traits().entity() && !(failure instanceof ChildReplyException) && isListed(failure);
    }

    /** Reports a failure of the database. With {@code v0.5}, a rollback is left to the caller that hears of it. */
    void warnOfDatabase(Work work, EndOfTurn turn) {
        boolean toldCaller = work.kind().hasCaller() && hasNewDefaults();
        if (turn.end() == End.NO_TRANSACTION
                || turn.end() == End.UNKNOWN_COMMIT
                || (turn.end() == End.TRANSIENT_FAILURE && !toldCaller)) {
            parts.owner().setBack(turn.why());
        }
    }

    /** For a start that has met a conflict or an outage. */
    InstanceEnd ofTransientStart() {
        return InstanceEnd.of(Instance.NEW_AFTER_PAUSE, Warning.NONE, !hasNewDefaults());
    }

    private boolean hasNewDefaults() {
        return parts.services().calls().defaults().includes(Defaults.V0_5);
    }

    /** Ends the instance as the rules say. */
    void endInstance(EndOfTurn turn) {
        Throwable failure = Objects.requireNonNullElseGet(
                turn.failure(), () -> new SupervisorException("its transaction was rolled back"));
        ending.end(failure, InstanceEnd.of(turn.outcome().instance(), warningOn(turn, failure), !hasNewDefaults()));
    }

    private Warning warningOn(EndOfTurn turn, Throwable failure) {
        if (turn.outcome().retry() == TurnRules.Retry.ATTEMPT) {
            return Warning.MESSAGE;
        }
        if (turn.end() == End.FAILED_COMMIT || commits.isFailedCommit(failure)) {
            return Warning.COMMIT;
        }
        if (turn.end() == End.RETRY_LATER && !child.isTransactional() && !hasNewDefaults()) {
            return Warning.RETRY_LATER;
        }
        return turn.outcome().instance() == Instance.CRASH || turn.end() == End.SEPARATE_SQL
                ? Warning.CRASH
                : Warning.NONE;
    }
}
