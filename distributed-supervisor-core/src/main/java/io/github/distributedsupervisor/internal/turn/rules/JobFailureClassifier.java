package io.github.distributedsupervisor.internal.turn.rules;

import io.github.distributedsupervisor.internal.bridge.Job;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;

/**
 * A job must not crash when its method fails, so it decides by itself whether its run is repeated. But it does not know the
 * obstacles that its transaction has met. This class finds out whose decision counts for a failed run.
 */
public final class JobFailureClassifier {

    /** The first that fits applies. */
    enum Case {
        /** The run has met an obstacle, and {@link RunLimit} ends it, also while its transaction is open. */
        GIVEN_UP,
        /** The run has met an obstacle and is retried, whatever the job has decided. */
        OBSTRUCTED,
        /** The job has not seen the exception, so it counts as that of any other child. */
        UNDECIDED,
        /** The job wants to repeat the run. */
        RUNS_AGAIN,
        /** The job has ended the run with this exception. */
        FAILED
    }

    private JobFailureClassifier() {}

    static Case caseOf(FailedTurn run) {
        if (run.isObstructedRun()) {
            return run.reachesRunLimit() ? Case.GIVEN_UP : Case.OBSTRUCTED;
        }
        Job.Decision decision = run.decisionOfJob();
        if (decision == null) {
            return Case.UNDECIDED;
        }
        return decision.runsAgain() ? Case.RUNS_AGAIN : Case.FAILED;
    }

    public static End classify(FailedTurn run) {
        return switch (caseOf(run)) {
            case GIVEN_UP -> TurnFailureClassifier.asGivenUp(run);
            case OBSTRUCTED -> overrule(byRules(run), End.TRANSIENT_FAILURE);
            case UNDECIDED -> byRules(run);
            case RUNS_AGAIN -> overrule(byRules(run), End.RETRY_LATER);
            case FAILED -> overrule(byRules(run), End.BUSINESS_EXCEPTION);
        };
    }

    /** An exception that the job has seen is expected. */
    private static End byRules(FailedTurn run) {
        return run.decisionOfJob() == null ? TurnFailureClassifier.classify(run) : TurnFailureClassifier.asAnswer(run);
    }

    /** Replaces what the class of the exception says. A failure of the database or of the JVM stays what it is. */
    private static End overrule(End byRules, End decided) {
        return switch (byRules) {
            case BUSINESS_EXCEPTION, RETRY_LATER, CRASH -> decided;
            default -> byRules;
        };
    }
}
