package io.github.distributedsupervisor.boot.once;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;

/** What the scheduled methods of this node share: their schedulers, and the gate that {@link JobLifecycle} opens for their runs. */
final class Jobs {

    private final Gate<JobRun> gate = new Gate<>();
    private final List<Timetable> timetables = new ArrayList<>();
    private final Map<Schedule, JobScheduler> schedulers = new ConcurrentHashMap<>();
    private final CompletableFuture<@Nullable Void> chosen = new CompletableFuture<>();

    /** Finds a scheduler by its qualifier. Null until Spring has chosen its own. */
    private volatile @Nullable Function<String, TaskScheduler> router;

    Timetable add(List<Schedule> schedules) {
        Timetable timetable = new Timetable(schedules);
        timetables.add(timetable);
        return timetable;
    }

    void replace(Timetable timetable, List<Schedule> schedules) {
        schedules.forEach(this::chooseScheduler);
        synchronized (timetable) {
            List<Schedule> before = timetable.schedules();
            timetable.replace(schedules);
            before.forEach(schedulers::remove);
        }
        schedules.stream().filter(each -> schedulerOf(each) == null).forEach(this::chooseScheduler); // beside use()
    }

    private Stream<Schedule> schedules() {
        return timetables.stream().flatMap(each -> each.schedules().stream());
    }

    List<ScheduledTask> scheduledTasks() {
        return schedules().map(Schedule::scheduled).toList();
    }

    /** @param configured the scheduler to which Spring gives its scheduled methods */
    void use(@Nullable TaskScheduler configured, BeanFactory beanFactory) {
        router = qualifier -> JobScheduler.find(configured, qualifier, beanFactory);
        schedules().forEach(this::chooseScheduler);
        chosen.complete(null);
    }

    private void chooseScheduler(Schedule schedule) {
        Function<String, TaskScheduler> known = router;
        if (known != null) {
            TaskScheduler scheduler = known.apply(schedule.scheduler());
            // a mock in a test has no clock
            Optional.ofNullable(scheduler.getClock()).map(Clock::getZone).ifPresent(schedule::useZone);
            schedulers.put(schedule, JobScheduler.of(scheduler));
        }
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
