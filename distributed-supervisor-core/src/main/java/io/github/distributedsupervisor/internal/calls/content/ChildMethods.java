package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.Cancellable;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.FormerName;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.support.LaterAnswer;
import io.github.distributedsupervisor.internal.support.LaterAnswers;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds and calls the methods of a child that callers may use: those of the interfaces that its class implements,
 * except {@link Child}, {@link Stateful} and those that Spring adds to a proxy. A message names a method by its signature, so the network never
 * decides which class is loaded.
 */
public final class ChildMethods {

    private static final ClassValue<ChildMethods> CACHE = new ClassValue<>() {
        @Override
        protected ChildMethods computeValue(Class<?> type) {
            Map<String, Method> methods = new HashMap<>();
            for (Class<?> each = type; each != null; each = each.getSuperclass()) {
                collect(each, methods);
            }
            warnOfMisplacedAnnotations(type, methods);
            return new ChildMethods(type, methods);
        }
    };

    private final Class<?> type;
    private final Map<String, Method> methods;
    private final Map<String, LaterAnswer> laterAnswers = new HashMap<>();

    private ChildMethods(Class<?> type, Map<String, Method> methods) {
        this.type = type;
        this.methods = methods;
        ReturnTypes returnTypes = new ReturnTypes(type);
        methods.forEach((signature, method) -> {
            LaterAnswer later = LaterAnswers.forType(returnTypes.of(method));
            if (later != null) {
                laterAnswers.put(signature, later);
            }
        });
    }

    public static ChildMethods of(Class<?> type) {
        return CACHE.get(type);
    }

