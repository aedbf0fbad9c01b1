package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.codec.Layout.Member;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds the values of the fields that a class has gained. Java runs initializers only in constructors, so one is called
 * with the saved values, and the new fields are taken from the object that it makes. A call <i>fits</i> if that object has
 * each argument in the field from which it came. Any thread.
 */
final class InitialValues {

    private static final Logger LOG = LogText.logger(InitialValues.class);

    /** An object that a call has made, and the number of saved values that it has. */
    private record Made(ConstructorCall call, Map<Member, @Nullable Object> arguments, Object object, int matches) {}

    private final Layout layout;
    private final List<Member> added;
    private final Copies copies;
    private final List<ConstructorCall> calls;
    private final boolean hasPlainConstructor;
    private final Map<Member, Method> lombokDefaults = new HashMap<>();
    private final Set<Member> warned = ConcurrentHashMap.newKeySet();

    InitialValues(Mapping mapping, Copies copies) {
        this.layout = mapping.layout;
        this.added = mapping.added;
        this.copies = copies;
        this.hasPlainConstructor = layout.hasPlainConstructor();
        this.calls = ConstructorCall.allOf(layout).stream()
                .filter(call -> !layout.isRecord
                        || call.withDefaults() != null
                        || !call.fields().containsAll(added))
                .sorted(Comparator.comparingLong(call -> added.stream()
                        .filter(member -> leavesOpen(call, member))
                        .count()))
                .toList();
        for (Member member : added) {
            Stream.of(member.field().getDeclaringClass().getDeclaredMethods())
                    .filter(method ->
                            method.getName().equals("$default$" + member.field().getName())
                                    && method.trySetAccessible())
                    .forEach(method -> lombokDefaults.put(member, method));
        }
    }

    /** Whether the caller of the constructor has to give the field its value. */
    private static boolean leavesOpen(ConstructorCall call, Member member) {
        return call.withDefaults() == null && call.fields().contains(member);
    }

    /**
     * Finds the values for one object.
     *
     * @param saved the saved values that are completely read
     * @param shared makes the arguments
     * @param doubts gets each field whose value is not known
     * @return the values; a field that is missing there stays as it is
     */
    Map<Member, @Nullable Object> of(Map<Member, @Nullable Object> saved, Copies shared, Consumer<Change> doubts) {
        Object plain = hasPlainConstructor ? layout.instantiator().newInstance() : null;
        Map<Member, @Nullable Object> values = new HashMap<>();
        lombokDefaults.forEach((member, method) -> {
            if (plain == null || member.isEmptyIn(plain)) {
                values.put(member, defaultOf(method));
            }
        });
        List<Member> open =
                added.stream().filter(member -> !values.containsKey(member)).toList();
        Map<Member, @Nullable Object> known = new HashMap<>(saved);
        known.putAll(values);
        Made made = open.stream()
                        .anyMatch(member ->
                                plain == null || member.isEmptyIn(plain) || contradicts(plain, saved.keySet(), saved))
                ? bestFor(known, shared)
                : null;
        for (Member member : open) {
            boolean usable = made != null && !isTiedTo(made, member);
            if (made != null
                    && usable
                    && (plain == null ? givesValue(made, member) : isBetterThan(plain, made, member, saved))) {
                values.put(member, valueIn(made, member, known));
            } else if (plain == null) {
                values.put(member, fallback(member, usable || layout.isRecord, doubts));
            } else if (layout.serializesItself) {
                values.put(member, member.access().get(plain)); // Java serialization runs no constructor
            }
        }
        return values;
    }

    /** Whether a value refers to the object that was made, or wraps one of its collections, and so cannot be moved. */
    private boolean isTiedTo(Made made, Member member) {
        Object value = member.access().get(made.object());
        if (value == null
                || Types.isSimple(value)
                || made.arguments().values().stream().anyMatch(each -> each == value)) {
            return false;
        }
        Set<Object> parts = Contents.reachableFrom(value);
        return parts.contains(made.object())
                || layout.members.stream()
                        .filter(each -> !added.contains(each))
                        .map(each -> each.access().get(made.object()))
                        .anyMatch(content -> parts.contains(content) && Contents.isMutableContainer(content));
    }

