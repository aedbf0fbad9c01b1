package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.internal.support.NodeKillers;
import org.jspecify.annotations.Nullable;

/**
 * Counts the nodes that died while a child was starting on them, or soon after. Such a child may be poison: it may kill
 * the nodes that run it. This is part of its record, so it is still known when the nodes are gone.
 *
 * @param deaths how many nodes have died in this way since the child last ran well
 * @param node the last of these nodes; null when there is none
 * @param ranMillis how long the child had run on that node when it died; 0 when it was still starting
 * @param trusted true when the child did no harm before its last move, sleep or restart; the next death is then not counted
 */
public record PoisonSuspicion(int deaths, @Nullable String node, long ranMillis, boolean trusted) {

    /** No deaths are counted. */
    public static final PoisonSuspicion NONE = new PoisonSuspicion(0, null, 0, false);

    /** The child did no harm before its last move, sleep or restart. */
    public static final PoisonSuspicion TRUSTED = new PoisonSuspicion(0, null, 0, true);

    /**
     * A child that has run for this long has run well. If its node dies later, the start of the child was not the
     * cause.
     */
    public static final long WELL_MILLIS = 2_000;

    /** How long it takes until the death of a node is noticed. */
    public static final long NOTICE_MILLIS = 1_000;

    /**
     * Counts the death of a node. If the child ran clearly longer than before the last death, the count starts again at
     * 1.
     */
    PoisonSuspicion died(String deadNode, long newRanMillis) {
        return new PoisonSuspicion(
                NodeKillers.count(deaths, newRanMillis < watchMillis()), deadNode, newRanMillis, false);
    }

    /**
     * How long the child is watched when it runs again. If its new node is still alive after this time, the child
     * probably did not kill the last one.
     */
    public long watchMillis() {
        return ranMillis + NOTICE_MILLIS;
    }

    /** Removes the trust, which is valid for one death only. */
    PoisonSuspicion withoutTrust() {
        return trusted ? NONE : this;
    }
}
