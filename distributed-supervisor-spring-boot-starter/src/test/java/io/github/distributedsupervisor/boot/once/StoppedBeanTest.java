package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.applications.Applications;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;

/** A lifecycle bean that stops without the supervisor is restarted, or named in the log. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class StoppedBeanTest {

    private static final Duration QUIET = Duration.ofSeconds(3);

    @RegisterExtension
    final Applications applications = new Applications();

    static class Session implements SmartLifecycle {
        final AtomicInteger starts = new AtomicInteger();
        final AtomicInteger looks = new AtomicInteger();
        private volatile boolean running;

        @Override
        public void start() {
            running = true;
            starts.incrementAndGet();
        }

        @Override
        public void stop() {
            running = false;
        }

        @Override
        public boolean isRunning() {
            boolean now = running;
            if (now) {
                looks.incrementAndGet();
            }
            return now;
        }
    }

    static class Sessions {
        @Bean
        @OncePerCluster(restartIfStopped = true)
        Session restarted() {
            return new Session();
        }

        @Bean
        @OncePerCluster
        Session plain() {
            return new Session();
        }

        /** Does all its work at the start. */
        @Bean
        @OncePerCluster
        Session migration() {
            return new Session() {
                @Override
                public boolean isRunning() {
                    return false;
                }
            };
        }
    }

    private static Session running(ConfigurableApplicationContext context, String name) {
        Session session = context.getBean(name, Session.class);
        await().until(() -> session.looks.get() > 0);
        return session;
    }

    @Test
    void beanThatAsksForItIsRestarted() {
        ConfigurableApplicationContext context = applications.start(Sessions.class);
        Session session = running(context, "restarted");

        session.stop();

        await().until(() -> session.starts.get() == 2);
        assertThat(context.getBean(DistributedSupervisor.class)
                        .whereis("restarted")
                        .orElseThrow()
                        .failures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.message()).contains("The bean 'restarted' no longer runs"));
    }

    @Test
    void otherBeanStaysStoppedAndIsNamedOnce(CapturedOutput output) {
        Session session = running(applications.start(Sessions.class), "plain");

        session.stop();

        await().until(() -> output.getOut().contains("The bean 'plain' has stopped"));
        await().during(QUIET).until(() -> session.starts.get() == 1);
        assertThat(output.getOut()).containsOnlyOnce("restartIfStopped").doesNotContain("The bean 'migration'");
    }

    @Test
    void pauseOfTheContextIsNoCrash(CapturedOutput output) {
        ConfigurableApplicationContext context = applications.start(Sessions.class);
        Session session = running(context, "restarted");
        running(context, "plain");

        context.pause();

        await().during(QUIET).until(() -> session.starts.get() == 1);
        context.restart();
        await().until(() -> session.starts.get() == 2);
        assertThat(output.getOut()).doesNotContain("no longer runs", "restartIfStopped");
    }

    static class Job {
        @Scheduled(fixedDelay = 1000)
        @OncePerCluster(restartIfStopped = true)
        void run() {}
    }

    @Test
    void methodCannotAskForIt() {
        assertThatThrownBy(() -> applications.start(Job.class))
                .rootCause()
                .hasMessageContainingAll("method run", "only for lifecycle beans");
    }
}
