package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.internal.codec.StateCopies;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the state of an {@code EntityChild}. It refuses access before the restore, and shares the state with no other
 * entity. In an object that no supervisor has created, as in a unit test, it does neither.
 *
 * @param <S> the class of the state
 */
public final class EntityState<S> {

    private static final ThreadLocal<@Nullable Creation> CREATION = new ThreadLocal<>();

    private final @Nullable Creation creation = CREATION.get();
    private final Class<?> entity;
    private final S initial;

    /** Null until its first use, so that an entity with a saved state copies nothing. */
    private @Nullable S state;

    private boolean ownsInitial;

    /** Throws an exception where a change of the state could be lost. Can be called on any thread. */
    public interface Guard {
        void check(boolean replaces);
    }

    /** The time in which a supervisor runs the constructor of a child and initializes it, on this thread. */
    public static final class Creation {

        private final MessageCodec codec;
        private final Guard guard;
        private boolean ended;
        private @Nullable IllegalStateException refusal;

        private Creation(MessageCodec codec, Guard guard) {
            this.guard = guard;
            this.codec = codec;
        }

        /** Returns the refusal behind a failed creation, if any, because Spring's exceptions leave out its text. */
        public Exception reasonOf(Exception failure) {
            return refusal != null ? refusal : failure;
        }

        public void end() {
            ended = true;
            CREATION.remove();
        }
    }

    public EntityState(Class<?> entity, S initial) {
        this.entity = entity;
        this.initial = initial;
    }

    public static Creation beginCreation(MessageCodec codec, Guard guard) {
        Creation begun = new Creation(codec, guard);
        CREATION.set(begun);
        return begun;
    }

    /** Returns the state to the entity's own code. */
    public S get() {
        if (creation != null && !creation.ended) {
            String problem = entity.getName() + " calls state() in its constructor, a field initializer or"
                    + " @PostConstruct. The saved state replaces that object afterwards, so changes to it are lost."
                    + " Call state() from onStart on, and pass the initial state to super(...) or setState(...)";
            creation.refusal = new IllegalStateException(problem);
            throw creation.refusal;
        }
        check(/* replaces= */ false);
        return capture();
    }

    /** Replaces the state for the entity's own code, which may go on changing the object that it has passed. */
    public void set(S next) {
        check(/* replaces= */ true);
        keep(next);
    }

    private void keep(S next) {
        state = creation == null
                ? next
                : new StateCopies(entity, creation.codec).withoutConstants(next, ownsInitial ? null : initial);
    }

    private void check(boolean replaces) {
        if (creation != null) {
            creation.guard.check(replaces);
        }
    }

    public S capture() {
        if (state == null) {
            ownsInitial = creation == null || StateCopies.hasTransientValue(initial);
            if (creation == null || ownsInitial) { // a copy would lack the transient values
                keep(initial);
            } else {
                state = new StateCopies(entity, creation.codec).copy(initial);
            }
        }
        return Objects.requireNonNull(state);
    }

    public void restore(S saved) {
        state = saved;
    }
}
