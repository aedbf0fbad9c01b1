package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.placement.decisions.LeastLoadedPlacement;
import io.github.distributedsupervisor.internal.placement.decisions.PartitionOwnerPlacement;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Calls the user's placement strategy on a separate thread, and waits only for a limited time. While the strategy fails
 * or does not return, running children stay on their nodes, and the others start on the owners of their partitions. Any
 * thread.
 */
public final class GuardedPlacement implements PlacementStrategy {

    private static final Logger LOG = LogText.logger(GuardedPlacement.class);
    private static final long PATIENCE_MILLIS = 500;

    private final PlacementStrategy strategy;
    private final ExecutorService executor;
    private final AtomicBoolean told = new AtomicBoolean();
    private volatile @Nullable Future<String> overdue;

    private GuardedPlacement(PlacementStrategy strategy, ExecutorService executor) {
        this.strategy = strategy;
        this.executor = executor;
    }

    /** @param executor runs the strategy on one thread; not used for the strategies of this library */
    public static PlacementStrategy of(PlacementStrategy strategy, ExecutorService executor) {
        boolean known = strategy == PartitionOwnerPlacement.INSTANCE || strategy == LeastLoadedPlacement.INSTANCE;
        return known ? strategy : new GuardedPlacement(strategy, executor);
    }

    @Override
    public String choose(Request request) {
        Future<String> late = overdue;
        if (late != null && !late.isDone()) {
            return withoutStrategy(request);
        }
        Future<String> answer;
        try {
            answer = executor.submit(() -> strategy.choose(request));
        } catch (RejectedExecutionException e) {
            return withoutStrategy(request); // the executor is closed or its queue is full
        }
        try {
            return answer.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            overdue = answer;
            tell("has not returned for " + PATIENCE_MILLIS + " ms", null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            VirtualMachineError fatal = FatalError.of(e);
            if (fatal != null) {
                throw fatal;
            }
            tell("failed", e.getCause());
        }
        return withoutStrategy(request);
    }

    private static String withoutStrategy(Request request) {
        String current = request.current();
        return current != null ? current : PartitionOwnerPlacement.INSTANCE.choose(request);
    }

    private void tell(String what, @Nullable Throwable why) {
        if (told.compareAndSet(false, true)) {
            LOG.warn(
                    "placement strategy {} {}. Until it works again, running children stay on their nodes, and other children"
                            + " start on the owner of their partition. A placement strategy must not block",
                    strategy.getClass().getName(),
                    what,
                    why);
        }
    }
}
