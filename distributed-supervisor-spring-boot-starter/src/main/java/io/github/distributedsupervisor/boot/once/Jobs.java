package io.github.distributedsupervisor.boot.once;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;

/** Runs the scheduled methods of this node for their children, as long as {@link JobLifecycle} permits it. */
final class Jobs implements ScheduledJob.Runner {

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

    @Override
    public void whenReady(Runnable action) {
        var unused = chosen.thenRun(action);
    }

    @Override
    public boolean run(ScheduledRun due, Schedule schedule) {
        return run(due, schedule, UnaryOperator.identity());
    }

    /** Returns a runner whose methods run on the calling thread, which has the transaction. */
    ScheduledJob.Runner inTransaction() {
        return new ScheduledJob.Runner() {
            @Override
            public boolean run(ScheduledRun due, Schedule schedule) {
                return Jobs.this.run(due, schedule, JobScheduler::inTransaction);
            }

            @Override
            public void whenReady(Runnable action) {
                Jobs.this.whenReady(action);
            }
        };
    }

    /** Puts the run off until Spring has chosen the scheduler, at the end of the application's start. */
    private boolean run(ScheduledRun due, Schedule schedule, UnaryOperator<JobScheduler> adapted) {
        JobScheduler scheduler = schedulers.get(schedule);
        JobRun run = new JobRun(due, gate::isOpen);
        if (scheduler == null || !gate.enter(run)) {
            return false;
        }
        try {
            return run.execute(adapted.apply(scheduler), schedule::run);
        } finally {
            gate.leave(run);
        }
    }

    void open() {
        gate.open();
    }

    /** Lets no further run begin. */
    void close() {
        gate.close();
    }

    /** Returns whether all runs have ended in time. */
    boolean awaitRuns(Duration timeout) {
        return gate.awaitEmpty(timeout);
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
