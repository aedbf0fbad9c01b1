package io.github.distributedsupervisor.internal.codec;

import java.lang.reflect.Field;
import org.apache.fory.reflect.FieldAccessor;
import org.jspecify.annotations.Nullable;

/**
 * Reads a component of a record from its field, as Java serialization does. Fory would call the accessor method, which
 * the application may have overridden to round or mask the value.
 */
final class RecordField extends FieldAccessor {

    private RecordField(Field field) {
        super(field);
    }

    /** Returns Fory's accessor for a field of another class, or of a record whose module is not open. */
    static FieldAccessor orOrdinary(Field field) {
        return field.getDeclaringClass().isRecord() && field.trySetAccessible()
                ? new RecordField(field)
                : FieldAccessor.createAccessor(field);
    }

    @Override
    public @Nullable Object get(Object record) {
        return Layout.valueOf(field, record);
    }
}
