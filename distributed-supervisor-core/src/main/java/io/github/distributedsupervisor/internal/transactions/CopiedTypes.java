package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Warns of the declared types in an entity's state and parameters whose copies do not work like the originals. */
public final class CopiedTypes {

    private static final Logger LOG = LogText.logger(CopiedTypes.class);
    private static final Set<String> RESTORING = Set.of("readObject", "readResolve", "writeReplace");

    private CopiedTypes() {}

    public static void checkState(Class<?> entity, Type... state) {
        Set<Class<?>> parts = DataTypes.partsOf(state);
        List<String> rows = rowsAmong(parts);
        if (!rows.isEmpty()) {
            LOG.warn(
                    "The state of the entity {} contains the JPA entities {}. They are saved as detached copies, so their"
                            + " changes do not reach their rows, nor do changes of the rows reach them. Keep the id, or copy"
                            + " the data into a record.",
                    entity.getName(),
                    rows);
        }
        parts.stream()
                .filter(part -> !initializesCopies(part))
                .flatMap(part -> Stream.<Class<?>>iterate(
                        part, each -> each != null && !DataTypes.isOfJdk(each), Class::getSuperclass))
                .distinct()
                .flatMap(part -> Stream.of(part.getDeclaredFields()))
                .filter(CopiedTypes::needsInitializer)
                .forEach(field -> LOG.warn(
                        "The final transient field '{}' of {} is null after the entity {} has slept or moved. If its value"
                                + " depends on other fields, compute it in a method. Otherwise give the saved class a"
                                + " constructor without parameters, which may be private.",
                        field.getName(),
                        field.getDeclaringClass().getName(),
                        entity.getName()));
    }

    public static void checkParameters(Class<?> entity, Method method, Type[] parameters) {
        List<String> rows = rowsAmong(DataTypes.partsOf(parameters));
        if (!rows.isEmpty()) {
            LOG.warn(
                    "The method {} of the entity {} takes the JPA entities {}. It gets detached copies, so its caller sees"
                            + " neither its changes nor a generated id. Pass the id, or copy the data into a record.",
                    method.getName(),
                    entity.getName(),
                    rows);
        }
    }

    /** Returns the classes in these parameters that have a {@link RequestKey} inside, such as on a record component. */
    public static List<String> withInnerKey(Type[] parameters) {
        return DataTypes.partsOf(parameters).stream()
                .filter(part -> Stream.of(part.getDeclaredConstructors())
                        .flatMap(constructor -> Stream.of(constructor.getParameterAnnotations()))
                        .flatMap(Stream::of)
                        .anyMatch(RequestKey.class::isInstance))
                .map(Class::getName)
                .toList();
    }

    private static List<String> rowsAmong(Set<Class<?>> types) {
        return types.stream().filter(DataTypes::isJpaEntity).map(Class::getName).toList();
    }

    private static boolean initializesCopies(Class<?> type) {
        return type.isEnum()
                || Stream.of(type.getDeclaredConstructors()).anyMatch(each -> each.getParameterCount() == 0)
                || Stream.of(type.getDeclaredMethods()).anyMatch(each -> RESTORING.contains(each.getName()));
    }

    private static boolean needsInitializer(Field field) {
        int modifiers = field.getModifiers();
        return Modifier.isTransient(modifiers)
                && Modifier.isFinal(modifiers)
                && !Modifier.isStatic(modifiers)
                && !field.getType().isPrimitive();
    }
}
