package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.spi.MessageCodec;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Has a hash for each field in the arguments of a call, so that a repetition is recognized after their classes have
 * changed: only the fields that both versions have are compared. Its size depends on the classes, not on the values.
 *
 * <p>The hashes form a tree whose levels alternate. A class has its fields below it, and a field the classes and enum
 * constants that were found in it. The bytes are stored, so the calculation must never change.
 */
final class FieldHashes {

    private static final int MOST_NODES = 250;
    private static final int MOST_VALUES = 100_000;
    private static final int NODE_BYTES = 7;

    private final ValueHash hash;
    private final Names names;
    private final Node root = new Node(List.of());
    private final Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Describes the classes and constants that were found. */
    private final Set<String> shapes = new HashSet<>();

    private int nodes = 1;
    private int values;

    private static final class Node {
        /** Today's name first. Empty in a stored tree. */
        final List<String> names;

        final Map<Short, Node> below = new HashMap<>();

        /** The sum over all values in this place, each hashed with its position in lists and maps. */
        int sum;

        Node(List<String> names) {
            this.names = names;
        }

        Node absorb(Node other) {
            sum += other.sum;
            other.below.forEach((name, node) -> below.merge(name, node, Node::absorb));
            return this;
        }
    }

    /** @param call the signature, then the arguments */
    FieldHashes(@Nullable Object[] call, MessageCodec codec) {
        this.hash = new ValueHash(codec);
        this.names = new Names(codec);
        String signature = String.valueOf(call[0]);
        root.sum =
                mix(call.length, signature.substring(0, signature.indexOf('(')).hashCode());
        for (int i = 1; i < call.length; i++) {
            add(below(root, List.of(String.valueOf(i))), call[i], 0);
        }
    }

    private boolean isTooLarge() {
        return nodes > MOST_NODES || values > MOST_VALUES;
    }

    /** Empty when the arguments have no class that can change, or too many fields or values. */
    byte[] toBytes() {
        if (shapes.isEmpty() || isTooLarge()) {
            return new byte[0];
        }
        byte[] bytes = new byte[Integer.BYTES + nodes * NODE_BYTES - Short.BYTES];
        write(root, ByteBuffer.wrap(bytes).putInt(shapes.hashCode()));
        return bytes;
    }

    /** Whether other versions of the classes have written these bytes, for the same values in all common fields. */
    boolean matchAfterChange(byte[] stored) {
        ByteBuffer in = ByteBuffer.wrap(stored);
        return in.hasRemaining() && !isTooLarge() && in.getInt() != shapes.hashCode() && match(root, read(in), true);
    }

    private void add(Node field, @Nullable Object value, int position) {
        values++;
        if (value == null || isTooLarge() || !path.add(value)) {
            field.sum += mix(position, 0);
            return;
        }
        if (value instanceof Enum<?> constant) {
            shapes.add(constant.getDeclaringClass().getName() + "." + constant.name());
            below(field, namesOf(constant)).sum += mix(position, 1);
        } else if (value instanceof Optional<?> optional) {
            add(field, optional.orElse(null), mix(position, '?'));
        } else if (value instanceof Map<?, ?> map) {
            addEntries(below(field, List.of("{}")), map, position);
        } else if (value instanceof Collection<?> elements) {
            addElements(field, elements.toArray(), !(value instanceof Set), position);
        } else if (value instanceof Object[] elements) {
            addElements(field, elements, true, position);
        } else {
            ValueHash.fieldsOf(value.getClass())
                    .ifPresentOrElse(
                            fields -> addFields(field, value, fields, position),
                            () -> field.sum += mix(position, ofPlain(value)));
        }
        path.remove(value);
    }

    private void addEntries(Node node, Map<?, ?> map, int position) {
        node.sum += mix(position, map.size());
        map.forEach((key, value) -> {
            boolean plain = key instanceof String || key instanceof Number;
            add(below(node, List.of("key")), key, position);
            add(below(node, List.of("value")), value, plain ? mix(position, ofPlain(key)) : position);
        });
    }

    private void addElements(Node field, @Nullable Object[] elements, boolean ordered, int position) {
        field.sum += mix(mix(position, '['), elements.length);
        for (int i = 0; i < elements.length; i++) {
            add(field, elements[i], mix(position, ordered ? i : -1));
        }
    }

    private void addFields(Node field, Object owner, List<Field> fields, int position) {
        Class<?> type = owner.getClass();
        Node node = below(field, namesOf(type));
        node.sum += mix(position, 1);
        if (shapes.add(type.getName())) {
            fields.forEach(each -> shapes.add(type.getName() + "#" + each.getName() + " "
                    + each.getGenericType().getTypeName()));
        }
        for (Field each : fields) {
            add(below(node, names.of(type, each)), ValueHash.read(each, owner), position);
        }
    }

    private List<String> namesOf(Class<?> type) {
        return names.ofClass(type.getName()).stream()
                .map(name -> name.replace('$', '.'))
                .toList();
    }

    private List<String> namesOf(Enum<?> constant) {
        return namesOf(constant.getDeclaringClass()).stream()
                .flatMap(type -> names.of(constant).stream().map(name -> type + "." + name))
                .toList();
    }

    /** A number can get another type. */
    private int ofPlain(Object value) {
        boolean finite = value instanceof Number number
                && value.getClass().getName().startsWith("java.")
                && Double.isFinite(number.doubleValue());
        Object plain = finite ? "#" + new BigDecimal(value.toString()).stripTrailingZeros() : value;
        return Long.hashCode(hash.of(plain));
    }

    private Node below(Node parent, List<String> allNames) {
        return parent.below.computeIfAbsent(idOf(allNames.get(0)), first -> {
            nodes++;
            return new Node(allNames);
        });
    }

    private static short idOf(String name) {
        return (short) mix(name.length(), name.hashCode());
    }

    private static int mix(int first, int second) {
        long mixed = (((long) first << 32) | (second & 0xFFFF_FFFFL)) * 0x9E37_79B9_7F4A_7C15L + 1;
        return (int) (((mixed ^ (mixed >>> 29)) * 0xBF58_476D_1CE4_E5B9L) >>> 32);
    }

    /** A field may be missing on either side, but a class or constant may not. */
    private static boolean match(Node today, Node stored, boolean hasFields) {
        // renamed ones first, because another field may have taken the old name
        List<Node> parts = today.below.values().stream()
                .sorted(Comparator.comparing(part -> part.names.size() == 1))
                .toList();
        for (Node part : parts) {
            Node earlier = take(stored, part.names, hasFields);
            if (earlier == null ? !hasFields : !match(part, earlier, !hasFields)) {
                return false;
            }
        }
        return today.sum == stored.sum && (hasFields || stored.below.isEmpty());
    }

    /** One constant or class can be the successor of several. */
    private static @Nullable Node take(Node stored, List<String> allNames, boolean isField) {
        Node found = null;
        for (String name : allNames) {
            Node node = isField && found != null ? null : stored.below.remove(idOf(name));
            if (node != null) {
                found = found == null ? node : found.absorb(node);
            }
        }
        return found;
    }

    private static void write(Node node, ByteBuffer out) {
        out.putInt(node.sum).put((byte) node.below.size());
        node.below.forEach((name, part) -> write(part, out.putShort(name)));
    }

    private static Node read(ByteBuffer in) {
        Node node = new Node(List.of());
        node.sum = in.getInt();
        for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
            node.below.put(in.getShort(), read(in));
        }
        return node;
    }
}
