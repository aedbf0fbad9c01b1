package io.github.distributedsupervisor.internal.codec;

import java.lang.reflect.Type;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one version of a class, as they are written before its first object. The text has a line with the name
 * of the class and its removed fields, then one for each field with its name, sort, type and former names. Tabs separate
 * the words.
 */
record Shape(String className, List<String> removed, List<Slot> slots) {

    /**
     * A field.
     *
     * @param primitive how its values are written; null when they begin with a {@link Tag}
     * @param sort a letter that similar types share. A field that is gone may have been renamed to a new one of its sort
     */
    record Slot(
            String name,
            char sort,
            String type,
            List<String> formerNames,
            @Nullable Primitive primitive) {

        /** The order in which fields are written. */
        static final Comparator<Slot> ORDER =
                Comparator.comparing(Slot::isComposed).thenComparing(Slot::name);

        Slot(String name, char sort, String type, List<String> formerNames) {
            this(name, sort, type, formerNames, Primitive.named(type));
        }

        static Slot of(String name, Class<?> raw, Type type, List<String> formerNames) {
            String text = type.getTypeName().replace("java.lang.", "").replace("java.util.", "");
            return new Slot(name, sortOf(raw), text, formerNames);
        }

        /** Whether the value can refer to other objects. */
        boolean isComposed() {
            return sort == 'c' || sort == 'o';
        }
    }

    private static char sortOf(Class<?> type) {
        if (type == boolean.class || type == Boolean.class) {
            return 'b';
        }
        if (type == char.class || type == Character.class || type.isEnum() || is(type, CharSequence.class)) {
            return 's';
        }
        if (type.isPrimitive() || is(type, Number.class)) {
            return 'n';
        }
        if (is(type, TemporalAccessor.class) || is(type, TemporalAmount.class) || is(type, Date.class)) {
            return 't';
        }
        return type.isArray() || is(type, Collection.class) || is(type, Map.class) ? 'c' : 'o';
    }

    private static boolean is(Class<?> type, Class<?> wanted) {
        return wanted.isAssignableFrom(type);
    }

    String text() {
        StringBuilder text = new StringBuilder(className);
        removed.forEach(name -> text.append('\t').append(name));
        for (Slot slot : slots) {
            text.append('\n').append(String.join("\t", slot.name(), String.valueOf(slot.sort()), slot.type()));
            slot.formerNames().forEach(name -> text.append('\t').append(name));
        }
        return text.toString();
    }

    /** Throws an unchecked exception when the text is damaged. */
    static Shape parse(String text) {
        String[] lines = text.split("\n", -1);
        List<Slot> slots = new ArrayList<>();
        for (int i = 1; i < lines.length; i++) {
            List<String> words = List.of(lines[i].split("\t", -1));
            slots.add(new Slot(words.get(0), words.get(1).charAt(0), words.get(2), words.subList(3, words.size())));
        }
        List<String> first = List.of(lines[0].split("\t", -1));
        return new Shape(first.get(0), first.subList(1, first.size()), slots);
    }
}
