package io.github.distributedsupervisor.internal.records;

import java.util.UUID;

/**
 * Tells from the start id of a record whether a message has created the child. Such an id has the version of custom UUIDs, and
 * all others are random ones. Every release keeps the id unchanged, so the mark needs no format of its own.
 */
public final class StartIds {

    private static final int CUSTOM = 8;
    private static final long VERSION_BITS = 0xF000L;

    private StartIds() {}

    /** Turns a random id into that of a start on demand. */
    public static UUID onDemand(UUID random) {
        return new UUID(
                (random.getMostSignificantBits() & ~VERSION_BITS) | ((long) CUSTOM << 12),
                random.getLeastSignificantBits());
    }

    public static boolean isOnDemand(UUID id) {
        return id.version() == CUSTOM;
    }
}
