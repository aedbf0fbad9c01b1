package io.github.distributedsupervisor.boot.internal.pool;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** Reads private fields of pools and drivers. It takes none of their locks, which a hanging thread may hold. */
final class Fields {

    private Fields() {}

    /** Follows a path such as {@code client.socket}. Returns null if this version of the library lacks a field. */
    static @Nullable Object read(@Nullable Object root, String path) {
        Object value = root;
        for (String name : path.split("[.]", -1)) {
            Field field = value == null ? null : ReflectionUtils.findField(value.getClass(), name);
            if (field == null || !field.trySetAccessible()) {
                return null;
            }
            value = ReflectionUtils.getField(field, value);
        }
        return value;
    }
}
