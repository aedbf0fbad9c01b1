package io.github.distributedsupervisor.internal.records;

import org.jspecify.annotations.Nullable;

/**
 * An outline is a {@link ChildRecord} whose state and arguments are left out because they are large. Reads of many
 * records return outlines, because a node may have no room for a second copy of all states. An outline is enough to
 * decide about a child, but it cannot be written: {@link Registry#read} returns the whole record.
 */
public final class Outline {

    /** With no more bytes than this, a second read would cost more than the copy. */
    private static final int KEPT_BYTES = 1_024;
    /** Recognized by its identity. */
    private static final byte[] LEFT_OUT = new byte[0];

    private Outline() {}

    /** Returns the record itself if it is small. */
    static ChildRecord of(ChildRecord record) {
        StoredSpec spec = record.spec();
        if (!record.live() || !(isLarge(spec.arguments()) || isLarge(record.state()))) {
            return record;
        }
        return new ChildRecord(
                isLarge(spec.arguments()) ? spec.withArguments(LEFT_OUT) : spec,
                record.revision(),
                record.changeId(),
                record.phase(),
                record.host(),
                record.target(),
                record.incarnation(),
                record.startId(),
                record.established(),
                isLarge(record.state()) ? LEFT_OUT : record.state(),
                record.history(),
                record.changedAt());
    }

    private static boolean isLarge(byte @Nullable [] bytes) {
        return bytes != null && bytes.length > KEPT_BYTES;
    }

    /** Whether something is left out of this record, or of the one that it was derived from. */
    public static boolean is(ChildRecord record) {
        return record.state() == LEFT_OUT || record.spec().arguments() == LEFT_OUT;
    }

    /** Guards each write, because it would destroy what is left out. */
    static ChildRecord requireWhole(ChildRecord record) {
        if (is(record)) {
            throw new IllegalArgumentException("the record of child '" + record.name()
                    + "' was read without its state or arguments; read it by its name before it is written");
        }
        return record;
    }
}
