package io.github.distributedsupervisor.internal.calls.content;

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
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@link Once} and {@link RequestKey}. Several interfaces can declare the same method, with different signatures if
 * one of them is generic. An annotation on any of these declarations applies to all of them.
 */
final class OnceAnnotations {

    private static final Duration LONGEST = Duration.ofDays(3_650);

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
            return new OnceAnnotations(type).bySignature();
        }
    };

    private final Class<?> type;
    private final ReturnTypes types;

    /** The declarations of each method in the interfaces, those of subtypes first. */
    private final Map<List<Object>, Set<Method>> declarations = new LinkedHashMap<>();

    private final List<Method> inClasses = new ArrayList<>();

    private OnceAnnotations(Class<?> type) {
        this.type = type;
        this.types = new ReturnTypes(type);
        collect(type);
    }

    static Map<String, OnceMethod> of(Class<?> type) {
        return CACHE.get(type);
    }

    private void collect(@Nullable Class<?> each) {
        if (each == null) {
            return;
        }
        for (Method method : each.getMethods()) {
            if (method.isBridge()) {
                continue; // it has the signature of a declaration in a supertype
            }
            if (method.getDeclaringClass().isInterface()) {
                declarations
                        .computeIfAbsent(types.identityOf(method), first -> new LinkedHashSet<>())
                        .add(method);
            } else {
                inClasses.add(method);
            }
        }
        Stream.of(each.getInterfaces()).forEach(this::collect);
        collect(each.getSuperclass());
    }

    private Map<String, OnceMethod> bySignature() {
        Map<String, OnceMethod> methods = new HashMap<>();
        for (Set<Method> declared : declarations.values()) {
            OnceMethod once = combined(declared);
            if (once != null) {
                once.signatures().forEach(signature -> methods.put(signature, once));
            }
        }
        inClasses.forEach(this::requireInInterface);
        return Map.copyOf(methods);
    }

    private @Nullable OnceMethod combined(Set<Method> declared) {
        OnceMethod all = null;
        for (Method method : declared) {
            OnceMethod once = annotationsOf(method);
            if (once != null && (all == null || all.keyIndex() < 0)) {
                all = once;
            } else if (once != null && all != null && once.keyIndex() >= 0) {
                require(
                        once.keyIndex() == all.keyIndex(),
                        method,
                        "another declaration of it in " + type.getName()
                                + " has @RequestKey on another parameter; annotate the same one in all interfaces");
                all = new OnceMethod(all.keyIndex(), Math.max(all.keepMillis(), once.keepMillis()), all.needsKey());
            }
        }
        if (all == null) {
            return null;
        }
        if (type.isInterface()) { // a class can also have an interface that promises nothing
            declared.forEach(this::requireSingleAnswer);
        }
        List<String> signatures =
                declared.stream().map(ChildMethods::signatureOf).distinct().toList();
        return new OnceMethod(all.keyIndex(), all.keepMillis(), all.needsKey(), signatures);
    }

    private void requireInInterface(Method method) {
        OnceMethod own = annotationsOf(method);
        if (own != null) {
            OnceMethod declared = combined(declarations.getOrDefault(types.identityOf(method), Set.of()));
            require(
                    declared != null && (own.keyIndex() < 0 || declared.keyIndex() == own.keyIndex()),
                    method,
                    "callers do not see @Once and @RequestKey in a class; move them to its interface");
        }
    }

    private @Nullable OnceMethod annotationsOf(Method method) {
        boolean numbered = method.isAnnotationPresent(Once.class);
        OnceMethod once = numbered ? new OnceMethod(-1, 0, false) : null;
        Parameter[] parameters = method.getParameters();
        for (int i = 0; i < parameters.length; i++) {
            RequestKey key = parameters[i].getAnnotation(RequestKey.class);
            if (key != null) {
                require(once == null || once.keyIndex() < 0, method, "only one parameter can be the @RequestKey");
                require(
                        KEYS.contains(parameters[i].getType()),
                        method,
                        "a @RequestKey must be a String, UUID, long or int");
                once = new OnceMethod(i, keepTimeOf(method, key).toMillis(), !numbered);
            }
        }
        if (once != null) {
            requireSingleAnswer(method);
        }
        return once;
    }

    private static Duration keepTimeOf(Method method, RequestKey key) {
        Duration keep = Durations.parse("keepFor of " + method, key.keepFor()).orElse(OnceMethod.USUAL);
        require(
                !key.keepFor().contains("${")
                        && keep.compareTo(OnceMethod.SHORTEST) >= 0
                        && keep.compareTo(LONGEST) <= 0,
                method,
                "keepFor must be from 10m to 3650d, without a placeholder");
        return keep;
    }

    private void requireSingleAnswer(Method method) {
        require(
                !method.isAnnotationPresent(Cast.class)
                        && !STREAMS.contains(types.of(method).getName()),
                method,
                "@Once and @RequestKey need a single answer, which a @Cast or a stream does not have");
        require(
                !method.isAnnotationPresent(Cancellable.class),
                method,
                "a call that takes effect once cannot be @Cancellable");
    }

    private static void require(boolean condition, Method method, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(method + ": " + problem);
        }
    }
}
