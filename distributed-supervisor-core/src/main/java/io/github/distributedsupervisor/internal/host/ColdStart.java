package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.decisions.Action;
import io.github.distributedsupervisor.internal.decisions.ReconcileInput;
import java.util.List;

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
     * Called with the actions that the {@code Reconciler} has returned. Checks whether the first child is already
     * moving, or is requested by one of these actions.
     *
     * @return how long the other children still wait at most, in milliseconds; 0 when none has to wait
     */
    public long decided(ReconcileInput input, List<Action> actions, long nowMillis) {
        boolean waited = !input.moving().isEmpty()
                || input.arriving() > 0
                || actions.stream().anyMatch(Action.RequestRelease.class::isInstance);
        return waited ? asked(nowMillis) : 0;
    }

    /**
     * Called when the first child is moving or was requested.
     *
     * @return how long the other children still wait at most, in milliseconds; 0 when they may move now
     */
    long asked(long nowMillis) {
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
