package io.github.distributedsupervisor.internal.turn.mailbox;

import java.util.concurrent.TimeUnit;

/**
 * A call that begins too late keeps its child busy for a caller that has given up, and makes the next calls late too.
 * This class decides whether a call that has not begun can still finish in time. The methods are pure, and take
 * nanoseconds.
 */
public final class DeadlinePolicy {

    private static final long LONGEST_RESERVE = TimeUnit.SECONDS.toNanos(1);

    private DeadlinePolicy() {}

    /** The end of a timeout that is kept for the way of the answer, and for calls that take longer than expected. */
    static long reserve(long timeout) {
        return Math.min(timeout / 10, LONGEST_RESERVE);
    }

    /** Whether a call has hardly waited. It always runs, which also corrects what is expected of later calls. */
    public static boolean isPrompt(long timeout, long left) {
        return timeout - left <= reserve(timeout);
    }

    /**
     * Whether a call is refused. It is expected to take as long as the slow ones among the recent calls. While the
     * latest call was much faster than those, it is given a chance until it has waited for half its timeout.
     *
     * @param latest the duration of the last call of its kind
     * @param slow the second longest duration of the recent ones, so that a single slow call counts for nothing
     */
    static boolean isTooLate(long timeout, long left, long latest, long slow) {
        long expected = Math.min(slow, Math.max(timeout - left, 2 * latest));
        return !isPrompt(timeout, left) && left <= reserve(timeout) + expected;
    }
}
