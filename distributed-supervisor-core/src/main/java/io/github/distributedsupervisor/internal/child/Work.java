package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.internal.transactions.StoredMessage;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * What a child does in one turn: a message, a timer, a run, a merge or a background step. {@link Turns} calls these
 * methods in their order, on the child's thread, except where noted.
 */
interface Work {

    /** What follows from {@link #admit}. */
    enum Admission {
        RUN,
        /** It has its answer without running, which still waits for what the child has changed before. */
        ANSWERED,
        /** Nothing more is to be done in this turn. */
        SKIPPED
    }

    /** The message behind this work; null for other work. */
    default @Nullable Delivery delivery() {
        return null;
    }

    /** The durable message whose row goes with the commit; null for other work. */
    default @Nullable StoredMessage durableMessage() {
        return null;
    }

    /** The method of the child that it calls; null for none. Only a transactional child asks, before {@link #admit}. */
    default @Nullable Method method() {
        return null;
    }

    /** Called instead of {@link #admit} when its transaction must wait. It is then the next of its kind again. */
    default void putBack() {}

    default Admission admit() {
        return Admission.RUN;
    }

    /** Called when it is certain that the work is not put back. */
    default void begins() {}

    /** Runs the code of the child. If the result is a stage, the turn stays open until that is complete. */
    @Nullable
    Object run() throws Throwable;

    default void returned(@Nullable Object result) {}

    /** Returns whether the exception is a crash. */
    default boolean isCrash(Throwable failure) {
        return true;
    }

    /** Whether an exception that is no crash is the result of the work, even if a conflict has caused it. */
    default boolean isChosen(Throwable failure) {
        return false;
    }

    /** Keeps its result out of its receipt until {@link #afterCommit}. */
    default void withholdResult() {}

    /** Takes what advice has made of the outcome of a committed method. Returns whether that has changed its receipt. */
    default boolean afterCommit(@Nullable Object result, @Nullable Throwable failure) {
        return false;
    }

    default boolean hasCaller() {
        return false;
    }

    default void threw(Throwable failure, boolean isCrash) {}

    /** Called instead of {@link #threw} when a conflict or an outage has taken the turn back. */
    default void setBack(Setback setback) {}

    /** Its transaction was rolled back without a crash. */
    default void rolledBack() {}

    /** Called instead of {@link #run} when its transaction could not begin. Returns whether it was put back. */
    default boolean notBegun(Setback setback) {
        return false;
    }

    /** Called instead of {@link #returned} when the instance stops while the turn is open. */
    default void cutShort() {}

    /** False when its changes are committed together with those of a later turn. */
    default boolean commits() {
        return true;
    }

    /** Whether somebody learns of the child's state from its {@link #answer}. */
    default boolean showsState() {
        return false;
    }

    /** Whether that answer is an exception, which its caller also gets after a crash. */
    default boolean answersWithException() {
        return false;
    }

    /** What waits for the commit; null when nothing does. */
    default HeldAnswers.@Nullable Answer answer() {
        return null;
    }

    /** Called instead of the release of its answer when its changes were taken back. */
    default void takenBack(Throwable crash) {}

    /** Called instead of the release of its answer when the state could not be captured, which is a crash. */
    default void notCaptured(Throwable failure) {
        takenBack(failure);
    }

    /** The turn is over, although its answer may still wait. */
    default void finished() {}

    /** The thread leaves this work, whose turn may still be open. */
    default void left() {}

    /** Whether its caller repeats it if the answer is lost. */
    default boolean isRepeated() {
        return false;
    }

    /** An action of the child, such as a timer. Any exception is a crash. */
    static Work of(Runnable action) {
        return () -> {
            action.run();
            return null;
        };
    }
}
