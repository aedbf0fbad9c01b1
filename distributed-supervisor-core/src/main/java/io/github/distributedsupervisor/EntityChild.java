package io.github.distributedsupervisor;

import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.turn.state.EntityState;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An optional base class for a {@link SupervisedEntity}, which keeps its state and its context. Only the {@link #state} is saved,
 * and no other field. A subclass that overrides {@link #onStart} need not call it here.
 *
 * @param <S> the class of the state
 * @since 0.5.0
 */
public abstract class EntityChild<S> implements Child, Stateful<S> {

    private @Nullable ChildContext context = CurrentChild.contextOfNew();
    private final EntityState<S> state;

    /**
     * Creates the object. A saved state replaces the initial one before {@link #onStart}.
     *
     * @param initial the state of an entity that has none yet. Each entity gets a copy, so this can be a constant
     */
    protected EntityChild(S initial) {
        this.state =
                new EntityState<>(getClass(), Objects.requireNonNull(initial, "the initial state must not be null"));
    }

    /**
     * The state. A method may change this object, or replace it with {@link #setState}.
     *
     * @return the state
     * @throws IllegalStateException on another thread than that of the entity's method; and before {@link #onStart},
     *     because the saved state is not restored yet
     */
    protected S state() {
        return state.get();
    }

    /**
     * Replaces the state, or in a constructor the initial state. The initial state and the constants of this class and
     * of the state's class are copied, also inside a record. Any other object becomes the state itself.
     *
     * @param newState the new state
     * @throws IllegalStateException in {@link #onStop} and on another thread, where the change would not be saved
     */
    protected void setState(S newState) {
        state.set(Objects.requireNonNull(newState, "the state must not be null"));
    }

    /**
     * The id for which this entity was created.
     *
     * @return the id
     */
    protected String id() {
        return context().id();
    }

    /**
     * Sends messages that commit with the current method.
     *
     * @return the sender
     */
    protected DurableMessages messages() {
        return context().supervisor().messages();
    }

    /**
     * Gives access to reminders, timers and the termination.
     *
     * @return the context
     * @throws IllegalStateException if this object does not run as a child
     */
    protected ChildContext context() {
        if (context == null) {
            throw new IllegalStateException(
                    "this " + getClass().getName() + " does not run as a child, so it has no id and no context."
                            + " Test it with ChildProbe, and use both from onStart on, because objects are also created to check a state");
        }
        return context;
    }

    @Override
    public void onStart(ChildContext started) throws Exception {
        context = started;
    }

    @Override
    public S captureState() {
        return state.capture();
    }

    @Override
    public void restoreState(S saved) {
        state.restore(saved);
    }
}
