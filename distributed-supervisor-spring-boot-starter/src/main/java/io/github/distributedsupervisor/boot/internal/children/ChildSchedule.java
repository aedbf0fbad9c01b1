package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.boot.internal.ScheduledAnnotations;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.DelayedTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TriggerTask;
import org.springframework.scheduling.support.PeriodicTrigger;
import org.springframework.util.Assert;
import org.springframework.util.StringValueResolver;

/**
 * One {@link Scheduled} annotation of a class of children.
 *
 * @param scheduler the qualifier of its scheduler; empty for the usual one
 */
record ChildSchedule(Method method, Trigger trigger, String scheduler) {

    /** The schedules of a class, without those that are disabled. */
    static List<ChildSchedule> allOf(Class<?> type, StringValueResolver placeholders) {
        List<ChildSchedule> all = new ArrayList<>();
        ScheduledAnnotations.in(type).forEach((method, annotations) -> {
            try {
                Assert.isTrue(!ScheduledAnnotations.takesParameters(method), "the method must not take parameters");
                for (Scheduled scheduled : annotations) {
                    ScheduledAnnotations.read(scheduled, placeholders, () -> {})
                            .map(read -> triggerOf(read.getTask()))
                            .ifPresent(trigger -> all.add(new ChildSchedule(method, trigger, scheduled.scheduler())));
                }
            } catch (IllegalStateException | IllegalArgumentException e) {
                throw new InvalidSupervisorSetupException(
                        "@Scheduled on " + type.getName() + "." + method.getName() + " is not valid: " + e.getMessage(),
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
}
