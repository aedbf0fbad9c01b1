package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether another member answers. It is pinged only when something waits for it, or its lease is late. A member that
 * renews its lease without answering is cut off, and one that does neither may only be paused. Any thread.
 */
final class MemberLine implements ShortLeases.Line {

    private static final long JUST_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** So many renewals are seen in the time in which a busy member answers. */
    private static final int RENEWALS = 3;

    private final Supplier<CompletableFuture<?>> pings;
    private final Time time;
    private final long periodNanos;
    private final long silentNanos;

    private List<Runnable> waiting = new ArrayList<>();
    private volatile long heardNanos;

    /** When the oldest ping without an answer was sent. Counts only if that is after the last answer. */
    private volatile long askedNanos;

    private long lastPingNanos;
    private int renewalsSincePing;
    private long beat;
    private volatile boolean hasLease = true;

    MemberLine(Supplier<CompletableFuture<?>> pings, Time time, ShortLeaseTimes times) {
        this.pings = pings;
        this.time = time;
        this.periodNanos = TimeUnit.MILLISECONDS.toNanos(times.periodMillis());
        this.silentNanos = TimeUnit.MILLISECONDS.toNanos(times.silentMillis());
        this.heardNanos = time.nanos() - periodNanos;
        this.askedNanos = heardNanos;
        this.lastPingNanos = heardNanos;
    }

    /** Notes the lease of the member after each read; null if it has none. */
    synchronized void see(LeaseWatch.@Nullable Seen lease) {
        hasLease = lease != null;
        if (lease != null && lease.row().beat() != beat) {
            beat = lease.row().beat();
            renewalsSincePing++;
        }
    }

    boolean hasLease() {
        return hasLease;
    }

    @Override
    public void heard() {
        heardNanos = time.nanos();
    }

    @Override
    public boolean hasJustAnswered() {
        return time.nanos() - heardNanos < JUST_NANOS;
    }

    @Override
    public boolean isAnswered() {
        return askedNanos - heardNanos <= 0;
    }

    @Override
    public boolean isSilent() {
        return !isAnswered() && time.nanos() - askedNanos >= silentNanos;
    }

    @Override
    public boolean isGone() {
        return isSilent() && (!hasLease || isCutOff());
    }

    private synchronized boolean isCutOff() {
        return renewalsSincePing >= RENEWALS && time.nanos() - askedNanos >= RENEWALS * periodNanos;
    }

    @Override
    public void ping() {
        if (begins(null)) {
            send();
        }
    }

    @Override
    public void ping(Runnable then) {
        if (begins(then)) {
            send();
        }
    }

    private synchronized boolean begins(@Nullable Runnable then) {
        long now = time.nanos();
        boolean first = then != null && waiting.isEmpty();
        if (then != null) {
            waiting.add(then);
        }
        boolean unanswered = !isAnswered();
        if (now - lastPingNanos < periodNanos && (!first || unanswered)) {
            return false;
        }
        lastPingNanos = now;
        if (!unanswered) {
            askedNanos = now;
            renewalsSincePing = 0;
        }
        return true;
    }

    private void send() {
        var unused = pings.get().whenCompleteAsync((answer, failure) -> ended(failure == null), Runnable::run);
    }

    private void ended(boolean answered) {
        List<Runnable> actions;
        synchronized (this) {
            if (answered) {
                heard();
            }
            actions = waiting;
            waiting = new ArrayList<>();
        }
        actions.forEach(Runnable::run);
    }

    /** Called when the member has left the cluster. */
    void close() {
        ended(false);
    }
}
