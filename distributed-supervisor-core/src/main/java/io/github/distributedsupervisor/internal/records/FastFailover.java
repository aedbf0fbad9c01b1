package io.github.distributedsupervisor.internal.records;

/**
 * A promise of a host in the record of its child: no answer leaves before the row has changed after its turn. So another node may
 * take the child at once. Like {@link BetweenRuns}, it stands in the place of the target, which a child with a host does not have.
 * So it needs no new format, and any claim ends it.
 *
 * <ul>
 *   <li>{@code Turns} asks for a new write whenever somebody learns of the state: for a result, an exception, a
 *       receipt, a rollback, the elements of a stream and a checkpoint. A write that has begun earlier proves nothing,
 *       and neither does the map. A timer that changes nothing writes nothing.
 *   <li>The exception of a crash waits for a write without a state. An answer of {@code onStart} waits for a write that
 *       follows the arrival of its calls ({@code ChildLife}).
 *   <li>A termination and the changes of operators are confirmed only by the row too. Nodes that have all lost the
 *       database still renew each other's leases.
 *   <li>The host writes the promise with its claim, or with the child's start if the factory does not name its class.
 *       {@code ChildWriter} keeps it in each later write, also through restarts. Each claim ends the promise of the
 *       host before, so it always stands for the class that runs.
 *   <li>Unlike a job between two runs, such a child can exhaust the heap at any time, so {@code PoisonCheck} applies.
 *       Its suspicion is a take, and needs no wait either.
 * </ul>
 */
public final class FastFailover {

    private static final String PROMISE = "~fast-failover";

    private FastFailover() {}

    public static boolean isPromised(ChildRecord record) {
        return record.host() != null && PROMISE.equals(record.target());
    }

    /** The same change with the promise, if it has a host. */
    public static ChildRecord promised(ChildRecord record) {
        return record.host() == null || isPromised(record) ? record : record.promising(PROMISE);
    }
}
