package io.github.distributedsupervisor.boot.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.core.publisher.Mono;

/** {@code @Scheduled} methods of a child run as those of a bean, but never beside another method of the child. */
@Tag("slow")
class ScheduledChildTest {

    private static final ThreadLocal<String> DECORATED = new ThreadLocal<>();

    /** A bean that collects what happens. Its own scheduled method measures time for the tests. */
    static class Log {
        final List<ClockChild> instances = new CopyOnWriteArrayList<>();
        final Set<String> errors = ConcurrentHashMap.newKeySet();
        final AtomicInteger beats = new AtomicInteger();
        volatile CompletableFuture<String> gate = new CompletableFuture<>();

        @Scheduled(fixedDelay = 10)
        void beat() {
            beats.incrementAndGet();
        }

        void awaitBeats() {
            int now = beats.get();
            await().until(() -> beats.get() > now + 20);
        }

        ClockChild last() {
            return instances.get(instances.size() - 1);
        }
    }

    interface Clock {
        int runsWhileBusy();

        void crash();

        String answer();
    }

    static class ClockChild implements Clock, Child {
        final Map<String, Integer> runs = new ConcurrentHashMap<>();
        private final Log log;

        ClockChild(Log log) {
            this.log = log;
            log.instances.add(this);
        }

        int runs(String kind) {
            return runs.getOrDefault(kind, 0);
        }

        private void ran(String kind) {
            runs.merge(kind, 1, Integer::sum);
        }

        private int all() {
            return runs.values().stream().mapToInt(Integer::intValue).sum();
        }

        @Scheduled(fixedRate = 20)
        @SuppressWarnings("UnusedMethod") // private, which Spring allows
        private void atARate() {
            ran("rate");
            ran(String.valueOf(DECORATED.get()));
        }

        @Scheduled(fixedDelayString = "${clock.delay}")
        void withAPlaceholder() {
            ran("placeholder");
        }

        @Scheduled(cron = "* * * * * *", zone = "UTC")
        void byCron() {
            ran("cron");
        }

        @Scheduled(cron = "-")
        void disabled() {
            ran("disabled");
        }

        @Scheduled(initialDelay = 1)
        @Scheduled(fixedDelay = Long.MAX_VALUE)
        void twiceOnce() {
            ran("once");
        }

        @Scheduled(fixedDelay = 20)
        Mono<Long> reactive() {
            return Mono.delay(Duration.ofMillis(5)).doOnNext(delayed -> ran("mono"));
        }

        @Scheduled(fixedDelay = 20)
        void failing() {
            ran("failing");
            throw new IllegalStateException("as told");
        }

        @Override
        public int runsWhileBusy() {
            int before = all();
            log.gate.join();
            return all() - before;
        }

        @Override
        public String answer() {
            return "here";
        }

        @Override
        public void crash() {
            throw new IllegalStateException("crash");
        }
    }

    @EnableScheduling
    static class Clocks {
        @Bean
        Log log() {
            return new Log();
        }

        @Bean
        @Scope("prototype")
        ClockChild clock(Log log) {
            return new ClockChild(log);
        }

        @Bean
        ThreadPoolTaskSchedulerCustomizer errors(Log log) {
            return scheduler -> scheduler.setErrorHandler(failure -> log.errors.add(failure.toString()));
        }

        @Bean
        TaskDecorator decorator() {
            return task -> () -> {
                DECORATED.set("decorated");
                try {
                    task.run();
                } finally {
                    DECORATED.remove();
                }
            };
        }
    }

    static class WrongChild implements Child {
        @Scheduled(cron = "often")
        void never() {}
    }

    @EnableScheduling
    static class Wrong {
        @Bean
        @Scope("prototype")
        WrongChild wrong() {
            return new WrongChild();
        }
    }

    private static Applications applications;

    @BeforeAll
    static void start() {
        applications = new Applications(1, Clocks.class, ClockChild.class, "clock.delay=20ms");
    }

    @AfterEach
    void clear() {
        applications.clear();
    }

    @AfterAll
    static void stop() {
        applications.close();
    }

    private static Log log(Where where) {
        return applications.context(where).getBean(Log.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN_BEAN", "LOCAL_CHILD"})
    void eachKindOfScheduleRuns(Where where) {
        applications.create(where, Clock.class);
        ClockChild clock = log(where).last();

        for (String kind : List.of("rate", "placeholder", "cron", "mono", "once")) {
            await(kind).until(() -> clock.runs(kind) >= 2);
        }

        assertThat(clock.runs("once")).isEqualTo(2);
        assertThat(clock.runs("disabled")).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN_BEAN", "LOCAL_CHILD"})
    void errorHandlerGetsTheFailureAndTheRunsGoOn(Where where) {
        applications.create(where, Clock.class);
        Log log = log(where);
        ClockChild clock = log.last();
        log.errors.clear();

        await().until(() -> clock.runs("failing") >= 3 && !log.errors.isEmpty());

        assertThat(log.errors).containsExactly("java.lang.IllegalStateException: as told");
        assertThat(log.last()).isSameAs(clock);
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN_BEAN", "LOCAL_CHILD"})
    void taskDecoratorSurroundsTheRun(Where where) {
        applications.create(where, Clock.class);
        ClockChild clock = log(where).last();

        await().until(() -> clock.runs("decorated") >= 2);

        assertThat(clock.runs("null")).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN_BEAN", "LOCAL_CHILD"})
    void pausesWithTheContext(Where where) {
        Clock called = applications.create(where, Clock.class);
        ConfigurableApplicationContext context = applications.context(where);
        ClockChild clock = log(where).last();
        await().until(() -> clock.runs("rate") > 0);

        context.pause();
        int paused = clock.runs("rate");
        try {
            await().during(Duration.ofMillis(500)).until(() -> clock.runs("rate") == paused);
        } finally {
            context.restart();
        }

        assertThat(called.answer()).isEqualTo("here");
        ClockChild restarted = log(where).last();
        int runs = restarted.runs("rate");
        await().until(() -> restarted.runs("rate") > runs + 2);
    }

    @Test
    void neverRunsBesideACallAndDoesNotHoldUpTheScheduler() {
        Clock clock = applications.create(Where.LOCAL_CHILD, Clock.class);
        Log log = log(Where.LOCAL_CHILD);
        log.gate = new CompletableFuture<>();

        CompletableFuture<Integer> runs =
                CompletableFuture.supplyAsync(clock::runsWhileBusy, task -> new Thread(task).start());
        await().until(() -> log.gate.getNumberOfDependents() > 0);
        log.awaitBeats();
        log.gate.complete("open");

        assertThat(runs.join()).isZero();
    }

    @Test
    void endsWithTheInstance() {
        Clock clock = applications.create(Where.LOCAL_CHILD, Clock.class);
        Log log = log(Where.LOCAL_CHILD);
        ClockChild first = log.last();
        await().until(() -> first.runs("rate") > 0);

        assertThatThrownBy(clock::crash).isInstanceOf(ChildInvocationException.class);
        int runsOfFirst = first.all();
        await().until(() -> !log.last().equals(first) && log.last().runs("rate") > 2);
        applications.clear();
        int runsOfSecond = log.last().all();
        log.awaitBeats();

        assertThat(first.all()).isEqualTo(runsOfFirst);
        assertThat(log.last().all()).isEqualTo(runsOfSecond);
    }

    @Test
    void wrongScheduleFailsTheStart() {
        assertThatThrownBy(() -> new Applications(1, Wrong.class, WrongChild.class).close())
                .hasStackTraceContaining("WrongChild.never")
                .hasStackTraceContaining("often");
    }
}
