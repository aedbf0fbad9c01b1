package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.streams.MethodCall;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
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
            return plan.answerOf(new LaterCall(plan, arguments));
        }
        Payload call = messenger.payloadOfCall(plan.message(arguments));
        if (plan.way() == TypedMethods.Way.CAST) {
            messenger.tell(name, Envelope.Kind.INVOKE_CAST, call);
            return null;
        }
        return messenger.call(
                new Messenger.Call(name, Envelope.Kind.INVOKE, call, timeout, plan.exceptions(), Map.of()));
    }

    private final class LaterCall implements MethodCall {

        private final TypedMethods.Plan plan;
        private final @Nullable Object @Nullable [] arguments;
        private final Map<String, String> context;

        LaterCall(TypedMethods.Plan plan, @Nullable Object @Nullable [] arguments) {
            this.plan = plan;
            this.arguments = arguments;
            // a Mono or a stream may be subscribed on a thread that lacks the context of this one
            this.context = plan.later() == null && plan.stream() == null ? Map.of() : messenger.contextFor(child());
        }

        @Override
        public Flow.Publisher<Object> publisher() {
            return messenger.streams.publisher(this);
        }

        @Override
        public CompletableFuture<@Nullable Object> sendCancellable() {
            return messenger.streams.cancellable(this);
        }

        @Override
        public String child() {
            return ref.name();
        }

        @Override
        public CompletableFuture<@Nullable Object> send(
                Envelope.Kind kind, Map<String, String> headers, @Nullable CompletableFuture<?> end) {
            Payload message = messenger.payloadOfCall(plan.message(arguments));
            return messenger.callAsync(
                    new Messenger.Call(
                            child(), kind, message, timeout, plan.exceptions(), Messenger.merged(context, headers)),
                    end);
        }

        @Override
        public Exception failureOf(Reply reply) {
            return messenger.failureOf(child(), reply, plan.exceptions());
        }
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
