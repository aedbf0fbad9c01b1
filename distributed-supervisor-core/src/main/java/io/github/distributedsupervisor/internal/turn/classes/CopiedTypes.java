package io.github.distributedsupervisor.internal.turn.classes;

import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Refuses the declared types in a child's state and parameters whose copies do not work like the originals. */
final class CopiedTypes implements ChildRule {

    private static final Logger LOG = LogText.logger(CopiedTypes.class);
    private static final Set<String> RESTORING = Set.of("readObject", "readResolve", "writeReplace");

    @Override
    public List<Slip> slipsOf(Class<?> type, boolean sleeps) {
        List<Slip> slips = new ArrayList<>();
        try {
            if (Stateful.class.isAssignableFrom(type)) {
                checkState(type, TypeParts.of(type, Stateful.class.getTypeParameters()), slips);
            }
            calledMethodsOf(type).forEach(method -> checkParameters(type, method, slips));
        } catch (TypeNotPresentException | LinkageError e) {
            LOG.debug("Cannot inspect the types of {}", type.getName(), e); // a library may lack an optional class
        }
        return slips;
    }

    /** Spring calls the methods of its own interfaces with the originals. */
    private static Stream<Method> calledMethodsOf(Class<?> type) {
        return DataTypes.withSuperclasses(type)
                .flatMap(each -> Stream.of(each.getInterfaces()))
                .flatMap(each -> Stream.of(each.getMethods()))
                .distinct()
                .filter(method -> !Modifier.isStatic(method.getModifiers())
                        && method.getDeclaringClass() != Stateful.class
                        && !method.getDeclaringClass().getName().startsWith("org.springframework."))
                .sorted(Comparator.comparing(Method::getName));
    }

    private static void checkState(Class<?> child, List<Class<?>> parts, List<Slip> slips) {
        List<String> rows = namesOf(parts, DataTypes::isJpaEntity);
        if (!rows.isEmpty()) {
            slips.add(new Slip(
                    "The state of " + child.getName() + " contains the JPA entities " + rows
                            + ". They would be saved as"
                            + " detached copies, so their changes would not reach their rows, nor changes of the rows them.",
                    "Keep the id of a JPA entity in the state, or copy its data into a record."));
        }
        List<String> lost = parts.stream()
                .filter(part -> !initializesCopies(part))
                .flatMap(DataTypes::withSuperclasses)
                .distinct()
                .flatMap(part -> Stream.of(part.getDeclaredFields()))
                .filter(CopiedTypes::needsInitializer)
                .map(field -> field.getDeclaringClass().getName() + "." + field.getName())
                .toList();
        if (!lost.isEmpty()) {
            slips.add(new Slip(
                    "The final transient fields " + lost + " in the state of " + child.getName()
                            + " would lose their values when the child sleeps or moves.",
                    "If the value of a final transient field depends on other fields, compute it in a method. Otherwise"
                            + " give the saved class a constructor without parameters, which may be private."));
        }
    }

    private static void checkParameters(Class<?> child, Method method, List<Slip> slips) {
        List<Class<?>> parts = TypeParts.of(child, method.getGenericParameterTypes());
        String subject = "The method " + method.getName() + " of " + child.getName() + " takes ";
        List<String> rows = namesOf(parts, DataTypes::isJpaEntity);
        if (!rows.isEmpty()) {
            slips.add(new Slip(
                    subject + "the JPA entities " + rows + ". It would get detached copies, so its caller would see"
                            + " neither its changes nor a generated id.",
                    "Pass the id of a JPA entity, or copy its data into a record."));
        }
        List<String> keyed = namesOf(parts, CopiedTypes::hasInnerKey);
        if (!keyed.isEmpty()) {
            slips.add(new Slip(
                    subject + keyed + ", in which @RequestKey has no effect. A retry would take effect twice.",
                    "Move @RequestKey to a parameter of the interface's method."));
        }
    }

    private static List<String> namesOf(List<Class<?>> parts, Predicate<Class<?>> filter) {
        return parts.stream().filter(filter).map(Class::getName).toList();
    }

    /** Whether a class has a {@link RequestKey} inside, such as on a record component. */
    private static boolean hasInnerKey(Class<?> type) {
        return Stream.of(type.getDeclaredConstructors())
                .flatMap(constructor -> Stream.of(constructor.getParameterAnnotations()))
                .flatMap(Stream::of)
                .anyMatch(RequestKey.class::isInstance);
    }

    /** For an abstract class, that depends on its subclasses. */
    private static boolean initializesCopies(Class<?> type) {
        return type.isEnum()
                || Modifier.isAbstract(type.getModifiers())
                || Stream.of(type.getDeclaredConstructors()).anyMatch(each -> each.getParameterCount() == 0)
                || DataTypes.withSuperclasses(type)
                        .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                        .anyMatch(each -> RESTORING.contains(each.getName()));
    }

    private static boolean needsInitializer(Field field) {
        int modifiers = field.getModifiers();
        return Modifier.isTransient(modifiers) && Modifier.isFinal(modifiers) && !Modifier.isStatic(modifiers);
    }
}
