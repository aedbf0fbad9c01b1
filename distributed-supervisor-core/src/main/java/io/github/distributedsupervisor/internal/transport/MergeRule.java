package io.github.distributedsupervisor.internal.transport;

import java.util.HashMap;
import java.util.Map;

/**
 * Decides when this side of a split cluster joins another side that it has found. The side that joins must stop its
 * children, so it should be one that runs none.
 *
 * <p>Hazelcast chooses the side with fewer data members, or else the one with the higher address. The sides cannot ask
 * each other who is active, so each decides alone, by how long it waits for the other one to come:
 *
 * <ol>
 *   <li>An inactive side that Hazelcast has chosen joins at once.
 *   <li>An inactive side that it has not chosen joins after the other side has had its turn.
 *   <li>An active side that it has chosen joins after the other side has had both turns. That side is then active for
 *       another supervisor, or follows only Hazelcast's choice.
 *   <li>An active side that it has not chosen stays.
 * </ol>
 *
 * <p>Hazelcast chooses one of any two sides, so each split ends. Not thread-safe.
 */
final class MergeRule {

    /** Two sides that joined each other at the same time would both find nobody. */
    private static final long TURN_MILLIS = 3_000;

    /** A side cannot begin its merge while its own partitions migrate. */
    private static final long MIGRATION_MILLIS = 15_000;

    /** A slow database can hide an address from a search, which must not begin the wait again. */
    private static final int SEARCHES_TO_FORGET = 3;

    private final long periodMillis;
    private final Map<String, Wait> waits = new HashMap<>();
    private long search;

    private record Wait(long millis, long sinceMillis, long lastSearch) {}

    /** Takes the time between two searches. */
    MergeRule(long periodMillis) {
        this.periodMillis = periodMillis;
    }

    void searchBegins() {
        search++;
        waits.values().removeIf(wait -> search - wait.lastSearch() > SEARCHES_TO_FORGET);
    }

    /**
     * Notes that the other side has answered, and returns whether this side joins it now.
     *
     * @param other the address of the master of that side
     * @param active whether this side may run children
     * @param chosen whether Hazelcast would let this side join
     */
    boolean joins(String other, boolean active, boolean chosen, long now) {
        long millis = waitMillis(active, chosen);
        Wait before = waits.get(other);
        long since = before != null && before.millis() == millis ? before.sinceMillis() : now;
        waits.put(other, new Wait(millis, since, search));
        return now - since >= millis;
    }

    private long waitMillis(boolean active, boolean chosen) {
        if (active) {
            return chosen ? 2 * periodMillis + MIGRATION_MILLIS : Long.MAX_VALUE;
        }
        return chosen ? 0 : TURN_MILLIS;
    }
}
