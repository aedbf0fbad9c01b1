package io.github.distributedsupervisor.boot.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedEntity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Scope;

/** A provider repeats the webhook that has ended an entity, on real nodes. */
@Tag("slow")
class EndedEntitiesTest extends Nodes {

    public interface Subscription {
        int renew(@RequestKey String key);

        int close(@RequestKey String key);

        void cancel(@RequestKey String key);
    }

    @Scope("prototype")
    @SupervisedEntity("subscription")
    static class SubscriptionEntity extends EntityChild<Integer> implements Subscription {
        private final Endpoints endpoints;

        SubscriptionEntity(Endpoints endpoints) {
            super(0);
            this.endpoints = endpoints;
        }

        @Override
        public void onStop(StopReason reason) throws Exception {
            if (reason == StopReason.TERMINATED) {
                endpoints.call("farewell " + id(), state());
            } else {
                endpoints.call("stop", state());
            }
        }

        @Override
        public void onStart(ChildContext context) {
            context.remind("bill", Duration.ofDays(30));
        }

        @Override
        public void onSchedule(Due due) {}

        @Override
        public int renew(String key) {
            setState(state() + 1);
            return state();
        }

        @Override
        public int close(String key) {
            context().terminate();
            return state();
        }

        @Override
        public void cancel(String key) {
            setState(state() + 1);
            context().terminate();
        }
    }

    private DistributedSupervisor node() {
        return start(SubscriptionEntity.class).getBean(DistributedSupervisor.class);
    }

    private static void awaitEnd(DistributedSupervisor node, String id) {
        await().until(() -> node.whereis("subscription:" + id).isEmpty());
    }

    @Test
    void aRetryLeavesNoNewEntityButANewKeyDoes() {
        List<DistributedSupervisor> nodes = Stream.generate(this::node).limit(2).toList();
        for (String id : List.of("a", "b", "c", "d")) {
            Subscription first = nodes.get(0).entity(Subscription.class, id);
            first.renew("1");
            first.renew("2");
            assertThat(first.close("3")).isEqualTo(2);

            for (DistributedSupervisor node : nodes) {
                assertThat(node.entity(Subscription.class, id).close("3")).isEqualTo(2);
                awaitEnd(node, id);
                assertThat(node.entity(Subscription.class, id).renew("1")).isEqualTo(1);
                awaitEnd(node, id);
            }
            assertThat(endpoints.acceptedBy("farewell " + id)).containsExactly(2);

            assertThat(first.renew("4")).isEqualTo(1);
            assertThat(first.close("3")).isEqualTo(2);
            assertThat(first.renew("5")).isEqualTo(2);
        }
    }

    @Test
    void aRetryLeavesNoNewEntityIfItsNodeIsDrainedMeanwhile() {
        DistributedSupervisor node =
                Stream.generate(this::node).limit(2).toList().get(0);
        node.entity(Subscription.class, "a").close("1");
        awaitEnd(node, "a");
        CountDownLatch drained = new CountDownLatch(1);
        endpoints.behaviour = (key, number) -> drained.await();

        CompletableFuture<Integer> retry = CompletableFuture.supplyAsync(
                () -> node.entity(Subscription.class, "a").close("1"));
        await().until(() -> endpoints.open() == 1);
        node.operations().drain(node.whereis("subscription:a").orElseThrow().node());
        await().during(Duration.ofSeconds(1)).until(() -> endpoints.open() == 1); // the hand-off begins
        drained.countDown();

        assertThat(retry).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(0);
        awaitEnd(node, "a");
    }

    private static void cancel(DistributedSupervisor node, String id) {
        node.messages().to(Subscription.class, id).cancel("1");
        await().until(() -> node.operations().messages().backlog().due() == 0);
    }

    @Test
    void aRepeatedMessageLeavesNoNewEntityAndIsNoSecondTermination() {
        List<DistributedSupervisor> nodes = Stream.generate(this::node).limit(2).toList();
        for (String id : List.of("a", "b", "c", "d")) {
            for (int node : List.of(0, 1, 0)) {
                cancel(nodes.get(node), id);
                awaitEnd(nodes.get(node), id);
            }
            assertThat(endpoints.acceptedBy("farewell " + id)).containsExactly(1);
        }
    }

    @Test
    void aRepeatedMessageKeepsAnEntityThatWasStartedAgain() {
        DistributedSupervisor node = node();
        cancel(node, "a");
        awaitEnd(node, "a");
        node.getOrStart("subscription:a", ChildSpec.of("subscription"));

        cancel(node, "a");

        await().during(Duration.ofMillis(500))
                .until(() -> node.whereis("subscription:a").isPresent());
        assertThat(node.existingEntity(Subscription.class, "a").renew("2")).isOne();
    }

    @Test
    void aRetryKeepsAnEntityThatWasStartedAgain() {
        DistributedSupervisor node = node();
        node.entity(Subscription.class, "a").close("1");
        awaitEnd(node, "a");
        node.getOrStart("subscription:a", ChildSpec.of("subscription"));

        node.entity(Subscription.class, "a").close("1");

        assertThat(node.existingEntity(Subscription.class, "a").renew("2")).isOne();
    }
}
