package io.github.distributedsupervisor.internal.records;

import org.jspecify.annotations.Nullable;

/**
 * A promise of a host in the record of its child: no turn begins after this short lease has ended. Like {@link BetweenRuns}, it stands
 * in the place of the target, so any claim ends it, and a node that does not know it waits in full.
 *
 * @param lease the id of the lease; empty in the promises of 0.7.0, which only tell a time
 * @param holdMillis how long the child may still run after its host was last confirmed; 0 if its successor need not wait for that
 */
public record LeasePromise(String lease, long holdMillis) {

    private static final String BEGINNING = "~lease-";

    private static final String TIME_ALONE = "~stops-in-";
    private static final String NO_TIME = "~fast-failover";

    /** Null unless the record has a host that has made such a promise. */
    public static @Nullable LeasePromise of(ChildRecord record) {
        String target = record.host() == null ? null : record.target();
        if (target == null) {
            return null;
        }
        if (target.startsWith(BEGINNING)) {
            int end = target.lastIndexOf('-');
            return new LeasePromise(target.substring(BEGINNING.length(), end), Long.parseLong(target.substring(end + 1)));
        }
        if (target.startsWith(TIME_ALONE)) {
            return new LeasePromise("", Long.parseLong(target.substring(TIME_ALONE.length())));
        }
        return target.equals(NO_TIME) ? new LeasePromise("", 0) : null;
    }

    /** The id of the short lease that holds the child; null if none does. */
    public static @Nullable String leaseOf(ChildRecord record) {
        LeasePromise promise = of(record);
        return promise == null || promise.lease.isEmpty() ? null : promise.lease;
    }

    /** Its text in a record. */
    public String text() {
        return BEGINNING + lease + "-" + holdMillis;
    }

    /** The same change with the text of a promise, if it has a host and no other promise. */
    public static ChildRecord promised(ChildRecord record, String text) {
        return record.host() == null || record.target() != null ? record : record.promising(text);
    }
}
