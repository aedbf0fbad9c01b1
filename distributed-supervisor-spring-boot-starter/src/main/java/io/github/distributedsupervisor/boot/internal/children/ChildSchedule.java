package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.config.DelayedTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TriggerTask;
import org.springframework.scheduling.support.PeriodicTrigger;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringValueResolver;

/**
 * One {@link Scheduled} annotation of a class of children.
 *
 * @param scheduler the qualifier of its scheduler; empty for the usual one
 */
record ChildSchedule(Method method, Trigger trigger, String scheduler) {

    static Map<Method, Set<Scheduled>> annotationsOf(Class<?> type) {
        return MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<Set<Scheduled>>) method -> {
            Set<Scheduled> found =
                    AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class);
            return found.isEmpty() ? null : found;
        });
    }

    /** The schedules of a class, without those that are disabled. */
    static List<ChildSchedule> allOf(Class<?> type, StringValueResolver placeholders) {
        List<ChildSchedule> all = new ArrayList<>();
        annotationsOf(type).forEach((method, annotations) -> {
            try {
                int continuation = KotlinDetector.isSuspendingFunction(method) ? 1 : 0;
                Assert.isTrue(method.getParameterCount() == continuation, "the method must not take parameters");
                for (Scheduled scheduled : annotations) {
                    Task task = new Reading(placeholders).taskOf(scheduled);
                    if (task != null) {
                        all.add(new ChildSchedule(method, triggerOf(task), scheduled.scheduler()));
                    }
                }
            } catch (IllegalStateException | IllegalArgumentException e) {
                throw new InvalidSupervisorSetupException(
                        "@Scheduled on " + type.getName() + "." + method.getName() + " is not valid: "
                                + String.valueOf(e.getMessage()).replaceFirst("^.*'hashCode': ", ""),
                        "Correct the annotation, or the properties that it refers to.");
            }
        });
        return List.copyOf(all);
    }

    private static Trigger triggerOf(Task task) {
        if (task instanceof TriggerTask cron) {
            return cron.getTrigger();
        }
        if (task instanceof IntervalTask interval) {
            Assert.isTrue(!interval.getIntervalDuration().isZero(), "the rate or delay must be positive");
            PeriodicTrigger periodic = new PeriodicTrigger(interval.getIntervalDuration());
            periodic.setInitialDelay(interval.getInitialDelayDuration());
            periodic.setFixedRate(task instanceof FixedRateTask);
            return periodic;
        }
        Duration delay = ((DelayedTask) task).getInitialDelayDuration();
        return past -> past.lastCompletion() == null ? past.getClock().instant().plus(delay) : null;
    }

    /** Lets Spring read an annotation. It has no scheduler, so the task never runs, and any method will do. */
    private static final class Reading extends ScheduledAnnotationBeanPostProcessor {

        Reading(StringValueResolver placeholders) {
            setEmbeddedValueResolver(placeholders);
        }

        @Nullable
        Task taskOf(Scheduled scheduled) {
            processScheduled(scheduled, ClassUtils.getMethod(Object.class, "hashCode"), this);
            return getScheduledTasks().stream()
                    .findFirst()
                    .map(ScheduledTask::getTask)
                    .orElse(null);
        }
    }
}
