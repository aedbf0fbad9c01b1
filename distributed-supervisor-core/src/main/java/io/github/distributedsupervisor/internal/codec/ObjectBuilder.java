package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Classes.Plan;
import io.github.distributedsupervisor.internal.codec.Cycles.Later;
import io.github.distributedsupervisor.internal.codec.Layout.Member;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.SensitiveMarks;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes one object of the application from the saved values of its fields. */
final class ObjectBuilder {

    private static final Object[] NONE = {};

    private final Plan plan;
    private final Layout layout;
    private final Supplier<Cycles> cycles;
    private final @Nullable Object[] components;
    private @Nullable Object object;
    private @Nullable String problem;

    ObjectBuilder(Plan plan, Supplier<Cycles> cycles) {
        this.plan = plan;
        this.layout = plan.mapping().layout;
        this.cycles = cycles;
        this.components = layout.isRecord ? layout.emptyComponents() : NONE;
        if (Modifier.isAbstract(layout.type.getModifiers())) {
            problem = layout.type.getName() + " is abstract now, but an object of it was written";
        } else if (!layout.isRecord) {
            object = construct();
        }
    }

    /** Whether the constructor is all that reading an immutable record runs, and it keeps each component. */
    static boolean rebuildsEqual(Layout layout, Object record) {
        if (layout.serializesItself || layout.readResolve != null) {
            return false;
        }
        @Nullable Object[] given = layout.emptyComponents();
        for (Member member : layout.members) {
            given[member.component()] = member.access().get(record);
        }
        Object rebuilt;
        try {
            rebuilt = layout.instantiator().newInstanceWithArguments(given);
        } catch (RuntimeException e) {
            return false;
        }
        for (Member member : layout.members) {
            Object kept = member.access().get(rebuilt);
            Object before = given[member.component()];
            if (kept != before && (kept == null || !Types.isSimple(kept) || !kept.equals(before))) {
                return false;
            }
        }
        return true;
    }

    /** The object, so that its parts can refer to it; null for a record, which does not exist before its parts. */
    @Nullable
    Object unfinished() {
        return object;
    }

    /** Why there is no object; null when nothing is known against it. */
    @Nullable
    String problem() {
        return problem;
    }

    /**
     * Gives the object the value of a saved field.
     *
     * @param problemOfValue why the value could not be read; null when it could
     * @return why the object cannot take it; null when it can
     */
    @Nullable
    String set(int index, @Nullable Object saved, @Nullable String problemOfValue) {
        Member member = Objects.requireNonNull(plan.mapping().targets[index]);
        if (problemOfValue != null) {
            boolean hidden = SensitiveMarks.isOn(layout.type) || SensitiveMarks.isOn(member.field());
            String why = hidden ? MissingConstant.withoutName(problemOfValue) : problemOfValue;
            return why.startsWith("in the field") ? why : "in " + nameOf(member) + ": " + why;
        }
        if (saved instanceof Later later) {
            if (layout.isRecord) {
                throw Cycles.unbreakable(nameOf(member));
            }
            cycles.get().assign(later, value -> {
                String misfit = set(index, value, null);
                if (misfit != null) {
                    throw new Unfit(misfit);
                }
            });
            return null;
        }
        boolean retyped = plan.mapping().retyped[index];
        Class<?> type = member.field().getType();
        Object value = retyped ? Types.converted(saved, type) : saved;
        // the elements need a look only if the type has changed
        boolean fits = !retyped
                && (value == null ? !type.isPrimitive() : member.boxed().isInstance(value));
        String misfit = fits ? null : Types.misfit(value, member.field().getGenericType());
        if (misfit != null) {
            return nameOf(member) + " was written as "
                    + plan.mapping().saved.slots().get(index).type() + " with " + misfit + ", which its type "
                    + member.slot().type() + " cannot hold; add a field with another name instead of changing the type";
        }
        assign(member, value);
        return null;
    }

    /**
     * Gives the new fields their values.
     *
     * @param incomplete the saved fields whose values refer to an object that is still being read
     */
    void initialize(InitialValues initialValues, BitSet incomplete, Copies copies, Changes changes) {
        Map<Member, @Nullable Object> saved = new HashMap<>();
        @Nullable Member[] targets = plan.mapping().targets;
        for (int i = 0; i < targets.length; i++) {
            Member member = targets[i];
            if (member != null && !incomplete.get(i)) {
                saved.put(
                        member,
                        layout.isRecord
                                ? components[member.component()]
                                : member.access().get(object));
            }
        }
        try {
            initialValues
                    .of(saved, copies, doubt -> problem = changes.refusalOf(doubt))
                    .forEach(this::assign);
        } catch (RuntimeException e) {
            refusedBy("the constructor", e);
        }
    }

    private void assign(Member member, @Nullable Object value) {
        if (layout.isRecord) {
            components[member.component()] = value;
        } else {
            member.access().set(object, value);
        }
    }

    /**
     * Completes the object.
     *
     * @param inCycle whether a part refers to an object that is not complete yet
     * @return null when there is a {@link #problem}
     */
    @Nullable
    Object build(boolean inCycle) {
        if (layout.isRecord) {
            object = construct();
            if (object != null && inCycle) {
                checkCopies(object);
            }
        }
        if (object == null) {
            return null;
        }
        return layout.readResolve == null ? WebValues.resolved(object) : resolved(object, layout.readResolve);
    }

    private @Nullable Object resolved(Object read, Method readResolve) {
        try {
            return Objects.requireNonNull(readResolve.invoke(read), "it returned null");
        } catch (ReflectiveOperationException | RuntimeException e) {
            return refusedBy("readResolve", e);
        }
    }

    /** The constructor of a record may have copied a collection, which is then not completed with the original. */
    private void checkCopies(Object record) {
        for (Member member : layout.members) {
            Object given = components[member.component()];
            Object kept = member.access().get(record);
            if (kept != given) {
                if (cycles.get().isIncomplete(given)) {
                    throw Cycles.unbreakable(nameOf(member));
                }
                cycles.get().checkLater(kept);
            }
        }
    }

    private @Nullable Object construct() {
        try {
            return layout.isRecord
                    ? layout.instantiator().newInstanceWithArguments(components)
                    : layout.instantiator().newInstance();
        } catch (RuntimeException e) {
            return refusedBy("the constructor", e);
        }
    }

    private @Nullable Object refusedBy(String method, Exception failure) {
        VirtualMachineError fatal = FatalError.of(failure);
        if (fatal != null) {
            throw fatal;
        }
        problem = method + " of " + layout.type.getName() + " refuses what was written: "
                + FailureText.summaryOf(failure.getCause() != null ? failure.getCause() : failure);
        return null;
    }

    private String nameOf(Member member) {
        return "the field '" + member.slot().name() + "' of " + layout.type.getName();
    }
}
