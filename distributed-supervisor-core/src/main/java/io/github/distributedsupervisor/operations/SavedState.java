package io.github.distributedsupervisor.operations;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.SavedObject;
import io.github.distributedsupervisor.Sensitive;
import io.github.distributedsupervisor.Stateful;
import org.jspecify.annotations.Nullable;

/**
 * The state that a child has saved last. A child that runs and is not durable may have changed it since.
 *
 * <p>The value is null if the record is damaged, or if a missing class was written by release 0.1.0 or by your own
 * codec.
 *
 * @param child the name of the child
 * @param status what the child was doing
 * @param version for {@link SupervisorOperations#replaceState}. It changes with each change of the child's record
 * @param stateVersion the {@link Stateful#stateVersion} that has saved it; 0 without a state
 * @param value a copy of the whole state, including what is {@link Sensitive}. It was not passed to {@link
 *     Stateful#upgradeState}, and each object that today's classes cannot take is a {@link SavedObject}. Null when the
 *     child has saved nothing, or nothing of it can be read
 * @param tree the same value as operators may see it
 * @param problem why the value is incomplete or does not fit today's classes; null when nothing is wrong
 */
public record SavedState(
        String child,
        ChildStatus status,
        String version,
        int stateVersion,
        @Nullable Object value,
        @Nullable StateNode tree,
        @Nullable String problem) {

    /** Shows no values, because a state can be secret. */
    @Override
    public String toString() {
        return "SavedState[" + child + " " + status + " " + version + "]";
    }
}
