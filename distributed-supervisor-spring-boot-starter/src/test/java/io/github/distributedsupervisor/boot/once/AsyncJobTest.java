package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.applications.Applications;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.interceptor.AsyncUncaughtExceptionHandler;
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.AsyncConfigurer;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** A job with {@code @Async} runs on its executor, and the run lasts until the work there has ended. */
@Tag("slow")
class AsyncJobTest {

    private static final List<String> SEEN = new CopyOnWriteArrayList<>();
    private static final AtomicInteger RUNNING = new AtomicInteger();

    @RegisterExtension
    final Applications applications = new Applications();

    @BeforeEach
    void forget() {
        SEEN.clear();
        RUNNING.set(0);
    }

    private static void work() throws InterruptedException {
        String run = RUNNING.incrementAndGet() + " at a time, known: "
                + ScheduledRun.current().isPresent();
        try {
            Thread.sleep(150);
            SEEN.add(run);
        } finally {
            RUNNING.decrementAndGet();
        }
    }

    private static void awaitRuns(int count) {
        int before = SEEN.size();
        await().until(() -> SEEN.size() >= before + count);
    }

    @ParameterizedTest
    @ValueSource(classes = {OnMethod.class, OnClass.class, WithFuture.class, Scoped.class, Discarded.class})
    void runsOneAtATime(Class<?> job) {
        applications.start(job);

        awaitRuns(4);

        assertThat(SEEN).containsOnly("1 at a time, known: true");
    }

    @Test
    void runsOneAtATimeWhenItsNodeLeaves() {
        ConfigurableApplicationContext first = applications.start(OnMethod.class);
        awaitRuns(2);
        applications.start(OnMethod.class);

        first.close();

        awaitRuns(4);
        assertThat(SEEN).containsOnly("1 at a time, known: true");
    }

    @EnableAsync
    static class OnMethod {
        @Async
        @Scheduled(fixedRate = 20)
        @OncePerCluster("job")
        public void run() throws InterruptedException {
            work();
        }
    }

    @EnableAsync
    @Async
    static class OnClass {
        @Scheduled(fixedRate = 20)
        @OncePerCluster("job")
        public void run() throws InterruptedException {
            work();
        }
    }

    @EnableAsync
    static class WithFuture {
        @Async
        @Scheduled(fixedRate = 20)
        @OncePerCluster("job")
        public Future<String> run() throws InterruptedException {
            work();
            return CompletableFuture.completedFuture("done");
        }
    }

    @EnableAsync
    static class Scoped {
        @Bean
        @Scope(proxyMode = ScopedProxyMode.TARGET_CLASS)
        OnMethod job() {
            return new OnMethod();
        }
    }

    /** Its executor silently drops the second task. */
    @EnableAsync
    @Import(OnMethod.class)
    static class Discarded implements AsyncConfigurer {
        private final AtomicInteger tasks = new AtomicInteger();

        @Override
        public Executor getAsyncExecutor() {
            return task -> {
                if (tasks.incrementAndGet() != 2) {
                    new Thread(task).start();
                }
            };
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void usesItsExecutorAndItsExceptionHandler(boolean supervised) {
        ConfigurableApplicationContext context = applications.start(supervised, Handling.class);

        await().untilAsserted(() -> assertThat(List.copyOf(SEEN))
                .startsWith("on reports-1", "uncaught no paper", "on reports-1", "uncaught no paper"));
        assertThat(SEEN).doesNotContain("the scheduler has handled it");
        context.getBeanProvider(DistributedSupervisor.class)
                .ifAvailable(supervisor -> await().untilAsserted(() -> assertThat(
                                supervisor.operations().child("job").toString())
                        .contains("no paper")));
    }

    @EnableAsync
    @Import(Failing.class)
    static class Handling implements AsyncConfigurer {
        @Bean
        ThreadPoolTaskExecutor reports() {
            return new ThreadPoolTaskExecutor();
        }

        @Bean
        ThreadPoolTaskSchedulerCustomizer customizer() {
            return scheduler -> scheduler.setErrorHandler(failure -> SEEN.add("the scheduler has handled it"));
        }

        @Override
        public AsyncUncaughtExceptionHandler getAsyncUncaughtExceptionHandler() {
            return (failure, method, arguments) -> SEEN.add("uncaught " + failure.getMessage());
        }
    }

    static class Failing {
        @Async("reports")
        @Scheduled(fixedDelay = 50)
        @OncePerCluster("job")
        public void run() throws IOException {
            SEEN.add("on " + Thread.currentThread().getName());
            throw new IOException("no paper");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void callOfTheApplicationStaysAsynchronous(boolean supervised) {
        Waiting job = applications.start(supervised, Waiting.class).getBean(Waiting.class);

        job.run();
        SEEN.add("returned");
        job.goOn();

        await().untilAsserted(() -> assertThat(SEEN).containsExactly("returned", "ended"));
    }

    @EnableAsync
    static class Waiting {
        private final CountDownLatch goOn = new CountDownLatch(1);

        @Async
        @Scheduled(initialDelay = 3_600_000)
        @OncePerCluster(value = "job", onceEver = true)
        public void run() {
            await().until(() -> goOn.getCount() == 0);
            SEEN.add("ended");
        }

        public void goOn() {
            goOn.countDown();
        }
    }

    @Test
    void interruptedRunIsRepeatedElsewhere() {
        ConfigurableApplicationContext first = applications.start(
                Endless.class, "distributed-supervisor.drain-timeout=2s", "distributed-supervisor.node-name=a");
        awaitRuns(1);
        applications.start(Endless.class, "distributed-supervisor.drain-timeout=2s");

        first.close();

        await().atMost(Duration.ofSeconds(30)).until(() -> SEEN.size() >= 3);
        assertThat(SEEN).startsWith(SEEN.get(0), "interrupted", SEEN.get(0));
    }

    @EnableAsync
    static class Endless {
        @Async
        @Scheduled(initialDelay = 0)
        @OncePerCluster(value = "job", onceEver = true)
        public void run() throws InterruptedException {
            SEEN.add("begun for "
                    + ScheduledRun.current().map(ScheduledRun::scheduledFor).orElse(Instant.EPOCH));
            try {
                new CountDownLatch(SEEN.size() == 1 ? 1 : 0).await();
            } catch (InterruptedException e) {
                SEEN.add("interrupted");
                throw e;
            }
        }
    }
}
