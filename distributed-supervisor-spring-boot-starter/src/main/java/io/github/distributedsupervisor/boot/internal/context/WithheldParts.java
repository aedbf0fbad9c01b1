package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.exception.PrincipalUnavailableException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The containers and entries that have stayed behind in the copy of a user. Their use throws, so that they are not taken for empty. */
final class WithheldParts {

    /** Asks a map for its withheld keys, also through an unmodifiable view. */
    private static final Object QUESTION = new Object();

    private static final Class<?> VIEW = Collections.unmodifiableMap(Map.of()).getClass();

    private WithheldParts() {}

    /** A list, set or map whose methods throw. */
    static Object container(Class<?> type, String reason) {
        return Proxy.newProxyInstance(WithheldParts.class.getClassLoader(), new Class<?>[] {type}, new Refusal(reason));
    }

    /** Null unless the value is the result of {@link #container}. */
    static @Nullable String reasonOf(Object value) {
        return value instanceof Proxy && Proxy.getInvocationHandler(value) instanceof Refusal refusal
                ? refusal.reason()
                : null;
    }

    /** A map that throws when it is asked for one of these keys. It is a view of the JDK, so that a child can send it. */
    static Map<?, ?> map(Map<@Nullable Object, @Nullable Object> entries, Set<?> withheld) {
        return Collections.unmodifiableMap(new Entries(entries, withheld));
    }

    /** The keys that were given to {@link #map}; none for any other map. */
    static Set<?> keysOf(Map<?, ?> map) {
        try {
            return map.getClass() == VIEW && map.get(QUESTION) instanceof Set<?> keys ? keys : Set.of();
        } catch (ClassCastException e) {
            return Set.of(); // the view of a sorted map
        }
    }

    private static PrincipalUnavailableException failure(String reason) {
        return new PrincipalUnavailableException("a part of the user has stayed with the caller, because " + reason
                + " Read it there, and pass what you need as an argument or in the event.");
    }

    private record Refusal(String reason) implements InvocationHandler {

        @Override
        public Object invoke(Object proxy, Method method, @Nullable Object[] arguments) {
            return switch (method.getName()) {
                case "toString" -> UserFormat.NO_CREDENTIAL;
                case "hashCode" -> 0;
                case "equals" -> arguments[0] != null && reason.equals(reasonOf(arguments[0]));
                default -> throw failure(reason);
            };
        }
    }

    /** Iterates over the other entries only, so that the map can be printed and copied. */
    private static final class Entries extends AbstractMap<@Nullable Object, @Nullable Object> {

        private final Map<@Nullable Object, @Nullable Object> entries;
        private final Set<?> withheld;

        Entries(Map<@Nullable Object, @Nullable Object> entries, Set<?> withheld) {
            this.entries = entries;
            this.withheld = withheld;
        }

        @Override
        public Set<Entry<@Nullable Object, @Nullable Object>> entrySet() {
            return entries.entrySet();
        }

        @Override
        public boolean containsKey(@Nullable Object key) {
            return withheld.contains(key) || entries.containsKey(key);
        }

        @Override
        public @Nullable Object get(@Nullable Object key) {
            if (withheld.contains(key)) {
                throw failure("the entry '" + key + "' may hold a credential.");
            }
            return key == QUESTION ? withheld : entries.get(key);
        }
    }
}
