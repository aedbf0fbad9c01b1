package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Finds out why a request may have run out of time, from what this node can see. Any thread. */
public final class TimeoutCauses {

    private static final Logger LOG = LogText.logger(TimeoutCauses.class);
    private static final long WARN_MILLIS = 60_000;

    private final ChildHost host;
    private final BooleanSupplier childrenWait;
    private final Supplier<@Nullable String> whyNoHost;
    private final Bottlenecks bottlenecks;
    private final String threadsTaken;
    private final Time time;
    private boolean waitedAtLastSweep;
    private long warnedMillis = Long.MIN_VALUE / 2;

    /**
     * Creates the diagnosis for one node.
     *
     * @param childrenWait tells whether children of this node wait for a thread
     * @param whyNoHost returns null unless the application or an operator lets no node run children
     */
    public TimeoutCauses(
            ChildHost host,
            int childThreads,
            BooleanSupplier childrenWait,
            Supplier<@Nullable String> whyNoHost,
            Bottlenecks bottlenecks,
            Time time) {
        this.host = host;
        this.childrenWait = childrenWait;
        this.whyNoHost = whyNoHost;
        this.bottlenecks = bottlenecks;
        this.time = time;
        this.threadsTaken = "all " + childThreads
                + " distributed-supervisor.child-threads of this node are taken, so that idle children neither start nor answer. Raise that setting, use virtual threads, or let methods that wait return a CompletableFuture";
    }

    /** Warns when children have waited for a thread at two sweeps in a row. */
    public synchronized void watchThreads() {
        boolean wait = childrenWait.getAsBoolean();
        if (wait && waitedAtLastSweep) {
            warnOfThreads();
        }
        waitedAtLastSweep = wait;
    }

    private synchronized void warnOfThreads() {
        if (time.millis() - warnedMillis >= WARN_MILLIS) {
            warnedMillis = time.millis();
            LOG.warn("{}", threadsTaken);
        }
    }

    /** Null unless the application or an operator lets no node run children. */
    public @Nullable String whyNoHost() {
        return whyNoHost.get();
    }

    /** A sentence about the threads of a child's node, to be appended to a message; empty when they are not the cause. */
    public String ofThreads(String child) {
        if (host.find(child) == null) {
            return !ofCluster().isEmpty()
                    ? ""
                    : ". If the child is not busy, its node may have run out of distributed-supervisor.child-threads, which the log of that node would say";
        }
        if (!childrenWait.getAsBoolean()) {
            return "";
        }
        warnOfThreads();
        return ". Note that " + threadsTaken;
    }

    /**
     * Adds the likely cause to the failure of a message.
     *
     * @param callers the children that wait for the answer, the sender last
     */
    RuntimeException explain(RuntimeException failure, String child, List<String> callers) {
        if (failure instanceof ChildCallTimeoutException) {
            return new ChildCallTimeoutException(failure.getMessage() + ofDelay(child, callers));
        }
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof OutcomeUnknownException && !ofCluster().isEmpty()) {
            return new OutcomeUnknownException(message + ofCluster(), failure.getCause());
        }
        if (failure instanceof ChildUnavailableException) {
            if (message.contains(ChannelFailures.NOT_BEGUN)) {
                return new ChildUnavailableException(message + ofDelay(child, callers));
            }
            String noHost = whyNoHost();
            if (noHost != null) {
                return new ChildUnavailableException(message + ". No child can start: " + noHost);
            }
            if (message.contains(Whereabouts.Found.ON_ITS_WAY.delay())) {
                return new ChildUnavailableException(message + ofCluster() + ofThreads(child));
            }
            if (message.contains(ChannelFailures.LATE) && !ofCluster().isEmpty()) {
                return new ChildUnavailableException(message + ofCluster());
            }
        }
        return failure;
    }

    /** A sentence about what any node is waiting for, to be appended to a message; empty when nothing is known. */
    public String ofCluster() {
        return bottlenecks.anywhere();
    }

    private String ofDelay(String child, List<String> callers) {
        return ofBottlenecks(child) + ofCallers(child, callers) + ofRestarts(child) + ofThreads(child);
    }

    private String ofBottlenecks(String child) {
        return host.find(child) != null ? bottlenecks.here() : bottlenecks.elsewhere();
    }

    /** Messages wait in the mailbox of a child that fails to start, for example because it cannot read its state. */
    private String ofRestarts(String child) {
        HostedChild hosted = host.find(child);
        if (hosted == null) {
            return ". If it fails to start on another node, the log of that node and the child's failures in the endpoint have the cause";
        }
        ChildRecord record = hosted.record();
        ChildFailure failure = record.history().lastFailure();
        return record.phase() != Phase.RESTARTING || failure == null
                ? ""
                : ". The child is not running, and has last failed with " + failure.summary();
    }

    private String ofCallers(String child, List<String> callers) {
        if (callers.isEmpty()) {
            return "";
        }
        String sender = callers.get(callers.size() - 1);
        HostedChild hosted = host.find(sender);
        String cause = hosted != null && hosted.mailbox.hasCallFrom(child)
                ? ". The children '" + sender + "' and '" + child
                        + "' wait for each other, because each has called the other"
                : ". The caller is child '" + sender + "'. If '" + child
                        + "' calls it at the same time, directly or through others, they wait for each other";
        return cause
                + ". To avoid that, let a bean or a third child call one after the other, or make one of the calls a @Cast";
    }
}
