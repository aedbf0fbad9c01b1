package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.bridge.ClassVersions;
import io.github.distributedsupervisor.internal.codec.Layout.Member;
import io.github.distributedsupervisor.internal.codec.Shape.Slot;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Applies {@link Mapping} and {@link InitialValues} to objects that another format has saved. */
record LayoutVersions(Renames renames) implements ClassVersions {

    @Override
    public String describe(Class<?> type, Predicate<Field> ofOthers) {
        Layout layout = Layout.of(type);
        return new Shape("", layout.shape.removed(), slotsOf(layout, ofOthers.negate())).text();
    }

    @Override
    public Conversion compare(
            String saved,
            Class<?> today,
            Predicate<Field> ofOthers,
            UnaryOperator<@Nullable Object> copy,
            BiPredicate<@Nullable Object, @Nullable Object> same) {
        Layout layout = Layout.of(today);
        Shape described = Shape.parse(saved);
        List<Slot> slots = new ArrayList<>(described.slots());
        slots.addAll(slotsOf(layout, ofOthers));
        Mapping mapping = new Mapping(new Shape(today.getName(), described.removed(), slots), layout, renames);
        if (mapping.problem != null) {
            throw new InvalidMessageException(mapping.problem, null);
        }
        Copies copies = new GivenCopies(copy, same);
        return new Mapped(mapping, new InitialValues(mapping, copies), copies);
    }

    private static List<Slot> slotsOf(Layout layout, Predicate<Field> chosen) {
        return layout.members.stream()
                .filter(member -> chosen.test(member.field()))
                .map(Member::slot)
                .toList();
    }

    private record GivenCopies(
            UnaryOperator<@Nullable Object> copy, BiPredicate<@Nullable Object, @Nullable Object> same)
            implements Copies {

        @Override
        public @Nullable Object of(@Nullable Object value) {
            return copy.apply(value);
        }

        @Override
        public boolean areSame(@Nullable Object one, @Nullable Object other) {
            return same.test(one, other);
        }
    }

    private record Mapped(Mapping mapping, InitialValues initialValues, Copies copies) implements Conversion {

        @Override
        public @Nullable Field fieldFor(String savedName) {
            for (int i = 0; i < mapping.targets.length; i++) {
                Member target = mapping.targets[i];
                if (target != null && mapping.saved.slots().get(i).name().equals(savedName)) {
                    return target.field();
                }
            }
            return null;
        }

        @Override
        public @Nullable Object fitted(Field field, @Nullable Object saved) {
            for (int i = 0; i < mapping.targets.length; i++) {
                Member target = mapping.targets[i];
                if (target != null && mapping.retyped[i] && target.field().equals(field)) {
                    Object value = Types.converted(saved, field.getType());
                    String misfit = Types.misfit(value, field.getGenericType());
                    if (misfit != null) {
                        throw new InvalidMessageException(
                                "the field '" + field.getName() + "' of " + mapping.layout.type.getName()
                                        + " was written with " + misfit + ", which its type cannot hold",
                                null);
                    }
                    return value;
                }
            }
            return saved;
        }

        @Override
        public Object newObject() {
            return mapping.layout.instantiator().newInstance();
        }

        @Override
        public Map<Field, @Nullable Object> addedTo(Map<Field, @Nullable Object> saved) {
            Map<Member, @Nullable Object> known = new HashMap<>();
            mapping.layout.members.stream()
                    .filter(member -> saved.containsKey(member.field()))
                    .forEach(member -> known.put(member, saved.get(member.field())));
            Map<Field, @Nullable Object> added = new HashMap<>();
            initialValues
                    .of(known, copies, doubt -> {
                        throw new InvalidMessageException(doubt.why(), null);
                    })
                    .forEach((member, value) -> added.put(member.field(), value));
            return added;
        }
    }
}
