package io.github.distributedsupervisor.boot.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableEvents;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;

/** Which event gets the next call of a listener, on a real node. */
@Tag("slow")
class FairCallsTest extends Nodes {

    private static final int BATCH = 100;

    record Sync(int version) {}

    record Reading(int number) {}

    record Step(int number) {}

    record Erased<T>(T content) {}

    record Typed<T>(T content) implements ResolvableTypeProvider {

        @Override
        public ResolvableType getResolvableType() {
            return ResolvableType.forClassWithGenerics(Typed.class, content.getClass());
        }
    }

    /** Its bean comes before that of the durable listener. */
    record Approval(ApplicationEventPublisher events) {

        @EventListener
        void approve(Step step) {
            if (step.number() < 3) {
                events.publishEvent(new Step(step.number() + 1));
            }
        }
    }

    record Listeners(Endpoints endpoints) {

        @DurableEventListener(value = "sync", rate = "1/3s")
        void sync(Sync event) throws Exception {
            endpoints.call("sync", event.version());
        }

        @DurableEventListener(value = "readings", batchSize = BATCH, concurrency = 1, rate = "5/s")
        void upload(List<Reading> events) throws Exception {
            endpoints.call("size", events.size());
            if (events.contains(new Reading(0))) {
                throw new IllegalStateException("as the test says");
            }
        }

        @DurableEventListener(value = "erased", batchSize = 10)
        void erased(List<Erased<Sync>> events) throws Exception {
            endpoints.call("batch", -events.size());
        }

        @DurableEventListener(value = "typed", batchSize = 10)
        void typed(List<Typed<Sync>> events) throws Exception {
            endpoints.call("batch", events.size());
        }

        @EventListener
        void erasedInSpring(Erased<Sync> event) throws Exception {
            endpoints.call("spring", -1);
        }

        @EventListener
        void typedInSpring(Typed<Sync> event) throws Exception {
            endpoints.call("spring", 1);
        }

        @DurableEventListener(value = "steps", key = "'order'")
        void follow(Step step) throws Exception {
            endpoints.call("steps", step.number());
        }
    }

    @Import({Approval.class, Listeners.class})
    static class Beans {}

    private ConfigurableApplicationContext node;

    @BeforeEach
    void begin() {
        node = start(Beans.class);
    }

    /** With a call of the rate for each, the last one would come after ten minutes. */
    @Test
    void replacedAndCancelledEventsUseNoneOfTheRate() {
        DurableEvents events = node.getBean(DistributedSupervisor.class).events();
        messages(node).pause("sync");
        for (int version = 0; version < 100; version++) {
            events.named("cancelled").publish(new Sync(-1));
            events.cancel("cancelled");
            events.named("replaced").publish(new Sync(version));
        }

        messages(node).resume("sync");

        await().until(() -> messages(node).backlog().due() == 0);
        assertThat(endpoints.acceptedBy("sync")).containsExactly(99);
    }

    @Test
    void theEventsOfAFailedBatchTakeTurnsWithLaterBatches() {
        publish(node, IntStream.range(0, BATCH).mapToObj(Reading::new));
        await().until(() -> endpoints.acceptedBy("size").size() > 1);

        publish(node, IntStream.range(BATCH, 2 * BATCH).mapToObj(Reading::new));

        await().until(() -> endpoints.acceptedBy("size").stream().skip(1).anyMatch(size -> size > 1));
        assertThat(endpoints.acceptedBy("size")).startsWith(BATCH).hasSizeLessThan(BATCH);
    }

    @Test
    void aBatchGetsTheGenericEventsThatSpringWouldGiveAListener() {
        publish(
                node,
                Stream.of(new Sync(1), new Step(3)).flatMap(each -> Stream.of(new Erased<>(each), new Typed<>(each))));

        await().until(() -> messages(node).backlog().due() == 0);
        assertThat(endpoints.acceptedBy("batch")).containsExactly(1).isEqualTo(endpoints.acceptedBy("spring"));
    }

    @Test
    void anEventThatAnOrdinaryListenerPublishesFollowsItsCause() {
        publish(node, Stream.of(new Step(1)));

        await().until(() -> endpoints.accepted() == 3);
        assertThat(endpoints.acceptedBy("steps")).containsExactly(1, 2, 3);
    }
}
