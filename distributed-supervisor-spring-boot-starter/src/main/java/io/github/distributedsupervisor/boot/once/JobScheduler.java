package io.github.distributedsupervisor.boot.once;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.ConfigurablePropertyAccessor;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ConcurrentTaskScheduler;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.TaskSchedulerRouter;
import org.springframework.util.ErrorHandler;

/**
 * What the application's scheduler would apply to a run.
 *
 * <p>Of Spring's own schedulers, only the {@link ErrorHandler} and the {@link TaskDecorator} are used, not the threads:
 * by default there is only one, and a long run would delay all other jobs. What any other scheduler does to its tasks is
 * not known, so it gets the run.
 *
 * @param unknown null for one of Spring's own schedulers
 */
record JobScheduler(
        @Nullable ErrorHandler handler,
        @Nullable TaskDecorator decorator,
        @Nullable TaskScheduler unknown) {

    /**
     * Finds the scheduler of a method as Spring does.
     *
     * @param configured the scheduler to which Spring gives its scheduled methods
     * @param qualifier the attribute {@code scheduler} of the method
     */
    static TaskScheduler find(@Nullable TaskScheduler configured, String qualifier, BeanFactory beanFactory) {
        return configured == null || configured.getClass() == TaskSchedulerRouter.class
                ? new Router(beanFactory).find(qualifier)
                : configured;
    }

    static JobScheduler of(TaskScheduler scheduler) {
        ConfigurablePropertyAccessor fields = PropertyAccessorFactory.forDirectFieldAccess(scheduler); // no getters
        if (!isKnown(scheduler, fields)) {
            return new JobScheduler(null, null, scheduler);
        }
        ErrorHandler handler = (ErrorHandler) fields.getPropertyValue("errorHandler");
        TaskDecorator decorator = (TaskDecorator) fields.getPropertyValue("taskDecorator");
        return new JobScheduler(handler, decorator, null);
    }

    private static boolean isKnown(TaskScheduler scheduler, ConfigurablePropertyAccessor fields) {
        if (!fields.isReadableProperty("errorHandler") || !fields.isReadableProperty("taskDecorator")) {
            return false;
        }
        if (scheduler.getClass() == ConcurrentTaskScheduler.class && fields.isReadableProperty("scheduledExecutor")) {
            Object executor = fields.getPropertyValue("scheduledExecutor");
            return executor != null && executor.getClass().getName().startsWith("java.");
        }
        return Set.<Class<?>>of(ThreadPoolTaskScheduler.class, SimpleAsyncTaskScheduler.class)
                .contains(scheduler.getClass());
    }

    /** Lets Spring choose among the beans. */
    private static final class Router extends TaskSchedulerRouter {

        private Router(BeanFactory beanFactory) {
            setBeanFactory(beanFactory);
        }

        private TaskScheduler find(String qualifier) {
            return determineTargetScheduler(new SchedulingAwareRunnable() {
                @Override
                public void run() {}

                @Override
                public String getQualifier() {
                    return qualifier;
                }
            });
        }
    }
}