    private static boolean givesValue(Made made, Member member) {
        return !leavesOpen(made.call(), member) || !member.isEmptyIn(made.object());
    }

    /** A constructor without parameters may exist only for a framework, or pass values of its own to another one. */
    private boolean isBetterThan(Object plain, Made made, Member member, Map<Member, @Nullable Object> saved) {
        return !leavesOpen(made.call(), member)
                && (member.isEmptyIn(plain) || contradicts(plain, made.call().fields(), saved));
    }

    private boolean contradicts(Object plain, Collection<Member> fields, Map<Member, @Nullable Object> saved) {
        return fields.stream()
                .anyMatch(field -> saved.containsKey(field)
                        && !field.slot().isComposed()
                        && !field.isEmptyIn(plain)
                        && !copies.areSame(saved.get(field), field.access().get(plain)));
    }

    private static @Nullable Object defaultOf(Method method) {
        try {
            return method.invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the initializer of a field has failed", e.getCause());
        }
    }

    private @Nullable Made bestFor(Map<Member, @Nullable Object> known, Copies shared) {
        Made best = null;
        for (int i = 0; i < calls.size() && (best == null || best.matches() < known.size()); i++) {
            Made made = tryCall(calls.get(i), known, shared);
            if (made != null && (best == null || made.matches() > best.matches())) {
                best = made;
            }
        }
        // the other components of a record are arguments too, which a shorter constructor has chosen
        return best != null && layout.isRecord && best.matches() < known.size() ? null : best;
    }

    /** Returns null when the call does not fit. The constructor gets copies, because it may change its arguments. */
    private @Nullable Made tryCall(ConstructorCall call, Map<Member, @Nullable Object> known, Copies shared) {
        List<Member> given = call.fields().stream()
                .filter(field -> known.containsKey(field) || !added.contains(field))
                .toList();
        if (!known.keySet().containsAll(given) || call.isGuessed(known, layout)) {
            return null;
        }
        Map<Member, @Nullable Object> arguments = new HashMap<>();
        try {
            given.forEach(field -> arguments.put(field, shared.of(known.get(field))));
        } catch (InvalidMessageException e) {
            return null;
        }
        Object object = call.invoke(arguments);
        if (object == null) {
            return null;
        }
        List<Member> matching = known.keySet().stream()
                .filter(field -> shared.areSame(known.get(field), field.access().get(object)))
                .toList();
        return matching.containsAll(given) ? new Made(call, arguments, object, matching.size()) : null;
    }

    /** A new field that is set to an argument gets the saved object, and not its copy. */
    private static @Nullable Object valueIn(Made made, Member member, Map<Member, @Nullable Object> known) {
        Object value = member.access().get(made.object());
        for (Map.Entry<Member, @Nullable Object> argument : made.arguments().entrySet()) {
            if (argument.getValue() == value) {
                return known.get(argument.getKey());
            }
        }
        return value;
    }

    /** A field that is a parameter of the constructor has no initial value, so 0 or null is right for it. */
    private @Nullable Object fallback(Member member, boolean isParameter, Consumer<Change> doubts) {
        Object zero = Types.zero(member.field().getType());
        if (!isParameter) {
            doubts.accept(new Change(layout.type.getName() + " was written without its field '"
                    + member.slot().name()
                    + "', and no constructor sets it from the saved values, so it stays " + zero
                    + ". Add a constructor "
                    + (layout.isRecord ? "with the earlier components" : "without parameters")
                    + " that sets it"));
        } else if (warned.add(member)) {
            LOG.warn(
                    "{} was written without its field '{}', which is now {}. To give it another value, add a constructor"
                            + " that takes the earlier fields",
                    layout.type.getName(),
                    member.slot().name(),
                    zero);
        }
        return zero;
    }
}
