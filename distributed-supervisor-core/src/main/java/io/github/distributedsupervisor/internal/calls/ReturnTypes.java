package io.github.distributedsupervisor.internal.calls;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds what a method returns in a subtype: {@code get} of a {@code Supplier<Mono<String>>} returns a {@code Mono}. */
public final class ReturnTypes {

    private final Map<Type, Type> arguments = new HashMap<>();

    public ReturnTypes(Class<?> subtype) {
        collect(subtype);
    }

    private void collect(@Nullable Type type) {
        if (type instanceof ParameterizedType generic) {
            Class<?> raw = (Class<?>) generic.getRawType();
            for (int i = 0; i < raw.getTypeParameters().length; i++) {
                arguments.put(raw.getTypeParameters()[i], generic.getActualTypeArguments()[i]);
            }
            collect(raw);
        } else if (type instanceof Class<?> plain) {
            collect(plain.getGenericSuperclass());
            Arrays.stream(plain.getGenericInterfaces()).forEach(this::collect);
        }
    }

    public Class<?> of(Method method) {
        Type type = declarationOf(method).getGenericReturnType();
        // counted, because an inner class that extends its outer class maps a variable to itself
        for (int left = arguments.size(); left > 0 && arguments.containsKey(type); left--) {
            type = arguments.get(type);
        }
        if (type instanceof ParameterizedType generic) {
            return (Class<?>) generic.getRawType();
        }
        return type instanceof Class<?> plain ? plain : method.getReturnType();
    }

    /** A bridge method of the compiler has no generic types; the method that it overrides has them. */
    private static Method declarationOf(Method method) {
        if (!method.isBridge()) {
            return method;
        }
        return Arrays.stream(method.getDeclaringClass().getInterfaces())
                .flatMap(each -> Arrays.stream(each.getMethods()))
                .filter(each -> ChildMethods.signatureOf(each).equals(ChildMethods.signatureOf(method)))
                .findFirst()
                .map(ReturnTypes::declarationOf)
                .orElse(method);
    }
}
