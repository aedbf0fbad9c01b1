package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.test.SupervisorCluster;
import io.github.distributedsupervisor.test.SupervisorClusterTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.TaskExecutionOutcome.Status;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A run lasts until the returned future, {@code Mono} or {@code Flux} completes. */
@SupervisorClusterTest(nodes = 1, classes = SeveralReturnTypesTest.Application.class)
@Tag("slow")
class SeveralReturnTypesTest {

    private static final Duration WORK = Duration.ofMillis(60);

    @Test
    void nextRunWaitsForTheLast(SupervisorCluster cluster) {
        ApplicationContext context = cluster.node(0).applicationContext();
        Jobs jobs = context.getBean(Jobs.class);
        assertThat(AopUtils.isCglibProxy(jobs)).isTrue();

        await().untilAsserted(() -> assertThat(jobs.ended())
                .containsKeys("plain", "future", "mono", "flux")
                .allSatisfy((job, count) -> assertThat(count.get()).isGreaterThan(3)));

        assertThat(jobs.overlapped()).isEmpty();
        assertThat(cluster.supervisor().children())
                .containsOnlyKeys("jobs.plain", "jobs.future", "jobs.mono", "jobs.flux", "broken");
    }

    @Test
    void scheduledTasksEndpointShowsRuns(SupervisorCluster cluster) {
        ScheduledTaskHolder tasks = cluster.node(0).applicationContext().getBean(ScheduledTaskHolder.class);

        await().untilAsserted(() -> assertThat(tasks.getScheduledTasks())
                .extracting(task -> task.getTask().getLastExecutionOutcome().status())
                .contains(Status.SUCCESS, Status.ERROR));
        assertThat(new ScheduledTasksEndpoint(List.of(tasks)).scheduledTasks().getFixedRate())
                .extracting(task -> task.getRunnable().getTarget())
                .contains(Jobs.class.getName() + ".plain");
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    @EnableAsync(proxyTargetClass = true)
    static class Application {
        @Bean
        Jobs jobs() {
            return new Jobs();
        }
    }

    static class Jobs {

        private final Map<String, AtomicInteger> running = new ConcurrentHashMap<>();
        private final Map<String, AtomicInteger> ended = new ConcurrentHashMap<>();
        private final Set<String> overlapped = new CopyOnWriteArraySet<>();

        @Scheduled(fixedRate = 20)
        @Scheduled(fixedDelay = 10)
        @OncePerCluster
        void plain() throws InterruptedException {
            begin("plain");
            Thread.sleep(WORK.toMillis());
            end("plain");
        }

        @Scheduled(fixedRate = 20)
        @OncePerCluster
        CompletableFuture<Void> future() {
            begin("future");
            return Mono.delay(WORK).doOnNext(time -> end("future")).then().toFuture();
        }

        @Scheduled(fixedRate = 20)
        @OncePerCluster
        Mono<Long> mono() {
            return Mono.defer(() -> {
                begin("mono");
                return Mono.delay(WORK).doOnNext(time -> end("mono"));
            });
        }

        @Scheduled(fixedRate = 20)
        @OncePerCluster
        Flux<Long> flux() {
            return Flux.defer(() -> {
                begin("flux");
                return Flux.interval(WORK.dividedBy(3)).take(3).doOnComplete(() -> end("flux"));
            });
        }

        @Scheduled(fixedRate = 20)
        @OncePerCluster("broken")
        void broken() {
            throw new IllegalStateException("always");
        }

        @Scheduled(cron = "${nowhere:-}")
        @OncePerCluster
        void disabled() {}

        @Async
        void hasTheClassProxied() {}

        private void begin(String job) {
            if (running.computeIfAbsent(job, name -> new AtomicInteger()).incrementAndGet() > 1) {
                overlapped.add(job);
            }
        }

        private void end(String job) {
            running.get(job).decrementAndGet();
            ended.computeIfAbsent(job, name -> new AtomicInteger()).incrementAndGet();
        }

        Map<String, AtomicInteger> ended() {
            return ended;
        }

        Set<String> overlapped() {
            return overlapped;
        }
    }
}
