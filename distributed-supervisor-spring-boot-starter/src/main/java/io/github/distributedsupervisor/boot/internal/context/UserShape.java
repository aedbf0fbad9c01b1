package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.boot.internal.context.Secrets.Verdict;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.CredentialsContainer;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The fields of a class in a user. Those of Spring Security's classes are their serialized form, which Spring keeps readable for
 * HTTP sessions.
 *
 * @param parts simple values come first, so that an object in a cycle has them before a set asks for its hash code
 * @param constants the static fields that hold immutable objects of this class, which code may compare by identity
 * @param persistent whether a repository may save its objects
 * @param erases whether the application has written its {@code eraseCredentials()}
 * @param problem why its objects cannot be copied; null if they can
 */
record UserShape(
        List<Part> parts,
        List<Field> constants,
        boolean persistent,
        boolean erases,
        @Nullable String problem) {

    private static final Set<String> PERSISTENT = Set.of("Entity", "Table", "Document", "Id");

    private static final ClassValue<UserShape> ALL = new ClassValue<>() {
        @Override
        protected UserShape computeValue(Class<?> type) {
            return describe(type);
        }
    };

    /**
     * One field.
     *
     * @param name differs from that of a field in a subclass
     * @param byName what its declaration says about its content
     */
    record Part(Field field, String name, Verdict byName) {

        @Nullable
        Object in(Object owner) {
            return ReflectionUtils.getField(field, owner);
        }

        boolean isOfSpring() {
            return UserClasses.isDeclaredBySpring(field);
        }

        @Override
        public String toString() {
            return field.getDeclaringClass().getName() + "." + field.getName();
        }
    }

    static UserShape of(Class<?> type) {
        return ALL.get(type);
    }

    /** Recognizes the annotations of JPA and of Spring Data's modules, none of which need be present. */
    private static boolean isMarkedPersistent(AnnotatedElement element) {
        return Stream.of(element.getAnnotations())
                .anyMatch(each -> PERSISTENT.contains(each.annotationType().getSimpleName()));
    }

    private static UserShape describe(Class<?> type) {
        List<Part> parts = new ArrayList<>();
        Set<String> names = new HashSet<>();
        boolean persistent = false;
        String problem = null;
        Class<?> owner = type;
        for (; !UserClasses.isOfJdk(owner); owner = owner.getSuperclass()) {
            persistent |= isMarkedPersistent(owner);
            for (Field field : owner.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                if (field.isSynthetic() && field.getType() == owner.getEnclosingClass()) {
                    problem = type.getName() + " is an inner class. Make it static.";
                } else if (!field.trySetAccessible()) {
                    problem = "the module of " + owner.getName() + " does not open its package.";
                }
                String name = field.getName();
                while (!names.add(name)) {
                    name = "super." + name;
                }
                persistent |= isMarkedPersistent(field);
                parts.add(new Part(field, name, verdictOf(field)));
            }
        }
        if (type.isHidden() || (owner != Object.class && owner != Record.class)) {
            problem = type.getName() + " is a lambda, or a class of the JDK that is no plain value, or extends one.";
        }
        parts.sort(Comparator.comparing((Part part) -> !isSimple(part.field().getType()))
                .thenComparing(Part::name));
        boolean erases = CredentialsContainer.class.isAssignableFrom(type)
                && !UserClasses.isOfSpring(
                        ClassUtils.getMethod(type, "eraseCredentials").getDeclaringClass());
        return new UserShape(List.copyOf(parts), constantsOf(type, parts), persistent, erases, problem);
    }

    /**
     * A class may keep a secret in a transient text, so that it is never stored, or in characters, so that it can be overwritten. A
     * primitive number cannot become null, and is no secret if it counts or identifies something, like maxSessions or sessionId.
     */
    private static Verdict verdictOf(Field field) {
        Class<?> type = field.getType();
        String name = field.getName();
        if (type.isPrimitive()) {
            boolean doubtful = type != boolean.class && Credentials.isNameOfOne(name) && !name.matches("(?i).*(s|id)");
            return doubtful ? Verdict.DOUBTFUL : Verdict.PLAIN;
        }
        Verdict byName = Secrets.ofName(name);
        boolean isGuarded = type == char[].class
                || ((type == String.class || type == byte[].class) && Modifier.isTransient(field.getModifiers()));
        return byName == Verdict.PLAIN && isGuarded ? Verdict.DOUBTFUL : byName;
    }

    private static boolean isSimple(Class<?> type) {
        return type.isPrimitive() || type.isEnum() || type == String.class || UserFormat.valueKindOf(type) >= 0;
    }

    private static List<Field> constantsOf(Class<?> type, List<Part> parts) {
        boolean immutable = parts.stream()
                .map(Part::field)
                .allMatch(field -> Modifier.isFinal(field.getModifiers()) && isSimple(field.getType()));
        return Stream.of(type.getDeclaredFields())
                .filter(field -> immutable && field.getType() == type)
                .filter(field -> Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers()))
                .filter(Field::trySetAccessible)
                .toList();
    }
}
