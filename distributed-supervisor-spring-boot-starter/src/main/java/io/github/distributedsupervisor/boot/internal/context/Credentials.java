package io.github.distributedsupervisor.boot.internal.context;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** Recognizes passwords and tokens by their names and forms, so that no default sends them to a node or the database. */
public final class Credentials {

    private static final List<String> WORDS = List.of(
            "passw",
            "pwd",
            "secret",
            "token",
            "credential",
            "authorization",
            "jwt",
            "bearer",
            "apikey",
            "api-key",
            "api_key",
            "privatekey",
            "cookie",
            "session");

    /** The values of the header Authorization, and a JSON web token. */
    private static final Pattern FORMS =
            Pattern.compile("Bearer \\S{8,}|Basic [A-Za-z0-9+/=]{12,}|eyJ[\\w-]+\\.[\\w.-]+");

    /** A name that ends with the credential itself, unlike tokenType or secretary. */
    private static final Pattern NAME_OF_ONE = Pattern.compile("(?i).*(passw(or)?d|pwd|secret|token|credential"
            + "|authorization|jwt|bearer|api_?key|privatekey|cookie|session)s?_?(hash|salt|key|value|id|header)?");

    private static final Pattern WEB_TOKEN = Pattern.compile("eyJ[\\w-]{8,}+\\.[\\w-]*+\\.");

    /** A value with more objects is not examined to its end, and counts as a credential. */
    private static final int MOST_OBJECTS = 200;

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            ReflectionUtils.doWithFields(
                    type,
                    fields::add,
                    field -> !Modifier.isStatic(field.getModifiers())
                            && !isOfJdk(field.getDeclaringClass())
                            && field.trySetAccessible());
            return List.copyOf(fields);
        }
    };

    private Credentials() {}

    public static boolean isNamedBy(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        for (String word : WORDS) {
            if (lowerCase.contains(word)) {
                return true;
            }
        }
        return false;
    }

    /** Whether code would expect null under this name in an object without credentials. */
    static boolean isNameOfOne(String name) {
        return NAME_OF_ONE.matcher(name).matches();
    }

    /** Whether a JSON web token is a part of the text. */
    static boolean occursIn(String text) {
        return text.contains("eyJ") && WEB_TOKEN.matcher(text).find();
    }

    /** Whether the value, or any object in it, may be a credential. */
    public static boolean mayBeIn(Object value) {
        if (value instanceof String text) {
            return (text.startsWith("B") || text.startsWith("eyJ"))
                    && FORMS.matcher(text).matches();
        }
        return mayBeIn(value, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static boolean mayBeIn(@Nullable Object value, Set<Object> seen) {
        if (value == null || !seen.add(value)) {
            return false;
        }
        if (seen.size() > MOST_OBJECTS || isOrNamesOne(value)) {
            return true;
        }
        return partsOf(value).anyMatch(part -> mayBeIn(part, seen));
    }

    /** Whether the object has this text in a field that is named like a credential. */
    static boolean keepsAsOne(Object owner, String text) {
        for (Field field : fieldsOf(owner.getClass())) {
            if (text.equals(ReflectionUtils.getField(field, owner)) && isNamedBy(field.getName())) {
                return true;
            }
        }
        return false;
    }

    /** The fields of an object, without those that the JDK declares. */
    static List<Field> fieldsOf(Class<?> type) {
        return FIELDS.get(type);
    }

    /** The texts, numbers and constants in the fields of an object and of those that it wraps, except its credentials. */
    static List<String> plainFieldsOf(Object value) {
        return plainFieldsOf(value, true).sorted().toList();
    }

    private static Stream<String> plainFieldsOf(Object value, boolean withWrapped) {
        return fieldsOf(value.getClass()).stream()
                .filter(field -> !isNamedBy(field.getName()))
                .flatMap(field -> {
                    Object content = ReflectionUtils.getField(field, value);
                    if (content instanceof Comparable && !mayBeIn(content)) {
                        return Stream.of(field.getName() + "=" + content);
                    }
                    return content != null && withWrapped ? plainFieldsOf(content, false) : Stream.empty();
                });
    }

    private static boolean isOrNamesOne(Object value) {
        if (value instanceof String) {
            return mayBeIn(value);
        }
        if (value instanceof Map<?, ?> map && isOfJdk(map.getClass())) {
            return map.keySet().stream().anyMatch(key -> isNamedBy(String.valueOf(key)));
        }
        return FIELDS.get(value.getClass()).stream()
                .anyMatch(field -> isNamedBy(field.getName())
                        && !field.getType().isPrimitive()
                        && ReflectionUtils.getField(field, value) != null);
    }

    /** Reads other collections than those of the JDK by their fields, because they may load their elements. */
    private static Stream<? extends @Nullable Object> partsOf(Object value) {
        if (value instanceof Object[] elements) {
            return Arrays.stream(elements);
        }
        if (!isOfJdk(value.getClass())) {
            return FIELDS.get(value.getClass()).stream().map(field -> ReflectionUtils.getField(field, value));
        }
        if (value instanceof Map<?, ?> map) {
            return map.values().stream();
        }
        if (value instanceof Optional<?> optional) {
            return optional.stream();
        }
        return value instanceof Collection<?> elements ? elements.stream() : Stream.empty();
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }
}
