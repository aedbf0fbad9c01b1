package io.github.distributedsupervisor.internal.turn.classes;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@code @Transactional} of Spring or Jakarta that applies to a method. It is read by name, because neither need be there. */
public record TransactionAnnotation(Annotation found) {

    private static final String SPRING = "org.springframework.transaction.annotation.Transactional";
    private static final String JAKARTA = "jakarta.transaction.Transactional";

    private static final ClassValue<Map<Method, Optional<TransactionAnnotation>>> CACHE = new ClassValue<>() {
        @Override
        protected Map<Method, Optional<TransactionAnnotation>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    /** As Spring looks for it: on the method and those that it overrides, and then on the class that declares it. */
    public static Optional<TransactionAnnotation> of(Class<?> type, Method called) {
        return CACHE.get(type).computeIfAbsent(called, method -> find(type, method));
    }

    public static boolean isReadOnly(Class<?> type, Method called) {
        return of(type, called).filter(found -> !found.mayWrite()).isPresent();
    }

    private static Optional<TransactionAnnotation> find(Class<?> type, Method called) {
        Method method = implementationOf(type, called);
        Stream<Method> sameMethods = hierarchyOf(method.getDeclaringClass())
                .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                .filter(each -> overrides(method, each));
        return Stream.<AnnotatedElement>concat(
                        Stream.concat(sameMethods, hierarchyOf(method.getDeclaringClass())),
                        Stream.of(called, called.getDeclaringClass()))
                .flatMap(each -> annotationsOf(each, new HashSet<>()))
                .filter(each ->
                        Set.of(SPRING, JAKARTA).contains(each.annotationType().getName()))
                .map(TransactionAnnotation::new)
                .findFirst();
    }

    private static Method implementationOf(Class<?> type, Method called) {
        try {
            return type.getMethod(called.getName(), called.getParameterTypes());
        } catch (NoSuchMethodException e) {
            return called;
        }
    }

    private static boolean overrides(Method method, Method other) {
        return method.getName().equals(other.getName())
                && method.getParameterCount() == other.getParameterCount()
                && IntStream.range(0, method.getParameterCount())
                        .allMatch(i -> method.getParameterTypes()[i] == other.getParameterTypes()[i]
                                || other.getGenericParameterTypes()[i] instanceof TypeVariable);
    }

    /** The class itself comes first, then its interfaces, and then its superclass. */
    static Stream<Class<?>> hierarchyOf(@Nullable Class<?> type) {
        return type == null
                ? Stream.empty()
                : Stream.concat(
                        Stream.of(type),
                        Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                                .flatMap(TransactionAnnotation::hierarchyOf));
    }

    /** Its own annotations, and then those on them. */
    private static Stream<Annotation> annotationsOf(AnnotatedElement element, Set<AnnotatedElement> seen) {
        List<Annotation> own = seen.add(element) ? List.of(element.getDeclaredAnnotations()) : List.of();
        return Stream.concat(own.stream(), own.stream().flatMap(each -> annotationsOf(each.annotationType(), seen)));
    }

    private boolean isOfSpring() {
        return found.annotationType().getName().equals(SPRING);
    }

    public boolean mayWrite() {
        return !isOfSpring() || attribute("readOnly").equals(false);
    }

    public boolean isRequired() {
        return propagation().equals("REQUIRED");
    }

    public boolean beginsTransaction() {
        return Set.of("REQUIRED", "REQUIRES_NEW", "NESTED").contains(propagation());
    }

    private String propagation() {
        return attribute(isOfSpring() ? "propagation" : "value").toString();
    }

    /** The rule for the nearest superclass decides. Without one, only unchecked exceptions roll back. */
    public boolean rollsBackOn(Throwable failure) {
        for (Class<?> type = failure.getClass(); type != Object.class; type = type.getSuperclass()) {
            if (isOfSpring() ? lists("rollbackFor", type) : has("rollbackOn", type)) {
                return true;
            }
            if (isOfSpring() ? lists("noRollbackFor", type) : has("dontRollbackOn", type)) {
                return false;
            }
        }
        return failure instanceof RuntimeException || failure instanceof Error;
    }

    private boolean lists(String rule, Class<?> type) {
        return has(rule, type)
                || Stream.of((String[]) attribute(rule + "ClassName")).anyMatch(type.getName()::contains);
    }

    private boolean has(String rule, Class<?> type) {
        return Arrays.asList((Class<?>[]) attribute(rule)).contains(type);
    }

    private Object attribute(String name) {
        try {
            return Objects.requireNonNull(found.annotationType().getMethod(name).invoke(found));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + name + " of " + found, e);
        }
    }
}
