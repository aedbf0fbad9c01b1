package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.FormerName;
import io.github.distributedsupervisor.RemovedFields;
import java.io.Externalizable;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.fory.annotation.Expose;
import org.apache.fory.annotation.Ignore;
import org.apache.fory.reflect.FieldAccessor;
import org.apache.fory.reflect.ObjectInstantiator;
import org.apache.fory.reflect.ObjectInstantiators;
import org.apache.fory.resolver.ClassResolver;
import org.apache.fory.serializer.JavaSerializer;
import org.jspecify.annotations.Nullable;

/** The fields and constants that a class of the application has today. */
final class Layout {

    /** Threads that need the same class at once wait for one of them, because creating its accessors is slow. */
    private static final ClassValue<AtomicReference<@Nullable Layout>> ALL = new ClassValue<>() {
        @Override
        protected AtomicReference<@Nullable Layout> computeValue(Class<?> type) {
            return new AtomicReference<>();
        }
    };

    /** The field in which Kotlin keeps an {@code object}. */
    static final String SINGLETON = "INSTANCE";

    /** @param component its position in the constructor of a record */
    record Member(Field field, Shape.Slot slot, FieldAccessor access, Class<?> boxed, int component) {

        boolean isEmptyIn(Object object) {
            return Objects.equals(access.get(object), Types.zero(field.getType()));
        }
    }

    final Class<?> type;
    /** Kept, because asking the class is slow. */
    final boolean isRecord;
    /** Simple values come first, so that an object in a cycle has them before a set asks for its hash code. */
    final List<Member> members = new ArrayList<>();

    /** The member that is declared first, in the topmost class that has one; null without members. */
    final @Nullable Member first;

    final Shape shape;
    final String shapeText;
    /** The method of Java serialization that replaces an object after it was read. */
    final @Nullable Method readResolve;
    /** By present and former names. */
    final Map<String, Object> constants = new HashMap<>();

    final @Nullable Singleton singleton;
    final Hooks hooks;

    /** See {@link #writesItself}. */
    final boolean serializesItself;

    /** Whether code of the class can change a saved value. An ordinary constructor cannot: the fields are set after it. */
    final boolean readingRunsCode;

    private final @Nullable Object[] emptyComponents;
    private volatile @Nullable ObjectInstantiator<?> instantiator;

