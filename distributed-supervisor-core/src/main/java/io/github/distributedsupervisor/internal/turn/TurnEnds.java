package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.Job;
import io.github.distributedsupervisor.internal.bridge.Obstacle;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.bridge.Transactions.Boundary;
import io.github.distributedsupervisor.internal.bridge.TypeKind;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.instance.ChildObject;
import io.github.distributedsupervisor.internal.turn.instance.Ending;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.rules.DatabaseExceptions;
import io.github.distributedsupervisor.internal.turn.rules.EndOfTurn;
import io.github.distributedsupervisor.internal.turn.rules.ExceptionRules;
import io.github.distributedsupervisor.internal.turn.rules.ExceptionRules.Subject;
import io.github.distributedsupervisor.internal.turn.rules.FailedTurn;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd.Warning;
import io.github.distributedsupervisor.internal.turn.rules.JobFailureClassifier;
import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome;
import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome.Stage;
import io.github.distributedsupervisor.internal.turn.rules.TurnDamageClassifier;
import io.github.distributedsupervisor.internal.turn.rules.TurnFailureClassifier;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.ChildKind;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Instance;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.state.FailedCommits;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.turn.transactions.UnknownCommitException;
import io.github.distributedsupervisor.internal.turn.transactions.WorkInterruptedException;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds out how a turn has ended. What follows from that is left to {@link TurnRules}. Used on the child's thread only, except where noted. */
public final class TurnEnds {

    private final InstanceParts parts;
    private final ChildObject child;
    private final Ending ending;
    private final FailedCommits commits;
    private volatile Set<String> ofSpec;

    public TurnEnds(InstanceParts parts, FailedCommits commits) {
        this.parts = parts;
        this.child = parts.child();
        this.ending = parts.ending();
        this.ofSpec = child.maker.answers();
        this.commits = commits;
    }

    /** Replaces the answer exceptions that the spec lists. Can be called on any thread. */
    public void follow(Set<String> answers) {
        ofSpec = answers;
    }

    /**
     * @param thrown null when the code has returned
     * @param transaction what has become of the turn's own transaction so far
     * @param boundary null when the turn has none
     * @param ranAlone false when other turns may have changed the instance while this one was open
     */
    EndOfTurn of(
            Work work,
            @Nullable Object result,
            @Nullable Throwable thrown,
            TransactionOutcome transaction,
            @Nullable Boundary boundary,
            boolean ranAlone) {
        Throwable failure = thrown != null ? thrown : hiddenFailureOf(work);
        WorkKind kind = work.kind();
        boolean refused = failure != null
                && kind != WorkKind.RUN
                && kind != WorkKind.TIMER
                && !child.isDisposed()
                && child.isRefusal(child.get(), failure);
        End end = failure == null
                ? ofResult(transaction)
                : ofFailure(new Facts(work, failure, refused, transaction, boundary));
        String why = switch (end) {
            case TRANSIENT_FAILURE, NO_TRANSACTION, UNKNOWN_COMMIT ->
                explain(end, Objects.requireNonNull(failure), transaction);
            case INTERRUPTION -> "was stopped during the call";
            case ABNORMAL_STOP -> "has crashed";
            default -> "";
        };
        // changes that may belong to other turns stay, like those of a plain child
        ChildKind ofChild = end == End.RETRY_LATER && !ranAlone ? ChildKind.PLAIN : child.kind();
        // a state that cannot be captured for the commit ends the instance too, but the child has not asked for that
        boolean askedForCrash = ending.crashed() && transaction.stage() != Stage.COMMIT_FAILED;
        return new EndOfTurn(
                end,
                failure != null && !askedForCrash && rules().containsFailures()
                        ? TurnRules.decideContained(ofChild, kind, end)
                        : TurnRules.decide(ofChild, kind, end),
                result,
                end == End.ABNORMAL_STOP ? ending.failure() : failure,
                refused,
                why,
                failure == null ? Obstacle.NONE : ownObstacleOf(failure, transaction));
    }

    /** A stop, an outage or a pause of this node can cause any failure. The application may also ask for a retry. */
    private Obstacle ownObstacleOf(Throwable failure, TransactionOutcome transaction) {
        Obstacle obstacle = transaction.obstacleOf(failure);
        boolean own = obstacle != Obstacle.NONE
                && !(failure instanceof RetryLaterException)
                && !ending.wasInterrupted()
                && parts.owner().outage() == null
                && parts.services().permit().getAsBoolean();
        return own ? obstacle : Obstacle.NONE;
    }

    /** Can be called on any thread. */
    public ExceptionRules rules() {
        ChildFactory factory = child.maker.factory();
        Subject subject = factory == null || TypeKind.of(factory) == TypeKind.ORDINARY ? Subject.CHILD : Subject.JOB;
        return new ExceptionRules(
                subject, child.traits(), ofSpec, parts.services().calls());
    }

