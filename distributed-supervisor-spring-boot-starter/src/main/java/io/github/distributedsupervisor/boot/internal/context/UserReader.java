package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.FormerName;
import io.github.distributedsupervisor.boot.internal.context.UserFormat.Tag;
import io.github.distributedsupervisor.boot.internal.context.UserShape.Part;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.bridge.ClassVersions.Conversion;
import io.github.distributedsupervisor.internal.bridge.UserHeader;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.BeanUtils;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

/** Creates the objects that a {@link UserWriter} has written. No constructor runs, except for a record or a class that has changed. */
final class UserReader {

    private static final SpringObjenesis OBJECTS = new SpringObjenesis();
    private static final List<Tag> TAGS = List.of(Tag.values());

    /** Holds the position of a record, which exists only when its components are read. */
    private static final Object UNFINISHED = new Object();

    private static final Object WITHHELD = new Object();

    /** Takes the place of a value that this node cannot create. That does no harm in a field that it lacks too. */
    private record Unreadable(NoTrueCopy reason) {}

    /**
     * How to read the objects of one class.
     *
     * @param parts the fields of today's class in the order of the saved ones; null for one that it lacks
     * @param conversion null if the sender has the same version of the class
     * @param start gives an object to fill, {@link #UNFINISHED} for a record, or an {@link Unreadable}
     */
    private record SavedShape(
            Class<?> type,
            List<@Nullable Part> parts,
            @Nullable Conversion conversion,
            Supplier<Object> start) {}

    private final UserClasses classes;
    private final ByteBuffer bytes;
    private final ByteBuffer times;
    private final List<String> texts = new ArrayList<>(UserFormat.KNOWN_TEXTS);
    private final List<Object> objects = new ArrayList<>();
    private final List<SavedShape> shapes = new ArrayList<>();

    /** The positions of the objects whose fields are being read. */
    private final BitSet open = new BitSet();

    /** The positions of the objects that a part of their own refers to. */
    private final BitSet inCycle = new BitSet();

    /** Fill the sets and maps again, whose elements may have been unfinished in a cycle. */
    private final List<Runnable> refills = new ArrayList<>();

    private int depth;

    UserReader(UserClasses classes, byte[] bytes) {
        this.classes = classes;
        this.bytes = UserHeader.userIn(bytes);
        this.times = UserHeader.timesIn(bytes);
    }

    /** An object whose fields are all empty. */
    static Object blank(Class<?> type) {
        return Objects.requireNonNull(OBJECTS.newInstance(type, true));
    }

    /** The objects and containers that were created. */
    List<Object> objects() {
        return objects;
    }

    /** Whether one of the classes differs from that of the sender. */
    boolean hasConverted() {
        return shapes.stream().anyMatch(shape -> shape.conversion() != null);
    }

    int number() {
        int number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes.get();
            number |= (next & 0x7f) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }

    /** A number of things that follow, each of which takes a byte at least. */
    int count() {
        int count = number();
        if (count < 0 || count > bytes.remaining()) {
            throw damaged();
        }
        return count;
    }

    String text() {
        int position = number();
        if (position > 0) {
            return texts.get(position - 1);
        }
        char[] characters = new char[count()];
        for (int i = 0; i < characters.length; i++) {
            characters[i] = (char) number();
        }
        texts.add(new String(characters));
        return texts.get(texts.size() - 1);
    }

    /** Reads a value with all that it refers to. */
    @Nullable
    Object whole() {
        Object value = value();
        if (value instanceof Unreadable unreadable) {
            throw unreadable.reason();
        }
        if (!inCycle.isEmpty()) {
            refills.forEach(Runnable::run);
        }
        return value;
    }

