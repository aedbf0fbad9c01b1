package io.github.distributedsupervisor.internal.bridge;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The codec's rules for a class that has changed, for a propagator that saves the fields of objects itself. A change that they
 * refuse throws an {@code InvalidMessageException}, whose message shows no value.
 */
public interface ClassVersions {

    /** The text to save with the objects of a class. It leaves out transient fields, and those that others keep readable. */
    String describe(Class<?> type, Predicate<Field> ofOthers);

    /**
     * Compares today's class with the description of another version. That is slow, so keep the result.
     *
     * @param copy copies the value of a field for a constructor, which may change it
     * @param same compares two such values by their contents
     */
    Conversion compare(
            String saved,
            Class<?> today,
            Predicate<Field> ofOthers,
            UnaryOperator<@Nullable Object> copy,
            BiPredicate<@Nullable Object, @Nullable Object> same);

    /** Makes objects of today's class from the fields of one other version. Any thread. */
    interface Conversion {

        /** Null if today's class lacks the field, or the description has left it out. */
        @Nullable
        Field fieldFor(String savedName);

        /** A saved value in the type that its field has today. */
        @Nullable
        Object fitted(Field field, @Nullable Object saved);

        /** An object to fill, unless the class is a record. Its constructor without parameters has run, if it has one. */
        Object newObject();

        /** The values of the fields that were not saved, where {@link #newObject} does not give them. */
        Map<Field, @Nullable Object> addedTo(Map<Field, @Nullable Object> saved);
    }
}
