package io.github.distributedsupervisor.internal.bridge;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the value of a tenant into the text that identifies it. That text is stored in the names of entities, so it must stay the
 * same for as long as the tenant exists. An object with several fields cannot promise that.
 */
public final class TenantText {

    private static final int MOST_WRAPPERS = 4;

    private TenantText() {}

    /** Whether values of this declared type can have a text. An interface or an open class may have a fitting subclass. */
    public static boolean canName(Class<?> type) {
        for (int depth = 0; depth <= MOST_WRAPPERS; depth++) {
            List<Field> fields = fieldsOf(type);
            if (isText(type) || type.isPrimitive() || (fields.isEmpty() && !Modifier.isFinal(type.getModifiers()))) {
                return true;
            }
            if (fields.size() != 1 || isOfJdk(type)) {
                return false;
            }
            type = fields.get(0).getType();
        }
        return false;
    }

    /** The type of the only field of a class; null if it has none or several. */
    public static @Nullable Class<?> wrappedBy(Class<?> type) {
        List<Field> fields = fieldsOf(type);
        return fields.size() == 1 ? fields.get(0).getType() : null;
    }

    /** Null if the value is no id, and does not wrap one. */
    public static @Nullable String of(Object tenant) {
        Object value = tenant;
        for (int depth = 0; value != null && depth <= MOST_WRAPPERS; depth++) {
            if (isText(value.getClass())) {
                return value instanceof Enum<?> constant ? constant.name() : value.toString();
            }
            value = onlyFieldOf(value);
        }
        return null;
    }

    private static boolean isText(Class<?> type) {
        return Enum.class.isAssignableFrom(type) || (isOfJdk(type) && Comparable.class.isAssignableFrom(type));
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    private static @Nullable Object onlyFieldOf(Object wrapper) {
        List<Field> fields = fieldsOf(wrapper.getClass());
        try {
            return fields.size() == 1 && fields.get(0).trySetAccessible()
                    ? fields.get(0).get(wrapper)
                    : null;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the field is accessible", e);
        }
    }

    private static List<Field> fieldsOf(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                .toList();
    }
}
