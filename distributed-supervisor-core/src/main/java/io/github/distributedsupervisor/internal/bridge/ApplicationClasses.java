package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.Collection;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The classes that a supervisor may create from bytes, for a propagator that encodes its value itself.
 *
 * @param allowed whether the class of a name is in a package that is allowed in messages
 * @param nameOfToday follows the renames of a class
 */
public record ApplicationClasses(ClassLoader loader, Predicate<String> allowed, UnaryOperator<String> nameOfToday) {

    /** A propagator that needs the classes. It gets them before its first use. */
    public interface Aware {

        void use(ApplicationClasses classes);
    }

    public void giveTo(Collection<ContextPropagator> propagators) {
        for (ContextPropagator each : propagators) {
            if (CarriedContext.of(each).carrier() instanceof Aware aware) {
                aware.use(this);
            }
        }
    }
}
