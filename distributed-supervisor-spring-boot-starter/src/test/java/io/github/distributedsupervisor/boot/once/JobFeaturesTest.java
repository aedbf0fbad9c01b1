package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.task.TaskDecorator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ConcurrentTaskScheduler;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.concurrent.DelegatingSecurityContextScheduledExecutorService;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.scheduling.DelegatingSecurityContextTaskScheduler;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ErrorHandler;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;

/** Each application gives the same result as plain Spring and with the supervisor. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class JobFeaturesTest {

    private static final List<String> SEEN = new CopyOnWriteArrayList<>();
    private static final ErrorHandler HANDLER =
            failure -> SEEN.add("handled " + failure.getClass().getSimpleName() + " of " + MDC.get("tenant"));
    private static final TaskDecorator DECORATOR = task -> () -> {
        MDC.put("tenant", "acme");
        try {
            task.run();
        } finally {
            MDC.remove("tenant");
        }
    };

    @RegisterExtension
    final Applications applications = new Applications();

    @BeforeEach
    void forget() {
        SEEN.clear();
    }

    private static void awaitFirst(String... expected) {
        await().untilAsserted(() -> assertThat(List.copyOf(SEEN)).startsWith(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "false, customizer", "true, customizer",
        "false, configurer", "true, configurer",
        "false, simple", "true, simple",
        "false, concurrent", "true, concurrent",
        "false, qualified", "true, qualified"
    })
    void errorHandlerAndTaskDecoratorApply(boolean supervised, String scheduler) {
        applications.start(supervised, Schedulers.class, "scheduler=" + scheduler);

        // this scheduler may have its handler outside of its decorator
        String handled = "handled IllegalStateException" + (scheduler.equals("concurrent") ? "" : " of acme");
        await().until(() ->
                SEEN.stream().filter(each -> each.startsWith(handled)).count() >= 2);
        assertThat(SEEN).contains("run of acme").doesNotContain("run of null");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    void cronUsesTheZoneOfTheSchedulersClock(boolean supervised, boolean configurer) {
        ZoneOffset here = OffsetDateTime.now(ZoneId.systemDefault()).getOffset();
        ZoneOffset far = ZoneOffset.ofHours(here.getTotalSeconds() > 0 ? -8 : 8);
        int hour = OffsetDateTime.now(far).getHour();

        applications.start(
                supervised,
                Zoned.class,
                "zone=" + far,
                "configurer=" + configurer,
                "hours=" + hour + "," + (hour + 1) % 24);

        awaitFirst("zoned");
    }

    @Test
    void aMockedSchedulerLetsTheApplicationStart() {
        assertThat(applications.start(Mocked.class).isRunning()).isTrue();
    }

    static class Mocked {

        @Bean
        TaskScheduler scheduler() {
            return Mockito.mock(TaskScheduler.class);
        }

        @Scheduled(cron = "@yearly")
        @OncePerCluster("mocked")
        void run() {}
    }

    static class Zoned {

        @Bean
        @ConditionalOnProperty(name = "configurer", havingValue = "false")
        SimpleAsyncTaskScheduler scheduler(@Value("${zone}") String zone) {
            return schedulerIn(zone);
        }

        @Bean
        @ConditionalOnProperty(name = "configurer", havingValue = "true")
        SchedulingConfigurer configurer(@Value("${zone}") String zone) {
            return tasks -> tasks.setScheduler(schedulerIn(zone));
        }

        private static SimpleAsyncTaskScheduler schedulerIn(String zone) {
            SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
            scheduler.setClock(Clock.system(ZoneId.of(zone)));
            return scheduler;
        }

        @Scheduled(cron = "* * ${hours} * * *")
        @OncePerCluster("zoned")
        void run() {
            SEEN.add("zoned");
        }
    }

    @Test
    void springsWaysToCancelATaskAreRefusedWithTheWayToStopAJob() {
        ConfigurableApplicationContext context = applications.start(Failing.class);
        var tasks = context.getBean(ScheduledAnnotationBeanPostProcessor.class);
        String method = Failing.class.getName() + ".fail";

        assertThatThrownBy(() -> tasks.getScheduledTasks().forEach(ScheduledTask::cancel))
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContainingAll(method, "pauseSchedules");
        assertThatThrownBy(() -> tasks.postProcessBeforeDestruction(context.getBean(Failing.class), "failing"))
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContainingAll(method, "pauseSchedules");

        assertThat(context.getBean(DistributedSupervisor.class).operations().pauseSchedules("failing"))
                .isTrue();
    }

    /** Starts after the supervisor, and before the context is refreshed and jobs may plan their schedules. */
    static class PausedTooEarly extends Failing implements SmartLifecycle {
        private final SupervisorOperations operations;

        PausedTooEarly(DistributedSupervisor supervisor) {
            operations = supervisor.operations();
        }

        @Override
        public void start() {
            SEEN.add("misspelt: " + operations.pauseSchedules("misspelt"));
            SEEN.add("paused: " + operations.pauseSchedules("failing"));
        }

        @Override
        public void stop() {}

        @Override
        public boolean isRunning() {
            return false;
        }
    }

    @Test
    void aPauseBeforeANewJobHasItsSchedulesHoldsForThem() {
        SupervisorOperations operations = applications
                .start(PausedTooEarly.class)
                .getBean(DistributedSupervisor.class)
                .operations();

        await().until(() -> operations.child("failing").orElseThrow().schedules(), planned -> !planned.isEmpty());
        assertThat(operations.child("failing").orElseThrow().paused()).isTrue();
        assertThat(SEEN).containsExactly("misspelt: false", "paused: true");

        operations.resumeSchedules("failing");
        await().until(() -> SEEN.size() > 2);
    }

    static class Switched {
        @Scheduled(cron = "${cron}")
        @OncePerCluster("switched")
        void switched() {
            SEEN.add("switched");
        }

        @Scheduled(cron = "* * * * * *")
        @OncePerCluster("other")
        void other() {
            SEEN.add("other");
        }
    }

    @ParameterizedTest
    @CsvSource({"false, -, false", "true, -, false", "false, * * * * * *, true", "true, * * * * * *, true"})
    void aDashKeepsAJobOffFromTheStart(boolean supervised, String cron, boolean runs) {
        applications.start(supervised, Switched.class, "cron=" + cron);

        await().until(() -> Collections.frequency(SEEN, "other") >= 3 && (!runs || SEEN.contains("switched")));

        assertThat(SEEN.contains("switched")).isEqualTo(runs);
    }

    @Test
    void tasksMayBeCancelledWhenTheApplicationEnds(CapturedOutput log) {
        applications.start(Mixed.class).close();

        assertThat(SEEN).contains("cancelled");
        assertThat(log).doesNotContain("cannot be cancelled");
    }

    static class Mixed extends Failing {
        @Scheduled(fixedDelayString = "1d")
        void onEachNode() {}

        @EventListener
        @Order(Ordered.HIGHEST_PRECEDENCE)
        void cancel(ContextClosedEvent event) {
            var tasks = event.getApplicationContext().getBean(ScheduledAnnotationBeanPostProcessor.class);
            tasks.getScheduledTasks().forEach(ScheduledTask::cancel);
            SEEN.add("cancelled");
        }
    }

    static class Failing {
        @Scheduled(fixedRate = 100)
        @OncePerCluster("failing")
        void fail() {
            SEEN.add("run of " + MDC.get("tenant"));
            throw new IllegalStateException("no paper");
        }
    }

    static class FailingElsewhere {
        @Scheduled(fixedDelay = 50, scheduler = "reports")
        @OncePerCluster
        void fail() {
            new Failing().fail();
        }
    }

    static class Schedulers {

        @Bean
        @ConditionalOnProperty(name = "scheduler", havingValue = "qualified")
        FailingElsewhere elsewhere() {
            return new FailingElsewhere();
        }

        @Bean
        @ConditionalOnExpression("'${scheduler}' != 'qualified'")
        Failing failing() {
            return new Failing();
        }

        @Bean
        @ConditionalOnProperty(name = "scheduler", havingValue = "customizer")
        TaskDecorator decorator() {
            return DECORATOR;
        }

        @Bean
        @ConditionalOnProperty(name = "scheduler", havingValue = "customizer")
        ThreadPoolTaskSchedulerCustomizer customizer() {
            return scheduler -> scheduler.setErrorHandler(HANDLER);
        }

        @Bean(defaultCandidate = false)
        ThreadPoolTaskScheduler reports() {
            ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
            scheduler.setErrorHandler(HANDLER);
            scheduler.setTaskDecorator(DECORATOR);
            return scheduler;
        }

        @Bean
        @ConditionalOnProperty(name = "scheduler", havingValue = "configurer")
        SchedulingConfigurer configurer(ApplicationContext context) {
            return tasks -> tasks.setScheduler(context.getBean("reports"));
        }

        @Bean
        @ConditionalOnProperty(name = "scheduler", havingValue = "simple")
        SimpleAsyncTaskScheduler simple() {
            SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
            scheduler.setErrorHandler(HANDLER);
            scheduler.setTaskDecorator(DECORATOR);
            return scheduler;
        }

        @Bean(destroyMethod = "shutdownNow", defaultCandidate = false)
        ScheduledExecutorService threads() {
            return Executors.newSingleThreadScheduledExecutor();
        }

        @Bean
        @ConditionalOnProperty(name = "scheduler", havingValue = "concurrent")
        ConcurrentTaskScheduler concurrent(ApplicationContext context) {
            ConcurrentTaskScheduler scheduler =
                    new ConcurrentTaskScheduler(context.getBean("threads", ScheduledExecutorService.class));
            scheduler.setErrorHandler(HANDLER);
            scheduler.setTaskDecorator(DECORATOR);
            return scheduler;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failureIsLoggedAsError(boolean supervised, CapturedOutput output) {
        applications.start(supervised, Plain.class);

        await().untilAsserted(() ->
                assertThat(output.getOut()).containsPattern("ERROR .*Unexpected error occurred in scheduled"));
    }

    static class Plain {
        @Scheduled(fixedDelay = 500)
        @OncePerCluster("plain")
        void fail() {
            throw new IllegalStateException("no paper");
        }
    }

    @Test
    void handledFailureIsStillTheResultOfTheRun() {
        DistributedSupervisor supervisor =
                applications.start(Schedulers.class, "scheduler=customizer").getBean(DistributedSupervisor.class);

        await().untilAsserted(() ->
                assertThat(supervisor.operations().child("failing").toString()).contains("no paper"));
    }

    @Test
    void slowJobDoesNotDelayAnother() {
        applications.start(SlowAndQuick.class);

        await().until(() -> SEEN.contains("slow has seen quick"));
    }

    static class SlowAndQuick {
        private final AtomicInteger quick = new AtomicInteger();

        @Scheduled(initialDelay = 0)
        @OncePerCluster(value = "slow", onceEver = true)
        void slow() {
            int before = quick.get();
            await().until(() -> quick.get() > before + 1);
            SEEN.add("slow has seen quick");
        }

        @Scheduled(fixedDelay = 20)
        @OncePerCluster("quick")
        void quick() {
            quick.incrementAndGet();
        }
    }

    @ParameterizedTest
    @CsvSource({"false, scheduler", "true, scheduler", "false, executor", "true, executor"})
    void preAuthorizeSeesTheSecurityContextOfTheScheduler(boolean supervised, String wrapped) {
        applications.start(supervised, Secured.class, "wrapped=" + wrapped, "role=ROLE_ADMIN");

        awaitFirst("run as batch", "run as batch");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void preAuthorizeRefusesTheRun(boolean supervised) {
        applications.start(supervised, Secured.class, "wrapped=scheduler", "role=ROLE_GUEST");

        awaitFirst("denied", "denied");
    }

    static class SecuredJob {
        @Scheduled(fixedDelay = 50)
        @OncePerCluster("secured")
        @PreAuthorize("hasRole('ADMIN')")
        public void run() {
            SEEN.add("run as "
                    + SecurityContextHolder.getContext().getAuthentication().getName());
        }
    }

    @EnableMethodSecurity
    @Import(SecuredJob.class)
    static class Secured {

        private static SecurityContext batch(ApplicationContext context) {
            return new SecurityContextImpl(new TestingAuthenticationToken(
                    "batch", "", context.getEnvironment().getRequiredProperty("role")));
        }

        @Bean
        ThreadPoolTaskScheduler pool() {
            ThreadPoolTaskScheduler pool = new ThreadPoolTaskScheduler();
            pool.setErrorHandler(failure -> SEEN.add(failure instanceof AccessDeniedException ? "denied" : "other"));
            return pool;
        }

        @Bean
        @ConditionalOnProperty(name = "wrapped", havingValue = "scheduler")
        TaskScheduler taskScheduler(ThreadPoolTaskScheduler pool, ApplicationContext context) {
            return new DelegatingSecurityContextTaskScheduler(pool, batch(context));
        }

        @Bean
        @ConditionalOnProperty(name = "wrapped", havingValue = "executor")
        SchedulingConfigurer configurer(ThreadPoolTaskScheduler pool, ApplicationContext context) {
            return tasks -> tasks.setScheduler(
                    new DelegatingSecurityContextScheduledExecutorService(pool.getScheduledExecutor(), batch(context)));
        }
    }

    @ParameterizedTest
    @CsvSource({"false, database", "true, database", "true, network"})
    void transactionalOpensATransaction(boolean supervised, String type) {
        applications.start(supervised, InTransaction.class, "distributed-supervisor.cluster.type=" + type);

        awaitFirst("transaction: true");
    }

    @EnableTransactionManagement
    static class InTransaction {
        @Bean
        PlatformTransactionManager transactions(DataSource source) {
            return new JdbcTransactionManager(source);
        }

        @Bean
        TransactionalJob job() {
            return new TransactionalJob();
        }
    }

    static class TransactionalJob {
        @Scheduled(fixedDelay = 50)
        @OncePerCluster
        @Transactional
        public void run() {
            SEEN.add("transaction: " + TransactionSynchronizationManager.isActualTransactionActive());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void validatedViolationIsAFailedRun(boolean supervised) {
        applications.start(supervised, Validating.class);

        awaitFirst("violation: true", "violation: true");
    }

    @Import(ValidatedJob.class)
    static class Validating {
        @Bean
        static MethodValidationPostProcessor validation() {
            return new MethodValidationPostProcessor();
        }

        @Bean
        ThreadPoolTaskSchedulerCustomizer customizer() {
            return scheduler -> scheduler.setErrorHandler(
                    failure -> SEEN.add("violation: " + (failure instanceof ConstraintViolationException)));
        }
    }

    @Validated
    static class ValidatedJob {
        @Scheduled(fixedDelay = 50)
        @OncePerCluster("validated")
        @Size(min = 1)
        public String run() {
            return "";
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cacheableSkipsTheMethod(boolean supervised) {
        applications.start(supervised, Caching.class);

        awaitFirst("run", "calculated", "run", "run");
    }

    @EnableCaching
    @Import(CachedJob.class)
    static class Caching {
        @Bean
        CacheManager caches() {
            return new ConcurrentMapCacheManager();
        }

        @Bean
        TaskDecorator counting() {
            return task -> () -> {
                SEEN.add("run");
                task.run();
            };
        }
    }

    static class CachedJob {
        @Scheduled(fixedDelay = 50)
        @OncePerCluster("cached")
        @Cacheable("rates")
        public String run() {
            SEEN.add("calculated");
            return "1.08";
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retryableRepeatsWithinTheRun(boolean supervised) {
        applications.start(supervised, Retrying.class);

        awaitFirst("attempt", "attempt", "attempt", "done");
    }

    @EnableResilientMethods
    @Import(RetriedJob.class)
    static class Retrying {}

    static class RetriedJob {
        @Scheduled(initialDelay = 0)
        @OncePerCluster(value = "retried", onceEver = true)
        @Retryable(delay = 10)
        public void run() {
            SEEN.add("attempt");
            if (SEEN.size() < 3) {
                throw new IllegalStateException("not yet");
            }
            SEEN.add("done");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eventListenerOfTheBeanGetsEvents(boolean supervised) {
        applications.start(supervised, Publishing.class);

        awaitFirst("heard invoice");
    }

    record Sent(String what) {}

    static class Publishing {
        private final ApplicationEventPublisher publisher;

        Publishing(ApplicationEventPublisher publisher) {
            this.publisher = publisher;
        }

        @Scheduled(initialDelay = 0)
        @OncePerCluster(value = "publishing", onceEver = true)
        void run() {
            publisher.publishEvent(new Sent("invoice"));
        }

        @EventListener
        void hear(Sent event) {
            SEEN.add("heard " + event.what());
        }
    }

    @ParameterizedTest
    @CsvSource({"false, billing, ''", "true, billing, billing", "true, '', named.run"})
    void placeholdersAreResolved(boolean supervised, String property, String name) {
        applications.start(supervised, Naming.class, "job.name=" + property, "job.delay=50ms");

        awaitFirst("run as " + name);
    }

    @Test
    void missingPlaceholderIsExplained() {
        assertThatThrownBy(() -> applications.start(Naming.class, "job.delay=50ms"))
                .rootCause()
                .hasMessageContainingAll("method run of the bean 'named'", "job.name");
    }

    static class Naming {
        @Bean
        Named named() {
            return new Named();
        }
    }

    static class Named {
        @Scheduled(fixedDelayString = "${job.delay}")
        @OncePerCluster("${job.name}")
        void run() {
            SEEN.add("run as " + ScheduledRun.current().map(ScheduledRun::name).orElse(""));
        }
    }
}
