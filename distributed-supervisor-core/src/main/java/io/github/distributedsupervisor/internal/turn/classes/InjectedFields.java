package io.github.distributedsupervisor.internal.turn.classes;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Tells by names and types which fields of a class get their values from outside, again for each instance. */
final class InjectedFields {

    private static final Set<String> INJECTING =
            Set.of("Autowired", "Value", "Inject", "Resource", "PersistenceContext", "PersistenceUnit");

    private final List<Field> fields;

    /** Those of the class's own constructors, and of all injected methods. */
    private final List<Parameter> parameters;

    InjectedFields(Class<?> type) {
        Constructor<?>[] constructors = type.getDeclaredConstructors();
        this.fields = DataTypes.fieldsOf(type).toList();
        this.parameters = Stream.<Executable>concat(
                        Stream.of(constructors)
                                .filter(each -> !each.isSynthetic())
                                .filter(each -> constructors.length == 1 || !Modifier.isPrivate(each.getModifiers())),
                        DataTypes.withSuperclasses(type)
                                .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                                .filter(InjectedFields::injects))
                .flatMap(each -> Stream.of(each.getParameters()))
                .toList();
    }

    boolean anyExist() {
        return !parameters.isEmpty() || fields.stream().anyMatch(InjectedFields::injects);
    }

    boolean includes(Field field) {
        return injects(field)
                || ((hasNamesake(field) || hasSpareParameter(field) || isSetting(field))
                        && !(Modifier.isFinal(field.getModifiers()) && new AssignedValues(field).areMadeOfNothing()));
    }

    private boolean hasNamesake(Field field) {
        return parameters.stream().anyMatch(parameter -> isNamed(parameter, field));
    }

    private static boolean isNamed(Parameter parameter, Field field) {
        return parameter.getName().equals(field.getName())
                || parameter.getDeclaringExecutable().getName().equalsIgnoreCase("set" + field.getName());
    }

    /** A parameter of another name supplies one field of its type, so there must be enough for all such fields. */
    private boolean hasSpareParameter(Field field) {
        long spare = parameters.stream()
                .filter(parameter -> fits(parameter, field))
                .filter(parameter -> fields.stream().noneMatch(each -> isNamed(parameter, each)))
                .count();
        return spare > 0
                && spare
                        >= fields.stream()
                                .filter(each -> each.getGenericType().equals(field.getGenericType()))
                                .filter(each -> !injects(each) && !hasNamesake(each))
                                .count();
    }

    /** Whether a parameter is a value of the field's type, or a bean or its provider. */
    private static boolean fits(Parameter parameter, Field field) {
        Type given = parameter.getParameterizedType();
        if (DataTypes.isOfJdk(field.getType())) {
            return given.equals(field.getGenericType());
        }
        return field.getType().isAssignableFrom(parameter.getType())
                || (given instanceof ParameterizedType provider
                        && !DataTypes.isContainer(parameter.getType())
                        && provider.getActualTypeArguments()[0].equals(field.getGenericType()));
    }

    /** Whether a final field has the name and the type of a part of injected configuration properties. */
    private boolean isSetting(Field field) {
        return Modifier.isFinal(field.getModifiers())
                && parameters.stream()
                        .flatMap(parameter -> DataTypes.fieldsOf(parameter.getType()))
                        .anyMatch(part -> part.getGenericType().equals(field.getGenericType())
                                && (part.getName().equals(field.getName()) || !DataTypes.isOfJdk(field.getType())));
    }

    static boolean injects(AnnotatedElement element) {
        return Stream.of(element.getAnnotations())
                .flatMap(each -> Stream.concat(
                        Stream.of(each), Stream.of(each.annotationType().getAnnotations())))
                .anyMatch(each -> INJECTING.contains(each.annotationType().getSimpleName()));
    }
}
