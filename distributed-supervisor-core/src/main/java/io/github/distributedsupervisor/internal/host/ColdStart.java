package io.github.distributedsupervisor.internal.host;

/**
 * Lets the first child move to a new process alone. Its start takes up to a second on a small machine, because the
 * process still has to load classes. Until it has started here, the other children keep running on their old nodes.
 */
public final class ColdStart {

    /** How long the other children wait at most, even if the first one has not started. */
    private static final long LONGEST_MILLIS = 2_000;

    private static final long NEVER = Long.MIN_VALUE;

    private volatile boolean begun;
    private volatile long askedAt = NEVER;

    /** Called when a child has started on this node. */
    public void begun() {
        begun = true;
    }

    /**
     * Called when the first child is moving or was requested.
     *
     * @return how long the other children still wait at most, in milliseconds; 0 when they may move now
     */
    public long asked(long nowMillis) {
        if (askedAt == NEVER) {
            askedAt = nowMillis;
        }
        return comesAlone(nowMillis) ? askedAt + LONGEST_MILLIS - nowMillis : 0;
    }

    /** Whether only one child may move now. */
    public boolean comesAlone(long nowMillis) {
        return !begun && (askedAt == NEVER || nowMillis - askedAt < LONGEST_MILLIS);
    }
}
