package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Layout.Member;
import io.github.distributedsupervisor.internal.codec.Shape.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Which field of today's class gets each field of a saved version. */
final class Mapping {

    final Shape saved;
    final Layout layout;
    /** For each saved field; null when its value is dropped. */
    final @Nullable Member[] targets;
    /** For each saved field, whether it has another type today. */
    final boolean[] retyped;
    /** The fields that were not saved. */
    final List<Member> added;
    /** Why no object can be read; null when that depends on the values. */
    final @Nullable String problem;

    /** For each saved field, the loss if the class neither has it nor declares it as removed; otherwise null. */
    final @Nullable Change[] losses;

    /** Names a field that was not saved, unless the saved version has removed it; null when there is none. */
    final @Nullable String gain;

    private final Renames renames;

    Mapping(Shape saved, Layout layout, Renames renames) {
        this.renames = renames;
        this.saved = saved;
        this.layout = layout;
        this.targets = new Member[saved.slots().size()];
        this.retyped = new boolean[targets.length];
        this.added = new ArrayList<>(layout.members);
        // former names first, because another field may have taken the old name
        match((old, now) -> now.formerNames().contains(old.name()) && !has(saved, now.name()));
        match((old, now) -> old.formerNames().contains(now.name()) && !has(layout.shape, old.name()));
        match((old, now) -> old.name().equals(now.name()));
        match((old, now) -> now.name().equals(renames.fieldOfToday(layout.type, old.name())));
        this.losses = IntStream.range(0, targets.length).mapToObj(this::lossOf).toArray(Change[]::new);
        this.problem = possibleRename();
        this.gain = added.stream()
                .map(member -> member.slot().name())
                .filter(name -> !saved.removed().contains(name))
                .findFirst()
                .map(name -> "the field '" + name + "' of " + layout.type.getName())
                .orElse(null);
    }

    private static boolean has(Shape shape, String name) {
        return shape.slots().stream().anyMatch(slot -> slot.name().equals(name));
    }

    private void match(BiPredicate<Slot, Slot> same) {
        for (int i = 0; i < targets.length; i++) {
            Slot old = saved.slots().get(i);
            for (Member member : List.copyOf(added)) {
                if (targets[i] == null && same.test(old, member.slot())) {
                    targets[i] = member;
                    retyped[i] = !renames.typeOfToday(old.type())
                            .equals(member.slot().type());
                    added.remove(member);
                }
            }
        }
    }

    private @Nullable Change lossOf(int index) {
        String name = saved.slots().get(index).name();
        if (targets[index] != null
                || layout.shape.removed().contains(name)
                || "".equals(renames.fieldOfToday(layout.type, name))) {
            return null;
        }
        return new Change(layout.type.getName() + " was written with the field '" + name
                + "', which it does not have on this node,"
                + " so reading drops its value. If the field is new, finish the update. If its value may be dropped, put @RemovedFields(\""
                + name
                + "\") on the class, or add the line " + layout.type.getName() + "#" + name + "= to "
                + Renames.FILE);
    }

    private List<Slot> dropped() {
        return IntStream.range(0, losses.length)
                .filter(i -> losses[i] != null)
                .mapToObj(saved.slots()::get)
                .toList();
    }

    private @Nullable String possibleRename() {
        for (Slot old : dropped()) {
            List<String> similar = added.stream()
                    .map(Member::slot)
                    .filter(now -> now.sort() == old.sort() && !saved.removed().contains(now.name()))
                    .map(now -> "'" + now.name() + "'")
                    .toList();
            if (!similar.isEmpty()) {
                return layout.type.getName() + " was written with the field '" + old.name() + "', but has "
                        + String.join(" and ", similar) + " instead. If the field was renamed, put @FormerName(\""
                        + old.name() + "\") on it. If its value may be dropped, put @RemovedFields(\"" + old.name()
                        + "\") on the class. If you cannot change the class, add the line " + layout.type.getName()
                        + "#"
                        + old.name() + "=<its new name, or nothing> to " + Renames.FILE;
            }
        }
        return null;
    }

    /** Like {@link #problem}, for a class that serializes itself. Fory converts none of its fields reliably. */
    @Nullable
    String problemOfSelfWritten() {
        String advice = "the class serializes itself; keep its fields as they are, or use another class";
        List<String> changed = new ArrayList<>();
        for (int i = 0; i < targets.length; i++) {
            if (retyped[i] || (targets[i] == null && layout.isReadByPosition())) {
                changed.add("'" + saved.slots().get(i).name() + "'");
            }
        }
        if (layout.isReadByPosition()) {
            added.forEach(member -> changed.add("'" + member.slot().name() + "'"));
        }
        return changed.isEmpty()
                ? problemWithoutFormerNames(advice)
                : layout.type.getName() + " has changed in " + String.join(" and ", changed) + ", but " + advice;
    }

    /** Like {@link #problem}, for bytes whose fields Fory assigns. It knows no former names. */
    @Nullable
    String problemWithoutFormerNames(String advice) {
        for (int i = 0; i < targets.length; i++) {
            Member target = targets[i];
            String old = saved.slots().get(i).name();
            if (target != null && !target.slot().name().equals(old)) {
                return "the field '" + old + "' of " + layout.type.getName() + " cannot be read into '"
                        + target.slot().name() + "', because " + advice;
            }
        }
        return problem;
    }
}