    private Layout(Class<?> type) {
        this.type = type;
        this.isRecord = type.isRecord();
        this.emptyComponents = Stream.of(type.isRecord() ? type.getRecordComponents() : new RecordComponent[0])
                .map(component -> Types.zero(component.getType()))
                .toArray();
        List<String> removed = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Class<?> each = type; each != null && !isOfJdk(each) && !each.isEnum(); each = each.getSuperclass()) {
            RemovedFields annotation = each.getDeclaredAnnotation(RemovedFields.class);
            removed.addAll(annotation == null ? List.of() : List.of(annotation.value()));
            for (Field field : savedFields(each)) {
                String name = uniqueName(field.getName(), names);
                Shape.Slot slot = Shape.Slot.of(name, field.getType(), field.getGenericType(), formerNames(field));
                members.add(new Member(
                        field, slot, RecordField.orOrdinary(field), Types.boxed(field.getType()), componentOf(field)));
            }
        }
        this.first = firstOf(members);
        members.sort(Comparator.comparing(Member::slot, Shape.Slot.ORDER));
        this.shape = new Shape(
                type.getName(), removed, members.stream().map(Member::slot).toList());
        this.shapeText = shape.text();
        Method resolve = JavaSerializer.getReadResolveMethod(type);
        this.readResolve = resolve != null && resolve.trySetAccessible() ? resolve : null;
        findConstants();
        this.singleton = Singleton.of(type, members, constants.get(SINGLETON));
        this.hooks = new Hooks(type);
        this.serializesItself = !type.isEnum() && !type.isInterface() && writesItself(type);
        this.readingRunsCode =
                serializesItself || readResolve != null || (isRecord && !RecordConstructors.onlyAssigns(type));
    }

    /** @param declared in the order of their declarations, and those of a subclass before those of its parent */
    private static @Nullable Member firstOf(List<Member> declared) {
        return declared.stream()
                .reduce((one, next) ->
                        next.field().getDeclaringClass() == one.field().getDeclaringClass() ? one : next)
                .orElse(null);
    }

    static Layout of(Class<?> type) {
        AtomicReference<@Nullable Layout> slot = ALL.get(type);
        Layout known = slot.get();
        if (known != null) {
            return known;
        }
        synchronized (slot) {
            return Objects.requireNonNull(slot.updateAndGet(found -> found != null ? found : new Layout(type)));
        }
    }

    /** Tells a field from one of the same name in a subclass. */
    static String uniqueName(String name, Set<String> taken) {
        return taken.add(name) ? name : uniqueName("super." + name, taken);
    }

    ObjectInstantiator<?> instantiator() {
        ObjectInstantiator<?> known = instantiator;
        return known != null ? known : createInstantiator();
    }

    private synchronized ObjectInstantiator<?> createInstantiator() {
        ObjectInstantiator<?> known = instantiator;
        if (known == null) {
            known = type.isRecord() || hasPlainConstructor()
                    ? ObjectInstantiators.createObjectInstantiator(type)
                    : bypass();
            instantiator = known;
        }
        return known;
    }

    /**
     * Whether the objects are made by a constructor without parameters, which runs the initializers of the fields. One
     * that only exists for a framework and throws an exception does not count.
     */
    boolean hasPlainConstructor() {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor();
            return !type.isRecord() && (!constructor.trySetAccessible() || constructor.newInstance() != null);
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }

    /** Fory chooses this way of making an object only for a class that has no such constructor at all. */
    private ObjectInstantiator<?> bypass() {
        try {
            Constructor<?> constructor = Stream.of(ObjectInstantiators.class.getDeclaredClasses())
                    .filter(each -> each.getSimpleName().equals("ReflectionFactoryInstantiator"))
                    .findFirst()
                    .orElseThrow()
                    .getDeclaredConstructor(Class.class);
            constructor.setAccessible(true);
            return (ObjectInstantiator<?>) constructor.newInstance(type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("another version of Fory is on the class path", e);
        }
    }

    /** The arguments for the constructor of a record, before any has its value. */
    @Nullable
    Object[] emptyComponents() {
        return emptyComponents.clone();
    }

    static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader == ClassLoader.getPlatformClassLoader();
    }

    /** Whether the fields alone are not the object: it has methods of Java serialization, or inherits data of the JDK. */
    static boolean writesItself(Class<?> type) {
        Class<?> parent = type;
        while (parent != null && !isOfJdk(parent)) {
            parent = parent.getSuperclass();
        }
        for (; parent != null; parent = parent.getSuperclass()) {
            if (!savedFields(parent).isEmpty()) {
                return true;
            }
        }
        return Externalizable.class.isAssignableFrom(type)
                || JavaSerializer.getWriteReplaceMethod(type) != null
                || (Serializable.class.isAssignableFrom(type)
                        && (JavaSerializer.getWriteObjectMethod(type) != null
                                || JavaSerializer.getReadRefMethod(type) != null));
    }

    /** For a class that {@link #writesItself}: whether Fory leaves out the names of its fields. */
    boolean isReadByPosition() {
        return Throwable.class.isAssignableFrom(type) || ClassResolver.useReplaceResolveSerializer(type);
    }

    private static List<Field> savedFields(Class<?> type) {
        Field[] fields = type.getDeclaredFields();
        boolean chosen = Stream.of(fields).anyMatch(field -> field.isAnnotationPresent(Expose.class));
        return Stream.of(fields)
                .filter(field ->
                        !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers()))
                .filter(field ->
                        chosen ? field.isAnnotationPresent(Expose.class) : !field.isAnnotationPresent(Ignore.class))
                .toList();
    }

    private static List<String> formerNames(Field field) {
        FormerName annotation = field.getAnnotation(FormerName.class);
        return annotation == null ? List.of() : List.of(annotation.value());
    }

    private int componentOf(Field field) {
        return type.isRecord()
                ? Stream.of(type.getRecordComponents())
                        .map(RecordComponent::getName)
                        .toList()
                        .indexOf(field.getName())
                : -1;
    }

    private void findConstants() {
        if (type.isEnum()) {
            for (Object constant : type.getEnumConstants()) {
                constants.put(((Enum<?>) constant).name(), constant);
            }
        }
        for (Field field : type.getDeclaredFields()) {
            if (field.isEnumConstant()) {
                formerNames(field).forEach(name -> constants.putIfAbsent(name, constants.get(field.getName())));
            } else if (!type.isEnum() && isSingleton(field)) {
                Object instance = valueOf(field, null);
                if (instance != null) {
                    constants.put(SINGLETON, instance);
                }
            }
        }
    }

    private boolean isSingleton(Field field) {
        return field.getName().equals(SINGLETON)
                && Modifier.isStatic(field.getModifiers())
                && field.getType() == type
                && field.trySetAccessible();
    }

    static @Nullable Object valueOf(Field field, @Nullable Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
