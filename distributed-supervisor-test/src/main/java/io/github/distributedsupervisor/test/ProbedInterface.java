package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.internal.calls.TypedMethods;
import io.github.distributedsupervisor.internal.calls.content.Envelope.Kind;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Implements an interface by sending each call as a message to a child that runs without a cluster. */
final class ProbedInterface implements InvocationHandler {

    private final TypedMethods methods;
    private final ProbedTarget target;

    private ProbedInterface(Class<?> type, ProbedTarget target) {
        this.methods = TypedMethods.of(type);
        this.target = target;
    }

    static <T> T proxy(Class<T> type, ProbedTarget target) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, new ProbedInterface(type, target)));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return ofObject(method, arguments);
        }
        TypedMethods.Plan plan = methods.planOf(method);
        @Nullable Object[] message = plan.message(arguments);
        switch (plan.way()) {
            case CAST -> {
                target.tell(Kind.INVOKE_CAST, message);
                return null;
            }
            case ASYNC -> {
                return plan.answerOf(new ProbedCall(target, message, plan.exceptions()));
            }
            case COMPOSE -> {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            default -> {
                try {
                    return target.call(Kind.INVOKE, message, plan.exceptions());
                } catch (ExecutionException e) {
                    throw Objects.requireNonNull(e.getCause());
                }
            }
        }
    }

    private Object ofObject(Method method, @Nullable Object @Nullable [] arguments)
            throws IllegalAccessException, InvocationTargetException {
        return method.getName().equals("equals")
                ? arguments != null
                        && arguments[0] != null
                        && arguments[0].toString().equals(toString())
                : method.invoke(this, arguments);
    }

    @Override
    public String toString() {
        return "probe of " + target.name();
    }
}
