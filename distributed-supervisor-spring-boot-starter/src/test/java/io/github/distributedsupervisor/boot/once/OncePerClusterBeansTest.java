package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.LifecycleProcessor;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

/** Shows where {@code @OncePerCluster} is allowed, and which names the children get. */
@ExtendWith(OutputCaptureExtension.class)
class OncePerClusterBeansTest {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(OncePerClusterAutoConfiguration.class, LifecycleAutoConfiguration.class))
            .withBean(DistributedSupervisor.class, () -> mock(DistributedSupervisor.class))
            .withUserConfiguration(Scheduling.class);

    private void refuses(Class<?> beans, String... messages) {
        runner.withUserConfiguration(beans)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(InvalidSupervisorSetupException.class)
                        .hasMessageContainingAll(messages));
    }

    @Test
    void namesComeFromBeansAndMethods() {
        runner.withUserConfiguration(Valid.class).run(context -> {
            OncePerClusterBeans beans = context.getBean(OncePerClusterBeans.class);
            assertThat(beans.specs().values())
                    .extracting(spec -> spec.name().orElseThrow())
                    .containsExactlyInAnyOrder("invoiceJobs.send", "reminders", "session", "annotatedSession");
            assertThat(context.getBean("session", Session.class).isRunning()).isFalse();
            assertThat(context.getBean("plainSession", Session.class).isRunning())
                    .isTrue();
        });
    }

    @OncePerCluster
    static class PingingSession extends Session {

        @Scheduled(fixedDelayString = "1d")
        void ping() {}

        @Scheduled(fixedDelayString = "1d")
        @OncePerCluster
        void report() {}
    }

    @Test
    void warnsOfAScheduledMethodThatTheAnnotationOfItsBeanDoesNotCover(CapturedOutput log) {
        runner.withBean("pinging", PingingSession.class)
                .run(context -> assertThat(log)
                        .contains("The method ping of the bean 'pinging' runs on every node")
                        .doesNotContain("The method report"));
    }

    @Test
    void refusesAMethodThatIsNotScheduled() {
        refuses(NotScheduled.class, "The method send of the bean 'jobs'", "is not @Scheduled");
    }

    @Test
    void refusesAScheduleThatIsNotValid() {
        refuses(InvalidSchedule.class, "the method send of the bean 'jobs'", "Cron expression");
    }

    @Test
    void refusesTwoMethodsWithTheSameName() {
        refuses(TwoOfOneName.class, "method one of", "method two of", "'invoices'");
    }

    @Test
    void refusesABeanThatIsNoLifecycle() {
        refuses(NoLifecycle.class, "The bean 'text'", "java.lang.String", "is not a SmartLifecycle");
    }

    @Test
    void refusesAMethodThatTheBeanMethodHides() {
        refuses(HiddenType.class, "does not declare the type", "InvoiceJobs");
    }

    @Test
    void refusesLifecycleClassThatTheBeanMethodHides() {
        runner.withUserConfiguration(HiddenLifecycle.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .isInstanceOf(InvalidSupervisorSetupException.class)
                        .hasMessageContainingAll("class of the bean 'hidden'", "does not declare the type"));
    }

    @Test
    void refusesAnotherLifecycleProcessor() {
        refuses(OwnProcessor.class, "'lifecycleProcessor'", "[session]");
    }

    @Test
    void saysThatSchedulingIsOff(CapturedOutput output) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(OncePerClusterAutoConfiguration.class))
                .withBean(DistributedSupervisor.class, () -> mock(DistributedSupervisor.class))
                .withBean("jobs", InvoiceJobs.class)
                .run(context -> {
                    assertThat(context.getBean(OncePerClusterBeans.class).specs())
                            .isEqualTo(Map.of());
                    assertThat(output).contains("the method send of the bean 'jobs'", "@EnableScheduling");
                });
    }

    @Test
    void refusesWovenAsyncUnlessTheMethodReturnsAFuture() {
        ApplicationContextRunner woven =
                runner.withBean(TaskManagementConfigUtils.ASYNC_EXECUTION_ASPECT_BEAN_NAME, Object.class);

        woven.withBean("jobs", AsyncJobs.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("the method send of the bean 'jobs' could overlap"));
        woven.withBean("jobs", FutureJobs.class)
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void refusesAJobOfAPrototypeButNotOfAnotherScope() {
        refuses(PerTenant.class, "The method send of the bean", "is a prototype");
        refuses(ProxiedPerTenant.class, "The method send of the bean", "is a prototype");
        runner.withUserConfiguration(Refreshed.class)
                .withInitializer(context -> context.getBeanFactory().registerScope("refresh", new SimpleThreadScope()))
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Scope("prototype")
    static class PerTenant extends FutureJobs {}

    @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class ProxiedPerTenant extends FutureJobs {}

    @Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class Refreshed extends FutureJobs {}

    @Test
    void refusesAScheduleWithoutAPeriodUnlessTheJobSaysSo() {
        refuses(AtStart.class, "has a schedule without a period");
        refuses(AtStartAndDaily.class, "has a schedule without a period");
        refuses(EndlessDelay.class, "has a schedule without a period");
        refuses(RepeatedOnce.class, "has onceEver, but its schedule repeats");
        runner.withUserConfiguration(Rare.class)
                .run(context -> assertThat(
                                context.getBean(OncePerClusterBeans.class).specs())
                        .hasSize(2));
    }

    static class AtStart {
        @Scheduled(initialDelay = 0)
        @OncePerCluster("job")
        void send() {}
    }

    static class AtStartAndDaily {
        @Scheduled(initialDelay = 0)
        @Scheduled(cron = "@daily")
        @OncePerCluster("job")
        void send() {}
    }

    static class EndlessDelay {
        @Scheduled(fixedDelay = Long.MAX_VALUE)
        @OncePerCluster("job")
        void send() {}
    }

    static class RepeatedOnce {
        @Scheduled(cron = "@daily")
        @OncePerCluster(value = "job", onceEver = true)
        void send() {}
    }

    static class Rare {
        @Scheduled(initialDelay = 0)
        @OncePerCluster(value = "once", onceEver = true)
        void once() {}

        @Scheduled(cron = "0 0 0 30 2 *")
        @OncePerCluster("by-hand")
        void byHand() {}
    }

    static class FutureJobs {
        @Async
        @Scheduled(fixedDelay = 1)
        @OncePerCluster("job")
        CompletableFuture<String> send() {
            return CompletableFuture.completedFuture("");
        }
    }

    @Async
    static class AsyncJobs {
        @Scheduled(fixedDelay = 1)
        @OncePerCluster
        void send() {}
    }

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    static class Scheduling {}

    @Configuration(proxyBeanMethods = false)
    static class Valid {
        @Bean
        InvoiceJobs invoiceJobs() {
            return new InvoiceJobs();
        }

        @Bean
        @OncePerCluster
        SmartLifecycle session() {
            return new Session();
        }

        @Bean
        AnnotatedSession annotatedSession() {
            return new AnnotatedSession();
        }

        @Bean
        Session plainSession() {
            return new Session();
        }
    }

    static class InvoiceJobs {
        @Scheduled(fixedDelay = 1)
        @OncePerCluster
        void send() {}

        @Scheduled(fixedDelay = 1)
        @OncePerCluster("reminders")
        void remind() {}
    }

    static class Session implements SmartLifecycle {
        private boolean running;

        @Override
        public void start() {
            running = true;
        }

        @Override
        public void stop() {
            running = false;
        }

        @Override
        public boolean isRunning() {
            return running;
        }
    }

    @OncePerCluster
    static class AnnotatedSession extends Session {}

    @Configuration(proxyBeanMethods = false)
    static class NotScheduled {
        static class Jobs {
            @OncePerCluster
            void send() {}
        }

        @Bean
        Jobs jobs() {
            return new Jobs();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class InvalidSchedule {
        static class Jobs {
            @Scheduled(cron = "tomorrow")
            @OncePerCluster
            void send() {}
        }

        @Bean
        Jobs jobs() {
            return new Jobs();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class TwoOfOneName {
        static class Jobs {
            @Scheduled(fixedDelay = 1)
            @OncePerCluster("invoices")
            void one() {}

            @Scheduled(fixedDelay = 1)
            @OncePerCluster("invoices")
            void two() {}
        }

        @Bean
        Jobs jobs() {
            return new Jobs();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class NoLifecycle {
        @Bean
        @OncePerCluster
        String text() {
            return "";
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class HiddenType {
        @Bean
        Object jobs(OncePerClusterBeans foundBefore) {
            return new InvoiceJobs();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class HiddenLifecycle {
        @Bean
        SmartLifecycle hidden(OncePerClusterBeans foundBefore) {
            return new AnnotatedSession();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class OwnProcessor {
        @Bean
        LifecycleProcessor lifecycleProcessor() {
            return new DefaultLifecycleProcessor();
        }

        @Bean
        @OncePerCluster
        SmartLifecycle session() {
            return new Session();
        }
    }
}
