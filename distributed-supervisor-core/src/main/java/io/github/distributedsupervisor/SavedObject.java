package io.github.distributedsupervisor;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A saved object that today's classes cannot take, as {@link Stateful#upgradeState} gets it: a map from the names of its
 * fields to their values. A value that still fits its class is an object of that class; any other is a {@code
 * SavedObject} too. An enum constant that no longer exists has the single field {@code name}.
 *
 * <p>Saved objects can contain each other, so two of them are equal only if they are the same.
 */
public final class SavedObject extends AbstractMap<String, @Nullable Object> {

    private final String className;
    private final @Nullable Map<String, @Nullable Object> fields;

    /**
     * Creates a saved object, for example to test {@link Stateful#upgradeState}.
     *
     * @param className the name of the class that was saved; empty when it is not known
     * @param fields its fields, which are not copied; null when they cannot be read, so that it can only be discarded
     */
    public SavedObject(String className, @Nullable Map<String, @Nullable Object> fields) {
        this.className = className;
        this.fields = fields == null ? null : Collections.unmodifiableMap(fields);
    }

    /**
     * The class that was saved.
     *
     * @return its name; empty when it is not known
     */
    public String className() {
        return className;
    }

    /**
     * The value of a field. Unlike {@link #get}, this does not hide a wrong name.
     *
     * @param name the name of the field in the class that was saved
     * @param <T> the type of the value; for a primitive its wrapper
     * @return the value
     * @throws IllegalArgumentException when no such field was saved
     */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals", "NullAway"}) // the caller knows the old class
    public <T extends @Nullable Object> T field(String name) {
        if (!containsKey(name)) {
            throw new IllegalArgumentException(
                    "the saved " + className + " has no field '" + name + "', but " + keySet());
        }
        return (T) get(name);
    }

    @Override
    public Set<Entry<String, @Nullable Object>> entrySet() {
        if (fields == null) {
            throw new IllegalStateException("the fields of the saved state cannot be read without its classes");
        }
        return fields.entrySet();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }

    /** Shows no values, because a state can be secret. */
    @Override
    public String toString() {
        return "SavedObject[" + className + (fields == null ? "" : " " + fields.keySet()) + "]";
    }
}
