package io.github.distributedsupervisor.boot.once;

import java.util.List;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** The jobs of an application that has started with Spring's usual scheduler. */
final class OpenJobs {

    private final Jobs jobs = new Jobs();

    OpenJobs() {
        gate().open();
    }

    ScheduledJob create(Schedule... schedules) {
        Timetable timetable = jobs.add(List.of(schedules));
        jobs.use(new ThreadPoolTaskScheduler(), new StaticListableBeanFactory());
        return new ScheduledJob(timetable, jobs);
    }

    Gate<JobRun> gate() {
        return jobs.gate();
    }
}
