package io.github.distributedsupervisor;

import io.github.distributedsupervisor.exception.ChildStateUnreadableException;
import org.jspecify.annotations.Nullable;

/**
 * A child whose state is saved after each change, before its caller gets the answer. The next instance gets the state that
 * was saved last, before its {@link Child#onStart}.
 *
 * <p>With {@link Durable @Durable(false)}, the state is saved only when the child moves, falls asleep or is restarted by an
 * operator, and at each {@link ChildContext#checkpoint}. Such a child moves even if its state cannot be captured or is too
 * large. The next instance then continues from the last checkpoint, and listeners are {@linkplain
 * SupervisorListener#childStateNotCaptured notified}.
 *
 * <p>During a rolling update, nodes may have different versions of the class. A node that cannot read the state
 * {@linkplain SupervisorListener#childStateUnreadable notifies} the listeners, and the start fails with a {@link
 * ChildStateUnreadableException}. The state is kept. The child starts on a node that can read it. While there is none, its calls fail at once.
 * It never returns to an older state. To go back, raise the {@linkplain #stateVersion version} again and convert the state.
 *
 * <p>Saved fields that the classes lack are kept and written back, so that a rollback loses nothing. They stay with
 * their object, and pass to the object of the same class that replaces it as the state, in a field or under a key of a
 * map. In a collection, they pass to a copy with the same first field. If their owner is in doubt, the state is not saved.
 *
 * <p>Any other state that a changed class cannot read exactly is refused. See {@link FormerName}, {@link RemovedFields}
 * and {@link #upgradeState}.
 *
 * @param <S> the type of the state; it must be encodable as a message
 */
public interface Stateful<S> {

    /**
     * Returns the state that the next instance needs. Runs on the child's thread, between two messages or in {@link
     * ChildContext#checkpoint}. The child may continue afterwards, so this must not change it.
     *
     * @return the state, not null
     */
    S captureState();

    /**
     * Restores the state of the previous instance. Runs before {@link Child#onStart}. When this method throws an
     * exception, the state counts as one that cannot be read.
     *
     * @param state the state that the previous instance captured
     */
    void restoreState(S state);

    /**
     * The version of the state. Increase it when {@link #restoreState} cannot use an old state any more, and override
     * {@link #upgradeState}.
     *
     * @return the version of the states that {@link #captureState} returns
     */
    default int stateVersion() {
        return 1;
    }

    /**
     * Converts a state of another version to this version. To discard the old state, return a new one.
     *
     * <p>This method gets only older versions, and a newer state counts as unreadable.
     *
     * @param state the state that an instance of another version captured. Each object in it that today's classes
     *     cannot take, perhaps the whole state, is a {@link SavedObject}
     * @param version its version
     * @return a state of this version
     * @throws IllegalStateException by default; the child then does not start
     */
    default S upgradeState(Object state, int version) {
        throw new IllegalStateException("the state has version " + version + ", but "
                + getClass().getName() + " reads version " + stateVersion() + "; override upgradeState");
    }

    /**
     * Merges the state of another instance of this child into this one. After a network split, there can be an instance
     * from each side. One of them keeps running with its own state, and this method gets the states of the others. It
     * runs on the child's thread like a message, once for each other instance. An exception is a crash. The default
     * ignores the other state.
     *
     * <p>This method is also called when only the other instance ran during the split, and its state could not be
     * handed over. It is not called when the node of the other instance dies first, or cannot deliver the state within
     * two minutes after the split.
     *
     * @param other the last state of the other instance
     * @param common the state that both instances started from; null when it is not known
     */
    default void mergeState(S other, @Nullable S common) {}
}
