package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.ChildClass;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Warns of an entity that seems to keep its state in fields, but neither saves nor loads them. */
final class UnsavedFields {

    private static final Logger LOGGER = LogText.logger(UnsavedFields.class);
    private static final Set<String> INJECTING =
            Set.of("Autowired", "Value", "Inject", "Resource", "PersistenceContext", "PersistenceUnit");

    private UnsavedFields() {}

    static void warnOf(Class<?> child) {
        if (!ChildClass.of(child).entity()
                || Stateful.class.isAssignableFrom(child)
                || ClassUtils.getMethod(child, "onStart", ChildContext.class).getDeclaringClass() != Child.class) {
            return;
        }
        List<String> fields = new ArrayList<>();
        ReflectionUtils.doWithFields(
                child, field -> fields.add(field.getName()), field -> isMutable(field) && !isInjected(field));
        if (!fields.isEmpty()) {
            LOGGER.warn(
                    "The fields {} of the entity {} are not saved, so they are lost when it sleeps, moves or rolls back. Extend EntityChild and keep them"
                            + " in its state, or load them in onStart, or mark them as transient.",
                    fields,
                    child.getName());
        }
    }

    private static boolean isMutable(Field field) {
        int modifiers = field.getModifiers();
        Class<?> type = field.getType();
        boolean isContainer = type.isArray()
                || type.getPackageName().equals("java.util.concurrent.atomic")
                || Stream.of(Collection.class, Map.class, StringBuilder.class)
                        .anyMatch(each -> each.isAssignableFrom(type));
        return !Modifier.isStatic(modifiers)
                && !Modifier.isTransient(modifiers)
                && !field.isSynthetic()
                && (isContainer || !Modifier.isFinal(modifiers));
    }

    private static boolean isInjected(Field field) {
        return Stream.of(field.getAnnotations())
                        .anyMatch(
                                each -> INJECTING.contains(each.annotationType().getSimpleName()))
                || Stream.of(field.getDeclaringClass().getDeclaredConstructors())
                        .flatMap(constructor -> Stream.of(constructor.getParameters()))
                        .anyMatch(each -> each.getParameterizedType().equals(field.getGenericType())
                                && (!each.isNamePresent() || each.getName().equals(field.getName())));
    }
}