    private @Nullable Object value() {
        if (++depth > UserFormat.DEEPEST + 1) {
            throw damaged();
        }
        Object value = switch (TAGS.get(number())) {
            case NULL -> null;
            case TRUE -> true;
            case FALSE -> false;
            case TEXT -> text();
            case VALUE -> UserFormat.VALUES.get(number()).parse().apply(text());
            case CONSTANT -> constant(text(), text());
            case OBJECT -> object();
            case REPEATED -> repeated(number());
            case ARRAY -> array();
            case OPTIONAL -> optional(value());
            case COLLECTION -> collection(emptyContainer());
            case ENUM_SET -> collection(emptyEnumSet(text()));
            case MAP -> map();
            case WITHHELD -> WITHHELD;
            case UNAVAILABLE -> WithheldParts.container(interfaceOf(number()), text());
            case LOGIN_TIME -> Instant.ofEpochSecond(times.getLong(), times.getInt());
        };
        depth--;
        return value;
    }

    private static Object attempt(Supplier<Object> creation) {
        try {
            return creation.get();
        } catch (RuntimeException | LinkageError e) {
            return unreadable(e);
        }
    }

    private static Unreadable unreadable(Throwable failure) {
        return new Unreadable(
                failure instanceof InvalidMessageException
                        ? changed(String.valueOf(failure.getMessage()))
                        : new NoTrueCopy(NoTrueCopy.reasonOf(failure)));
    }

    /** Gives an object its position, before its contents are read. */
    private int begin(Object object) {
        objects.add(object);
        open.set(objects.size() - 1);
        return objects.size() - 1;
    }

    /** Completes an object, unless it or one of its contents is unreadable. */
    private Object end(int position, Collection<@Nullable Object> contents, Supplier<Object> completion) {
        Object result = objects.get(position);
        for (Object content : contents) {
            result = content instanceof Unreadable && !(result instanceof Unreadable) ? content : result;
        }
        result = result instanceof Unreadable ? result : attempt(completion);
        if (result instanceof Unreadable unreadable && inCycle.get(position)) {
            throw unreadable.reason(); // another object already has the unfinished one
        }
        open.clear(position);
        objects.set(position, result);
        return result;
    }

    private static Object optional(@Nullable Object content) {
        return content instanceof Unreadable ? content : Optional.ofNullable(content);
    }

    private Object constant(String className, String name) {
        return attempt(() -> {
            Class<?> type = classes.loadAllowed(className);
            List<Field> constants = type.isEnum()
                    ? Stream.of(type.getFields()).filter(Field::isEnumConstant).toList()
                    : shapeOf(type).constants();
            Field constant = constants.stream()
                    .filter(each -> each.getName().equals(name))
                    .findFirst()
                    .or(() -> constants.stream()
                            .filter(each -> hadName(each, name))
                            .findFirst())
                    .orElseThrow(() -> changed("this node lacks " + type.getName() + "." + name));
            return type.isEnum()
                    ? Stream.of(type.getEnumConstants())
                            .filter(each -> ((Enum<?>) each).name().equals(constant.getName()))
                            .findFirst()
                            .orElseThrow()
                    : Objects.requireNonNull(ReflectionUtils.getField(constant, null));
        });
    }

    private static boolean hadName(Field constant, String saved) {
        FormerName former = constant.getAnnotation(FormerName.class);
        return former != null && List.of(former.value()).contains(saved);
    }

    private Object repeated(int position) {
        Object object = objects.get(position);
        if (object == UNFINISHED) {
            return new Unreadable(new NoTrueCopy("a record in it contains itself."));
        }
        if (open.get(position) && !(object instanceof Unreadable)) {
            inCycle.set(position);
        }
        return object;
    }

    private Object array() {
        String component = text();
        int length = count();
        Object array = attempt(() -> Array.newInstance(classes.load(component), length));
        int position = begin(array);
        List<@Nullable Object> elements = values(length);
        return end(position, elements, () -> {
            for (int i = 0; i < length; i++) {
                Array.set(array, i, elements.get(i));
            }
            return array;
        });
    }

