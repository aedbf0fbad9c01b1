package io.github.distributedsupervisor.internal.messaging;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.internal.child.Envelope;
import io.github.distributedsupervisor.internal.child.Payload;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends the method calls of a proxy as messages to a child. */
public final class TypedChild implements InvocationHandler {

    private final Class<?> type;
    private final TypedMethods methods;
    private final ChildRef ref;
    private final Duration timeout;
    private final Messenger messenger;

    private TypedChild(Class<?> type, ChildRef ref, Duration timeout, Messenger messenger) {
        this.type = type;
        this.methods = TypedMethods.of(type);
        this.ref = ref;
        this.timeout = timeout;
        this.messenger = messenger;
    }

    public static <T> T proxy(Class<T> type, ChildRef ref, Duration timeout, Messenger messenger) {
        TypedChild handler = new TypedChild(type, ref, timeout, messenger);
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return ofObject(method, arguments);
        }
        TypedMethods.Plan plan = methods.planOf(method);
        String name = ref.name();
        if (plan.way() == TypedMethods.Way.COMPOSE) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        if (plan.way() == TypedMethods.Way.ASYNC) {
            // a Mono may be subscribed on a thread that lacks the context of this one
            Map<String, String> context = plan.later() == null ? Map.of() : messenger.contextFor(name);
            return plan.answerOf(() -> messenger.callAsync(new Messenger.Call(
                    name,
                    Envelope.Kind.INVOKE,
                    messenger.payloadOfCall(plan.message(arguments)),
                    timeout,
                    plan.exceptions(),
                    context)));
        }
        Payload call = messenger.payloadOfCall(plan.message(arguments));
        if (plan.way() == TypedMethods.Way.CAST) {
            messenger.tell(name, Envelope.Kind.INVOKE_CAST, call);
            return null;
        }
        return messenger.call(
                new Messenger.Call(name, Envelope.Kind.INVOKE, call, timeout, plan.exceptions(), Map.of()));
    }

    private Object ofObject(Method method, @Nullable Object @Nullable [] arguments) {
        return switch (method.getName()) {
            case "equals" -> {
                Object other = arguments == null ? null : arguments[0];
                yield other != null
                        && Proxy.isProxyClass(other.getClass())
                        && Proxy.getInvocationHandler(other) instanceof TypedChild child
                        && child.type == type
                        && child.ref.equals(ref);
            }
            case "hashCode" -> ref.hashCode();
            default -> type.getSimpleName() + "[" + ref + "]";
        };
    }
}
