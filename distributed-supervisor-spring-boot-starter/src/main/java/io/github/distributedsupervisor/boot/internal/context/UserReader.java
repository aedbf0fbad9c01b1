package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.boot.internal.context.UserFormat.Tag;
import io.github.distributedsupervisor.boot.internal.context.UserShape.Part;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.BeanUtils;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

/** Creates the objects that a {@link UserWriter} has written. No constructor runs, except that of a record. */
final class UserReader {

    private static final SpringObjenesis OBJECTS = new SpringObjenesis();
    private static final List<Tag> TAGS = List.of(Tag.values());

    /** Holds the position of a record, which exists only when its components are read. */
    private static final Object UNFINISHED = new Object();

    private static final Object WITHHELD = new Object();

    /** The fields of today's class in the order of the saved ones; null for one that it no longer has. */
    private record SavedShape(Class<?> type, List<@Nullable Part> parts) {}

    private final UserClasses classes;
    private final ByteBuffer bytes;
    private final List<String> texts = new ArrayList<>(UserFormat.KNOWN_TEXTS);
    private final List<Object> objects = new ArrayList<>();
    private final List<SavedShape> shapes = new ArrayList<>();

    /** The positions of the objects whose fields are being read. */
    private final List<Integer> open = new ArrayList<>();

    /** Fill the sets and maps again, whose elements may have been unfinished in a cycle. */
    private final List<Runnable> refills = new ArrayList<>();

    private boolean hasCycle;
    private int depth;

    UserReader(UserClasses classes, byte[] bytes) {
        this.classes = classes;
        this.bytes = ByteBuffer.wrap(bytes);
    }

    /** An object whose fields are all empty. */
    static Object blank(Class<?> type) {
        return Objects.requireNonNull(OBJECTS.newInstance(type, true));
    }

    /** The objects and containers that were created. */
    List<Object> objects() {
        return objects;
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
        if (hasCycle) {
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
            case CONSTANT -> constant(classes.load(text()), text());
            case OBJECT -> object();
            case REPEATED -> repeated(number());
            case ARRAY -> array();
            case OPTIONAL -> Optional.ofNullable(value());
            case COLLECTION -> collection(emptyContainer());
            case ENUM_SET -> collection(emptyEnumSet(classes.load(text())));
            case MAP -> map();
            case WITHHELD -> WITHHELD;
            case UNAVAILABLE -> WithheldParts.container(interfaceOf(number()), text());
        };
        depth--;
        return value;
    }

    private Object constant(Class<?> type, String name) {
        if (type.isEnum()) {
            for (Object constant : type.getEnumConstants()) {
                if (((Enum<?>) constant).name().equals(name)) {
                    return constant;
                }
            }
        } else {
            for (Field constant : shapeOf(type).constants()) {
                if (constant.getName().equals(name)) {
                    return Objects.requireNonNull(ReflectionUtils.getField(constant, null));
                }
            }
        }
        throw changed(type.getName() + "." + name + " is gone");
    }

    private Object repeated(int position) {
        if (objects.get(position) == UNFINISHED) {
            throw new NoTrueCopy("a record in it contains itself.");
        }
        hasCycle |= open.contains(position);
        return objects.get(position);
    }

    private Object array() {
        Object array = Array.newInstance(classes.load(text()), count());
        objects.add(array);
        for (int i = 0; i < Array.getLength(array); i++) {
            Array.set(array, i, value());
        }
        return array;
    }

    private Object emptyContainer() {
        return UserFormat.CONTAINERS.get(number()).empty().get();
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // EnumSet checks the class
    private static Object emptyEnumSet(Class<?> type) {
        return EnumSet.noneOf((Class) type);
    }

    private static Class<?> interfaceOf(int kind) {
        return UserFormat.CONTAINERS.get(kind).type();
    }

    @SuppressWarnings("unchecked") // it is new and empty
    private Object collection(Object empty) {
        Collection<@Nullable Object> collection = (Collection<@Nullable Object>) empty;
        objects.add(collection);
        List<@Nullable Object> elements = values(count());
        collection.addAll(elements);
        refills.add(() -> {
            collection.clear();
            collection.addAll(elements);
        });
        return collection;
    }

    @SuppressWarnings("unchecked") // it is new and empty
    private Object map() {
        Map<@Nullable Object, @Nullable Object> entries = (Map<@Nullable Object, @Nullable Object>) emptyContainer();
        int withheldKeys = count();
        Set<@Nullable Object> withheld = new LinkedHashSet<>();
        Object map = withheldKeys == 0 ? entries : WithheldParts.map(entries, withheld);
        objects.add(map);
        withheld.addAll(values(withheldKeys));
        List<@Nullable Object> pairs = values(2 * count());
        Runnable fill = () -> {
            entries.clear();
            for (int i = 0; i < pairs.size(); i += 2) {
                entries.put(pairs.get(i), pairs.get(i + 1));
            }
        };
        fill.run();
        refills.add(fill);
        return map;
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
        int position = objects.size();
        if (shape.type().isRecord()) {
            objects.add(UNFINISHED);
            objects.set(position, recordOf(shape));
            return objects.get(position);
        }
        Object object = blank(shape.type());
        objects.add(object);
        open.add(position);
        for (Part part : shape.parts()) {
            Object content = value();
            if (part != null && content != WITHHELD) {
                try {
                    part.field().set(object, content);
                } catch (IllegalArgumentException | IllegalAccessException e) {
                    throw new NoTrueCopy("the copy of its value does not fit " + part
                            + ". The field has changed its type, or needs an interface such as List or Map.");
                }
            }
        }
        open.remove(open.size() - 1);
        return object;
    }

    private Object recordOf(SavedShape shape) {
        Map<String, @Nullable Object> contents = new HashMap<>();
        for (Part part : shape.parts()) {
            contents.put(part == null ? "" : part.name(), value());
        }
        Object copy;
        try {
            copy = construct(shape.type(), contents, null);
        } catch (BeanInstantiationException e) {
            copy = construct(shape.type(), contents, UserFormat.NO_CREDENTIAL); // it may insist on a password
        }
        for (Part part : UserShape.of(shape.type()).parts()) {
            Object given = contents.get(part.name());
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

    /** Nobody knows the value of a field that is new. Spring's classes expect that, as they do in a stored HTTP session. */
    private SavedShape newShape() {
        Class<?> type = classes.load(text());
        List<Part> missing = new ArrayList<>(shapeOf(type).parts());
        List<@Nullable Part> parts = new ArrayList<>();
        for (int left = count(); left > 0; left--) {
            parts.add(take(missing, text()));
        }
        for (Part part : missing) {
            if (!part.isOfSpring()) {
                throw changed(part + " is new");
            }
        }
        shapes.add(new SavedShape(type, parts));
        return shapes.get(shapes.size() - 1);
    }

    private static @Nullable Part take(List<Part> parts, String savedName) {
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).name().equals(savedName) || parts.get(i).hadName(savedName)) {
                return parts.remove(i);
            }
        }
        return null;
    }

    private UserShape shapeOf(Class<?> type) {
        if (type.isInterface() || !classes.allows(type)) {
            throw UserClasses.refusalOf(type);
        }
        UserShape shape = UserShape.of(type);
        if (shape.problem() != null) {
            throw new NoTrueCopy(shape.problem());
        }
        return shape;
    }

    private static NoTrueCopy changed(String change) {
        return new NoTrueCopy("it comes from another version of the application, and " + change + ".");
    }

    private static NoTrueCopy damaged() {
        return new NoTrueCopy("its bytes are damaged.");
    }
}