    private Object emptyContainer() {
        return UserFormat.CONTAINERS.get(number()).empty().get();
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // EnumSet checks the class
    private Object emptyEnumSet(String className) {
        return attempt(() -> EnumSet.noneOf((Class) classes.loadAllowed(className)));
    }

    private static Class<?> interfaceOf(int kind) {
        return UserFormat.CONTAINERS.get(kind).type();
    }

    @SuppressWarnings("unchecked") // it is new and empty
    private Object collection(Object empty) {
        int position = begin(empty);
        List<@Nullable Object> elements = values(count());
        return end(
                position,
                elements,
                () -> filled(empty, () -> {
                    Collection<@Nullable Object> collection = (Collection<@Nullable Object>) empty;
                    collection.clear();
                    collection.addAll(elements);
                }));
    }

    @SuppressWarnings("unchecked") // it is new and empty
    private Object map() {
        Map<@Nullable Object, @Nullable Object> entries = (Map<@Nullable Object, @Nullable Object>) emptyContainer();
        int withheldKeys = count();
        Set<@Nullable Object> withheld = new LinkedHashSet<>();
        Object map = withheldKeys == 0 ? entries : WithheldParts.map(entries, withheld);
        int position = begin(map);
        withheld.addAll(values(withheldKeys));
        List<@Nullable Object> pairs = values(2 * count());
        return end(
                position,
                pairs,
                () -> filled(map, () -> {
                    entries.clear();
                    for (int i = 0; i < pairs.size(); i += 2) {
                        entries.put(pairs.get(i), pairs.get(i + 1));
                    }
                }));
    }

    private Object filled(Object container, Runnable fill) {
        fill.run();
        refills.add(fill);
        return container;
    }

    private List<@Nullable Object> values(int count) {
        List<@Nullable Object> values = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            values.add(value());
        }
        return values;
    }

    private Object object() {
        int known = number();
        SavedShape shape = known > 0 ? shapes.get(known - 1) : newShape();
        Object object = attempt(shape.start());
        int position = begin(object);
        Conversion conversion = shape.conversion();
        Map<Field, @Nullable Object> contents = new LinkedHashMap<>();
        for (Part part : shape.parts()) {
            Object content = value();
            if (part != null) {
                contents.put(part.field(), give(object, part.field(), content, conversion));
            }
        }
        return end(position, contents.values(), () -> {
            Map<Field, @Nullable Object> added =
                    conversion == null ? Map.of() : conversion.addedTo(forConstructor(contents));
            if (object == UNFINISHED) {
                contents.putAll(added);
                return recordOf(shape.type(), contents);
            }
            added.forEach((field, content) -> set(object, field, content));
            return object;
        });
    }

    /** Sets a field at once, because a set in a cycle may ask the object for its hash code. Returns what the field gets. */
    private static @Nullable Object give(
            Object object, Field field, @Nullable Object saved, @Nullable Conversion conversion) {
        if (saved instanceof Unreadable || object instanceof Unreadable) {
            return saved;
        }
        try {
            Object content = conversion == null || saved == WITHHELD ? saved : conversion.fitted(field, saved);
            if (object != UNFINISHED) {
                set(object, field, content == WITHHELD ? null : content);
            }
            return content;
        } catch (RuntimeException e) {
            return unreadable(e);
        }
    }

    private static void set(Object object, Field field, @Nullable Object content) {
        try {
            field.setAccessible(true);
            field.set(object, content);
        } catch (IllegalArgumentException | IllegalAccessException e) {
            throw new NoTrueCopy("the copy of its value does not fit " + nameOf(field)
                    + ". The field needs an interface such as List or Map.");
        }
    }

