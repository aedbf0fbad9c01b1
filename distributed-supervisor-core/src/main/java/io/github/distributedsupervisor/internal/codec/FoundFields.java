package io.github.distributedsupervisor.internal.codec;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the unknown fields while one state is read. A reader without it refuses such fields. */
final class FoundFields {

    /** Where an object was read. The later constant wins when such fields are nested. */
    enum Within {
        KNOWN_FIELD,
        UNKNOWN_FIELD,
        REMOVED_FIELD
    }

    /** An object that has unknown fields. */
    record Holder(Object object, UnknownFields fields, Within within) {}

    final List<Holder> holders = new ArrayList<>();

    /** The objects that were referred to before they were complete. */
    private @Nullable BitSet seenUnfinished;

    private Within within = Within.KNOWN_FIELD;
    private @Nullable String gain;

    /** Forgets an attempt that has failed. */
    void clear() {
        holders.clear();
        seenUnfinished = null;
        within = Within.KNOWN_FIELD;
        gain = null;
    }

    /** Notes that the value of such a field is read next. Returns the argument for {@link #leave}. */
    Within enter(Within field) {
        Within outer = within;
        within = field.compareTo(outer) > 0 ? field : outer;
        return outer;
    }

    void leave(Within outer) {
        within = outer;
    }

    void add(Object object, UnknownFields fields) {
        holders.add(new Holder(object, fields, within));
    }

    /** Notes that an object of this class was read. */
    void met(Mapping mapping) {
        gain = gain != null || within == Within.REMOVED_FIELD ? gain : mapping.gain;
    }

    void seenUnfinished(int id) {
        seenUnfinished = seenUnfinished != null ? seenUnfinished : new BitSet();
        seenUnfinished.set(id);
    }

    boolean wasSeenUnfinished(int id) {
        return seenUnfinished != null && seenUnfinished.get(id);
    }

    /** Refuses a state that lacks one field and has another, because its value may have been renamed or moved there. */
    @Nullable
    String problem() {
        if (gain == null) {
            return null;
        }
        return holders.stream()
                .filter(holder -> holder.within() != Within.REMOVED_FIELD)
                .map(holder -> holder.fields().shape())
                .findFirst()
                .map(shape -> shape.subject() + ", and " + gain + " is new. If a field was renamed, put @FormerName on"
                        + " it. If its value has moved, raise stateVersion and convert the state. If it may be dropped,"
                        + " put " + shape.removal() + " on " + shape.layout.type.getName())
                .orElse(null);
    }
}
