package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.internal.bridge.Job;
import io.github.distributedsupervisor.internal.bridge.Obstacle;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.HeldAnswers;
import io.github.distributedsupervisor.internal.turn.rules.EndOfTurn;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.state.UnprovenKeys;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * What a child does in one turn: a message, a timer, a run, a merge or a background step. {@link Turns} calls these
 * methods in their order, on the child's thread, except where noted.
 */
public interface Work {

    /** What follows from {@link #admit}. */
    enum Admission {
        RUN,
        /** It has its answer without running, which still waits for what the child has changed before. */
        ANSWERED,
        /** Nothing more is to be done in this turn. */
        SKIPPED
    }

    /** Known after {@link #admit}. */
    default WorkKind kind() {
        return WorkKind.TIMER;
    }

    /** The message behind this work; null for other work. */
    default @Nullable Delivery delivery() {
        return null;
    }

    /** The attempt at the durable message whose row goes with the commit; null for other work. */
    default @Nullable Attempt attempt() {
        return null;
    }

    /** Whether its commit may wait for that of the next durable message. Asked when its method has returned. */
    default boolean mayShareCommit() {
        return false;
    }

    /** The method of the child that it calls; null for none. A transactional child asks before {@link #admit}. */
    default @Nullable Method method() {
        return null;
    }

    /** Called instead of {@link #admit} when its transaction must wait. It is then the next of its kind again. */
    default void putBack() {}

    /** Decides whether it runs, which would be in the transaction of its turn or without one. */
    default Admission admit(boolean inTransaction) {
        return Admission.RUN;
    }

    /** The request keys that {@link #admit} has taken for new without a query. */
    default UnprovenKeys unprovenKeys() {
        return UnprovenKeys.NONE;
    }

    /** What a job has decided about this exception; null for other work, and for an exception that it has not seen. */
    default Job.@Nullable Decision decisionOn(Throwable failure) {
        return null;
    }

    /** Whether this obstacle ends a run like an answer exception, instead of causing a retry. */
    default boolean endsAt(Obstacle obstacle) {
        return false;
    }

    /** Called when it is certain that the work is not put back. */
    default void begins(boolean inTransaction) {}

    /** Runs the code of the child. If the result is a stage, the turn stays open until that is complete. */
    @Nullable
    Object run() throws Throwable;

    /** Prepares its answer, its receipt or the end of its run. Called again if the commit of these fails. */
    default void ended(EndOfTurn turn) {}

    /** Keeps its result out of its receipt until {@link #afterCommit}. */
    default void withholdResult() {}

    /** Takes what advice has made of the outcome of a committed method. Returns whether that has changed its receipt. */
    default boolean afterCommit(@Nullable Object result, @Nullable Throwable failure) {
        return false;
    }

    /** Called instead of {@link #ended} when the instance stops while the turn is open. */
    default void cutShort() {}

    /** False when its changes are committed together with those of a later turn. */
    default boolean commits() {
        return true;
    }

    /** What waits for the commit; null when nothing does. */
    default HeldAnswers.@Nullable Answer answer() {
        return null;
    }

    /** Called instead of the release of its answer when nothing is saved. */
    default void notSaved(Throwable failure) {}

    /** The turn is over, although its answer may still wait. The work arranges for its retry now. */
    default void finished() {}

    /** The thread leaves this work, whose turn may still be open. */
    default void left() {}

    /** An action of the child, such as a timer. Any exception is a crash. */
    static Work of(Runnable action) {
        return () -> {
            action.run();
            return null;
        };
    }
}
