package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.transactions.Obstacle;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of the turns of one instance. The defaults are those of a child that is not transactional. Used on the child's
 * thread only, except where noted.
 */
interface TurnTransactions {

    TurnTransactions NONE = new TurnTransactions() {};

    /** Whether a turn may begin now. Otherwise the child is woken when it may. */
    default boolean mayBegin(Work work) {
        return true;
    }

    /** Whether the next turn waits for a save or for a connection. Can be called on any thread. */
    default boolean waits() {
        return false;
    }

    /** Whether the waiting turn is a message or run that would let a call go first. Can be called on any thread. */
    default boolean canGiveWay() {
        return false;
    }

    /** Ends such a wait, so that the child can take a call. Returns false if there is none. */
    default boolean giveWay() {
        return false;
    }

    /** Keeps work that was put back from being tried again at once. */
    default void pause() {}

    /** The transaction around the method of the turn; null when it has none. */
    default @Nullable TransactionOfTurn ofMethod(Work work) {
        return null;
    }

    /** The short transaction that must follow a method without one; null when the turn has no durable messages. */
    default @Nullable TransactionOfTurn afterMethod() {
        return null;
    }

    /** Inserts the durable messages that were sent without a transaction. */
    default void insertSent() {}

    default void dropSent() {}

    /** Whether the current turn can only commit as a whole. */
    default boolean endsInTransaction() {
        return false;
    }

    /**
     * Whether an exception is no fault of the child.
     *
     * @param chosen whether the application has chosen it as the result, so that its cause does not matter
     */
    default boolean isTransient(Throwable failure, boolean expected, boolean chosen) {
        return false;
    }

    /** See {@code Transaction.obstacleOf}. */
    default Obstacle obstacleOf(Throwable failure) {
        return Obstacle.NONE;
    }

    /** See {@code Transactions.Boundary.commitsDespite}. */
    default boolean commitsDespite(Throwable failure) {
        return false;
    }

    /** Whether the method of some work has a read-only transaction. */
    default boolean isReadOnly(Work work) {
        return false;
    }

    /** Describes a transient failure, in a sentence that begins with the child. */
    default String explain(End end, Throwable failure) {
        return LogText.explain(failure);
    }

    /** See {@code Transactions.refusedSql}. */
    default @Nullable Throwable refusedSql() {
        return null;
    }

    /** Leaves a turn, or {@code onStart}. */
    default void end() {}

    /** Called when the child gives its thread back, or begins to stop. */
    default void rest() {}

    /** Called when the instance is over, on any thread. */
    default void abandon() {}

    /** Null unless the child can receive durable messages. Can be called on any thread. */
    default @Nullable OrderedReader inbox() {
        return null;
    }
}
