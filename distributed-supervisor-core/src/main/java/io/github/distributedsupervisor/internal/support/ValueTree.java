package io.github.distributedsupervisor.internal.support;

import io.github.distributedsupervisor.FormerName;
import io.github.distributedsupervisor.SavedObject;
import io.github.distributedsupervisor.Sensitive;
import io.github.distributedsupervisor.operations.StateNode;
import io.github.distributedsupervisor.operations.StateNode.Kind;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes a decoded value apart for operators, within the limits that {@link StateNode} names. It reads fields instead of
 * calling {@code toString}, which could show what is {@link Sensitive}. In doubt, a value is not shown.
 */
public final class ValueTree {

    private static final int DEEPEST = 12;
    private static final int MOST_PARTS = 100;
    private static final int MOST_NODES = 2_000;
    private static final int LONGEST_TEXT = 500;

    private static final Pattern SIMPLE =
            Pattern.compile("java\\.(time|math|net)\\..*|java\\.lang\\.(Boolean|Character|Class|StackTraceElement)"
                    + "|java\\.util\\.(UUID|Locale|Currency|BitSet|Optional\\w+|\\w+Statistics|regex\\.Pattern)"
                    + "|java\\.util\\.concurrent\\.atomic\\.Atomic(Boolean|IntegerArray|LongArray)");

    private final @Nullable SavedClasses classes;
    /** The objects around the current node. */
    private final Set<Object> open = Collections.newSetFromMap(new IdentityHashMap<>());

    private int nodes;

    /** The parts of an object. Only those that are shown are looked at. */
    private record Parts(int count, Stream<Supplier<StateNode>> nodes) {

        static Parts of(List<Supplier<StateNode>> all) {
            return new Parts(all.size(), all.stream());
        }

        Parts and(Parts more) {
            return new Parts(count + more.count, Stream.concat(nodes, more.nodes));
        }
    }

    private ValueTree(MessageCodec codec) {
        this.classes = codec instanceof SavedClasses known ? known : null;
    }

    /** The tree of a value that this codec has decoded. */
    public static StateNode of(@Nullable Object value, MessageCodec codec) {
        return new ValueTree(codec).node("", value);
    }

    /**
     * The tree of the arguments of a message.
     *
     * @param declarations its method in each class and interface that declares it; empty when the method is not known
     */
    public static StateNode ofArguments(@Nullable Object[] arguments, List<Method> declarations, MessageCodec codec) {
        ValueTree tree = new ValueTree(codec);
        List<StateNode> parts = IntStream.range(0, arguments.length)
                .mapToObj(i -> tree.argument(i, arguments[i], declarations))
                .toList();
        return new StateNode("", Kind.OBJECT, typeOf(arguments), "", parts, 0);
    }

    private StateNode argument(int position, @Nullable Object value, List<Method> declarations) {
        if (declarations.isEmpty()) {
            return withheld(index(position), Kind.UNKNOWN);
        }
        boolean marked = declarations.stream()
                .anyMatch(method -> method.getParameters()[position].isAnnotationPresent(Sensitive.class));
        return marked ? withheld(index(position), Kind.HIDDEN) : node(index(position), value);
    }

    /** The tree in one line, in the style of a record. */
    public static String lineOf(StateNode node) {
        return switch (node.kind()) {
            case VALUE -> node.text() + (node.omitted() > 0 ? "..." : "");
            case OBJECT -> lineOfObject(node);
            case HIDDEN -> "(hidden)";
            case UNKNOWN -> "(unknown)";
            case CYCLE -> "(cycle)";
        };
    }

    private static String lineOfObject(StateNode node) {
        List<StateNode> parts = node.parts();
        boolean isList = IntStream.range(0, parts.size())
                .allMatch(i -> parts.get(i).name().equals(index(i)));
        Stream<String> shown = parts.stream().map(part -> (isList ? "" : part.name() + "=") + lineOf(part));
        return Stream.concat(shown, node.omitted() > 0 ? Stream.of("...") : Stream.empty())
                .collect(Collectors.joining(", ", isList ? "[" : node.type() + "[", "]"));
    }

