package io.github.distributedsupervisor.internal.turn.rules;

import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome.Stage;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;

/**
 * An exception of the child's own code may not be all that has gone wrong: a stop, a crash or a failed commit can have spoilt
 * the turn too. This class names that damage, and corrects the end that the exception alone would give.
 */
public final class TurnDamageClassifier {

    /** What a failed commit outside the turn's own transaction has made useless. */
    public enum Loss {
        NONE,
        /** The changes of the turn, which can be rolled back. */
        TURN,
        /** All that the instance has not saved. */
        INSTANCE
    }

    /** The first that fits applies. */
    enum Case {
        /** A stop or a lost save has cut a once-call short, which its sender retries. */
        INTERRUPTED_ONCE_CALL,
        /** The instance cannot go on, whatever the exception is. */
        LOST_INSTANCE,
        /** The turn's own transaction has not committed. */
        FAILED_OWN_COMMIT,
        /** Another transaction of the method has not committed, so the changes of the turn must go too. */
        FAILED_OTHER_COMMIT,
        /** A stop has cut a run short, whose exception would otherwise not crash the child. */
        INTERRUPTED_RUN,
        /** The exception is all. */
        NONE
    }

    private TurnDamageClassifier() {}

    /** @param expected whether the exception is an answer exception or asks for a retry */
    static Case caseOf(FailedTurn turn, boolean expected, Loss loss) {
        if (turn.work() == WorkKind.ONCE_CALL && (turn.wasInterrupted() || (!expected && turn.isOfUnconfirmedSave()))) {
            return Case.INTERRUPTED_ONCE_CALL;
        }
        if (turn.hasCrashed() || loss == Loss.INSTANCE || turn.failure() instanceof Error) {
            return Case.LOST_INSTANCE;
        }
        if (turn.stage() == Stage.COMMIT_FAILED) {
            return Case.FAILED_OWN_COMMIT;
        }
        if (loss == Loss.TURN) {
            return Case.FAILED_OTHER_COMMIT;
        }
        if (turn.work() == WorkKind.RUN
                && turn.wasInterrupted()
                && (expected || turn.rules().containsFailures())) {
            return Case.INTERRUPTED_RUN;
        }
        return Case.NONE;
    }

    /**
     * Returns how the turn has ended.
     *
     * @param end what the exception alone says; a failure of the database or of the JVM stays what it is
     */
    public static End classify(FailedTurn turn, End end, Loss loss) {
        boolean expected = end == End.BUSINESS_EXCEPTION || end == End.RETRY_LATER;
        if (!expected && end != End.CRASH) {
            return end;
        }
        End ofCommit = expected ? End.REFUSED_COMMIT : End.FAILED_COMMIT;
        return switch (caseOf(turn, expected, loss)) {
            case INTERRUPTED_ONCE_CALL, INTERRUPTED_RUN -> End.INTERRUPTION;
            case LOST_INSTANCE -> expected ? End.ABNORMAL_STOP_WITH_ANSWER : End.CRASH;
            case FAILED_OWN_COMMIT -> end == End.RETRY_LATER ? end : ofCommit;
            case FAILED_OTHER_COMMIT -> ofCommit;
            case NONE -> end == End.BUSINESS_EXCEPTION ? ofBusinessException(turn) : end;
        };
    }

    /** The transaction decides whether the changes of the turn stay. */
    private static End ofBusinessException(FailedTurn turn) {
        return switch (turn.stage()) {
            case ROLLED_BACK -> End.ROLLBACK;
            case OPEN -> turn.failure() instanceof InterruptedException ? End.ROLLBACK : End.COMMITTING_EXCEPTION;
            default -> turn.hasCommittedApart() ? End.COMMITTING_EXCEPTION : End.BUSINESS_EXCEPTION;
        };
    }
}
