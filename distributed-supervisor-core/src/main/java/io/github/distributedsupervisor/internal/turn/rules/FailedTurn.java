package io.github.distributedsupervisor.internal.turn.rules;

import io.github.distributedsupervisor.internal.bridge.Job;
import io.github.distributedsupervisor.internal.bridge.Obstacle;
import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome.Stage;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * What the classifiers may ask about a turn that has ended with an exception. These are questions and not values, because
 * some answers run code of the application or ask its database.
 */
public interface FailedTurn {

    Throwable failure();

    ExceptionRules rules();

    WorkKind work();

    /** Null for work that calls no method of the child. */
    @Nullable
    Method method();

    /** Whether an interceptor has refused the call. */
    boolean wasRefused();

    /** Whether the method runs in the turn's own transaction. */
    boolean hasOwnTransaction();

    /** How far that transaction has come. */
    Stage stage();

    /** Whether the rollback rules of that transaction let this exception commit. */
    boolean isInNoRollbackFor();

    /** Whether a transaction that is not the turn's own has committed the SQL of the method. */
    boolean hasCommittedApart();

    /** Whether the method had returned and committed before this exception. */
    boolean cameAfterCommit();

    /**
     * Whether the causes of the exception show a conflict or an outage.
     *
     * @param chosen whether the application has chosen it as the result, so that its cause does not matter
     */
    boolean isConflictOrOutage(boolean expected, boolean chosen);

    /** Whether the transaction knows the exception to be no fault of the child. */
    boolean meetsSetback();

    /** Whether this is a run whose transaction has met an {@link Obstacle}. */
    boolean isObstructedRun();

    /** Whether {@link RunLimit} allows no further attempt after that obstacle. */
    boolean reachesRunLimit();

    /** What a job has decided about the exception; null if it has not seen it. */
    Job.@Nullable Decision decisionOfJob();

    /** Whether a stop has interrupted the child. */
    boolean wasInterrupted();

    /** Whether the instance had crashed already, such as by {@code stopAbnormally}. */
    boolean hasCrashed();

    /** Whether a save without confirmation has caused the exception. */
    boolean isOfUnconfirmedSave();
}