    /** The caller decides whether a call can be cancelled, and it knows only the interface. */
    private static void warnOfMisplacedAnnotations(Class<?> type, Map<String, Method> callable) {
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (Method method : each.getMethods()) {
                Method declared =
                        method.isAnnotationPresent(Cancellable.class) ? callable.get(signatureOf(method)) : null;
                if (declared != null
                        && method.getDeclaringClass() == each
                        && !declared.isAnnotationPresent(Cancellable.class)) {
                    LogText.logger(ChildMethods.class)
                            .warn("@Cancellable has no effect on {}; put it on {}", method, declared);
                }
            }
        }
    }

    private static void collect(Class<?> type, Map<String, Method> methods) {
        for (Class<?> each : type.getInterfaces()) {
            boolean callable = each != Child.class
                    && each != Stateful.class
                    && !each.getName().startsWith("org.springframework.aop.")
                    && !each.getName().startsWith("org.springframework.cglib.");
            if (callable) {
                for (Method method : each.getDeclaredMethods()) {
                    if (!Modifier.isStatic(method.getModifiers()) && !Modifier.isPrivate(method.getModifiers())) {
                        method.trySetAccessible(); // the interface need not be public
                        methods.putIfAbsent(signatureOf(method), method);
                    }
                }
                collect(each, methods);
            }
        }
    }

    /** The text that names a method in a message, such as {@code join(java.lang.String,int)}. */
    public static String signatureOf(Method method) {
        StringJoiner signature = new StringJoiner(",", method.getName() + "(", ")");
        for (Class<?> type : method.getParameterTypes()) {
            signature.add(type.getName());
        }
        return signature.toString();
    }

    /** The method that {@link #invoke} would call; null when there is none. */
    public @Nullable Method find(@Nullable Object call) {
        return call instanceof Object[] parts && parts.length > 0 && parts[0] instanceof String signature
                ? methods.get(signature)
                : null;
    }

    /**
     * The method for a message that an earlier version may have sent. It or the classes of its parameters may have been
     * renamed since. Null unless exactly one method fits.
     *
     * @param implementation the class behind the child, which may have the annotation
     */
    public @Nullable Method findStored(String signature, @Nullable Object[] arguments, Class<?> implementation) {
        Method same = methods.get(signature);
        if (same != null) {
            return same;
        }
        String name = signature.substring(0, Math.max(0, signature.indexOf('(')));
        List<Method> fitting = methods.values().stream()
                .filter(method -> method.getName().equals(name) || hadName(method, name, implementation))
                .filter(method -> takes(method, arguments))
                .toList();
        return fitting.size() == 1 ? fitting.get(0) : null;
    }

    /** The method of a stored message in each class and interface that declares it. Empty unless exactly one method fits. */
    List<Method> declarationsOf(String signature, @Nullable Object[] arguments) {
        Method found = findStored(signature, arguments, type);
        return found == null
                ? List.of()
                : declaredIn(type)
                        .filter(each -> each.getName().equals(found.getName()) && takes(each, arguments))
                        .toList();
    }

    private static Stream<Method> declaredIn(Class<?> type) {
        Stream<Class<?>> parents =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type.getDeclaredMethods()), parents.flatMap(ChildMethods::declaredIn));
    }

    private static boolean hadName(Method method, String name, Class<?> implementation) {
        return Stream.concat(
                        Stream.of(method),
                        Stream.of(implementation.getMethods())
                                .filter(each -> signatureOf(each).equals(signatureOf(method))))
                .map(each -> each.getAnnotation(FormerName.class))
                .anyMatch(former -> former != null && List.of(former.value()).contains(name));
    }

    private static boolean takes(Method method, @Nullable Object[] arguments) {
        Class<?>[] types = method.getParameterTypes();
        return types.length == arguments.length
                && IntStream.range(0, types.length)
                        .allMatch(i -> arguments[i] == null
                                ? !types[i].isPrimitive()
                                : fits(Objects.requireNonNull(arguments[i]), types[i]));
    }

    private static boolean fits(Object argument, Class<?> parameter) {
        return boxed(parameter).isInstance(widened(argument, boxed(parameter)));
    }

    private static Class<?> boxed(Class<?> type) {
        return type.isPrimitive() ? MethodType.methodType(type).wrap().returnType() : type;
    }

    /** Widens a number within its kind. A change to another kind, as from cents to a decimal, may change its meaning. */
    private static @Nullable Object widened(@Nullable Object value, Class<?> type) {
        boolean small = value instanceof Byte || value instanceof Short;
        if (!(value instanceof Number number)) {
            return value;
        } else if (type == Long.class && (small || value instanceof Integer)) {
            return number.longValue();
        } else if (type == Integer.class && small) {
            return number.intValue();
        } else if (type == Short.class && small) {
            return number.shortValue();
        } else if (type == Double.class && value instanceof Float) {
            return number.doubleValue();
        }
        return value;
    }

    /** Returns the call of a method that {@link #findStored} has found, with each number as its parameter needs it. */
    public static @Nullable Object[] storedCall(Method method, @Nullable Object[] arguments) {
        Class<?>[] types = method.getParameterTypes();
        @Nullable Object[] call = new Object[arguments.length + 1];
        call[0] = signatureOf(method);
        for (int i = 0; i < arguments.length; i++) {
            call[i + 1] = widened(arguments[i], boxed(types[i]));
        }
        return call;
    }

    /** A method of {@link Child}. */
    public static Method ofChild(String name, Class<?>... parameters) {
        try {
            return Child.class.getMethod(name, parameters);
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(name, e);
        }
    }

    /**
     * Calls a method.
     *
     * @param call the signature, then the arguments
     * @throws UncallableException when there is no such method or the arguments do not fit; then nothing was called
     */
    public @Nullable Object invoke(Object child, Object call) throws Throwable {
        if (!(call instanceof Object[] parts) || parts.length == 0 || !(parts[0] instanceof String signature)) {
            throw new UncallableException("the message is not a method call", null);
        }
        Method method = methods.get(signature);
        if (method == null) {
            throw new UncallableException(
                    type.getName() + " has no method " + signature
                            + " in the interfaces it implements; let the class implement the interface by which you call it,"
                            + " on all nodes. Only the supervisor calls the methods of Child and Stateful",
                    null);
        }
        try {
            Object answer = method.invoke(child, Arrays.copyOfRange(parts, 1, parts.length));
            LaterAnswer later = answer == null ? null : laterAnswers.get(signature);
            return answer == null || later == null ? answer : later.toStage(answer);
        } catch (InvocationTargetException e) {
            throw e.getCause() == null ? e : e.getCause();
        } catch (IllegalAccessException e) {
            throw new UncallableException(
                    signature + " of " + type.getName() + " is not accessible; open its package: " + e.getMessage(), e);
        } catch (IllegalArgumentException | NullPointerException e) {
            throw new UncallableException(
                    "the arguments do not fit " + signature + " of " + type.getName() + ": " + e.getMessage(), e);
        }
    }
}
