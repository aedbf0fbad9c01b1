package io.github.distributedsupervisor.internal.records;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A promise of a host in the record of its child: no turn begins after this short lease has ended. Like {@link BetweenRuns}, it stands
 * in the place of the target, so any claim ends it, and a node that does not know it waits in full.
 *
 * @param lease the id of the lease; empty in the promises of 0.7.0, which only tell a time
 * @param holdMillis how long a child that needs the lease of its node may still run after that was last confirmed. The list of nodes
 *     cannot tell that, because a later list has only the leases of the nodes that are left
 */
public record LeasePromise(String lease, Kind kind, long holdMillis) {

    private static final String BEGINNING = "~lease-";
    private static final String TIME_ALONE = "~stops-in-";
    private static final String NO_TIME = "~fast-failover";

    /** The children that a short lease holds. */
    public enum Kind {
        /** Needs no other lease. */
        ENTITY,
        /** Has {@code fastFailover}. It also needs the lease of its node, and its successor waits for either. */
        WORKER,
        /** Like a worker, but its successor also waits until its methods were interrupted. */
        LISTENER
    }

    /** Null unless the record has a host that has made such a promise. */
    public static @Nullable LeasePromise of(ChildRecord record) {
        String target = record.host() == null ? null : record.target();
        if (target == null) {
            return null;
        }
        if (target.startsWith(BEGINNING)) {
            String[] parts = target.substring(BEGINNING.length()).split("-", -1);
            return new LeasePromise(
                    parts[0], Kind.valueOf(parts[1].toUpperCase(Locale.ROOT)), Long.parseLong(parts[2]));
        }
        if (target.startsWith(TIME_ALONE)) {
            return new LeasePromise("", Kind.WORKER, Long.parseLong(target.substring(TIME_ALONE.length())));
        }
        return target.equals(NO_TIME) ? new LeasePromise("", Kind.WORKER, 0) : null;
    }

    /** The id of the short lease that holds the child; null if none does. */
    public static @Nullable String leaseOf(ChildRecord record) {
        LeasePromise promise = of(record);
        return promise == null || promise.lease.isEmpty() ? null : promise.lease;
    }

    /** Whether a short lease is all that holds the child. */
    public static boolean holdsAlone(ChildRecord record) {
        LeasePromise promise = of(record);
        return promise != null && promise.kind == Kind.ENTITY;
    }

    /** Its text in a record. */
    public String text() {
        return BEGINNING + lease + "-" + kind.name().toLowerCase(Locale.ROOT) + "-" + holdMillis;
    }

    /** The same change with the text of a promise, if it has a host and no other promise. */
    public static ChildRecord promised(ChildRecord record, String text) {
        return record.host() == null || record.target() != null ? record : record.promising(text);
    }
}
