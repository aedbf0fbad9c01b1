package io.github.distributedsupervisor.internal.placement.decisions;

/**
 * The calls, messages and events that an application sends to children. What children, listeners and jobs send is left
 * out, because it goes on when no request reaches the application. So is what a node sends while it warms up.
 *
 * @param recent their number in the last {@link #WINDOW_MILLIS}
 * @param lastAt when the last one was sent, in epoch millis; 0 for never
 * @param steadyAt when their total last passed a multiple of {@link #FEW}, in epoch millis; 0 for never
 */
public record Traffic(long recent, long lastAt, long steadyAt) {

    public static final Traffic NONE = new Traffic(0, 0, 0);

    /** A build that has sent nothing for so long is idle. */
    public static final long WINDOW_MILLIS = 10_000;

    /** Fewer calls may be a smoke test, and say nothing about where the router sends requests. */
    public static final int FEW = 20;

    Traffic plus(Traffic other) {
        return new Traffic(recent + other.recent, Math.max(lastAt, other.lastAt), Math.max(steadyAt, other.steadyAt));
    }

    /** The recent calls, or 0 if they are only a few. */
    long significant() {
        return recent < FEW ? 0 : recent;
    }
}
