package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.SavedObject;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Decides how the objects of each class are written, or that they are refused. Any thread. */
final class Ways {

    /**
     * How the objects of a class are written.
     *
     * @param tag a {@link Tag}; {@link #BY_FORY} for none
     * @param mayChange whether only a comparison shows that an object arrives equal
     * @param renamed whether a reader takes the class for another one
     */
    record Way(byte tag, @Nullable Layout layout, @Nullable JdkForm form, boolean mayChange, boolean renamed) {}

    static final byte BY_FORY = 0;

    private final AllowedTypes allowed;
    private final Classes classes;
    private final Map<Class<?>, Way> known = new ConcurrentHashMap<>();

    Ways(AllowedTypes allowed, Classes classes) {
        this.classes = classes;
        this.allowed = allowed;
    }

    /** Throws {@link Unfit} when the class is refused. */
    Way of(Class<?> type) {
        Way way = known.get(type);
        if (way == null) {
            way = decide(type);
            known.put(type, way);
        }
        return way;
    }

    /** Throws {@link Unfit} when the name of the class may not be in the bytes. */
    void requireAllowed(Class<?> type) {
        if (!allows(type)) {
            throw new Unfit(
                    Layout.isOfJdk(type) && !type.isHidden()
                            ? "it contains a " + type.getTypeName()
                                    + ", but only value types and collections of the JDK"
                                    + " are allowed; keep only data in it, or make that field transient"
                            : Objects.requireNonNullElse(Refusals.ofEntity(type), Refusals.ofClass(type.getName())));
        }
    }

    boolean allows(Class<?> type) {
        return allowed.allows(type.getName());
    }

    private Way decide(Class<?> type) {
        JdkForm form = JdkForms.of(type);
        if (form != null) {
            return new Way(Tag.JDK, null, form, false, false);
        }
        if (type == Class.class) {
            return new Way(Tag.CLASS, null, null, false, false);
        }
        if (type.isHidden() && !Serializable.class.isAssignableFrom(type)) {
            throw new Unfit(Refusals.ofClass(type.getName()));
        }
        if (type == SavedObject.class) {
            throw new Unfit("it still contains a SavedObject; upgradeState must convert or drop each one");
        }
        if (Proxy.isProxyClass(type)) {
            throw new Unfit("it contains the proxy " + type.getName() + ", such as a bean or a child, which exists on"
                    + " this node only; keep its name instead, or make that field transient");
        }
        if (Enum.class.isAssignableFrom(type)) {
            Class<?> declaring = type.isEnum() ? type : type.getSuperclass();
            requireAllowed(declaring);
            return new Way(Tag.CONSTANT, Layout.of(declaring), null, isRenamed(declaring), isRenamed(declaring));
        }
        if (!Throwable.class.isAssignableFrom(type) || !Layout.isOfJdk(type)) { // Fory knows a few of these
            requireAllowed(type);
        }
        if (Layout.isOfJdk(type) || type.isHidden()) {
            return new Way(BY_FORY, null, null, false, false);
        }
        if (type.isAnonymousClass() && !WebValues.includes(type.getName()) && !classes.wasRead(type)) {
            throw new Unfit(type.getName() + " is an anonymous class. The compiler numbers these, so a later version"
                    + " could take another class for it; give it a name");
        }
        Layout layout = Layout.of(type);
        boolean mayLoseOrder = layout.hooks.hasTransientFields
                && (Comparable.class.isAssignableFrom(type) || Comparator.class.isAssignableFrom(type));
        return new Way(
                layout.serializesItself ? Tag.SELF_WRITTEN : Tag.OBJECT,
                layout,
                null,
                layout.readingRunsCode || mayLoseOrder || isRenamed(type),
                isRenamed(type));
    }

    private boolean isRenamed(Class<?> type) {
        return !classes.renames.nameOfToday(type.getName()).equals(type.getName());
    }
}
