package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.turn.classes.ChildRule;
import java.util.List;

/** Finds a {@code @Once} or {@code @RequestKey} with which no child of the class could start. It is loaded as a service. */
public final class MisplacedOnce implements ChildRule {

    @Override
    public List<Slip> slipsOf(Class<?> type, boolean sleeps) {
        try {
            OnceMethod.allOf(type);
            return List.of();
        } catch (IllegalArgumentException e) {
            return List.of(new Slip(
                    "No child of " + type.getName() + " can start: " + e.getMessage() + ".",
                    "Declare @Once and @RequestKey in the interface, on methods with a single answer."));
        }
    }
}
