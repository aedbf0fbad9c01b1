package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.Collection;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The classes that a supervisor may create from bytes, for a propagator that encodes its value itself.
 *
 * @param allowed whether the class of a name is allowed in messages
 * @param nameOfToday follows the renames of a class
 */
public record ApplicationClasses(
        ClassLoader loader, Predicate<String> allowed, UnaryOperator<String> nameOfToday, ClassVersions versions) {

    /** A propagator that needs the classes. It gets them before its first use. */
    public interface Aware {

        void use(ApplicationClasses classes);
    }

    public static void giveTo(Collection<ContextPropagator> propagators, Supplier<ApplicationClasses> classes) {
        for (ContextPropagator each : propagators) {
            if (CarriedContext.of(each).carrier() instanceof Aware aware) {
                aware.use(classes.get());
            }
        }
    }
}
