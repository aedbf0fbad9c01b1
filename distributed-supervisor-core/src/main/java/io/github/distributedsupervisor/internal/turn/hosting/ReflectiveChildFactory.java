package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.support.Durations;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates children with the constructor that fits the arguments. Exactly one must fit. */
public final class ReflectiveChildFactory implements ChildFactory {

    private final Class<? extends Child> type;

    public ReflectiveChildFactory(Class<? extends Child> type) {
        if (type.isInterface() || Modifier.isAbstract(type.getModifiers())) {
            throw new IllegalArgumentException(type.getName() + " cannot be instantiated; register a concrete class");
        }
        this.type = type;
    }

    @Override
    public Optional<Class<?>> childClass() {
        return Optional.of(type);
    }

    @Override
    public Optional<Duration> passivateAfter() {
        return annotated("passivateAfter", ChildClass.Declared::passivateAfter);
    }

    @Override
    public Optional<Duration> expireAfter() {
        return annotated("expireAfter", ChildClass.Declared::expireAfter);
    }

    private Optional<Duration> annotated(String attribute, Function<ChildClass.Declared, String> value) {
        return Durations.parse(
                attribute + " of " + type.getName(),
                value.apply(ChildClass.of(type).declared()));
    }

    @Override
    public Child create(List<@Nullable Object> arguments) throws Exception {
        Constructor<?> fitting = null;
        for (Constructor<?> each : type.getDeclaredConstructors()) {
            if (fits(each.getParameterTypes(), arguments)) {
                if (fitting != null) {
                    throw new IllegalArgumentException("the arguments fit several constructors of " + type.getName());
                }
                fitting = each;
            }
        }
        if (fitting == null) {
            String name = type.getSimpleName();
            throw new IllegalArgumentException("none of the constructors " + List.of(type.getDeclaredConstructors())
                    + " takes exactly the " + arguments.size()
                    + " given argument(s). If a constructor needs more, create the child"
                    + " yourself: childType(\"...\", arguments -> new " + name + "(...)), in a test ChildProbe.of("
                    + name
                    + ".class, arguments -> new " + name + "(...))");
        }
        fitting.setAccessible(true);
        try {
            return (Child) fitting.newInstance(arguments.toArray());
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Exception cause) {
                throw cause;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e;
        }
    }

    private static boolean fits(Class<?>[] parameters, List<@Nullable Object> arguments) {
        if (parameters.length != arguments.size()) {
            return false;
        }
        for (int i = 0; i < parameters.length; i++) {
            Object argument = arguments.get(i);
            Class<?> boxed = MethodType.methodType(parameters[i]).wrap().returnType();
            if (argument == null ? parameters[i].isPrimitive() : !boxed.isInstance(argument)) {
                return false;
            }
        }
        return true;
    }
}