    /** Finds the failure of a method that has returned; null when there is none. */
    private @Nullable Throwable hiddenFailureOf(Work work) {
        Throwable ofCommit = commits.swallowed();
        return ofCommit == null && work.kind().isStored() && ending.wasInterrupted()
                ? new WorkInterruptedException()
                : ofCommit;
    }

    /** See {@code CurrentRun.Retry}. Can be called on any thread. */
    public boolean retriesRun(@Nullable Throwable failure) {
        ExceptionRules rules = rules();
        if (rules.subject() != Subject.JOB && child.isTransactional()) {
            return false; // the turn's own transaction asks mayCommit
        }
        if (ending.wasInterrupted()) { // a plain child then saves its state, so its SQL must stay too
            return rules.subject() == Subject.JOB || child.isDurable();
        }
        return failure != null && (rules.containsFailures() ? !rules.endsRun(failure) : rules.postponesRun(failure));
    }

    /**
     * Sends the query that a turn has left to its commit, if it ends without one. Its method may have failed only because the key
     * was used, and that must neither replace the first answer nor reach the caller. Blocks.
     */
    EndOfTurn unlessKeyIsUsed(Work work, EndOfTurn turn, TransactionOutcome transaction) {
        TurnRules.Caller caller = turn.outcome().caller();
        boolean decidesNothing = caller == TurnRules.Caller.UNKNOWN || caller == TurnRules.Caller.RETRY_LATER;
        // a broken transaction may have committed a part, so its key must stay used even if the query fails
        Throwable objection = decidesNothing || turn.end() == End.FATAL_ERROR || turn.end() == End.BROKEN_TRANSACTION
                ? null
                : work.unprovenKeys().objection();
        if (objection == null) {
            return turn;
        }
        End end = End.TRANSIENT_FAILURE; // the retry meets a new instance, which reads its keys anew
        return new EndOfTurn(
                end,
                TurnRules.decide(child.kind(), work.kind(), end),
                null,
                objection,
                false,
                explain(end, objection, transaction),
                Obstacle.NONE);
    }

    /** A state that cannot be captured ends the instance, whatever the application has listed. */
    EndOfTurn ofFailedCapture(Work work, Throwable failure) {
        TurnRules.Outcome outcome = rules().containsFailures() && FatalError.of(failure) == null
                ? TurnRules.decideContained(child.kind(), work.kind(), End.FAILED_COMMIT)
                : TurnRules.decide(child.kind(), work.kind(), End.CRASH);
        return new EndOfTurn(End.CRASH, outcome, null, failure, false, "", Obstacle.NONE);
    }

    private End ofResult(TransactionOutcome transaction) {
        if (ending.crashed() && child.isDurable()) {
            return End.ABNORMAL_STOP;
        }
        return switch (transaction.stage()) {
            case ROLLED_BACK -> End.ROLLBACK;
            case COMMIT_FAILED -> End.REFUSED_COMMIT;
            default -> End.RESULT;
        };
    }

    private End ofFailure(FailedTurn turn) {
        End ofException =
                turn.work() == WorkKind.RUN && (turn.rules().subject() == Subject.JOB || turn.decisionOfJob() != null)
                        ? JobFailureClassifier.classify(turn)
                        : TurnFailureClassifier.classify(turn);
        // lossBy forgets the commit that the classifiers ask about, so it comes after them
        return TurnDamageClassifier.classify(turn, ofException, commits.lossBy(turn.failure()));
    }

    /**
     * Whether an exception of a transactional child is a conflict or an outage.
     *
     * @param chosen whether the application has chosen it as the result, so that its cause does not matter
     */
    public boolean isTransient(Throwable failure, boolean expected, boolean chosen) {
        Transactions transactions = parts.link().transactions();
        if (transactions == null) {
            return false;
        }
        boolean ofDatabase = DatabaseExceptions.isOne(failure);
        boolean byCause = switch (transactions.causeOf(failure)) {
            case CHILD -> false;
            case CONTENTION -> !expected || (ofDatabase && !chosen);
            case DATABASE, READ_ONLY -> ofDatabase || !chosen;
        };
        return !(failure instanceof Error) && (byCause || failure instanceof NotCommittedException);
    }

    /** Describes a transient failure, in a sentence that begins with the child. */
    public String explain(End end, Throwable failure, TransactionOutcome transaction) {
        if (parts.link().transactions() == null) {
            return LogText.explain(failure);
        }
        boolean own = failure instanceof NotCommittedException || failure instanceof UnknownCommitException;
        String cause = own ? failure.getMessage() : LogText.explain(failure);
        return switch (end) {
            case NO_TRANSACTION ->
                "has executed nothing, because " + (own ? "" : "it cannot begin a transaction: ") + cause;
            case UNKNOWN_COMMIT -> "does not know whether its turn has committed, and continues from its row: " + cause;
            default ->
                "has saved nothing of its turn: " + cause
                        + (ending.wasInterrupted() ? "" : transaction.explain(failure));
        };
    }

