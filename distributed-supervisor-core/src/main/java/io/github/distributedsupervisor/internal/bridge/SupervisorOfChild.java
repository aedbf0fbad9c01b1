package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableEvents;
import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The supervisor as a durable child sees it. On another thread, such as in a stage of a future, its durable messages would commit
 * alone and outlive a rollback of the turn. So they are refused there.
 */
public final class SupervisorOfChild {

    private SupervisorOfChild() {}

    public static DistributedSupervisor of(DistributedSupervisor supervisor, String child) {
        return proxy(DistributedSupervisor.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "messages" -> new Messages(supervisor.messages(), child);
            case "events" -> new Events(supervisor.events(), child);
            default -> forward(proxy, supervisor, method, arguments);
        });
    }

    /** For the child that this thread is creating. */
    public static DistributedSupervisor ofCurrent(DistributedSupervisor supervisor) {
        return CurrentChild.name().isEmpty() ? supervisor : of(supervisor, CurrentChild.name());
    }

    private record Messages(DurableMessages messages, String child) implements DurableMessages {

        @Override
        public <T> T to(Class<T> api, String id) {
            return inTurn(messages.to(api, id), api);
        }

        @Override
        public <T> T toExisting(Class<T> api, String id) {
            return inTurn(messages.toExisting(api, id), api);
        }

        @Override
        public DurableMessages named(String name) {
            return new Messages(messages.named(name), child);
        }

        @Override
        public void cancel(String name) {
            requireTurn(child, "cancel a durable message");
            messages.cancel(name);
        }

        @Override
        public DurableMessages after(Duration delay) {
            return new Messages(messages.after(delay), child);
        }

        @Override
        public <T> T to(String type, String id, Class<T> api) {
            return inTurn(messages.to(type, id, api), api);
        }

        @Override
        public <T> T toExisting(String type, String id, Class<T> api) {
            return inTurn(messages.toExisting(type, id, api), api);
        }

        @Override
        public void inBulk(Runnable sends) {
            messages.inBulk(sends);
        }

        private <T> T inTurn(T receiver, Class<T> api) {
            return proxy(api, (proxy, method, arguments) -> {
                if (method.getDeclaringClass() != Object.class) {
                    requireTurn(child, "send a durable message for " + method.getName());
                }
                return forward(proxy, receiver, method, arguments);
            });
        }
    }

    private record Events(DurableEvents events, String child) implements DurableEvents {

        @Override
        public DurableEvents after(Duration delay) {
            return new Events(events.after(delay), child);
        }

        @Override
        public DurableEvents named(String name) {
            return new Events(events.named(name), child);
        }

        @Override
        public void publish(Object event) {
            requireTurn(child, "publish an event");
            events.publish(event);
        }

        @Override
        public void cancel(String name) {
            requireTurn(child, "cancel an event");
            events.cancel(name);
        }
    }

    private static void requireTurn(String child, String action) {
        if (!CurrentChild.name().equals(child)) {
            throw new IllegalStateException(
                    "child '" + EntityName.readable(child) + "' cannot " + action
                            + " from outside its turn, on the thread "
                            + Thread.currentThread().getName()
                            + ", because the message would not commit with its state. A transactional child can pass the future to context.consume, and send from its handler");
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @SuppressWarnings("ReferenceEquality") // the target does not know its proxy
    private static @Nullable Object forward(Object proxy, Object target, Method method, Object[] arguments)
            throws Throwable {
        if (method.getDeclaringClass() == Object.class && method.getName().equals("equals") && arguments[0] == proxy) {
            return true;
        }
        try {
            return Proxy.isProxyClass(target.getClass()) // its interface need not be public
                    ? Proxy.getInvocationHandler(target).invoke(target, method, arguments)
                    : method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
