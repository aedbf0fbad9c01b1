package io.github.distributedsupervisor.internal.codec;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The changes that are found while one value is read. */
final class Changes {

    private final ValueRules rules;
    private final boolean state;
    private @Nullable Set<Change> found;

    private Changes(ValueRules rules, boolean state) {
        this.rules = rules;
        this.state = state;
    }

    static Changes ofState(ValueRules rules) {
        return new Changes(rules, true);
    }

    static Changes ofMessage(ValueRules rules) {
        return new Changes(rules, false);
    }

    boolean areRefused() {
        return rules.strict();
    }

    /** Returns why the object is refused; null when the change is only reported. */
    @Nullable
    String add(Change change) {
        if (rules.strict()) {
            return change.why();
        }
        found = found == null ? new LinkedHashSet<>() : found;
        found.add(change);
        return null;
    }

    /**
     * Like {@link #add}, for a field whose value is dropped. An empty field of a message is no loss, so a message can gain
     * one in a rolling update. A state would be saved without the field, which then returns with its initial value.
     */
    @Nullable
    String addLoss(Change loss, Shape.Slot slot, @Nullable Object value) {
        boolean empty = value == null
                || (slot.primitive() != null
                        && (value.equals(false)
                                || value.equals('\0')
                                || (value instanceof Number number && number.doubleValue() == 0)));
        return empty && !state ? null : add(loss);
    }

    void report() {
        if (found != null) {
            found.forEach(rules::report);
        }
    }
}
