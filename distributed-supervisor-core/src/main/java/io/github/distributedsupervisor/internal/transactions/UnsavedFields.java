package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Warns of the fields in which an entity seems to keep data that is not saved, once for each field. Any thread. */
public final class UnsavedFields {

    private static final Logger LOG = LogText.logger(UnsavedFields.class);
    private static final Set<String> INJECTING = Set.of("Autowired", "Value", "Inject", "Resource");
    private static final Pattern UNMODIFIABLE = Pattern.compile("Immutable|Unmodifiable|Empty|Singleton|Arrays\\$");

    private final Set<Class<?>> instantiated = ConcurrentHashMap.newKeySet();

    /** Warns of the fields whose declaration says enough. */
    public void checkClass(Class<?> type) {
        warn(type, field -> !needsValue(type, field));
    }

    /** Warns of the other fields, if this is the first object of its class. It must be no proxy, and not started. */
    public void checkInstance(Object child) {
        Class<?> type = child.getClass();
        if (instantiated.add(type)) {
            warn(type, field -> needsValue(type, field) && !holdsSettings(field, child));
        }
    }

    private static void warn(Class<?> type, Predicate<Field> filter) {
        if (!ChildClass.of(type).entity()) {
            return;
        }
        List<String> names;
        try {
            names = besideState(type)
                    .filter(field -> !isInjected(type, field) && DataTypes.isData(field.getGenericType()))
                    .filter(field -> !isFinal(field) || DataTypes.isMutable(field.getType()))
                    .filter(filter)
                    .map(Field::getName)
                    .toList();
        } catch (NoSuchMethodException | TypeNotPresentException | LinkageError e) {
            LOG.debug("Cannot inspect the fields of {}", type.getName(), e); // a library may lack an optional class
            return;
        }
        if (!names.isEmpty()) {
            LOG.warn(
                    "The fields {} of the entity {} are not saved, so they are lost when it sleeps, moves or rolls"
                            + " back. {}, or mark them as transient (@Transient in Kotlin).",
                    names,
                    type.getName(),
                    Stateful.class.isAssignableFrom(type)
                            ? "Keep them in its state"
                            : "Extend EntityChild and keep them in its state, or load them in onStart");
        }
    }

    /** Returns no fields where the entity's own code may save or load any of them. */
    private static Stream<Field> besideState(Class<?> type) throws NoSuchMethodException {
        if (!Stateful.class.isAssignableFrom(type)) {
            boolean starts = type.getMethod("onStart", ChildContext.class).getDeclaringClass() != Child.class;
            boolean hasBeans = injectedInto(type).findAny().isPresent()
                    || DataTypes.fieldsOf(type).anyMatch(UnsavedFields::injects);
            return starts && hasBeans
                    ? Stream.empty()
                    : DataTypes.fieldsOf(type)
                            .filter(field -> !starts || !field.getName().equals("id"));
        }
        Method capture = type.getMethod("captureState");
        if (capture.getDeclaringClass() == EntityChild.class) {
            return DataTypes.fieldsOf(type);
        }
        Predicate<Field> isState = field -> field.getGenericType().equals(capture.getGenericReturnType());
        boolean hasStateField = !capture.getReturnType().getPackageName().equals("java.lang")
                && DataTypes.fieldsOf(type).anyMatch(isState);
        // without EntityChild, it has to keep the id that onStart gets
        return DataTypes.fieldsOf(type)
                .filter(field -> hasStateField
                        && !isState.test(field)
                        && !field.getName().equals("id"));
    }

    /** Whether this is a final collection or array beside a state, which often has only settings. */
    private static boolean needsValue(Class<?> type, Field field) {
        return Stateful.class.isAssignableFrom(type)
                && isFinal(field)
                && (field.getType().isInterface() || field.getType().isArray());
    }

    /** Whether such a field is unmodifiable, an array with content, or a collection that injection may have filled. */
    private static boolean holdsSettings(Field field, Object child) {
        Object value;
        try {
            value = field.trySetAccessible() ? field.get(child) : null;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        if (value == null || UNMODIFIABLE.matcher(value.getClass().getName()).find()) {
            return true;
        }
        if (value.getClass().isArray()) {
            Object zeros = Array.newInstance(value.getClass().getComponentType(), Array.getLength(value));
            return !Objects.deepEquals(value, zeros);
        }
        boolean empty = value instanceof Map<?, ?> map ? map.isEmpty() : ((Collection<?>) value).isEmpty();
        return !empty && injectedInto(child.getClass()).findAny().isPresent();
    }

    private static boolean isInjected(Class<?> type, Field field) {
        return injects(field) || injectedInto(type).anyMatch(parameter -> supplies(parameter, field));
    }

    private static boolean supplies(Parameter parameter, Field field) {
        Class<?> type = field.getType();
        if (DataTypes.isOfJdk(type) || type.isEnum()) {
            return parameter.isNamePresent()
                    ? parameter.getName().equals(field.getName())
                            || parameter.getDeclaringExecutable().getName().equalsIgnoreCase("set" + field.getName())
                    : parameter.getParameterizedType().equals(field.getGenericType());
        }
        // a bean, its provider, or configuration properties with a nested group
        return type.isAssignableFrom(parameter.getType())
                || parameter.getParameterizedType().getTypeName().endsWith("<" + type.getName() + ">")
                || (isFinal(field) && DataTypes.fieldsOf(parameter.getType()).anyMatch(each -> each.getType() == type));
    }

    /** Returns the parameters of constructors and of injected methods, also those of superclasses. */
    private static Stream<Parameter> injectedInto(@Nullable Class<?> type) {
        if (type == null || type == EntityChild.class) {
            return Stream.empty();
        }
        Constructor<?>[] constructors = type.getDeclaredConstructors();
        Stream<Executable> receivers = Stream.concat(
                Stream.of(constructors)
                        .filter(each -> constructors.length == 1 || !Modifier.isPrivate(each.getModifiers())),
                Stream.of(type.getDeclaredMethods()).filter(UnsavedFields::injects));
        return Stream.concat(
                receivers.flatMap(each -> Stream.of(each.getParameters())), injectedInto(type.getSuperclass()));
    }

    private static boolean injects(AnnotatedElement element) {
        return Stream.of(element.getAnnotations())
                .flatMap(each -> Stream.concat(
                        Stream.of(each), Stream.of(each.annotationType().getAnnotations())))
                .anyMatch(each -> INJECTING.contains(each.annotationType().getSimpleName()));
    }

    private static boolean isFinal(Field field) {
        return Modifier.isFinal(field.getModifiers());
    }
}
