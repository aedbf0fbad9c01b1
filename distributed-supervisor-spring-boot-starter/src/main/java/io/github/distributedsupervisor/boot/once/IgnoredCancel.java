package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.internal.support.LogText;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.springframework.beans.ConfigurablePropertyAccessor;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.scheduling.config.ScheduledTask;

/** Warns when the application cancels a job as it would cancel a task of one node. A job's schedule belongs to the cluster. */
final class IgnoredCancel extends CompletableFuture<Object> implements ScheduledFuture<Object> {

    private static final Logger LOG = LogText.logger(IgnoredCancel.class);

    private final String method;

    private IgnoredCancel(String method) {
        this.method = method;
    }

    /** Becomes the future of a task that no scheduler has. */
    static void watch(ScheduledTask task) {
        ConfigurablePropertyAccessor fields = PropertyAccessorFactory.forDirectFieldAccess(task); // no setter
        if (fields.getPropertyType("future") == ScheduledFuture.class) {
            fields.setPropertyValue("future", new IgnoredCancel(task.toString()));
        }
    }

    static void warn(String method) {
        LOG.warn(
                "The scheduled method {} goes on running although it was cancelled, because it has @OncePerCluster. To"
                        + " stop it on all nodes, call supervisor.operations().pauseSchedules(name) with the name of the job.",
                method);
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        warn(method);
        return false;
    }

    /** Returns zero, for which Spring reports no next execution. */
    @Override
    public long getDelay(TimeUnit unit) {
        return 0;
    }

    @Override
    public int compareTo(Delayed other) {
        return Long.compare(0, other.getDelay(TimeUnit.NANOSECONDS));
    }
}
