package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.support.Time;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The permission to run children for a limited time. The other nodes must renew it. It ends as soon as one of two
 * clocks says so: the monotonic clock stands still while a virtual machine is suspended, and the wall clock can be set
 * back. It also ends when the Hazelcast member of this node has ended, because the other nodes then start the children.
 *
 * <p>The idea comes from Gray and Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache
 * Consistency", SOSP 1989. The holder of a lease stops by itself, so the others only have to wait.
 */
public class Lease {

    private final Duration length;
    private final Time time;
    private final BooleanSupplier memberRuns;
    private volatile Moment until;
    private @Nullable Moment revoked;
    private volatile boolean lapsed;
    private volatile boolean everHeld;

    /** A moment on both clocks. */
    public record Moment(long nanos, long epochMillis) {

        public Moment minusMillis(long millis) {
            return new Moment(nanos - TimeUnit.MILLISECONDS.toNanos(millis), epochMillis - millis);
        }
    }

    /** @param memberRuns tells whether the Hazelcast member of this node still runs; called before each message */
    public Lease(Duration length, Time time, BooleanSupplier memberRuns) {
        this.length = length;
        this.time = time;
        this.memberRuns = memberRuns;
        this.until = now();
    }

    /** Another period that ends by the same two clocks. It has not begun. */
    public Lease another(Duration otherLength) {
        return new Lease(otherLength, time, () -> true);
    }

    /** Like {@link #another}, but it also ends with the Hazelcast member. */
    public Lease shortened(Duration otherLength) {
        return new Lease(otherLength, time, memberRuns);
    }

    public Duration length() {
        return length;
    }

    public Time time() {
        return time;
    }

    public Moment now() {
        return new Moment(time.nanos(), time.epochMillis());
    }

    public boolean holds() {
        return holdsAt(time.nanos(), time.epochMillis());
    }

    /** Whether both hold. Reads the clocks once, because it is called before each message. */
    public boolean holdsWith(Lease other) {
        long nanos = time.nanos();
        long epochMillis = time.epochMillis();
        return holdsAt(nanos, epochMillis) && other.holdsAt(nanos, epochMillis);
    }

    private boolean holdsAt(long nanos, long epochMillis) {
        boolean over = isOverAt(nanos, epochMillis);
        if (over) {
            lapsed = true;
        }
        return !over;
    }

    /** Whether the lease has ended. */
    public boolean isOver() {
        return isOverAt(time.nanos(), time.epochMillis());
    }

    private boolean isOverAt(long nanos, long epochMillis) {
        Moment end = until;
        return nanos - end.nanos() >= 0 || epochMillis >= end.epochMillis() || !memberRuns();
    }

    /** How long the lease still lasts if it is not renewed. */
    public long leftMillis() {
        Moment end = until;
        long byMonotonicClock = TimeUnit.NANOSECONDS.toMillis(end.nanos() - time.nanos()) + 1;
        return Math.max(0, Math.min(byMonotonicClock, end.epochMillis() - time.epochMillis()));
    }

    boolean memberRuns() {
        return memberRuns.getAsBoolean();
    }

    boolean everHeld() {
        return everHeld;
    }

    /** Whether this node had a lease and has lost it. */
    public boolean isLost() {
        return everHeld && isOver();
    }

    /** Whether it was dropped or seen to be over since the last {@link #clearLapse}. Then children may be waiting. */
    public boolean lapsed() {
        return lapsed;
    }

    /** Called just before the waiting children are told to continue. */
    public void clearLapse() {
        lapsed = false;
    }

    /**
     * Renews the lease after other nodes have confirmed it.
     *
     * @param asked when they were asked; the lease starts then, not when they answered
     */
    public synchronized void renew(Moment asked) {
        if (revoked != null && asked.nanos() - revoked.nanos() <= 0) {
            return;
        }
        Moment end = new Moment(asked.nanos() + length.toNanos(), asked.epochMillis() + length.toMillis());
        if (end.nanos() - until.nanos() > 0) {
            until = end;
        }
        everHeld = true;
    }

    /** Ends the lease now, and ignores the answers to all earlier questions. */
    public synchronized void revoke() {
        drop();
        revoked = until;
    }

    /** Ends the lease now. That is a lapse, even if it is renewed before anybody looks, because children may be stopped. */
    public synchronized void drop() {
        until = now();
        lapsed = true;
    }
}
