package io.github.distributedsupervisor.boot.once;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;

/** What the scheduled methods of this node share: their schedulers, and the gate that {@link JobLifecycle} opens for their runs. */
final class Jobs {

    private final Gate<JobRun> gate = new Gate<>();
    private final List<Schedule> schedules = new ArrayList<>();
    private final Map<Schedule, JobScheduler> schedulers = new ConcurrentHashMap<>();
    private final CompletableFuture<@Nullable Void> chosen = new CompletableFuture<>();

    void add(List<Schedule> more) {
        schedules.addAll(more);
    }

    List<ScheduledTask> scheduledTasks() {
        return schedules.stream().map(Schedule::scheduled).toList();
    }

    /** @param configured the scheduler to which Spring gives its scheduled methods */
    void use(@Nullable TaskScheduler configured, BeanFactory beanFactory) {
        for (Schedule schedule : schedules) {
            TaskScheduler scheduler = JobScheduler.find(configured, schedule.scheduler(), beanFactory);
            // a mock in a test has no clock
            Optional.ofNullable(scheduler.getClock()).map(Clock::getZone).ifPresent(schedule::useZone);
            schedulers.put(schedule, JobScheduler.of(scheduler));
        }
        chosen.complete(null);
    }

    /** Runs a short action, on any thread, as soon as the zones of the schedules are known. */
    void whenReady(Runnable action) {
        var unused = chosen.thenRun(action);
    }

    /** Returns null until Spring has chosen the scheduler, at the end of the application's start. */
    @Nullable
    JobScheduler schedulerOf(Schedule schedule) {
        return schedulers.get(schedule);
    }

    Gate<JobRun> gate() {
        return gate;
    }

    /** Returns the names of the jobs that were interrupted. */
    List<String> interruptRuns() {
        List<String> names = new ArrayList<>();
        gate.forEachInside(run -> {
            run.interrupt();
            names.add(run.name());
        });
        return names;
    }
}
