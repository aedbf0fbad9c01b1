package io.github.distributedsupervisor.boot.early;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.internal.listeners.DurableListeners;
import jakarta.annotation.PostConstruct;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.annotation.DirtiesContext;

/** Code that runs while beans and entities are created, in an application with lazy beans and a new database. */
@SpringBootTest(
        classes = EarlyWorkTest.Application.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            "distributed-supervisor.sweep-interval=200ms",
            "trial.length=14d",
            "spring.main.lazy-initialization=true"
        })
@ExtendWith(OutputCaptureExtension.class)
@DirtiesContext
class EarlyWorkTest {

    @EnableAutoConfiguration
    @Import(Welcome.class)
    static class Application {

        /** No durable listener takes these events. */
        @Bean
        @Lazy(false)
        InitializingBean seed(ApplicationEventPublisher events) {
            return () -> {
                events.publishEvent(new Joined("system"));
                events.publishEvent("another event");
            };
        }

        @Bean
        ApplicationRunner runner(ApplicationEventPublisher events) {
            return arguments -> events.publishEvent(new Joined("in time"));
        }
    }

    record Joined(String user) {}

    static class Welcome {

        final List<String> users = new CopyOnWriteArrayList<>();

        List<String> users() {
            return users;
        }

        @DurableEventListener(value = "welcome", condition = "#event.user() != 'system'")
        void on(Joined event) {
            users.add(event.user());
        }
    }

    interface Trial {

        Instant end();

        void endNow();

        void endIn(Duration delay);
    }

    @SupervisedEntity(value = "trial", passivateAfter = "100ms")
    static class TrialChild extends EntityChild<String> implements Trial {

        TrialChild(@Value("${trial.length}") Duration length) {
            super("");
            context().remind("end", length);
        }

        @Override
        public Instant end() {
            return context().reminders().get("end");
        }

        @Override
        public void endNow() {
            context().remind("end", Duration.ZERO);
        }

        @Override
        public void endIn(Duration delay) {
            context().schedule(delay, context()::terminate);
        }
    }

    @Autowired
    DistributedSupervisor supervisor;

    @Test
    void anEventFromARunnerArrives(@Autowired Welcome welcome) {
        await().until(welcome::users, List.of("in time")::equals);
    }

    static class Seed {
        @Autowired
        ApplicationEventPublisher events;

        @PostConstruct
        void seed() {
            events.publishEvent(new Joined("too early"));
        }
    }

    @Test
    void anEventFromTheCreationOfABeanIsRefusedWhereItIsPublished() {
        new ApplicationContextRunner()
                .withInitializer(context -> ((GenericApplicationContext) context)
                        .registerBean(DurableListeners.class, () -> new DurableListeners(context.getBeanFactory())))
                .withUserConfiguration(Seed.class, Welcome.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("Seed.seed")
                        .rootCause()
                        .hasMessageContainingAll("Welcome.on would miss a", "Joined", "@PostConstruct"));
    }

    @Test
    void aWakingDoesNotPostponeTheReminderOfAConstructor() {
        Trial trial = supervisor.entity(Trial.class, "ann");
        Instant end = trial.end();
        await().until(() -> supervisor.whereis("trial:ann").orElseThrow().status() == ChildStatus.PASSIVE);

        assertThat(trial.end()).isNotNull().isEqualTo(end);
    }

    @Test
    void aReminderWithoutAHandlerWaits(CapturedOutput log) {
        Trial trial = supervisor.entity(Trial.class, "unhandled");

        trial.endNow();

        await().untilAsserted(() -> assertThat(log).contains("which therefore waits"));
        assertThat(trial.end()).isBefore(Instant.now().plusSeconds(1));
    }

    @Test
    void aMissingPropertyOfAnEntityFailsTheStart() {
        SpringApplicationBuilder application =
                new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE);

        assertThatThrownBy(() -> application.run().close()).hasMessageContainingAll("TrialChild", "trial.length");
    }

    @Test
    void onlyAListedNodeNeedsThePropertiesOfAnEntity() {
        assertThatCode(() -> startAs("web")).doesNotThrowAnyException();
        assertThatThrownBy(() -> startAs("worker")).hasMessageContaining("trial.length");
    }

    private static void startAs(String node) {
        new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties("distributed-supervisor.node-name=" + node, "distributed-supervisor.nodes=worker")
                .run()
                .close();
    }

    static class EagerCaller {

        EagerCaller(DistributedSupervisor supervisor) {
            supervisor.entity(Trial.class, "seed").end();
        }
    }

    @Test
    void aCallFromAConstructorNamesTheBetterPlace() {
        SpringApplicationBuilder application = new SpringApplicationBuilder(Application.class, EagerCaller.class)
                .web(WebApplicationType.NONE)
                .properties("distributed-supervisor.call-timeout=1s", "trial.length=1d");

        assertThatThrownBy(() -> application.run().close()).hasStackTraceContaining("from an ApplicationRunner on");
    }

    @Test
    void aLongTimerIsRefused() {
        supervisor.entity(Trial.class, "short").endIn(Duration.ofSeconds(9));

        assertThatThrownBy(() -> supervisor.entity(Trial.class, "long").endIn(Duration.ofDays(14)))
                .hasMessageContainingAll("entity 'trial:long' cannot set a timer", "call remind");
    }
}
