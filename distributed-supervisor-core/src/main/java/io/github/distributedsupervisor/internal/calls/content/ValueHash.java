package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.spi.MessageCodec;
import java.io.Externalizable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hashes request keys and arguments so that all processes get the same result. The bytes of the codec do not do for
 * that: they depend on the order in a set, on which equal objects are identical, and on the version of a class. The
 * results are stored, so the calculation must never change.
 */
public final class ValueHash {

    /** The fields that make up an object. Empty when only the codec knows its content. */
    private static final ClassValue<Optional<List<Field>>> FIELDS = new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            for (Class<?> each = type; each != Object.class && each != Record.class; each = each.getSuperclass()) {
                if (each.isArray() || each.getName().startsWith("java.") || writesItself(each)) {
                    return Optional.empty();
                }
                fields.addAll(ExceptionClasses.fieldsOf(each));
            }
            fields.removeIf(field -> Modifier.isTransient(field.getModifiers()));
            return fields.stream().allMatch(Field::trySetAccessible) ? Optional.of(fields) : Optional.empty();
        }
    };

    private final MessageDigest digest = sha256();
    private final IdentityHashMap<Object, Long> known = new IdentityHashMap<>();
    private final MessageCodec codec;

    /** Chooses among the names of a class, field or constant; null for today's. */
    private final @Nullable Function<List<String>, String> naming;

    public ValueHash(MessageCodec codec) {
        this(codec, null);
    }

    /** Hashes as an earlier version of the application did, which had other names. */
    ValueHash(MessageCodec codec, @Nullable Function<List<String>, String> naming) {
        this.codec = codec;
        this.naming = naming;
    }

    /** The fields that make up an object of this class. Empty when only the codec knows its content. */
    static Optional<List<Field>> fieldsOf(Class<?> type) {
        return FIELDS.get(type);
    }

    private long ofName(String today, Function<Names, List<String>> all) {
        return of(naming == null ? today : naming.apply(all.apply(new Names(codec))));
    }

    private long ofClass(Class<?> type) {
        return ofName(type.getSimpleName(), names -> names.simpleOf(type));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each JVM has SHA-256", e);
        }
    }

    private static boolean writesItself(Class<?> type) {
        return Externalizable.class.isAssignableFrom(type)
                || Stream.of(type.getDeclaredMethods())
                        .map(Method::getName)
                        .anyMatch(name -> name.equals("writeObject") || name.equals("writeReplace"));
    }

    public UUID ofKey(String key) {
        ByteBuffer characters = ByteBuffer.allocate(key.length() * Character.BYTES);
        characters.asCharBuffer().put(key);
        ByteBuffer hash = ByteBuffer.wrap(digest.digest(characters.array()));
        return new UUID(hash.getLong(), hash.getLong());
    }

    public long of(@Nullable Object value) {
        if (value == null) {
            return 0;
        }
        Long earlier = known.putIfAbsent(value, 1L); // the value for a reference back to it
        long hash = earlier != null ? earlier : calculate(value);
        known.put(value, hash);
        return hash;
    }

    private long calculate(Object value) {
        if (value instanceof String text) {
            return ofKey(text).getMostSignificantBits();
        }
        if (value instanceof Enum<?> constant) {
            return pair(ofClass(constant.getDeclaringClass()), ofName(constant.name(), names -> names.of(constant)));
        }
        if (value instanceof Optional<?> optional) {
            return pair('?', of(optional.orElse(null)));
        }
        if (value instanceof Map<?, ?> map) {
            return pair(
                    'M',
                    map.entrySet().stream()
                            .mapToLong(entry -> pair(of(entry.getKey()), of(entry.getValue())))
                            .sum());
        }
        if (value instanceof Set<?> set) {
            return pair('S', set.stream().mapToLong(this::of).sum());
        }
        if (value instanceof Collection<?> elements) {
            return inOrder(elements.toArray());
        }
        if (value instanceof Object[] elements) {
            return inOrder(elements);
        }
        return FIELDS.get(value.getClass())
                .map(fields -> ofFields(value, fields))
                .orElseGet(() -> ofBytes(codec.encode(value)));
    }

    private long inOrder(@Nullable Object[] elements) {
        long hash = 'L';
        for (Object element : elements) {
            hash = pair(hash, of(element));
        }
        return hash;
    }

    /** Leaves out fields that are not set, so that a call can be repeated across a deployment that adds one. */
    private long ofFields(Object value, List<Field> fields) {
        long sum = 0;
        for (Field field : fields) {
            Object content = read(field, value);
            boolean zero = content instanceof Number number ? number.doubleValue() == 0 : Boolean.FALSE.equals(content);
            if (content != null && !(zero && field.getType().isPrimitive())) {
                sum += pair(ofName(field.getName(), names -> names.of(value.getClass(), field)), of(content));
            }
        }
        return pair(ofClass(value.getClass()), sum);
    }

    static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was made accessible", e);
        }
    }

    private long pair(long first, long second) {
        return ofBytes(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(first)
                .putLong(second)
                .array());
    }

    private long ofBytes(byte[] bytes) {
        return ByteBuffer.wrap(digest.digest(bytes)).getLong();
    }
}
