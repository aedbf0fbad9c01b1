package io.github.distributedsupervisor.internal.host;

/**
 * Decides how long {@link UnsavedStates} keeps a state. The time in which the state cannot be sent to another node does
 * not count.
 */
final class SettlingTime {

    private final long patienceMillis;
    private boolean possible;
    private long possibleSinceMillis;

    SettlingTime(long patienceMillis) {
        this.patienceMillis = patienceMillis;
    }

    /** Sets whether states can be sent now. */
    void possible(boolean isPossible, long nowMillis) {
        if (isPossible && !possible) {
            possibleSinceMillis = nowMillis;
        }
        possible = isPossible;
    }

    /** Whether a state has been kept long enough. */
    boolean isOver(long sinceMillis, long nowMillis) {
        return possible && nowMillis - Math.max(sinceMillis, possibleSinceMillis) > patienceMillis;
    }
}