    private StateNode node(String name, @Nullable Object value) {
        nodes++;
        if (value == null) {
            return new StateNode(name, Kind.VALUE, "", "null", List.of(), 0);
        }
        Class<?> today = value instanceof SavedObject saved ? classOf(saved) : value.getClass();
        if (today != null && SensitiveMarks.isOn(today)) {
            return withheld(name, Kind.HIDDEN);
        }
        String type = typeOf(value);
        String text = textOf(value);
        if (text != null) {
            String shown = cut(text);
            return new StateNode(name, Kind.VALUE, type, shown, List.of(), text.length() - shown.length());
        }
        if (open.contains(value)) {
            return new StateNode(name, Kind.CYCLE, type, "", List.of(), 0);
        }
        Parts parts = value instanceof SavedObject saved ? partsOf(saved, today) : partsOf(value);
        if (parts == null) {
            return withheld(name, Kind.UNKNOWN);
        }
        open.add(value);
        int most = open.size() < DEEPEST && nodes < MOST_NODES ? MOST_PARTS : 0;
        List<StateNode> shown = parts.nodes().limit(most).map(Supplier::get).toList();
        open.remove(value);
        return new StateNode(name, Kind.OBJECT, type, "", shown, parts.count() - shown.size());
    }

    private StateNode withheld(String name, Kind why) {
        nodes++;
        return new StateNode(name, why, "", "", List.of(), 0);
    }

    // ---- simple values

    private static String typeOf(Object value) {
        if (value instanceof SavedObject saved) {
            return saved.className().replaceFirst(".*[.$]", "");
        }
        Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        return Stream.<Class<?>>of(List.class, Set.class, Map.class)
                .filter(plain -> isOfJdk(type) && plain.isInstance(value))
                .findFirst()
                .orElse(type)
                .getSimpleName();
    }

    /** Null for a value with parts. A class of the JDK has a text only if it cannot contain one of the application. */
    private static @Nullable String textOf(Object value) {
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        if (!isOfJdk(value.getClass())) {
            return null;
        }
        if (value instanceof Calendar time) {
            return time.toInstant().toString();
        }
        boolean simple = value instanceof CharSequence
                || value instanceof Number
                || value instanceof Date
                || value instanceof Charset
                || SIMPLE.matcher(value.getClass().getName()).matches();
        return simple ? value.toString() : null;
    }

    private static String cut(String text) {
        if (text.length() <= LONGEST_TEXT) {
            return text;
        }
        boolean splitsPair = Character.isHighSurrogate(text.charAt(LONGEST_TEXT - 1));
        return text.substring(0, splitsPair ? LONGEST_TEXT - 1 : LONGEST_TEXT);
    }

