package io.github.distributedsupervisor.internal.support;

import io.github.distributedsupervisor.Sensitive;
import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out which classes and fields are {@link Sensitive}. In doubt, they are. */
public final class SensitiveMarks {

    private SensitiveMarks() {}

    /** A marked constant hides its whole enum, because the only hidden constant would be easy to guess. */
    public static boolean isOn(@Nullable Class<?> type) {
        return type != null
                && (type.isAnnotationPresent(Sensitive.class)
                        || (type.isEnum()
                                && Stream.of(type.getFields())
                                        .anyMatch(field ->
                                                field.isEnumConstant() && field.isAnnotationPresent(Sensitive.class)))
                        || isOn(type.getSuperclass())
                        || Stream.of(type.getInterfaces()).anyMatch(SensitiveMarks::isOn));
    }

    public static boolean isOn(Field field) {
        return field.isAnnotationPresent(Sensitive.class) || isOn(field.getType()) || isOnParameterFor(field);
    }

    /** Kotlin puts the annotation of a property that a constructor declares on the parameter, and not on the field. */
    private static boolean isOnParameterFor(Field field) {
        Class<?> owner = field.getDeclaringClass();
        return !owner.isRecord()
                && Stream.of(owner.getDeclaredConstructors())
                        .flatMap(constructor -> Stream.of(constructor.getParameters()))
                        .anyMatch(parameter ->
                                parameter.isAnnotationPresent(Sensitive.class) && maySet(parameter, field));
    }

    /** A class file need not have the names of parameters. Then each field of the parameter's type may be meant. */
    private static boolean maySet(Parameter parameter, Field field) {
        boolean namesAField = Stream.of(field.getDeclaringClass().getDeclaredFields())
                .anyMatch(each -> each.getName().equals(parameter.getName()));
        return namesAField
                ? field.getName().equals(parameter.getName())
                : field.getType().isAssignableFrom(parameter.getType());
    }
}
