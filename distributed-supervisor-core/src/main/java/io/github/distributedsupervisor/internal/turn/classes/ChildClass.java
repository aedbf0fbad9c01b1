package io.github.distributedsupervisor.internal.turn.classes;

import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that the annotations of a class of children say or imply. A subclass, which may be a generated proxy, inherits how messages are handled,
 * but not the declaration of the type.
 *
 * @param entity whether it has the rules of {@link SupervisedEntity}
 * @param answers the names of the classes that it lists as answer exceptions
 */
public record ChildClass(
        Declared declared,
        boolean entity,
        boolean reentrant,
        Set<String> answers,
        boolean durable,
        boolean transactional,
        boolean fastFailover) {

    /** For a class without annotations. */
    public static final ChildClass PLAIN =
            new ChildClass(new Declared("", "", false, "", ""), false, false, Set.of(), false, false, false);

    /** The names of the methods that run outside turns. */
    private static final Set<String> OUTSIDE_TURNS = Stream.concat(
                    Stream.of("onStart", "onStop"),
                    Stream.of(Stateful.class.getMethods()).map(Method::getName))
            .collect(Collectors.toUnmodifiableSet());

    private static final ClassValue<ChildClass> CACHE = new ClassValue<>() {
        @Override
        protected ChildClass computeValue(Class<?> type) {
            return read(type);
        }
    };

    /** The annotation is written as error messages name it, and is empty if the class itself has none */
    public record Declared(
            String annotation, String type, boolean onDemand, String passivateAfter, String expireAfter) {}

    public static ChildClass of(Class<?> type) {
        return CACHE.get(type);
    }

    /** Adds what the state and the methods of a worker imply. */
    private static ChildClass read(Class<?> type) {
        ChildClass annotated = annotated(type);
        if (annotated.entity) {
            return annotated;
        }
        Durable nearest = TransactionAnnotation.hierarchyOf(type)
                .map(each -> each.getDeclaredAnnotation(Durable.class))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        boolean durable =
                nearest != null ? nearest.value() : annotated.transactional || Stateful.class.isAssignableFrom(type);
        boolean separateSql = nearest != null && nearest.separateSql();
        if (!durable && (annotated.transactional || annotated.fastFailover)) {
            throw new IllegalArgumentException(
                    type.getName()
                            + " has @Durable(false), but is transactional or has fastFailover, which save its state. Remove either");
        }
        if (separateSql && annotated.transactional) {
            throw new IllegalArgumentException(
                    type.getName() + " has both separateSql and transactional in @Durable. Remove either");
        }
        return annotated.with(durable, durable && !separateSql && hasWritingTurn(type), false);
    }

    private static ChildClass annotated(Class<?> type) {
        ChildClass parent = type.getSuperclass() == null ? PLAIN : annotated(type.getSuperclass());
        ChildClass read = declaredBy(type, parent).with(parent.entity, parent.transactional, parent.fastFailover);
        for (Class<?> each : type.getInterfaces()) {
            ChildClass inherited = annotated(each);
            read = read.with(false, inherited.transactional, inherited.fastFailover);
        }
        Durable own = type.getDeclaredAnnotation(Durable.class);
        return own == null ? read : read.with(false, own.transactional(), own.fastFailover());
    }

    private static boolean hasWritingTurn(Class<?> type) {
        return TransactionAnnotation.hierarchyOf(type)
                .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                .filter(method -> !Modifier.isStatic(method.getModifiers())
                        && !Modifier.isPrivate(method.getModifiers())
                        && !OUTSIDE_TURNS.contains(method.getName()))
                .flatMap(method -> TransactionAnnotation.of(type, method).stream())
                .anyMatch(found -> found.mayWrite() && found.beginsTransaction());
    }

    /** A sentence to be appended to the refusal of a transactional class; empty unless only its methods make it so. */
    public static String adviceIfImplied(Class<?> type) {
        return of(type).transactional && !annotated(type).transactional
                ? " This worker is transactional because its state is saved and it has a @Transactional method. If that"
                        + " SQL need not commit with the state, annotate the class with @Durable(separateSql = true)."
                : "";
    }

    private static ChildClass declaredBy(Class<?> type, ChildClass parent) {
        SupervisedChild child = type.getAnnotation(SupervisedChild.class);
        SupervisedEntity entity = type.getAnnotation(SupervisedEntity.class);
        if (entity != null) {
            check(type, entity);
            Declared declared = new Declared(
                    "@SupervisedEntity", entity.value(), true, entity.passivateAfter(), entity.expireAfter());
            return new ChildClass(
                    declared,
                    true,
                    false,
                    namesOf(entity.answers()),
                    true,
                    entity.transactional(),
                    entity.fastFailover());
        }
        if (child != null) {
            String name = child.value().isBlank() ? type.getName() : child.value();
            Declared declared = new Declared(
                    "@SupervisedChild", name, child.onDemand(), child.passivateAfter(), child.expireAfter());
            return new ChildClass(declared, false, child.reentrant(), namesOf(child.answers()), false, false, false);
        }
        return new ChildClass(
                new Declared("", type.getName(), false, "", ""),
                parent.entity,
                parent.reentrant,
                parent.answers,
                false,
                false,
                false);
    }

    private static void check(Class<?> type, SupervisedEntity entity) {
        String subject = type.getName() + " has @SupervisedEntity";
        if (type.isAnnotationPresent(SupervisedChild.class) || type.getDeclaredAnnotation(Durable.class) != null) {
            throw new IllegalArgumentException(
                    subject + ", which replaces @SupervisedChild and @Durable. Remove those");
        }
        if (!entity.transactional() && !Stateful.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException(
                    subject + " with transactional = false, but no state to save. Extend EntityChild");
        }
        try {
            EntityName.of(entity.value(), "1");
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(subject + " with an " + e.getMessage(), e);
        }
    }

    private static Set<String> namesOf(Class<?>[] classes) {
        return Stream.of(classes).map(Class::getName).collect(Collectors.toUnmodifiableSet());
    }

    private ChildClass with(boolean alsoDurable, boolean alsoTransactional, boolean alsoFast) {
        return new ChildClass(
                declared,
                entity,
                reentrant,
                answers,
                durable || alsoDurable,
                transactional || alsoTransactional,
                fastFailover || alsoFast);
    }

    /** Why the turns of a transactional child of this class cannot be atomic; null when its annotations allow it. */
    public static @Nullable String whyNotAtomic(Class<?> type) {
        return of(type).reentrant
                ? type.getName() + " is transactional and reentrant, but a transaction holds one turn at a time"
                : null;
    }

    /** Whether the class of an exception or one of its superclasses is in one of the three sets. */
    public boolean isAnswer(Throwable failure, Set<String> ofSpec, Set<String> ofAllTypes) {
        for (Class<?> each = failure.getClass(); each != null; each = each.getSuperclass()) {
            String name = each.getName();
            if (answers.contains(name) || ofSpec.contains(name) || ofAllTypes.contains(name)) {
                return true;
            }
        }
        return false;
    }
}
