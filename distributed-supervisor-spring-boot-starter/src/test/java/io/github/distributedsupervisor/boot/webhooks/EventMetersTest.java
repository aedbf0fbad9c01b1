package io.github.distributedsupervisor.boot.webhooks;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static io.github.distributedsupervisor.boot.webhooks.Endpoints.upTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableEvents;
import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.webhooks.Webhooks.Notice;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** The meters of events that have keys or names, or that run on another node. */
@Tag("slow")
class EventMetersTest extends Nodes {

    private static final String PREFIX = "distributed.supervisor.";
    private static final String NO_TIMEOUT = "distributed-supervisor.messages.types.webhook.timeout=5m";

    private static long attempts(ConfigurableApplicationContext node, String error) {
        return node
                .getBean(MeterRegistry.class)
                .find(PREFIX + "process")
                .tags("child.type", "webhook", "error", error)
                .timers()
                .stream()
                .mapToLong(Timer::count)
                .sum();
    }

    private static double gauge(ConfigurableApplicationContext node, String name, String... tags) {
        return node.getBean(MeterRegistry.class)
                .get(PREFIX + name)
                .tags(tags)
                .gauge()
                .value();
    }

    private static void awaitBacklog(ConfigurableApplicationContext node, int due, int delayed, int dead) {
        await().untilAsserted(() -> assertThat(Stream.of("due", "delayed", "dead", "refused")
                        .map(state -> (int) gauge(node, "messages.backlog", "state", state)))
                .containsExactly(due, delayed, dead, 0));
    }

    private static double age(ConfigurableApplicationContext node) {
        return gauge(node, "messages.age", "child.type", "webhook");
    }

    @Test
    void eachAttemptCountsOnceOnTheNodeThatHasRunIt() {
        List<ConfigurableApplicationContext> nodes =
                List.of(start(Webhooks.class, NO_TIMEOUT), start(Webhooks.class, NO_TIMEOUT));
        CountDownLatch end = new CountDownLatch(1);
        endpoints.behaviour = (key, number) -> {
            if (DurableEvent.attempt() == 1) {
                end.await();
                throw new IOException("500");
            }
        };
        publish(nodes.get(0), upTo(8).stream().map(key -> new Notice("e" + key, 0)));
        await().until(() -> endpoints.open() == 8);
        nodes.forEach(node -> awaitBacklog(node, 8, 0, 0));

        end.countDown();

        nodes.forEach(node -> awaitBacklog(node, 0, 0, 0));
        assertThat(nodes).extracting(node -> attempts(node, "IOException")).containsExactly(4L, 4L);
        assertThat(attempts(nodes.get(0), "none") + attempts(nodes.get(1), "none"))
                .isEqualTo(8);
    }

    @Test
    void theEventsOfAHeldKeyAreDueAndAge() {
        ConfigurableApplicationContext node = start(Webhooks.class, "distributed-supervisor.messages.max-attempts=1");
        endpoints.behaviour = (key, number) -> {
            if (key.equals("broken") && number == 0) {
                throw new IOException("410");
            }
        };

        publish(node, upTo(600).stream().map(number -> new Notice("broken", number)));
        awaitBacklog(node, 599, 0, 1);
        publish(node, upTo(5).stream().map(number -> new Notice("sound", number)));
        await().until(() -> endpoints.accepted() == 5);

        awaitBacklog(node, 599, 0, 1);
        assertThat(age(node)).isPositive();
        messages(node).discardAll("webhook");
        awaitBacklog(node, 0, 0, 0);
        assertThat(age(node)).isZero();
    }

    /** Its row may be in an attempt, which must be able to delete it. */
    @Test
    void aCancelledEventThatIsDueLeavesTheGaugesAtItsTurn() {
        ConfigurableApplicationContext node = start(Webhooks.class);
        DurableEvents events = node.getBean(DistributedSupervisor.class).events();
        messages(node).pause("webhook");
        events.named("nudge").publish(new Notice("e", 0));
        awaitBacklog(node, 1, 0, 0);

        events.cancel("nudge");
        messages(node).resume("webhook");

        awaitBacklog(node, 0, 0, 0);
        assertThat(endpoints.accepted()).isZero();
    }

    @Test
    void aReplacedOrCancelledEventLeavesTheGauges() {
        ConfigurableApplicationContext node = start(
                Webhooks.class,
                "distributed-supervisor.messages.initial-delay=1h",
                "distributed-supervisor.messages.max-delay=1h");
        DurableEvents events = node.getBean(DistributedSupervisor.class).events();
        endpoints.behaviour = (key, number) -> {
            throw new IOException("500");
        };
        events.named("nudge").publish(new Notice("e", 0));
        await().until(() -> messages(node).failed(9).size() == 1 && age(node) > 0);
        awaitBacklog(node, 1, 0, 0);

        upTo(3).forEach(number ->
                events.named("nudge").after(Duration.ofDays(1)).publish(new Notice("e", 1)));

        awaitBacklog(node, 0, 1, 0);
        assertThat(age(node)).isZero();
        events.cancel("nudge");
        awaitBacklog(node, 0, 0, 0);
    }
}
