package io.github.distributedsupervisor.internal.codec;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.EventObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the objects in one event or durable message that its receiver would get incomplete. Used by one thread. */
final class DurableCheck {

    private static final ClassValue<Optional<String>> PROBLEMS = new ClassValue<>() {
        @Override
        protected Optional<String> computeValue(Class<?> type) {
            if (EventObject.class.isAssignableFrom(type)) {
                return Optional.of(type.getName() + " is an ApplicationEvent or EventObject, whose source is not saved;"
                        + " send a record with ids and values instead");
            }
            return Optional.ofNullable(Refusals.entityOf(type))
                    .map(entity ->
                            entity.getName() + " is a JPA entity, whose copy would lack what is set at the flush,"
                                    + " such as a generated id; send its id instead, and load it in the receiver");
        }
    };

    private record Suspect(Object original, List<Field> fields) {}

    private final Predicate<Class<?>> isOwn;
    private final Copies copies;
    private final Consumer<String> problems;
    private final List<Suspect> suspects = new ArrayList<>();

    /**
     * Begins the check of one value.
     *
     * @param isOwn whether a class belongs to the application. The transient fields of others are taken for caches
     * @param problems may throw {@link Unfit}
     */
    DurableCheck(Predicate<Class<?>> isOwn, Copies copies, Consumer<String> problems) {
        this.isOwn = isOwn;
        this.copies = copies;
        this.problems = problems;
    }

    /** Returns why each object of a class would arrive incomplete, or null. */
    static @Nullable String problemOf(Class<?> type) {
        return PROBLEMS.get(type).orElse(null);
    }

    /** Checks an object that is about to be written. Returns whether it must be compared with its copy. */
    boolean visit(Object value) {
        String problem = problemOf(value.getClass());
        if (problem != null) {
            problems.accept(problem);
            return false;
        }
        List<Field> all = TransientFields.of(value.getClass());
        List<Field> own = all.isEmpty()
                ? all
                : all.stream()
                        .filter(field -> isOwn.test(field.getDeclaringClass()))
                        .toList();
        return !own.isEmpty() && suspects.add(new Suspect(value, own));
    }

    /** Compares the transient fields of the visited objects with those of their copies. */
    void compare(Function<Object, @Nullable Object> copyOf) {
        for (Suspect suspect : suspects) {
            Object copy = copyOf.apply(suspect.original());
            Field lost = copy != null && suspect.original().getClass().isInstance(copy)
                    ? TransientFields.firstLost(suspect.fields(), suspect.original(), copy, copies)
                    : null;
            if (lost != null) {
                problems.accept("the field '" + lost.getName() + "' of "
                        + lost.getDeclaringClass().getName()
                        + " is transient, so the receiver would not get its value; remove 'transient', make the field"
                        + " static, or send a"
                        + " record with the values that the receiver needs");
            }
        }
        suspects.clear();
    }
}
