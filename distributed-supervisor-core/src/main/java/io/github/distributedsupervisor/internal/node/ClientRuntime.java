package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.support.Settings;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Joins and closes a client. It has the parts of a node, but never takes children or asks for a lease. */
final class ClientRuntime implements LocalNode {

    private final NodeRuntime runtime;
    private final NodeContext context;
    private final NodeDirectory directory;
    private final Settings settings;
    private final AtomicBoolean closed;

    /** A client joins before each call, but compares its settings only until they are found to fit. */
    private volatile boolean hasSameSettings;

    ClientRuntime(NodeRuntime runtime, NodeParts parts, AtomicBoolean closed) {
        this.runtime = runtime;
        this.context = parts.context();
        this.directory = context.directory();
        this.settings = context.settings();
        this.closed = closed;
    }

    /** A client has no reconcile loop, and the nodes announce their changes to it. So it only forgets those that are gone. */
    void beginSweeps(Runnable atEachSweep) {
        runtime.listenToHazelcast(() -> {}); // it can become the master, which repairs partitions
        long period = settings.sweepInterval().toMillis();
        context.threads().timer().on(context.threads().ownThread("sweep")).repeat(period, period, () -> {
            if (context.leases().memberRuns()) {
                directory.prune();
                directory.electorate();
                atEachSweep.run();
            }
        });
    }

    /** Waits for the announcement of a node, which tells a client where the valid records are. */
    @Override
    public void join() {
        if (closed.get()) {
            throw new IllegalStateException("the supervisor is closed");
        }
        if (!directory.knowsActiveNode()) {
            var unused = directory.exchange();
            NodeRuntime.awaitWhile(
                    () -> !directory.knowsActiveNode(), settings.callTimeout().toMillis());
            if (!directory.knowsActiveNode()) {
                throw new NodeUnavailableException(NodeDirectory.NONE_FOR_CLIENT);
            }
        }
        if (!hasSameSettings) {
            directory.requireSameSettings();
            hasSameSettings = true;
        }
    }

    @Override
    public void beginWarmUp() {} // a client takes no children

    @Override
    public void endWarmUp() {}

    @Override
    public boolean pause(Duration timeout) {
        return true;
    }

    @Override
    public void resume() {}

    @Override
    public boolean hasJoined() {
        return false;
    }

    @Override
    public void beginShutdown() {}

    @Override
    public boolean drain(Duration timeout) {
        return runtime.drain(timeout);
    }

    @Override
    public boolean isDrained() {
        return false;
    }

    @Override
    public boolean onlySends() {
        return true;
    }

    @Override
    public boolean close(BooleanSupplier castsAreUnsent) {
        return runtime.close(castsAreUnsent, settings.drainTimeout().toMillis());
    }

    @Override
    public boolean hasNothingToHandOff() {
        return true;
    }
}
