package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.Cancellable;
import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.internal.support.Durations;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A method whose calls take effect once.
 *
 * @param keyIndex the position of its request key among the parameters; negative without one
 * @param keepMillis how long a request key is remembered
 * @param needsKey whether a call without a key is refused
 */
public record OnceMethod(int keyIndex, long keepMillis, boolean needsKey) {

    public static final Duration SHORTEST = Duration.ofMinutes(10);

    /** As long as a tombstone stays, which passes the receipts on. */
    private static final Duration LONGEST = Duration.ofHours(1);

    private static final Set<Class<?>> KEYS =
            Set.of(String.class, UUID.class, long.class, Long.class, int.class, Integer.class);
    private static final Set<String> STREAMS = Set.of(
            "reactor.core.publisher.Flux",
            "org.reactivestreams.Publisher",
            "java.util.concurrent.Flow$Publisher",
            "kotlinx.coroutines.flow.Flow");

    private static final ClassValue<Map<String, OnceMethod>> CACHE = new ClassValue<>() {
        @Override
        protected Map<String, OnceMethod> computeValue(Class<?> type) {
            Map<String, OnceMethod> methods = new HashMap<>();
            List<Method> ofClasses = new ArrayList<>();
            collect(type, methods, ofClasses);
            ofClasses.forEach(method -> requireInInterface(method, methods));
            return Map.copyOf(methods);
        }
    };

    /**
     * These methods of an interface or of a child's class, by signature.
     *
     * @throws IllegalArgumentException when an annotation would have no effect where it is
     */
    public static Map<String, OnceMethod> allOf(Class<?> type) {
        return CACHE.get(type);
    }

    private static void collect(@Nullable Class<?> type, Map<String, OnceMethod> methods, List<Method> ofClasses) {
        if (type == null) {
            return;
        }
        for (Method method : type.getMethods()) {
            OnceMethod once = of(method);
            if (once != null && method.getDeclaringClass().isInterface()) {
                methods.merge(
                        ChildMethods.signatureOf(method), once, (first, other) -> first.keyIndex < 0 ? other : first);
            } else if (once != null) {
                ofClasses.add(method);
            }
        }
        Stream.of(type.getInterfaces()).forEach(each -> collect(each, methods, ofClasses));
        collect(type.getSuperclass(), methods, ofClasses);
    }

    /** A method that implements a generic one has another signature, but its bridge has the same. */
    private static void requireInInterface(Method method, Map<String, OnceMethod> methods) {
        int keyIndex = Objects.requireNonNull(of(method)).keyIndex;
        boolean declared = Stream.of(method.getDeclaringClass().getMethods())
                .filter(each -> each.equals(method)
                        || (each.isBridge() && each.getName().equals(method.getName())))
                .map(each -> methods.get(ChildMethods.signatureOf(each)))
                .anyMatch(once -> once != null && (keyIndex < 0 || once.keyIndex == keyIndex));
        require(declared, method, "callers do not see @Once and @RequestKey in a class; move them to its interface");
    }

    private static @Nullable OnceMethod of(Method method) {
        boolean numbered = method.isAnnotationPresent(Once.class);
        OnceMethod once = numbered ? new OnceMethod(-1, 0, false) : null;
        Parameter[] parameters = method.getParameters();
        for (int i = 0; i < parameters.length; i++) {
            RequestKey key = parameters[i].getAnnotation(RequestKey.class);
            if (key != null) {
                require(once == null || once.keyIndex < 0, method, "only one parameter can be the @RequestKey");
                require(
                        KEYS.contains(parameters[i].getType()) || method.isBridge(),
                        method,
                        "a @RequestKey must be a String, UUID, long or int");
                Duration keep =
                        Durations.parse("keepFor of " + method, key.keepFor()).orElse(SHORTEST);
                require(
                        !key.keepFor().contains("${") && keep.compareTo(SHORTEST) >= 0 && keep.compareTo(LONGEST) <= 0,
                        method,
                        "keepFor must be from 10m to 1h, without a placeholder");
                once = new OnceMethod(i, keep.toMillis(), !numbered);
            }
        }
        boolean answersOnce = !method.isAnnotationPresent(Cast.class)
                && !STREAMS.contains(method.getReturnType().getName());
        require(
                once == null || answersOnce,
                method,
                "@Once and @RequestKey need a single answer, which a @Cast or a stream does not have");
        require(
                once == null || !method.isAnnotationPresent(Cancellable.class),
                method,
                "a call that takes effect once cannot be @Cancellable");
        return once;
    }

    private static void require(boolean condition, Method method, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(method + ": " + problem);
        }
    }

    /** The request key in a message, which has the signature and then the arguments. */
    public @Nullable String keyIn(@Nullable Object[] call) {
        Object key = keyIndex < 0 || keyIndex + 1 >= call.length ? null : call[keyIndex + 1];
        return key == null ? null : key.toString();
    }
}
