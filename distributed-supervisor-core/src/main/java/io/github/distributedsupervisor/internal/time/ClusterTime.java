package io.github.distributedsupervisor.internal.time;

import io.github.distributedsupervisor.internal.support.Time;

/**
 * The common time of all nodes. Times in records use it, so they do not depend on the clocks of the machines. The first
 * node starts with the clock of the store, or without one with its own. A node that joins takes over the time of the others. From then on, the time of a node
 * follows its monotonic clock. It is set forward when another node is ahead or {@link ClockWatch} finds it late, but never
 * back. Any thread.
 *
 * <h2>Suspended machines</h2>
 *
 * <p>The time of the cluster stands still while all its machines are suspended. When the clocks of a node and of the
 * database are both more than two seconds ahead, the cluster catches up with the earlier of the two, normally within
 * one {@code sweep-interval}. If only one clock differs, the node warns, and nothing expires. The time never goes back
 * while a node runs.
 *
 * <ul>
 *   <li>When the time catches up, all that was due meanwhile runs or expires. Only receipts get ten more minutes, so
 *       that an interrupted call can still be retried. A child does not get this extension if it has ended, or if it
 *       moves to a node which started later.
 *   <li>The clock of the database must be right whenever all nodes start anew.
 *   <li>A database on the machine of a node, such as an embedded H2, shares that node's clock. If you set this clock
 *       forward, the cluster follows.
 *   <li>After a network partition, all nodes follow the side that is ahead.
 * </ul>
 *
 * <h2>Why a common clock</h2>
 *
 * <p>Times in records are those of a common clock, which each node takes over when it joins ({@code ClusterTime}).
 * Until then it has the time of its store ({@code StoreClock}), so that a node that starts alone, or merges later,
 * brings no wrong clock into the cluster. A hybrid logical clock would stand still until slower nodes had caught up,
 * and records would not age meanwhile.
 *
 * <p>The common clock follows the monotonic clock, so it misses a suspension. {@code ClockWatch} sets it forward to the
 * earlier of the node's and the database's time of day. As long as one of the two is right, that moment has really
 * passed.
 */
public class ClusterTime implements Time {

    private static final long JUMP_MILLIS = 60_000;

    /** For how long a caller may still retry a call from before a jump. */
    private static final long RETRIES_MILLIS = 600_000;

    private final Time clock;
    private volatile long differenceMillis;
    private boolean fixed;
    private volatile long jumpedMillis;

    /** By how much the time has recently jumped while this node took part. */
    private volatile long skippedMillis;

    /** @param correctionMillis by how much the clock of the store is ahead of {@code clock}, which is that of this machine */
    public ClusterTime(Time clock, long correctionMillis) {
        this.clock = clock;
        this.jumpedMillis = clock.millis();
        this.differenceMillis = clock.epochMillis() + correctionMillis - clock.millis();
    }

    /** The clock of this machine, for times that only this node uses. */
    public Time clock() {
        return clock;
    }

    @Override
    public long epochMillis() {
        return clock.millis() + differenceMillis;
    }

    @Override
    public long nanos() {
        return clock.nanos();
    }

    @Override
    public long receiptMillis() {
        return epochMillis() - recentlySkipped(); // in this order, because a jump writes them in the other
    }

    private long recentlySkipped() {
        return steadyMillis() < RETRIES_MILLIS ? skippedMillis : 0;
    }

    /** For how long this node has seen the time pass without a jump. */
    public long steadyMillis() {
        return clock.millis() - jumpedMillis;
    }

    /** Adjusts the time to that of another node. Once this node takes part, its time is only set forward. */
    public synchronized void heard(long theirs) {
        // both times are rounded down to milliseconds; without the -1, two nodes would set each other forward for ever
        long difference = theirs - clock.millis() - 1;
        if (!fixed || difference > differenceMillis) {
            setDifference(difference);
        }
        fixed = true;
    }

    /** Sets the time forward to a moment that is known to have passed. */
    synchronized void advanceTo(long epochMillis) {
        setDifference(Math.max(differenceMillis, epochMillis - clock.millis()));
    }

    private void setDifference(long difference) {
        long jump = difference - differenceMillis;
        if (jump > JUMP_MILLIS) {
            skippedMillis = fixed ? recentlySkipped() + jump : 0;
            jumpedMillis = clock.millis();
        }
        differenceMillis = difference;
    }

    /** Called when this node begins to take part. From now on its time is never set back. */
    public synchronized void fix() {
        fixed = true;
    }
}
