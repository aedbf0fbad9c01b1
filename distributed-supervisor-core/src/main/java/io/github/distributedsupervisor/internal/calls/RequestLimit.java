package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.internal.bridge.RequestThreads;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Keeps children that do not answer from taking more than half of the web server's threads. Only an unsent call can be
 * refused without doubt about its outcome. So beyond that half, a {@link Channel} holds back the calls that would only
 * wait elsewhere, and {@link Channels} refuses them when their child has stalled or fallen behind. Children that wake one
 * after the other have not stalled while that goes on, just as requests that wait for a busy pool. Any thread.
 */
public final class RequestLimit {

    /** Long enough for the first calls of a cold JVM, and for the failover of an entity. */
    static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** A child that gets its node after this time has waited in a queue. */
    static final long QUEUED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Long enough for the children that the failure has spared. */
    private static final long STALL_NANOS_IN_FAILURE = TimeUnit.MILLISECONDS.toNanos(250);

    private final RequestThreads threads;
    private final Predicate<String> isSequential;
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicInteger sent = new AtomicInteger();

    /**
     * Creates the limit of one supervisor.
     *
     * @param isSequential whether a child takes one call at a time. The calls of another may wait for each other
     */
    public RequestLimit(RequestThreads threads, Predicate<String> isSequential) {
        this.threads = threads;
        this.isSequential = isSequential;
    }

    /** Called on the thread of each caller. */
    void beforeCall() {
        threads.beforeCall().run();
    }

    boolean isRequestThread() {
        return threads.includeCurrent().getAsBoolean();
    }

    int limit() {
        return Math.max(1, threads.max() / 2);
    }

    void countWaiting(Pending call, int change) {
        if (call.blocks == Pending.Blocks.REQUEST) {
            waiting.addAndGet(change);
        }
    }

    void countSent(Pending call, int change) {
        if (call.blocks == Pending.Blocks.REQUEST) {
            sent.addAndGet(change);
        }
    }

    boolean isExceeded() {
        return waiting.get() > limit();
    }

    /** Whether a call must stay unsent for now, although the node of its child is known. */
    boolean holdsBack(Pending call, String child, boolean isBusy, String node, Whereabouts whereabouts) {
        if (!call.isRefusableRequest()) {
            return false;
        }
        // a call that takes effect once is retried until its timeout, and cannot be refused after its first attempt
        if (call.repeatable != null && waiting.get() > limit() && whereabouts.databaseFails()) {
            return true;
        }
        return sent.get() >= limit() && ((isBusy && isSequential.test(child)) || whereabouts.isSilent(node));
    }

    /**
     * How long a child may give no answer before it counts as stalled.
     *
     * @param hopeless whether a failure is known that will keep the child from answering soon
     */
    static long stallNanos(boolean hopeless) {
        return hopeless ? STALL_NANOS_IN_FAILURE : STALL_NANOS;
    }
}
