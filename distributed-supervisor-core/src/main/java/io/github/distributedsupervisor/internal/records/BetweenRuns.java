package io.github.distributedsupervisor.internal.records;

import org.jspecify.annotations.Nullable;

/**
 * A promise of a host in the record of a running child: the child does nothing until the row has confirmed a record without
 * the promise. So another node may take the child at once. The promise stands in the place of the target, which a running
 * child does not have, so it needs no new format and ends with each change of the phase.
 */
public final class BetweenRuns {

    private static final String PROMISE = "~between-runs";

    private BetweenRuns() {}

    public static boolean is(ChildRecord record) {
        return record.phase() == Phase.RUNNING && PROMISE.equals(record.target());
    }

    public static ChildRecord begin(ChildRecord record) {
        return withTarget(record, PROMISE);
    }

    public static ChildRecord end(ChildRecord record) {
        return withTarget(record, null);
    }

    private static ChildRecord withTarget(ChildRecord record, @Nullable String target) {
        return record.phase() == Phase.RUNNING
                ? record.change(Phase.RUNNING, record.host(), target, record.changedAt())
                : record;
    }
}
