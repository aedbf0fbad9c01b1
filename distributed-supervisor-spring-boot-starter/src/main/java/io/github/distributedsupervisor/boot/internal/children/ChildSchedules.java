package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.boot.internal.setup.Placeholders;
import io.github.distributedsupervisor.internal.bridge.ChildMailbox;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.task.TaskDecorator;
import org.springframework.core.task.support.CompositeTaskDecorator;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

/** Runs the {@code @Scheduled} methods of each instance of a child, with the scheduler of the application. */
public final class ChildSchedules implements ChildFeature, SchedulingConfigurer, SmartInitializingSingleton {

    private final ConfigurableListableBeanFactory beanFactory;
    private final Map<Class<?>, List<ChildSchedule>> schedules = new ConcurrentHashMap<>();

    /** The runs of children that have started before Spring's scheduling. Guarded by this. */
    private final Set<ChildScheduleRuns> early = new LinkedHashSet<>();

    /** Guarded by this. */
    private ChildScheduleRuns.@Nullable Scheduling scheduling;

    public ChildSchedules(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    /** Lets a wrong schedule fail the start of the application, as that of a bean does. */
    @Override
    public void afterSingletonsInstantiated() {
        ChildTypes.find(beanFactory).byType().values().forEach(entry -> schedulesOf(entry.childClass()));
    }

    private List<ChildSchedule> schedulesOf(Class<?> childClass) {
        return schedules.computeIfAbsent(
                childClass,
                type -> beanFactory.containsBean(TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME)
                        ? ChildSchedule.allOf(type, Placeholders.explaining(beanFactory))
                        : List.of());
    }

    /** Runs after the configurers of the application, which may have chosen another scheduler. */
    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
        TaskDecorator decorators = new CompositeTaskDecorator(
                beanFactory.getBeanProvider(TaskDecorator.class).orderedStream().toList());
        ChildScheduleRuns.Scheduling ready = new ChildScheduleRuns.Scheduling(registrar, decorators);
        List<ChildScheduleRuns> waiting;
        synchronized (this) {
            scheduling = ready;
            waiting = List.copyOf(early);
            early.clear();
        }
        waiting.forEach(runs -> runs.start(ready));
    }

    @Override
    public @Nullable Runnable attach(String beanName, Child child, ChildMailbox mailbox) {
        List<ChildScheduleRuns> all = schedulesOf(AopProxyUtils.ultimateTargetClass(child)).stream()
                .map(schedule -> new ChildScheduleRuns(schedule, child, mailbox))
                .toList();
        if (all.isEmpty()) {
            return null;
        }
        Runnable stop = () -> {
            all.forEach(ChildScheduleRuns::stop);
            synchronized (this) {
                all.forEach(early::remove);
            }
        };
        try {
            start(all);
        } catch (RuntimeException e) {
            stop.run();
            throw e;
        }
        return stop;
    }

    private void start(List<ChildScheduleRuns> all) {
        ChildScheduleRuns.Scheduling ready;
        synchronized (this) {
            ready = scheduling;
            if (ready == null) {
                early.addAll(all);
                return;
            }
        }
        for (ChildScheduleRuns runs : all) {
            runs.start(ready);
        }
    }
}
