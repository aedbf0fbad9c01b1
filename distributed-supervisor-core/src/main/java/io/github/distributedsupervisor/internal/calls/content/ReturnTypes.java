package io.github.distributedsupervisor.internal.calls.content;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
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
        Type type = argumentFor(declarationOf(method).getGenericReturnType());
        if (type instanceof ParameterizedType generic) {
            return (Class<?>) generic.getRawType();
        }
        return type instanceof Class<?> plain ? plain : method.getReturnType();
    }

    /** The name and the parameters of a method in the subtype. They are equal for all methods that one method overrides. */
    List<Object> identityOf(Method method) {
        List<Object> identity = new ArrayList<>(List.of(method.getName()));
        Arrays.stream(method.getGenericParameterTypes()).map(this::erasureOf).forEach(identity::add);
        return identity;
    }

    private Class<?> erasureOf(Type declared) {
        Type type = argumentFor(declared);
        if (type instanceof ParameterizedType generic) {
            return (Class<?>) generic.getRawType();
        }
        if (type instanceof GenericArrayType array) {
            return erasureOf(array.getGenericComponentType()).arrayType();
        }
        return type instanceof TypeVariable<?> variable ? erasureOf(variable.getBounds()[0]) : (Class<?>) type;
    }

    private Type argumentFor(Type declared) {
        Type type = declared;
        // counted, because an inner class that extends its outer class maps a variable to itself
        for (int left = arguments.size(); left > 0; left--) {
            type = arguments.getOrDefault(type, type);
        }
        return type;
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
