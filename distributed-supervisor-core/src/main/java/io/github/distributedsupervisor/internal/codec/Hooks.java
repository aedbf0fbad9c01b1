package io.github.distributedsupervisor.internal.codec;

import java.io.Externalizable;
import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.fory.serializer.JavaSerializer;
import org.jspecify.annotations.Nullable;

/** The methods of Java serialization with which a class decides what is saved of its objects. */
final class Hooks {

    final @Nullable Method writeReplace;

    /** The nearest superclass that belongs to the JDK. */
    final Class<?> jdkParent;

    final boolean hasTransientFields;

    private final Class<?> type;

    /** Without those of the JDK. */
    private final List<Method> writeObject = new ArrayList<>();

    Hooks(Class<?> type) {
        this.type = type;
        Method replace = JavaSerializer.getWriteReplaceMethod(type);
        this.writeReplace = replace != null && replace.trySetAccessible() ? replace : null;
        boolean anyTransient = false;
        Class<?> each = type;
        for (; !Layout.isOfJdk(each); each = Objects.requireNonNullElse(each.getSuperclass(), Object.class)) {
            anyTransient |=
                    Stream.of(each.getDeclaredFields()).anyMatch(field -> Modifier.isTransient(field.getModifiers()));
            Method write =
                    Serializable.class.isAssignableFrom(each) ? JavaSerializer.getWriteObjectMethod(each, false) : null;
            if (write != null && write.trySetAccessible()) {
                writeObject.add(write);
            }
        }
        this.jdkParent = each;
        this.hasTransientFields = anyTransient;
    }

    /** Whether the class may leave out fields that are not transient. */
    boolean choosesWhatIsSaved() {
        return writeReplace != null || writesData();
    }

    private boolean writesData() {
        return !writeObject.isEmpty() || Externalizable.class.isAssignableFrom(type);
    }

    /**
     * The class whose {@code writeReplace} can be left out, because the fields are all that an object has; null when there
     * is none.
     */
    @Nullable
    Class<?> optionalReplacer() {
        return writeReplace != null
                        && !writesData()
                        && !hasTransientFields
                        && (jdkParent == Object.class || type.isRecord())
                ? writeReplace.getDeclaringClass()
                : null;
    }

    /** The object that is saved in the place of this one, which may be the same. */
    @Nullable
    Object replacementOf(Object value) {
        try {
            return writeReplace == null ? value : writeReplace.invoke(value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("writeReplace has failed", e);
        }
    }

    /** Lets an object write itself, and returns what it has written. */
    RecordedOutput outputOf(Object value) {
        try {
            RecordedOutput output = new RecordedOutput();
            Object replacement = replacementOf(value);
            if (replacement != value) {
                output.writeObject(replacement);
            } else if (value instanceof Externalizable external) {
                external.writeExternal(output);
            } else if (writeObject.isEmpty()) {
                output.defaultWriteObject();
            } else {
                for (Method method : writeObject) {
                    method.invoke(value, output);
                }
            }
            return output;
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("the object cannot write itself", e);
        }
    }
}
