package io.github.distributedsupervisor.boot.tiers;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.FormerName;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** Processes with different beans share a cluster. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class TiersTest {

    private static final String LACKS = "lacks the durable listener";

    private final List<String> database = Clusters.h2();
    private final String cluster = UUID.randomUUID().toString();
    private final Deque<ConfigurableApplicationContext> started = new ArrayDeque<>();

    @EnableAutoConfiguration
    static class Application {}

    record OrderPlaced(int number) {}

    @Profile("worker")
    static class Mailer {
        final List<OrderPlaced> sent = new CopyOnWriteArrayList<>();

        void send(OrderPlaced event) {
            sent.add(event);
        }
    }

    /** The recipe of {@code docs/operations/clients.md}. */
    @Component
    static class Confirmations {
        private final ObjectProvider<Mailer> mailer;

        Confirmations(ObjectProvider<Mailer> mailer) {
            this.mailer = mailer;
        }

        @DurableEventListener("confirmation-mail")
        void send(OrderPlaced event) {
            mailer.getObject().send(event);
        }
    }

    static class Renamed {
        @FormerName("confirmation-mail")
        @DurableEventListener("order-mail")
        void send(OrderPlaced event) {}
    }

    @Profile("worker")
    static class Invoices {
        @DurableEventListener("invoice")
        void write(OrderPlaced event) {}
    }

    static class Statistics {
        @DurableEventListener("statistics")
        void count(OrderPlaced event) {}
    }

    @AfterEach
    void stop() {
        started.forEach(ConfigurableApplicationContext::close);
    }

    private ConfigurableApplicationContext start(String profile, String role, Class<?>... beans) {
        started.push(new SpringApplicationBuilder(Application.class, Mailer.class)
                .sources(beans)
                .profiles(profile)
                .web(WebApplicationType.NONE)
                .properties(database.toArray(String[]::new))
                .properties(
                        "distributed-supervisor.role=" + role,
                        "distributed-supervisor.cluster.name=" + cluster,
                        "distributed-supervisor.cluster.port=24860",
                        "distributed-supervisor.store.initialize-schema=always")
                .run());
        return started.getFirst();
    }

    private static long count(CapturedOutput log, String text) {
        return log.getAll().lines().filter(line -> line.contains(text)).count();
    }

    @Test
    void aWebTierOfClientsSavesTheEventsThatTheWorkersHandle(CapturedOutput log) {
        Mailer mailer = start("worker", "node", Confirmations.class).getBean(Mailer.class);
        ConfigurableApplicationContext web = start("web", "client", Confirmations.class);
        List<OrderPlaced> events =
                IntStream.range(0, 20).mapToObj(OrderPlaced::new).toList();

        events.forEach(web::publishEvent);

        await().untilAsserted(() -> assertThat(mailer.sent).containsExactlyInAnyOrderElementsOf(events));
        assertThat(log).doesNotContain(LACKS);

        start("web", "client");
        assertThat(log).as("a command warns before it runs").containsOnlyOnce(LACKS + " 'confirmation-mail'");
    }

    @Test
    void eachProcessWarnsOnceOfAListenerThatItLacksButNotOfARenamedOne(CapturedOutput log) {
        start("web", "client", Invoices.class, Confirmations.class, Statistics.class);
        start("web", "node", Invoices.class, Confirmations.class, Statistics.class);
        start("worker", "node", Invoices.class, Renamed.class);

        await().until(() -> count(log, LACKS + " 'invoice'") >= 2 && count(log, LACKS + " 'statistics'") >= 1);
        assertThat(count(log, LACKS)).isEqualTo(3);
    }
}