    private static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader == ClassLoader.getPlatformClassLoader();
    }

    // ---- objects

    /** Null when they are not known. */
    private @Nullable Parts partsOf(Object value) {
        Class<?> type = value.getClass();
        if (type.isArray() || isOfJdk(type)) {
            return contentOf(value);
        }
        Parts fields = Parts.of(fieldsOf(type).stream()
                .<Supplier<StateNode>>map(field -> () -> node(field, value))
                .toList());
        Class<?> base = type;
        while (!isOfJdk(base)) {
            base = base.getSuperclass();
        }
        // the elements of a collection that the application has written are in its fields, and may be hidden there
        if (base == Object.class || Modifier.isAbstract(base.getModifiers())) {
            return fields;
        }
        Parts inherited = contentOf(value);
        return fields.and(inherited != null ? inherited : Parts.of(List.of(() -> withheld("super", Kind.UNKNOWN))));
    }

    private static List<Field> fieldsOf(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> each = type; each != null && !isOfJdk(each); each = each.getSuperclass()) {
            fields.addAll(
                    0,
                    Stream.of(each.getDeclaredFields())
                            .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                            .toList());
        }
        return fields;
    }

    private StateNode node(Field field, Object owner) {
        if (SensitiveMarks.isOn(field)) {
            return withheld(field.getName(), Kind.HIDDEN);
        }
        try {
            field.trySetAccessible();
            return node(field.getName(), field.get(owner));
        } catch (IllegalAccessException e) {
            return withheld(field.getName(), Kind.UNKNOWN);
        }
    }

    /** What a container of the JDK holds; null for any other object. */
    private @Nullable Parts contentOf(Object value) {
        if (value.getClass().isArray()) {
            return elements(Array.getLength(value), i -> Array.get(value, i));
        } else if (value instanceof AtomicReferenceArray<?> array) {
            return elements(array.length(), array::get);
        } else if (value instanceof Collection<?> collection) {
            List<?> first = collection.stream().limit(MOST_PARTS).toList();
            return elements(collection.size(), first::get);
        } else if (value instanceof Map<?, ?> map) {
            List<? extends Map.Entry<?, ?>> first =
                    map.entrySet().stream().limit(MOST_PARTS).toList();
            return new Parts(map.size(), IntStream.range(0, first.size()).mapToObj(i -> () -> entry(i, first.get(i))));
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return Parts.of(List.of(() -> node("key", entry.getKey()), () -> node("value", entry.getValue())));
        } else if (value instanceof Optional<?> optional) {
            return elements(optional.isPresent() ? 1 : 0, i -> optional.orElseThrow());
        }
        return value instanceof AtomicReference<?> reference ? elements(1, i -> reference.get()) : null;
    }

    private Parts elements(int count, IntFunction<@Nullable Object> element) {
        return new Parts(count, IntStream.range(0, count).mapToObj(i -> () -> node(index(i), element.apply(i))));
    }

    private static String index(int position) {
        return "[" + position + "]";
    }

    /** A short and simple key is the name of its value. Any other is a part, like its value. */
    private StateNode entry(int position, Map.Entry<?, ?> entry) {
        StateNode key = node("key", entry.getKey());
        if (key.kind() == Kind.VALUE && key.omitted() == 0) {
            return node(key.text(), entry.getValue());
        }
        return new StateNode(
                index(position), Kind.OBJECT, "Entry", "", List.of(key, node("value", entry.getValue())), 0);
    }

    // ---- objects that today's classes cannot take

    private @Nullable Class<?> classOf(SavedObject saved) {
        return classes == null ? null : classes.classOf(saved.className());
    }

    private @Nullable Parts partsOf(SavedObject saved, @Nullable Class<?> today) {
        try {
            return Parts.of(saved.keySet().stream()
                    .<Supplier<StateNode>>map(name -> () -> savedField(name, saved.get(name), today))
                    .toList());
        } catch (IllegalStateException e) {
            return null; // its fields cannot be read without its class
        }
    }

    /** The saved bytes have no annotations, so only a field of today's class can permit a value. */
    private StateNode savedField(String name, @Nullable Object value, @Nullable Class<?> today) {
        if (today == null) {
            return withheld(name, Kind.UNKNOWN);
        }
        List<Field> successors = fieldsOf(today).stream()
                .filter(field -> namesOf(today, field).contains(name.replace("super.", "")))
                .toList();
        if (successors.stream().anyMatch(SensitiveMarks::isOn)) {
            return withheld(name, Kind.HIDDEN);
        }
        boolean isConstant = today.isEnum() && name.equals("name");
        return successors.isEmpty() && !isConstant ? withheld(name, Kind.UNKNOWN) : node(name, value);
    }

    private List<String> namesOf(Class<?> type, Field field) {
        List<String> names = new ArrayList<>(List.of(field.getName()));
        FormerName former = field.getAnnotation(FormerName.class);
        names.addAll(former == null ? List.of() : List.of(former.value()));
        names.addAll(classes == null ? List.of() : classes.formerNamesOf(type, field));
        return names;
    }
}
