package io.github.distributedsupervisor.internal.turn.classes;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells by its declaration and its assignments whether a field of an entity can collect data while the entity runs. */
final class MutableFields {

    /** Loggers, meters, clocks, clients and the handles of this library, which hold nothing that an entity could miss. */
    private static final Pattern HANDLES = Pattern.compile(
            "(org\\.slf4j|org\\.apache\\.(logging|commons\\.logging)|java\\.util\\.logging|io\\.micrometer"
                    + "|io\\.opentelemetry|io\\.github\\.oshai|mu)\\..*|java\\.lang\\.System\\$Logger|java\\.time\\.Clock"
                    + "|(org\\.springframework|java\\.net\\.http|tools\\.jackson|com\\.fasterxml)\\..*(Client|Template|Mapper)"
                    + "|io\\.github\\.distributedsupervisor\\.(ChildContext|ChildRef|Cancellable|Consumption"
                    + "|DistributedSupervisor|DurableMessages)(\\$.*)?");

    private static final Pattern IMMUTABLE = Pattern.compile(
            "com\\.google\\.common\\.collect\\.Immutable.*|(io\\.vavr|kotlinx\\.collections\\.immutable)\\..*");

    private final Class<?> entity;
    private final InjectedFields injected;
    private final LaterAssignments assignedLater;

    /** The beans of the entity, which it may pass on to its helpers. */
    private final List<Class<?>> beans;

    MutableFields(Class<?> entity) {
        this.entity = entity;
        this.injected = new InjectedFields(entity);
        this.assignedLater = new LaterAssignments(entity);
        this.beans = Stream.concat(
                        Stream.of(entity.getDeclaredConstructors())
                                .flatMap(each -> Stream.of(each.getParameterTypes())),
                        DataTypes.fieldsOf(entity).filter(injected::includes).map(Field::getType))
                .filter(type -> !DataTypes.isOfJdk(type))
                .toList();
    }

    boolean canChange(Field field) {
        return (!injected.includes(field) || assignedLater.include(field)) && canChange(field, new HashSet<>());
    }

    private boolean canChange(Field field, Set<Type> seen) {
        if (isHandle(field.getGenericType()) || isOfLombok(field)) {
            return false;
        }
        if (!Modifier.isFinal(field.getModifiers())) {
            return true;
        }
        AssignedValues values = new AssignedValues(field);
        if (field.getGenericType() instanceof ParameterizedType generic && values.areUnmodifiable()) {
            return hasMutableArgument(generic, seen);
        }
        return isMutable(field.getGenericType(), seen)
                || (!Modifier.isFinal(field.getType().getModifiers()) && values.canChange(this::isOwn, this::isGiven));
    }

    /** Whether a lambda that captures an object of this class refers to the entity, a parameter of it or a bean. */
    private boolean isGiven(String name) {
        return Stream.concat(
                        Stream.concat(DataTypes.withSuperclasses(entity), beans.stream()),
                        Stream.of(entity.getDeclaredConstructors())
                                .flatMap(each -> Stream.of(each.getParameterTypes())))
                .anyMatch(type -> type.getName().equals(name));
    }

    /** Includes a container of handles, such as a meter for each outcome. */
    private static boolean isHandle(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return DataTypes.isContainer((Class<?>) generic.getRawType())
                    ? isHandle(arguments[arguments.length - 1])
                    : isHandle(generic.getRawType());
        }
        return HANDLES.matcher(type.getTypeName()).matches();
    }

    /** The fields of {@code @Synchronized} and {@code @Getter(lazy = true)}, which cannot be made transient. */
    private static boolean isOfLombok(Field field) {
        return field.getName().startsWith("$")
                || (field.getGenericType()
                                .getTypeName()
                                .equals("java.util.concurrent.atomic.AtomicReference<java.lang.Object>")
                        && Stream.of(field.getDeclaringClass().getDeclaredMethods())
                                .anyMatch(getter -> getter.getName().equalsIgnoreCase("get" + field.getName())));
    }

    private boolean isMutable(Type type, Set<Type> seen) {
        if (!seen.add(type)) {
            return false;
        }
        if (type instanceof ParameterizedType generic) {
            Class<?> raw = (Class<?>) generic.getRawType();
            boolean holdsArguments = DataTypes.isContainer(raw) || DataTypes.isData(raw);
            return isMutable(raw, seen) || (holdsArguments && hasMutableArgument(generic, seen));
        }
        if (type instanceof WildcardType wildcard) {
            return isMutable(wildcard.getUpperBounds()[0], seen);
        }
        if (!(type instanceof Class<?> raw)) {
            return type.getTypeName().endsWith("[]");
        }
        if (raw.isEnum()
                || beans.contains(raw)
                || IMMUTABLE.matcher(raw.getName()).matches()) {
            return false;
        }
        if (DataTypes.isContainer(raw)) {
            return true;
        }
        // the insides of a library's client, template or mapper are not the entity's data
        return (isOwn(raw.getName()) || DataTypes.isData(raw))
                && (DataTypes.fieldsOf(raw).anyMatch(field -> canChange(field, seen))
                        || (raw.isSealed()
                                && Stream.of(raw.getPermittedSubclasses()).anyMatch(each -> isMutable(each, seen))));
    }

    private boolean hasMutableArgument(ParameterizedType generic, Set<Type> seen) {
        return Stream.of(generic.getActualTypeArguments()).anyMatch(each -> isMutable(each, seen));
    }

    /** Whether the package of a class begins like that of the entity, as {@code com.shop} does. */
    private boolean isOwn(String name) {
        return rootOf(name).equals(rootOf(entity.getName()));
    }

    private static List<String> rootOf(String name) {
        String packageName = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        return Stream.of(packageName.split("\\.")).limit(2).toList();
    }
}
