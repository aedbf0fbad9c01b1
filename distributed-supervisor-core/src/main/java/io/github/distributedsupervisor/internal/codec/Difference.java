package io.github.distributedsupervisor.internal.codec;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/**
 * How a copy differs from its original.
 *
 * @param field the innermost field around the difference; null when there is none
 * @param culprit the innermost class around it whose code ran during the reading; null when there is none
 */
record Difference(
        String what, @Nullable String field, @Nullable Layout culprit) {

    static final Difference VALUE = new Difference("another value", null, null);
    static final Difference ELEMENTS = new Difference("other elements", null, null);

    static Difference ofClass(Object original, Object copy) {
        return new Difference(
                "a " + copy.getClass().getTypeName() + " instead of a "
                        + original.getClass().getTypeName(),
                null,
                null);
    }

    Difference in(Field around) {
        return field != null || culprit != null
                ? this
                : new Difference(
                        what,
                        "the field '" + around.getName() + "' of "
                                + around.getDeclaringClass().getName(),
                        null);
    }

    Difference causedBy(Layout layout) {
        return culprit != null ? this : new Difference(what, field, layout);
    }

    /** Explains the difference, which was found in a value of the given class. */
    Change asChange(Class<?> root) {
        Class<?> type = culprit == null ? root : culprit.type;
        return new Change(
                (field != null ? field : "a " + type.getTypeName()) + " is read back with " + what + ". " + advice());
    }

    private String advice() {
        if (culprit == null) {
            return "Check that no other thread changes it, that no order depends on a transient field, and that "
                    + Renames.FILE + " renames no class that is still in use";
        }
        String name = culprit.type.getName();
        if (culprit.serializesItself) {
            return name
                    + " serializes itself, so reading runs its constructor or methods. Let them restore exactly what"
                    + " the object had, make a field that is only a cache transient, or keep the data in a record";
        }
        if (culprit.readResolve != null) {
            return "Each reading runs " + (culprit.isRecord ? "the constructor and " : "") + "readResolve of " + name
                    + ", which must keep the saved values";
        }
        return "Each reading runs the constructor of " + name
                + " again, so move what changes the value into a static factory method";
    }
}
