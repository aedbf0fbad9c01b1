package io.github.distributedsupervisor.boot.once;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.springframework.beans.ConfigurablePropertyAccessor;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.scheduling.config.ScheduledTask;

/** Refuses to cancel a job as a task of one node is cancelled. A job's schedule belongs to the cluster. */
final class RefusedCancel extends CompletableFuture<Object> implements ScheduledFuture<Object> {

    private final String method;
    private final BooleanSupplier closing;

    private RefusedCancel(String method, BooleanSupplier closing) {
        this.method = method;
        this.closing = closing;
    }

    /**
     * Becomes the future of a task that no scheduler has.
     *
     * @param closing whether the context closes, which ends the runs on this node anyway
     */
    static void watch(ScheduledTask task, BooleanSupplier closing) {
        ConfigurablePropertyAccessor fields = PropertyAccessorFactory.forDirectFieldAccess(task); // no setter
        if (fields.getPropertyType("future") == ScheduledFuture.class) {
            fields.setPropertyValue("future", new RefusedCancel(task.toString(), closing));
        }
    }

    static UnsupportedOperationException refusal(String method) {
        return new UnsupportedOperationException("the scheduled method " + method
                + " cannot be cancelled on one node, because it has @OncePerCluster. To stop it on all nodes, call"
                + " supervisor.operations().pauseSchedules(name) with the name of the job");
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        if (!closing.getAsBoolean()) {
            throw refusal(method);
        }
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
