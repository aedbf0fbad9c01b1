package io.github.distributedsupervisor.internal.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.fory.reflect.FieldAccessor;
import org.jspecify.annotations.Nullable;

/**
 * The values of the JDK that are not left to Fory: those that it changes or refuses, and the containers, for whose
 * elements it would need the classes. The first form that takes a class counts.
 */
@SuppressWarnings({"unchecked", "NullAway"}) // parts are untyped
final class JdkForms {

    static final String ARRAY = "array";

    static final Object[] NONE = {};
    private static final Map<String, JdkForm> FORMS = new LinkedHashMap<>();

    private static final ClassValue<Map<String, FieldAccessor>> FIELDS = new ClassValue<>() {
        @Override
        protected Map<String, FieldAccessor> computeValue(Class<?> type) {
            Map<String, FieldAccessor> fields = new HashMap<>();
            for (Class<?> each = type; each != null; each = each.getSuperclass()) {
                for (Field field : each.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        fields.putIfAbsent(field.getName(), FieldAccessor.createAccessor(field));
                    }
                }
            }
            return fields;
        }
    };

    private static final ClassValue<Optional<JdkForm>> BY_CLASS = new ClassValue<>() {
        @Override
        protected Optional<JdkForm> computeValue(Class<?> type) {
            return FORMS.values().stream()
                    .filter(form -> form.takes().test(type))
                    .findFirst();
        }
    };

    static {
        CollectionForms.addAll();
        ValueForms.addAll();
    }

    private JdkForms() {}

    static @Nullable JdkForm of(Class<?> type) {
        return BY_CLASS.get(type).orElse(null);
    }

    static JdkForm named(String name) {
        JdkForm form = FORMS.get(name);
        if (form == null) {
            throw new Unfit("this node does not know values of the kind '" + name + "'; upgrade it");
        }
        return form;
    }

    /** The memory that a form takes for its elements before it has them. */
    static long bytesReservedBy(JdkForm form, Object[] parts) {
        boolean reserves = form.name().equals(ARRAY) || form.name().equals("ArrayBlockingQueue");
        return reserves ? 4L * (Integer) parts[parts.length - 1] : 0;
    }

    /** The length of a list that repeats one element; 0 for another value. */
    static int repeatedBy(JdkForm form, Object[] parts) {
        return form.name().equals("CopiesList") ? Math.max(0, (Integer) parts[0]) : 0;
    }

    /** An empty container like that of a form, which takes any elements. */
    static Object plain(JdkForm form) {
        String name = form.name().toLowerCase(Locale.ROOT);
        if (name.contains("map") || name.equals("hashtable") || name.equals("properties")) {
            return new LinkedHashMap<>();
        }
        return name.contains("set") ? new LinkedHashSet<>() : new ArrayList<>();
    }

    /** The map of which a value is a view; null when it is none. */
    static @Nullable Object mapBehind(JdkForm form, Object value) {
        if (value instanceof ConcurrentHashMap.KeySetView<?, ?> keys) {
            return keys.getMappedValue() == null ? keys.getMap() : null;
        }
        if (form.name().endsWith("view")) {
            for (FieldAccessor field : FIELDS.get(value.getClass()).values()) {
                if (Map.class.isAssignableFrom(field.getField().getType()) && field.get(value) != null) {
                    return field.get(value);
                }
            }
        }
        return null;
    }

    static <T> void filled(Class<T> type, Function<? super T, Object[]> parts, Function<Object[], ?> make) {
        add(type.getSimpleName(), is(type), value -> parts.apply((T) value), make::apply, true);
    }

    static <T> void made(Class<T> type, Function<? super T, Object[]> parts, Function<Object[], ?> make) {
        add(type.getSimpleName(), is(type), value -> parts.apply((T) value), make::apply, false);
    }

    static void add(
            String name,
            Predicate<Class<?>> takes,
            Function<Object, Object[]> parts,
            Function<Object[], Object> make,
            boolean filled) {
        if (FORMS.put(name, new JdkForm(name, takes, parts, make, filled)) != null) {
            throw new IllegalStateException("two forms are named " + name);
        }
    }

    static Predicate<Class<?>> is(Class<?> type) {
        return type::equals;
    }

    static Predicate<Class<?>> a(Class<?> type) {
        return type::isAssignableFrom;
    }

    static Predicate<Class<?>> nameBegins(String prefix) {
        return type -> type.getName().startsWith(prefix);
    }

    static Object[] parts(Object first, Object... more) {
        Object[] parts = new Object[1 + more.length];
        parts[0] = first;
        System.arraycopy(more, 0, parts, 1, more.length);
        return parts;
    }

    /** The values of private fields, for what a class does not tell otherwise. */
    static Object[] inside(Object value, String... names) {
        return Stream.of(names).map(name -> field(value, name).get(value)).toArray();
    }

    static FieldAccessor field(Object value, String name) {
        return FIELDS.get(value.getClass()).get(name);
    }
}
