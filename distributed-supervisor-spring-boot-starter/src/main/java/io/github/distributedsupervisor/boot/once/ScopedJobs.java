package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.internal.support.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Lets the jobs of scoped beans follow their schedules, which Spring reads whenever it creates such a bean. All are added
 * before the first one is created.
 */
final class ScopedJobs {

    private static final Logger LOG = LogText.logger(ScopedJobs.class);

    private final Jobs jobs;
    private final List<ScopedJob> all = new ArrayList<>();
    private volatile Runnable switchListener = () -> {};

    /**
     * @param bean the name of the definition that has the scope, and not that of its proxy
     * @param type the type of the job's child
     */
    record ScopedJob(String bean, String type, String origin, Timetable timetable, Supplier<List<Schedule>> reader) {}

    ScopedJobs(Jobs jobs) {
        this.jobs = jobs;
    }

    void add(ScopedJob job) {
        all.add(job);
    }

    List<String> beans() {
        return all.stream().map(ScopedJob::bean).distinct().toList();
    }

    Set<String> switchedOffTypes() {
        return all.stream()
                .filter(job -> job.timetable().schedules().isEmpty())
                .map(ScopedJob::type)
                .collect(Collectors.toUnmodifiableSet());
    }

    void onSwitch(Runnable listener) {
        switchListener = listener;
    }

    void created(String bean) {
        for (ScopedJob job : all) {
            if (job.bean().equals(bean)) {
                readAgain(job);
                switchListener.run();
            }
        }
    }

    /** Spring runs no task with an invalid schedule either. The bean still serves its other callers. */
    private void readAgain(ScopedJob job) {
        try {
            jobs.replace(job.timetable(), job.reader().get());
        } catch (RuntimeException e) {
            jobs.replace(job.timetable(), List.of());
            LOG.error("This node does not run {} until its schedule is corrected and refreshed", job.origin(), e);
        }
    }
}
