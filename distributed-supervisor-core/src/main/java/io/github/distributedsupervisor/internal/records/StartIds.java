package io.github.distributedsupervisor.internal.records;

import java.util.UUID;

/**
 * Tells from the start id of a record whether a message or {@code ensure} has created the child. Such ids have their own
 * versions of UUIDs, and all others are random ones. Every release keeps the id unchanged, so the mark needs no format of its own.
 */
public final class StartIds {

    private static final int CUSTOM = 8;
    private static final int ENSURED = 9;
    private static final long VERSION_BITS = 0xF000L;

    private StartIds() {}

    /** Turns a random id into that of a start on demand. */
    public static UUID onDemand(UUID random) {
        return marked(random, CUSTOM);
    }

    /** Turns a random id into that of a start whose failure does not remove the child. */
    public static UUID ensured(UUID random) {
        return marked(random, ENSURED);
    }

    private static UUID marked(UUID random, int version) {
        return new UUID(
                (random.getMostSignificantBits() & ~VERSION_BITS) | ((long) version << 12),
                random.getLeastSignificantBits());
    }

    public static boolean isEnsured(UUID id) {
        return id.version() == ENSURED;
    }

    public static boolean isOnDemand(UUID id) {
        return id.version() == CUSTOM;
    }
}