    /** A constructor that gives a new field its value may insist on a password, as that of Spring's {@code User} does. */
    private static Map<Field, @Nullable Object> forConstructor(Map<Field, @Nullable Object> contents) {
        Map<Field, @Nullable Object> arguments = new HashMap<>(contents);
        contents.forEach((field, content) -> {
            if (content == WITHHELD || (content == null && Credentials.isNameOfOne(field.getName()))) {
                arguments.put(field, field.getType() == String.class ? UserFormat.NO_CREDENTIAL : null);
            }
        });
        return arguments;
    }

    private static Object recordOf(Class<?> type, Map<Field, @Nullable Object> contents) {
        Map<String, @Nullable Object> components = new HashMap<>();
        contents.forEach((field, content) -> components.put(field.getName(), content));
        Object copy;
        try {
            copy = construct(type, components, null);
        } catch (BeanInstantiationException e) {
            copy = construct(type, components, UserFormat.NO_CREDENTIAL); // it may insist on a password
        }
        for (Part part : UserShape.of(type).parts()) {
            Object given = components.get(part.name());
            if ((given instanceof String || given instanceof Number) && !given.equals(part.in(copy))) {
                throw new NoTrueCopy("the constructor of its record changes " + part + ".");
            }
        }
        return copy;
    }

    private static Object construct(Class<?> type, Map<String, @Nullable Object> contents, @Nullable String withheld) {
        RecordComponent[] components = type.getRecordComponents();
        @Nullable Object[] arguments = new Object[components.length];
        Arrays.setAll(arguments, i -> {
            Object content = contents.get(components[i].getName());
            return content == WITHHELD ? withheld : content;
        });
        Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            return BeanUtils.instantiateClass(type.getDeclaredConstructor(types), arguments);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("each record has a canonical constructor", e);
        }
    }

    private SavedShape newShape() {
        String className = text();
        List<String> names = new ArrayList<>();
        for (int left = count(); left > 0; left--) {
            names.add(text());
        }
        String description = className.startsWith(UserClasses.SPRING_SECURITY) ? null : text();
        SavedShape shape;
        try {
            shape = matched(classes.loadAllowed(className), names, description);
        } catch (RuntimeException | LinkageError e) {
            shape = new SavedShape(Object.class, Collections.nCopies(names.size(), null), null, () -> unreadable(e));
        }
        shapes.add(shape);
        return shape;
    }

    /** Spring's classes expect that a new field is empty, as in a stored HTTP session. Those of the application follow the codec. */
    private SavedShape matched(Class<?> type, List<String> names, @Nullable String description) {
        UserShape today = shapeOf(type);
        Conversion conversion = description == null ? null : classes.conversionOf(description, type);
        List<@Nullable Part> parts = new ArrayList<>();
        for (String name : names) {
            parts.add(partFor(name, today, conversion));
        }
        Supplier<Object> start =
                type.isRecord() ? () -> UNFINISHED : conversion == null ? () -> blank(type) : conversion::newObject;
        return new SavedShape(type, parts, conversion, start);
    }

    private static @Nullable Part partFor(String savedName, UserShape today, @Nullable Conversion conversion) {
        Field converted = conversion == null ? null : conversion.fieldFor(savedName);
        for (Part part : today.parts()) {
            boolean byName =
                    conversion == null || Modifier.isTransient(part.field().getModifiers());
            if (converted != null
                    ? part.field().equals(converted)
                    : byName && part.name().equals(savedName)) {
                return part;
            }
        }
        return null;
    }

    private static UserShape shapeOf(Class<?> type) {
        if (type.isInterface()) {
            throw UserClasses.refusalOf(type);
        }
        UserShape shape = UserShape.of(type);
        if (shape.problem() != null) {
            throw new NoTrueCopy(shape.problem());
        }
        return shape;
    }

    private static String nameOf(Field field) {
        return field.getDeclaringClass().getName() + "." + field.getName();
    }

    private static NoTrueCopy changed(String change) {
        return new NoTrueCopy("it comes from another version of the application, and " + change + ".");
    }

    private static NoTrueCopy damaged() {
        return new NoTrueCopy("its bytes are damaged.");
    }
}
