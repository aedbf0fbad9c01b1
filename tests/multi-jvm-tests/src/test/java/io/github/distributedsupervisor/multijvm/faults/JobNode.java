package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.boot.ChildRanEvent;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.once.ScheduledRun;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An application with twenty schedules that run once in the cluster, and the same twenty with ShedLock. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableScheduling
class JobNode {

    static final String ONCE = "once";
    static final String LOCKED = "locked";

    static final int JOBS = 20;
    static final String LOCK_TABLE = "create table shedlock(name varchar(64) primary key, lock_until timestamp(3),"
            + " locked_at timestamp(3), locked_by varchar(255))";

    private static final int BEANS = JOBS / 4;
    private static final long WORK_MILLIS = 20;

    private final JobLog log;

    JobNode(JobLog log) {
        this.log = log;
    }

    /** Arguments: the file of the log, and properties of the application. */
    public static void main(String[] arguments) throws IOException {
        JobLog log = new JobLog(arguments[0]);
        new SpringApplicationBuilder(JobNode.class)
                .initializers((GenericApplicationContext context) -> register(context, log))
                .listeners(new Leaving())
                .run(arguments);
        Answers.serve(question -> ""); // the test has no questions
    }

    /** Adds the jobs to an application that has this class among its sources. */
    static void register(GenericApplicationContext context, JobLog log) {
        context.registerBean(JobLog.class, () -> log);
        for (int i = 0; i < BEANS; i++) {
            String locked = LOCKED + i;
            context.registerBean(ONCE + i, OnceJobs.class, () -> new OnceJobs(log));
            context.registerBean(
                    locked,
                    LockedJobs.class,
                    () -> new LockedJobs(locked, log, context.getBean(LockingTaskExecutor.class)));
        }
    }

    @Bean
    LockingTaskExecutor locks(JdbcTemplate database) {
        return new DefaultLockingTaskExecutor(
                new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
                        .withJdbcTemplate(database)
                        .usingDbTime()
                        .build()));
    }

    @EventListener
    void ran(ChildRanEvent event) {
        log.ran(event.id().name(), event.run());
    }

    private static final class Leaving implements ApplicationListener<ContextClosedEvent> {
        @Override
        public void onApplicationEvent(ContextClosedEvent event) {
            Answers.send("left=1");
        }
    }

    private static void work() {
        try {
            Thread.sleep(WORK_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static class OnceJobs {

        private final JobLog log;

        OnceJobs(JobLog log) {
            this.log = log;
        }

        @Scheduled(cron = "* * * * * *", zone = "UTC")
        @OncePerCluster
        void everySecond() {
            run();
        }

        @Scheduled(cron = "*/3 * * * * *", zone = "UTC")
        @OncePerCluster
        void everyThirdSecond() {
            run();
        }

        @Scheduled(fixedRate = 1_000)
        @OncePerCluster
        void atRate() {
            run();
        }

        @Scheduled(fixedDelay = 700)
        @OncePerCluster
        void withDelay() {
            run();
        }

        final void run() {
            ScheduledRun run = ScheduledRun.current().orElseThrow();
            log.run(run.name(), run.scheduledFor(), JobNode::work);
        }
    }

    /** A lock ends at most 10 s after a crash. It lasts at least 500 ms, because clocks can differ a little. */
    static class LockedJobs {

        private static final Duration AT_MOST = Duration.ofSeconds(10);
        private static final Duration AT_LEAST = Duration.ofMillis(500);

        private final String bean;
        private final JobLog log;
        private final LockingTaskExecutor locks;
        private final Clock clock = Clock.tickSeconds(ZoneOffset.UTC);

        LockedJobs(String bean, JobLog log, LockingTaskExecutor locks) {
            this.bean = bean;
            this.log = log;
            this.locks = locks;
        }

        @Scheduled(cron = "* * * * * *", zone = "UTC")
        void everySecond() {
            run("everySecond");
        }

        @Scheduled(cron = "*/3 * * * * *", zone = "UTC")
        void everyThirdSecond() {
            run("everyThirdSecond");
        }

        @Scheduled(fixedRate = 1_000)
        void atRate() {
            run("atRate");
        }

        @Scheduled(fixedDelay = 700)
        void withDelay() {
            run("withDelay");
        }

        private void run(String method) {
            Instant due = clock.instant();
            String name = bean + "." + method;
            locks.executeWithLock(
                    (Runnable) () -> log.run(name, due, JobNode::work),
                    new LockConfiguration(Instant.now(), name, AT_MOST, AT_LEAST));
        }
    }
}
