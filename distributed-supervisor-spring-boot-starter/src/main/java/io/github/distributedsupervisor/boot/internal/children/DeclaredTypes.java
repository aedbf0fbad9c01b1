package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Stateful;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.core.ResolvableType;

/**
 * Lists the classes that a child's declarations name, such as {@code List} and {@code Line} for {@code List<Line>}.
 * Spring's {@code GenericTypeResolver} cannot serve here, because it drops the arguments of a resolved type variable before
 * Spring 7.1.
 */
final class DeclaredTypes {

    private DeclaredTypes() {}

    static Type[] ofState(Class<?> child) {
        return classesIn(
                Stream.of(ResolvableType.forClass(Stateful.class, child).getGeneric(0)));
    }

    static Type[] ofParameters(Method method, Class<?> child) {
        return classesIn(IntStream.range(0, method.getParameterCount())
                .mapToObj(index -> ResolvableType.forMethodParameter(method, index, child)));
    }

    private static Type[] classesIn(Stream<ResolvableType> types) {
        Set<Type> seen = new HashSet<>(); // a bound can name its own variable
        return types.flatMap(type -> withArguments(type, seen))
                .map(ResolvableType::resolve)
                .filter(Objects::nonNull)
                .toArray(Type[]::new);
    }

    private static Stream<ResolvableType> withArguments(ResolvableType type, Set<Type> seen) {
        if (type.resolve() == Class.class || !seen.add(type.getType())) {
            return Stream.empty(); // a Class holds no object of its argument
        }
        if (type.isArray()) {
            return withArguments(type.getComponentType(), seen);
        }
        return Stream.concat(Stream.of(type), Stream.of(type.getGenerics()).flatMap(each -> withArguments(each, seen)));
    }
}
