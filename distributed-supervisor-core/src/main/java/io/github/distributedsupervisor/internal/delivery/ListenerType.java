package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.TypeKind;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The type of the one child that owns a listener.
 *
 * @param followsPool whether the concurrency is the default. It then holds for each node instead of for the cluster, and
 *     work outside its own transaction waits at the gate of the pool too
 * @param interval the least time between the beginnings of two attempts
 * @param timeout the time after which a call of the method is interrupted; null for none
 */
public record ListenerType(
        DurableListener listener,
        int concurrency,
        boolean followsPool,
        Duration interval,
        @Nullable Duration timeout,
        LongAdder handled)
        implements DurableListener.Factory, TypeKind.Factory {

    private static final Duration IDLE = Duration.ofMinutes(10);

    /** A listener often waits for another system in its transaction. But a lost node keeps its locks for so long. */
    private static final Duration IDLE_TRANSACTION = Duration.ofMinutes(5);

    /** The time after which the database ends an idle transaction, and so frees the locks of a hanging method. */
    Duration idleLimit() {
        return timeout == null ? IDLE_TRANSACTION : timeout.plusSeconds(2);
    }

    /**
     * The child sleeps only when the interval is over, and then expires, so that a listener which was removed leaves nothing.
     *
     * @param drainTime the methods that are running get three quarters of it, so that the child can still leave in time
     */
    public void registerWith(DistributedSupervisorBuilder builder, Duration drainTime) {
        String name = listener.names().get(0);
        builder.childType(name, this)
                .onDemand(ChildSpec.of(name)
                        .passivateAfter(IDLE.plus(interval))
                        .expireAfter(IDLE.plus(interval))
                        .shutdown(Shutdown.timeout(drainTime.minus(drainTime.dividedBy(4))))
                        .intensity(RestartIntensity.MOST, Duration.ofMillis(1)));
    }

    @Override
    public Child create(List<@Nullable Object> arguments) {
        return new ListenerChild(this);
    }

    @Override
    public TypeKind kind() {
        return TypeKind.LISTENER;
    }

    /** Returns true, so that its events take none of the threads of calls. */
    @Override
    public boolean isUrgent() {
        return true;
    }
}
