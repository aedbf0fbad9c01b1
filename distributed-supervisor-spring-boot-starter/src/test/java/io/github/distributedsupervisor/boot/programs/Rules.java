package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.programs.Program.Kind;
import io.github.distributedsupervisor.boot.programs.Step.Effect;
import io.github.distributedsupervisor.boot.programs.Step.Ending;
import io.github.distributedsupervisor.boot.programs.Step.Work;

/** What the manual says about one attempt of a step. It knows nothing of the library. */
record Rules(Kind kind, Step step, Ending ending) {

    /** Whether an unexpected exception fails only its own turn. */
    boolean failsLikeABean() {
        return kind.isEntity();
    }

    /** Whether an exception that would be the answer to a call is a failure of this work. */
    private boolean failsWithoutCaller() {
        if (kind.isListener()) {
            return isBusinessException();
        }
        if (step.work() == Work.REMINDER) {
            return isBusinessException() && ending != Ending.LISTED_EXCEPTION;
        }
        return step.work().isMessage() && ending == Ending.IO_EXCEPTION;
    }

    private boolean isBusinessException() {
        return ending.isChecked() || ending == Ending.LISTED_EXCEPTION || ending == Ending.CLIENT_ERROR;
    }

    /** Whether the code itself has crashed the child. */
    boolean crashes() {
        if (step.work() == Work.PERIODIC || step.work() == Work.JOB) {
            return false; // the scheduler's ErrorHandler gets the exception
        }
        return switch (ending) {
            case CRASH -> true;
            case CONFLICT -> !kind.isTransactional();
            case LISTED_EXCEPTION, RETRY_LATER -> step.work().isLambda();
            default -> false;
        };
    }

    boolean countsTowardsQuarantine() {
        if (failsLikeABean()) {
            return false;
        }
        return switch (step.work()) {
            case MESSAGE, KEYED_MESSAGE, JOB -> false;
            case REMINDER, EVENT -> crashes() || ending == Ending.FAILED_COMMIT;
            case PERIODIC -> ending == Ending.FAILED_COMMIT && !kind.isTransactional();
            default -> crashes();
        };
    }

    /**
     * Follows Spring's rules, except that a failed message and work that is retried roll back. An interrupted plain
     * child keeps its state, and therefore its SQL too.
     */
    private boolean commits() {
        return ending == Ending.RESULT
                || (ending == Ending.SWALLOWS_INTERRUPTION && kind.isPlain())
                || (ending.isChecked() && !failsWithoutCaller() && !step.work().isMessage());
    }

    /** Whether the code for an effect is reached at all. */
    boolean reaches(Effect effect) {
        Callback place = step.callback().makes(effect) ? step.callback() : Callback.METHOD;
        return step.has(effect)
                && switch (place) {
                    case METHOD, THEN_RUN -> true;
                    case BEFORE_COMMIT -> commits() || ending == Ending.FAILED_COMMIT;
                    case AFTER_COMMIT -> commits();
                };
    }

    boolean keeps(Effect effect) {
        return reaches(effect)
                && switch (effect) {
                    case STATE, PUBLISH, DELAYED_SEND, TERMINATION, ELEMENT -> keepsTurn();
                    case REMINDER, SEND -> keepsTurn() || kind.isPlain();
                    case SQL -> commits() || !step.hasTransactionIn(kind);
                };
    }

    boolean keepsTurn() {
        if (kind == Kind.LISTENER) {
            return true;
        }
        if (kind.isJob() || step.work().isMessage() || (kind.isTransactional() && step.hasTransactionIn(kind))) {
            return commits();
        }
        return switch (ending) {
            case SWALLOWS_INTERRUPTION -> kind.isPlain();
            case RESULT, HANGS, KEEPS_FAILING, CRASH -> !crashes();
            case CHECKED_EXCEPTION, IO_EXCEPTION, LISTED_EXCEPTION, CLIENT_ERROR ->
                kind.isEntity()
                        ? commits() && step.hasTransactionIn(kind)
                        : !crashes() && (kind.isPlain() || !failsWithoutCaller());
            case CONFLICT -> !crashes() && !kind.isTransactional();
            case RETRY_LATER -> kind.isPlain() && !crashes();
            case FAILED_COMMIT, OVER_LIMIT -> false;
        };
    }

    boolean isAnswer() {
        return ending == Ending.RESULT || (isBusinessException() && !failsWithoutCaller());
    }

    boolean isRepeated() {
        return switch (step.work()) {
            case MESSAGE, KEYED_MESSAGE -> !isAnswer();
            case REMINDER -> !isAnswer() && !keeps(Effect.TERMINATION);
            case ONCE_CALL, TWO_ONCE_CALLS, KEYED_CALL -> ending == Ending.CONFLICT && kind.isTransactional();
            case JOB ->
                ending == Ending.SWALLOWS_INTERRUPTION
                        || ending == Ending.RETRY_LATER
                        || (ending == Ending.CONFLICT && kind.isTransactional());
            case PERIODIC -> countsTowardsQuarantine(); // its schedule begins anew after a crash
            case CALL, CAST, EVENT, TIMER, CONSUME, CANCELLATION -> false;
        };
    }

    /** A refused message leaves none, so that an operator can repeat it. */
    boolean leavesReceipt() {
        return step.work().isKeyed() && (step.work().isMessage() ? commits() : isAnswer());
    }

    Ending answer() {
        return switch (ending) {
            case CONFLICT -> kind.isTransactional() ? Ending.RETRY_LATER : Ending.CRASH;
            case FAILED_COMMIT -> Ending.CRASH;
            default -> ending;
        };
    }
}
