package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.TransactionalJob;
import java.lang.reflect.Method;

/** The child that runs a scheduled method in the transaction that also ends its run. */
@Durable(transactional = true)
final class ScheduledTransaction extends ScheduledJob implements TransactionalJob {

    private final Class<?> beanClass;
    private final Method method;

    ScheduledTransaction(Timetable timetable, Jobs jobs, Class<?> beanClass, Method method) {
        super(timetable, jobs);
        this.beanClass = beanClass;
        this.method = method;
    }

    /** The method must run on this thread, which has the transaction, so an unknown scheduler is left out. */
    @Override
    JobScheduler fitted(JobScheduler scheduler) {
        return new JobScheduler(scheduler.handler(), scheduler.decorator(), null);
    }

    @Override
    public Class<?> beanClass() {
        return beanClass;
    }

    @Override
    public void planNextRun() {
        planOnce(false);
    }

    @Override
    public boolean isRepeatedAfter(Throwable failure) {
        JobRun run = JobRun.current();
        return isInOnlyRun() || Thread.currentThread().isInterrupted() || (run != null && run.isRepeatedAfter(failure));
    }

    @Override
    public Method method() {
        return method;
    }
}