    /** Reports a failure that is no crash. A conflict is left to the caller that hears of it. */
    void warnOf(Work work, EndOfTurn turn) {
        // the caller's copy lacks the stack trace, and the attempt at a durable message logs it with what follows
        if (turn.outcome().caller() == TurnRules.Caller.EXCEPTION && work.kind() != WorkKind.MESSAGE) {
            String next = work.kind().isStored() ? ", and is going to retry it" : "";
            parts.owner()
                    .workFailed(
                            child.name,
                            "entity '" + child.name + "' has rolled back " + describe(work) + next,
                            Objects.requireNonNull(turn.failure()));
        }
        if (turn.end() == End.NO_TRANSACTION
                || turn.end() == End.UNKNOWN_COMMIT
                || (turn.end() == End.TRANSIENT_FAILURE && !work.kind().hasCaller())) {
            parts.link().setBack(turn.why());
        }
    }

    private static String describe(Work work) {
        Method method = work.method();
        return switch (work.kind()) {
            case RUN -> "a reminder or schedule";
            case MESSAGE -> "a durable message";
            default -> method == null ? "a turn" : "its method " + method.getName();
        };
    }

    /** See {@link ExceptionRules#keepsItsClass}. Can be called on any thread. */
    public boolean keepsItsClass(Throwable failure) {
        return rules().keepsItsClass(failure);
    }

    /** Ends the instance as the rules say. */
    void endInstance(Work work, EndOfTurn turn) {
        Throwable failure = Objects.requireNonNullElseGet(
                turn.failure(), () -> new SupervisorException("its transaction was rolled back"));
        InstanceEnd end = InstanceEnd.of(turn.outcome().instance(), warningOn(turn, failure));
        ending.end(failure, work.kind().hasCaller() && rules().containsFailures() ? end.ofCall() : end);
    }

    private Warning warningOn(EndOfTurn turn, Throwable failure) {
        if (turn.outcome().caller() == TurnRules.Caller.EXCEPTION) {
            return Warning.NONE; // see warnOf
        }
        if (turn.outcome().retry() == TurnRules.Retry.ATTEMPT) {
            return Warning.MESSAGE;
        }
        if (turn.end() == End.FAILED_COMMIT || commits.isFailedCommit(failure)) {
            return Warning.COMMIT;
        }
        return turn.outcome().instance() == Instance.CRASH || turn.end() == End.SEPARATE_SQL
                ? Warning.CRASH
                : Warning.NONE;
    }

    /** Answers the questions of the classifiers from the parts of this instance. */
    private final class Facts implements FailedTurn {

        private final Work work;
        private final Throwable failure;
        private final boolean refused;
        private final TransactionOutcome transaction;
        private final @Nullable Boundary boundary;
        private final ExceptionRules rules = TurnEnds.this.rules();

        Facts(
                Work work,
                Throwable failure,
                boolean refused,
                TransactionOutcome transaction,
                @Nullable Boundary boundary) {
            this.work = work;
            this.failure = failure;
            this.refused = refused;
            this.transaction = transaction;
            this.boundary = boundary;
        }

        @Override
        public Throwable failure() {
            return failure;
        }

        @Override
        public ExceptionRules rules() {
            return rules;
        }

        @Override
        public WorkKind work() {
            return work.kind();
        }

        @Override
        public @Nullable Method method() {
            return work.method();
        }

        @Override
        public boolean wasRefused() {
            return refused;
        }

        @Override
        public boolean hasOwnTransaction() {
            return boundary != null;
        }

        @Override
        public Stage stage() {
            return transaction.stage();
        }

        @Override
        public boolean isInNoRollbackFor() {
            return boundary != null && boundary.commitsDespite(failure);
        }

        @Override
        public boolean hasCommittedApart() {
            return commits.hasCommitted();
        }

        @Override
        public boolean cameAfterCommit() {
            return commits.cameAfterCommit(failure);
        }

        @Override
        public boolean isConflictOrOutage(boolean expected, boolean chosen) {
            return isTransient(failure, expected, chosen);
        }

        @Override
        public boolean meetsSetback() {
            return transaction.meetsSetback(failure);
        }

        @Override
        public boolean isObstructedRun() {
            return work.kind() == WorkKind.RUN && transaction.obstacleOf(failure) != Obstacle.NONE;
        }

        @Override
        public boolean reachesRunLimit() {
            return work.endsAt(ownObstacleOf(failure, transaction));
        }

        @Override
        public Job.@Nullable Decision decisionOfJob() {
            return work.decisionOn(failure);
        }

        @Override
        public boolean wasInterrupted() {
            return ending.wasInterrupted();
        }

        @Override
        public boolean hasCrashed() {
            return ending.crashed();
        }

        @Override
        public boolean isOfUnconfirmedSave() {
            return ending.isUnconfirmed(failure);
        }
    }
}
