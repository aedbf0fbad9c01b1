package io.github.distributedsupervisor.internal.records;

import java.util.OptionalLong;

/**
 * A promise of a host in the record of an entity or a listener: the child stops when no listed node has reached the database
 * for three leases. So a standby, which has seen that silence, need not wait for the outage tolerance before it takes the
 * child. Like {@link BetweenRuns}, the promise stands in the place of the target, so any claim ends it, and a node that does
 * not know it waits in full.
 *
 * <p>The promise says how long the child may still run after its host was dropped. The list of nodes cannot tell that,
 * because a later list has only the leases of the nodes that are left.
 */
public final class ShortTolerance {

    private static final String PROMISE = "~stops-in-";

    private ShortTolerance() {}

    public static boolean isPromised(ChildRecord record) {
        String target = record.target();
        return record.host() != null && target != null && target.startsWith(PROMISE);
    }

    /** How long the child may still run after its host was dropped; empty without the promise. */
    public static OptionalLong holdMillis(ChildRecord record) {
        String target = record.target();
        return target != null && isPromised(record)
                ? OptionalLong.of(Long.parseLong(target.substring(PROMISE.length())))
                : OptionalLong.empty();
    }

    /** The same change with the promise, if it has a host and no other promise. */
    public static ChildRecord promised(ChildRecord record, long holdMillis) {
        return record.host() == null || record.target() != null ? record : record.promising(PROMISE + holdMillis);
    }
}
