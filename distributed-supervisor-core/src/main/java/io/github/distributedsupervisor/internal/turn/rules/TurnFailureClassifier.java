package io.github.distributedsupervisor.internal.turn.rules;

import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome.Stage;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;

/**
 * The class of an exception does not always tell how its turn has ended: an interceptor or a commit can make any exception
 * an answer, and a stop can cause any. This class names the case, and {@link ExceptionRules} judges the exception within it.
 * The runs of jobs have {@link JobFailureClassifier}.
 */
public final class TurnFailureClassifier {

    /** The first that fits applies. */
    enum Case {
        /** A run has met an obstacle once too often, and its transaction is over. It ends like an answer exception. */
        GIVEN_UP,
        /** An interceptor has refused the call, which is its answer. */
        REFUSED_CALL,
        /** As in a bean, the exception of an entity is an answer if Spring commits despite it. */
        COMMITTED_BY_SPRING,
        /** The method has committed before the exception, so the state must stay too. */
        AFTER_COMMIT,
        /** A run has met an obstacle, so an unexpected exception is no fault of the child. */
        OBSTRUCTED,
        /** The class of the exception decides. */
        ORDINARY
    }

    private TurnFailureClassifier() {}

    static Case caseOf(FailedTurn turn) {
        if (turn.isObstructedRun() && turn.stage() != Stage.OPEN && turn.reachesRunLimit()) {
            return Case.GIVEN_UP;
        }
        if (turn.wasRefused()) {
            return Case.REFUSED_CALL;
        }
        if (turn.failure() instanceof Exception && springCommits(turn)) {
            return Case.COMMITTED_BY_SPRING;
        }
        if (turn.failure() instanceof Exception && turn.cameAfterCommit()) {
            return Case.AFTER_COMMIT;
        }
        return turn.isObstructedRun() ? Case.OBSTRUCTED : Case.ORDINARY;
    }

    public static End classify(FailedTurn turn) {
        return switch (caseOf(turn)) {
            case GIVEN_UP -> asGivenUp(turn);
            case REFUSED_CALL, COMMITTED_BY_SPRING, AFTER_COMMIT -> asAnswer(turn);
            case OBSTRUCTED -> {
                End end = byClass(turn);
                yield end == End.CRASH ? End.TRANSIENT_FAILURE : end;
            }
            case ORDINARY -> byClass(turn);
        };
    }

    /** The exception is expected, and no cause makes it transient. */
    static End asGivenUp(FailedTurn turn) {
        return judge(turn, /* accepted= */ true, (expected, chosen) -> false);
    }

    /** The exception is expected, whatever its class is. */
    static End asAnswer(FailedTurn turn) {
        return judge(turn, /* accepted= */ true, (expected, chosen) -> isTransient(turn, expected, chosen));
    }

    private static End byClass(FailedTurn turn) {
        return judge(turn, /* accepted= */ false, (expected, chosen) -> isTransient(turn, expected, chosen));
    }

    private static End judge(FailedTurn turn, boolean accepted, ExceptionRules.Database database) {
        var work = new ExceptionRules.FailedWork(turn.work(), turn.method(), turn.stage() != Stage.NOT_BEGUN, accepted);
        return turn.rules().classify(turn.failure(), work, database);
    }

    private static boolean springCommits(FailedTurn turn) {
        return turn.rules().containsFailures()
                && (turn.hasCommittedApart()
                        || (turn.stage() == Stage.OPEN && !turn.work().isStored() && turn.isInNoRollbackFor()));
    }

    private static boolean isTransient(FailedTurn turn, boolean expected, boolean chosen) {
        // inside the transaction, each conflict rolls back, even if an answer exception wraps it
        return turn.isConflictOrOutage(expected, chosen && turn.stage() != Stage.OPEN)
                || (!(turn.failure() instanceof Error) && (mayComeFromStop(turn) || turn.meetsSetback()));
    }

    /** A stop can cause any exception. */
    private static boolean mayComeFromStop(FailedTurn turn) {
        return (turn.hasOwnTransaction() || turn.work() == WorkKind.MESSAGE) && turn.wasInterrupted();
    }
}
