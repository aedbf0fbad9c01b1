package io.github.distributedsupervisor.internal.node;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes each call of an interface to an object that is looked up only then. */
record Deferred(Class<?> type, Object identity, Supplier<?> target) implements InvocationHandler {

    /** @param identity answers the methods of {@code Object}, together with the type */
    static <T> T of(Class<T> type, Object identity, Supplier<T> target) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, new Deferred(type, identity, target)));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return switch (method.getName()) {
                case "equals" -> isEqualTo(Objects.requireNonNull(arguments)[0]);
                case "hashCode" -> identity.hashCode();
                default -> type.getSimpleName() + "[" + identity + "]";
            };
        }
        try {
            method.trySetAccessible(); // the interface of a child need not be public
            return method.invoke(target.get(), arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    private boolean isEqualTo(@Nullable Object other) {
        return other != null
                && Proxy.isProxyClass(other.getClass())
                && Proxy.getInvocationHandler(other) instanceof Deferred handler
                && handler.type == type
                && handler.identity.equals(identity);
    }
}
