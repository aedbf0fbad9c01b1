package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.bridge.Pausable;
import io.github.distributedsupervisor.internal.bridge.WarmUp;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Lets the node behind the public API join and leave the cluster. */
public interface LocalNode extends WarmUp, Pausable {

    void join();

    boolean hasJoined();

    void beginShutdown();

    boolean drain(Duration timeout);

    boolean isDrained();

    /** Whether this is a client, or a node that has handed off its children for good. Neither has a lease. */
    boolean onlySends();

    boolean close(BooleanSupplier castsAreUnsent);

    boolean hasNothingToHandOff();
}
