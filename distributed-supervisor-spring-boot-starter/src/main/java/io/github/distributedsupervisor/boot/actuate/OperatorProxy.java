package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.internal.bridge.FailingRuns;
import io.github.distributedsupervisor.internal.bridge.Inventory;
import io.github.distributedsupervisor.internal.bridge.OperatorAccess;
import io.github.distributedsupervisor.internal.cluster.NodeCondition;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.util.ReflectionUtils;

/**
 * Lets each call to a supervisor, to its operations and to their messages be that of an operator, whatever tenant a filter has set on
 * the thread. The mark ends with the call, so the application's audit listeners do not get it.
 */
record OperatorProxy(Object target) implements InvocationHandler {

    private static final List<Class<?>> SUPERVISOR = List.of(DistributedSupervisor.class);
    private static final List<Class<?>> MESSAGES = List.of(MessageOperations.class);
    private static final List<Class<?>> OPERATIONS = List.of(SupervisorOperations.class);
    private static final List<Class<?>> OPERATIONS_OF_NODE =
            List.of(SupervisorOperations.class, Inventory.class, FailingRuns.class, NodeCondition.Source.class);

    static DistributedSupervisor of(DistributedSupervisor supervisor) {
        return (DistributedSupervisor) proxy(supervisor, SUPERVISOR);
    }

    private static Object proxy(Object target, List<Class<?>> types) {
        return Proxy.newProxyInstance(
                OperatorProxy.class.getClassLoader(), types.toArray(Class<?>[]::new), new OperatorProxy(target));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments) {
        @Nullable Object[] all = arguments == null ? new Object[0] : arguments;
        if (ReflectionUtils.isEqualsMethod(method)) {
            return all[0] == proxy;
        }
        Object result = OperatorAccess.<@Nullable Object>get(() -> ReflectionUtils.invokeMethod(method, target, all));
        if (result instanceof SupervisorOperations) {
            return proxy(result, result instanceof Inventory ? OPERATIONS_OF_NODE : OPERATIONS);
        }
        return result instanceof MessageOperations ? proxy(result, MESSAGES) : result;
    }

    static final class Hints implements RuntimeHintsRegistrar {

        @Override
        public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
            for (List<Class<?>> types : List.of(SUPERVISOR, MESSAGES, OPERATIONS, OPERATIONS_OF_NODE)) {
                hints.proxies().registerJdkProxy(types.toArray(Class<?>[]::new));
                types.forEach(type -> hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS));
            }
        }
    }
}
