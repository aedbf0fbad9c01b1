package io.github.distributedsupervisor.internal.cluster;

/**
 * Decides what happens to the children of this node when its lease has ended. First they wait, because the other nodes
 * may only have been slow. If the lease does not come back soon, the children are stopped. For one thread,
 * except for {@link #isUp} and {@link #hasStoppedChildren}.
 */
final class GracePeriod {

    private final long patienceMillis;
    private boolean everHeld;
    private volatile boolean up;
    private boolean stopped;
    private long upSinceMillis;

    /** @param patienceMillis how long the children wait */
    GracePeriod(long patienceMillis) {
        this.patienceMillis = patienceMillis;
    }

    /** Whether there was no lease when it was last checked. */
    boolean isUp() {
        return up;
    }

    /** Whether this node has ever had a lease. */
    boolean everHeld() {
        return everHeld;
    }

    long upMillis(long now) {
        return now - upSinceMillis;
    }

    boolean outOfPatience(long now) {
        return upMillis(now) >= patienceMillis;
    }

    /**
     * Called when there is no lease.
     *
     * @return whether the grace period begins now
     */
    boolean begin(long now) {
        if (up) {
            return false;
        }
        up = true;
        upSinceMillis = now;
        return true;
    }

    /**
     * Called when there is no lease and this node does not expect one soon.
     *
     * @return whether to stop the children now; true only once for each time without a lease
     */
    boolean shouldStopChildren() {
        boolean first = everHeld && !stopped;
        stopped = everHeld;
        return first;
    }

    /**
     * True from a stop of the children until they may run again. Another thread may ask under the lock that is held for
     * {@link #shouldStopChildren} and {@link #end}.
     */
    boolean hasStoppedChildren() {
        return stopped;
    }

    /** Called when there is a lease. */
    void end() {
        everHeld = true;
        up = false;
        stopped = false;
    }
}
