package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Layout.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Compares a value with its copy by what is saved of them. The application's {@code equals} cannot decide this, because
 * it is often missing or looks only at an id. Containers of the JDK are compared by their content, so a defensive copy is
 * no change. Used for one value.
 *
 * <p>The writer and the reader give the objects the same numbers. These pair the elements of hash tables, and show
 * which class has caused a difference.
 *
 * <p>Only code of the application can change a value, so the comparison is skipped if reading runs none. For a record,
 * the class file shows whether the constructor has code. If it has, and all components are simple values, the record is
 * only constructed once more and compared.
 *
 * <p>A class that serializes itself may have caches in fields that it does not write. A difference there is accepted if
 * both objects write the same, are equal by {@code equals}, and no simple field has become empty. If
 * {@code writeReplace} loses something, as Jackson's does with long decimals, the value is written by its fields
 * instead. Every reader of format 7 understands that, but these bytes depend on the library's private fields.
 */
final class Comparison {

    /** Most values have fewer objects than this, and are compared faster without remembering them. */
    private static final int FEW = 32;

    /** Deeper than anything that is written. Only fields that a class does not save can lead there. */
    private static final int DEEPEST = 6 * Nesting.DEEPEST;

    private record Pair(Object original, Object copy) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Pair pair && pair.original == original && pair.copy == copy;
        }

        @Override
        public int hashCode() {
            return 31 * System.identityHashCode(original) + System.identityHashCode(copy);
        }
    }

    private final AllowedTypes allowed;
    private final Function<Object, @Nullable Object> copies;

    /** The pairs that were begun. One without a difference counts as equal, which ends cycles. */
    private final Map<Pair, @Nullable Difference> results = new HashMap<>();

    /** The pairs that count as equal, in the order in which they were begun. */
    private final List<Pair> assumed = new ArrayList<>();

    private int compared;
    private int depth;

    /** The function gives the object that was read for one that was written, or null when that is not known. */
    Comparison(AllowedTypes allowed, Function<Object, @Nullable Object> copies) {
        this.allowed = allowed;
        this.copies = copies;
    }

    /** The first difference; null when there is none. */
    @Nullable
    Difference of(@Nullable Object original, @Nullable Object copy) {
        if (original == copy || depth > DEEPEST) {
            return null;
        }
        if (original == null || copy == null) {
            return Difference.VALUE;
        }
        if (Types.isSimple(original)) {
            return original.equals(copy) ? null : Difference.VALUE;
        }
        depth++;
        try {
            return compared++ < FEW ? ofObjects(original, copy) : once(new Pair(original, copy));
        } finally {
            depth--;
        }
    }

    private @Nullable Difference once(Pair pair) {
        if (results.containsKey(pair)) {
            return results.get(pair);
        }
        int before = assumed.size();
        assumed.add(pair);
        results.put(pair, null);
        Difference difference = ofObjects(pair.original(), pair.copy());
        if (difference != null) {
            List<Pair> unfounded = assumed.subList(before, assumed.size());
            unfounded.forEach(results::remove);
            unfounded.clear();
            results.put(pair, difference);
        }
        return difference;
    }

    private @Nullable Difference ofObjects(Object original, Object copy) {
        Class<?> type = original.getClass();
        if (type.isArray() || type.isHidden() || Layout.isOfJdk(type) || !allowed.allows(type.getName())) {
            return ofOpaque(original, copy);
        }
        Layout layout = Layout.of(type);
        Difference difference;
        if (layout.serializesItself) {
            difference = ofSelfWritten(layout, original, copy);
        } else {
            difference = type == copy.getClass() ? ofFields(layout, original, copy) : ofOtherClass(original, copy);
        }
        boolean guilty = difference != null && layout.readingRunsCode && copies.apply(original) == copy;
        return guilty ? Objects.requireNonNull(difference).causedBy(layout) : difference;
    }

    private @Nullable Difference ofOtherClass(Object original, Object copy) {
        return Contents.areContainers(original, copy) ? ofElements(original, copy) : Difference.ofClass(original, copy);
    }

    /** Compares objects whose fields are not saved one by one, such as those of the JDK. */
    private @Nullable Difference ofOpaque(Object original, Object copy) {
        if (Contents.areContainers(original, copy)) {
            return ofElements(original, copy);
        }
        Class<?> type = original.getClass();
        if (type != copy.getClass()
                && !type.isHidden()
                && (JdkForms.of(type) == null || !Objects.equals(JdkForms.of(type), JdkForms.of(copy.getClass())))) {
            return Difference.ofClass(original, copy);
        }
        @Nullable Object[] parts = Contents.partsOf(type, original);
        if (parts != null) {
            return inOrder(parts, Contents.partsOf(copy.getClass(), copy));
        }
        return Objects.deepEquals(original, copy) || !(type.isArray() || Contents.definesEquals(type))
                ? null
                : Difference.VALUE;
    }

    private @Nullable Difference ofFields(Layout layout, Object original, Object copy) {
        for (Member member : layout.members) {
            Difference difference =
                    of(member.access().get(original), member.access().get(copy));
            if (difference != null) {
                return difference.in(member.field());
            }
        }
        return null;
    }

    private @Nullable Difference ofSelfWritten(Layout layout, Object original, Object copy) {
        try {
            if (layout.type != copy.getClass()) {
                return ofReplaced(layout, original, copy);
            }
            Class<?> parent = layout.hooks.jdkParent;
            Difference difference = inOrder(Contents.partsOf(parent, original), Contents.partsOf(parent, copy));
            if (difference == null && Contents.areContainers(original, copy)) {
                difference = ofElements(original, copy);
            }
            return difference != null ? difference : ofOwnData(layout, original, copy);
        } catch (RuntimeException e) {
            return new Difference("content that causes a " + e.getClass().getName(), null, null);
        }
    }

    /** A view or a lazy value may save itself as the plain object that it stands for. */
    private @Nullable Difference ofReplaced(Layout layout, Object original, Object copy) {
        Object replacement = layout.hooks.replacementOf(original);
        if (replacement == original || replacement == null || Contents.areContainers(original, copy)) {
            return ofOtherClass(original, copy);
        }
        if (replacement.getClass() == copy.getClass()) {
            return of(replacement, copy);
        }
        boolean same = original.equals(copy)
                && of(replacement, Layout.of(copy.getClass()).hooks.replacementOf(copy)) == null;
        return same ? null : Difference.ofClass(original, copy);
    }

    /**
     * A class that chooses what is saved may have caches and spare capacity in its other fields. A difference there is
     * accepted if both objects save the same, the class calls them equal, and no simple field has lost its value.
     */
    private @Nullable Difference ofOwnData(Layout layout, Object original, Object copy) {
        Difference inFields = ofFields(layout, original, copy);
        if (!layout.hooks.choosesWhatIsSaved() || (inFields == null && !layout.hooks.hasTransientFields)) {
            return inFields;
        }
        RecordedOutput written = layout.hooks.outputOf(original);
        if (inFields != null && written.hasFields()) {
            return inFields;
        }
        boolean container = Contents.areContainers(original, copy);
        Difference inOutput = container ? null : ofOutput(layout, written.values(), copy);
        if (inFields == null) {
            return inOutput;
        }
        boolean onlyCaches = inOutput == null
                && (container || original.equals(copy))
                && !Contents.losesSimpleField(layout, original, copy);
        return onlyCaches ? null : inFields;
    }

    /** An object may write a trimmed form of itself, or the entries of a hash table, whose order is not kept. */
    private @Nullable Difference ofOutput(Layout layout, @Nullable Object[] originals, Object copy) {
        if (layout.hooks.writeReplace != null && originals.length == 1 && layout.type.isInstance(originals[0])) {
            return ofFields(layout, Objects.requireNonNull(originals[0]), copy);
        }
        @Nullable Object[] others = layout.hooks.outputOf(copy).values();
        return inOrder(originals, others) == null ? null : inAnyOrder(originals, others, 1);
    }

    private @Nullable Difference ofElements(Object original, Object copy) {
        @Nullable Object[] originals = JdkForm.elementsOf(original);
        @Nullable Object[] others = JdkForm.elementsOf(copy);
        return Contents.keepsOrder(original)
                ? inOrder(originals, others)
                : inAnyOrder(originals, others, original instanceof Map ? 2 : 1);
    }

    private @Nullable Difference inOrder(
            @Nullable Object @Nullable [] originals, @Nullable Object @Nullable [] others) {
        if (originals == null || others == null) {
            return originals == null && others == null ? null : Difference.VALUE;
        }
        return originals.length == others.length
                ? ofRange(originals, 0, others, 0, others.length)
                : Difference.ELEMENTS;
    }

    private @Nullable Difference ofRange(
            @Nullable Object[] originals, int from, @Nullable Object[] others, int otherFrom, int length) {
        Difference difference = null;
        for (int i = 0; i < length && difference == null; i++) {
            difference = of(originals[from + i], others[otherFrom + i]);
        }
        return difference;
    }

    /** Compares entries that take {@code width} places each, the first of which is the key. */
    private @Nullable Difference inAnyOrder(@Nullable Object[] originals, @Nullable Object[] others, int width) {
        if (originals.length != others.length) {
            return Difference.ELEMENTS;
        }
        IdentityHashMap<@Nullable Object, Integer> places = new IdentityHashMap<>();
        Map<Integer, Set<Integer>> unmatched = new HashMap<>();
        int from = 0;
        while (from < others.length && originals[from] instanceof String key && key.equals(others[from])) {
            from += width;
        }
        for (int i = from; i < others.length; i += width) {
            places.put(others[i], i);
            unmatched
                    .computeIfAbsent(Contents.fingerprintOf(others[i]), key -> new LinkedHashSet<>())
                    .add(i);
        }
        Difference difference = ofRange(originals, 0, others, 0, from);
        for (int i = from; i < originals.length && difference == null; i += width) {
            Object key = originals[i];
            Object read = key == null ? null : copies.apply(key);
            Integer place = read == null ? null : places.get(read);
            Set<Integer> candidates = unmatched.get(Contents.fingerprintOf(place == null ? key : read));
            if (candidates == null) {
                return Difference.ELEMENTS;
            }
            difference = place != null && candidates.remove(place)
                    ? ofRange(originals, i, others, place, width)
                    : takeMatch(originals, i, others, candidates, width);
        }
        return difference;
    }

    private @Nullable Difference takeMatch(
            @Nullable Object[] originals, int at, @Nullable Object[] others, Set<Integer> candidates, int width) {
        Difference difference = Difference.ELEMENTS;
        for (Iterator<Integer> each = candidates.iterator(); each.hasNext(); ) {
            Difference found = ofRange(originals, at, others, each.next(), width);
            if (found == null) {
                each.remove();
                return null;
            }
            difference = difference.culprit() == null ? found : difference;
        }
        return difference;
    }
}
