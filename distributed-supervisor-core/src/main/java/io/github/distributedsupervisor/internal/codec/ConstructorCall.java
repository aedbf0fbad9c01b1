package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Layout.Member;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A way to call a constructor with the values of an object's own fields.
 *
 * @param fields for each parameter, the field whose value it gets
 * @param withDefaults the constructor that Kotlin generates for default arguments; null when there is none
 */
record ConstructorCall(
        Constructor<?> constructor,
        List<Member> fields,
        @Nullable Constructor<?> withDefaults) {

    /** For a constructor whose parameters have no names in the class file, or other names than the fields. */
    private static final int MOST_CALLS = 64;

    /** The calls that the types and names of the parameters permit, the likeliest of each constructor first. */
    static List<ConstructorCall> allOf(Layout layout) {
        List<Member> declared = new ArrayList<>(layout.members);
        declared.sort(Comparator.comparingInt(
                        (Member member) -> depthOf(member.field().getDeclaringClass()))
                .thenComparingInt(
                        member -> List.of(member.field().getDeclaringClass().getDeclaredFields())
                                .indexOf(member.field())));
        List<Constructor<?>> constructors = Stream.of(layout.type.getDeclaredConstructors())
                .filter(Constructor::trySetAccessible)
                .sorted(Comparator.<Constructor<?>>comparingInt(Constructor::getParameterCount)
                        .thenComparing(Constructor::toString))
                .toList();
        List<ConstructorCall> calls = new ArrayList<>();
        for (Constructor<?> constructor : constructors) {
            if (!constructor.isSynthetic() && (constructor.getParameterCount() > 0 || layout.isRecord)) {
                Constructor<?> withDefaults = constructors.stream()
                        .filter(each -> addsDefaultsTo(constructor, each))
                        .findFirst()
                        .orElse(null);
                assignments(constructor, declared)
                        .forEach(fields -> calls.add(new ConstructorCall(constructor, fields, withDefaults)));
            }
        }
        return calls;
    }

    private static int depthOf(@Nullable Class<?> type) {
        return type == null ? 0 : 1 + depthOf(type.getSuperclass());
    }

    private static List<List<Member>> assignments(Constructor<?> constructor, List<Member> declared) {
        List<List<Member>> found = List.of(List.of());
        for (Parameter parameter : constructor.getParameters()) {
            List<Member> candidates = candidatesFor(parameter, declared);
            found = found.stream()
                    .flatMap(before -> candidates.stream()
                            .filter(next -> !before.contains(next))
                            .map(next -> Stream.concat(before.stream(), Stream.of(next))
                                    .toList()))
                    .limit(MOST_CALLS)
                    .toList();
        }
        return found;
    }

    private static List<Member> candidatesFor(Parameter parameter, List<Member> declared) {
        Class<?> type = Types.boxed(parameter.getType());
        List<Member> fitting = declared.stream()
                .filter(member ->
                        type.isAssignableFrom(member.boxed()) || member.boxed().isAssignableFrom(type))
                .toList();
        List<Member> named = fitting.stream()
                .filter(member -> member.field().getName().equals(parameter.getName()))
                .toList();
        return named.isEmpty() ? fitting : named;
    }

    private static boolean addsDefaultsTo(Constructor<?> constructor, Constructor<?> other) {
        int count = constructor.getParameterCount();
        Class<?>[] types = other.getParameterTypes();
        return other.isSynthetic()
                && types.length == count + masksFor(count) + 1
                && types[count] == int.class
                && types[types.length - 1].getName().equals("kotlin.jvm.internal.DefaultConstructorMarker")
                && Arrays.equals(constructor.getParameterTypes(), Arrays.copyOf(types, count));
    }

    private static int masksFor(int parameters) {
        return (parameters + Integer.SIZE - 1) / Integer.SIZE;
    }

    /**
     * Whether a parameter may not belong to its field at all. A value that arrives in the field proves that it does. Without
     * a value it needs the field's name, or in a class file without names, a constructor that takes all fields of its type.
     */
    boolean isGuessed(Map<Member, @Nullable Object> values, Layout layout) {
        Parameter[] parameters = constructor.getParameters();
        for (int i = 0; i < parameters.length; i++) {
            Member field = fields.get(i);
            boolean certain = values.get(field) != null
                    || (parameters[i].isNamePresent()
                            ? parameters[i].getName().equals(field.field().getName())
                            : withDefaults != null
                                    || layout.members.stream()
                                            .filter(other ->
                                                    other.boxed() == field.boxed() && values.containsKey(other))
                                            .allMatch(fields::contains));
            if (!certain) {
                return true;
            }
        }
        return false;
    }

    /**
     * Makes an object. A field without a value gives its parameter Kotlin's default, or else 0 or null.
     *
     * @return null when the constructor refuses the values
     */
    @Nullable
    Object invoke(Map<Member, @Nullable Object> values) {
        List<@Nullable Object> arguments = new ArrayList<>();
        int[] masks = new int[masksFor(fields.size())];
        for (Member field : fields) {
            int position = arguments.size();
            arguments.add(values.getOrDefault(field, Types.zero(field.field().getType())));
            masks[position / Integer.SIZE] |= values.containsKey(field) ? 0 : 1 << (position % Integer.SIZE);
        }
        if (withDefaults != null) {
            IntStream.of(masks).forEach(arguments::add);
            arguments.add(null);
        }
        try {
            return (withDefaults != null ? withDefaults : constructor).newInstance(arguments.toArray());
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            return null;
        }
    }
}
