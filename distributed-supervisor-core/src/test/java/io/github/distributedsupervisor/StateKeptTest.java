package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A state is saved so that it comes back, or the developer hears why not. */
class StateKeptTest {

    private final TestDatabase database = new TestDatabase();
    private final Queue<String> notCaptured = new ConcurrentLinkedQueue<>();

    private TestCluster start() {
        return TestCluster.of(
                1,
                builder -> database.serve(builder)
                        .childType(Keeper.class)
                        .childType(SlowToStop.class)
                        .childType(Pooled.class)
                        .childType(Untyped.class)
                        .listener(new SupervisorListener() {
                            @Override
                            public void childStateNotCaptured(ChildId id, String type, String why) {
                                notCaptured.add(why);
                            }
                        }));
    }

    static final class Basket {
        final AtomicInteger count = new AtomicInteger();
        final Set<String> seen = ConcurrentHashMap.newKeySet();
        final List<Item> items = new ArrayList<>();
        Object extra;
    }

    record Item(Basket basket) {}

    record Link(Link next) {}

    @SuppressWarnings("ArrayRecordComponent") // so that it can become invalid
    record Positive(int[] number) {
        Positive {
            if (number[0] <= 0) {
                throw new IllegalArgumentException("not positive");
            }
        }
    }

    @Durable(false)
    static class Keeper implements Child, Stateful<Basket> {
        private Basket basket = new Basket();
        private ChildContext context;

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        @Override
        public Object onCall(Object message) {
            switch ((String) message) {
                case "add" -> {
                    basket.seen.add("item " + basket.count.incrementAndGet());
                    basket.items.add(new Item(basket));
                }
                case "deep" -> {
                    for (int i = 0; i < 150; i++) {
                        basket.extra = new Link((Link) basket.extra);
                    }
                }
                case "unreadable" -> {
                    Positive positive = new Positive(new int[] {1});
                    positive.number()[0] = 0;
                    basket.extra = positive;
                }
                case "save" -> {
                    return context.checkpoint().name();
                }
                default -> {}
            }
            return basket.count + " " + basket.seen + " "
                    + basket.items.stream().allMatch(item -> item.basket() == basket);
        }

        @Override
        public Basket captureState() {
            return basket;
        }

        @Override
        public void restoreState(Basket state) {
            basket = state;
        }
    }

    @Test
    void atomicsConcurrentSetsAndCyclesSurviveANormalStop() {
        try (TestCluster cluster = start()) {
            cluster.first()
                    .startChild(ChildSpec.of(Keeper.class).name("keeper"))
                    .call("add");
            cluster.nodes.remove(0).leave();
        }
        try (TestCluster cluster = start()) {
            assertThat(cluster.first().<String>call("keeper", "show", Duration.ofMinutes(1)))
                    .isEqualTo("1 [item 1] true");
        }
        assertThat(notCaptured).isEmpty();
    }

    static final class SlowToStop extends Keeper {
        static final CompletableFuture<Void> CALLED = new CompletableFuture<>();
        static final CompletableFuture<Void> MAY_STOP = new CompletableFuture<>();

        @Override
        public void onCast(Object message) {
            CALLED.complete(null);
            MAY_STOP.join();
        }
    }

    @Test
    void drainTimeoutIsNotBlamedWhenHazelcastStopsFirst() {
        try (TestCluster cluster = start()) {
            cluster.first().startChild(SlowToStop.class).cast("wait");
            await().until(SlowToStop.CALLED::isDone);
        } finally {
            SlowToStop.MAY_STOP.complete(null);
        }

        assertThat(notCaptured).isEmpty();
    }

    @Test
    void checkpointThatCouldNotBeReadIsRefusedAndTheGoodStateStays() {
        try (TestCluster cluster = start()) {
            Map.of("deep", "100 levels", "unreadable", "not positive").forEach((harm, cause) -> {
                ChildRef child =
                        cluster.first().startChild(ChildSpec.of(Keeper.class).name(harm));
                child.call("add");
                assertThat(child.<String>call("save")).isEqualTo("STORED");
                child.call("add");
                child.call(harm);

                assertThatThrownBy(() -> child.call("save")).hasMessageContaining(cause);

                assertThat(child.<String>call("show")).isEqualTo("1 [item 1] true");
            });
        }
    }

    @Test
    void argumentThatCouldNotBeReadIsRefusedAtTheStart() {
        Positive positive = new Positive(new int[] {1});
        positive.number()[0] = 0;
        try (TestCluster cluster = start()) {
            assertThatThrownBy(() -> cluster.first()
                            .startChild(ChildSpec.of(Keeper.class).args(positive)))
                    .isInstanceOf(InvalidMessageException.class)
                    .hasMessageContaining("not positive");
        }
    }

    record Jobs(Map<String, List<Future<?>>> running) {}

    @Durable(false)
    static class Pooled implements Child, Stateful<Jobs> {
        @Override
        public Jobs captureState() {
            return new Jobs(Map.of());
        }

        @Override
        public void restoreState(Jobs state) {}
    }

    @Durable(false)
    static class Untyped implements Child, Stateful<Map<String, Long>> {
        @Override
        public Map<String, Long> captureState() {
            return new TreeMap<>(Comparator.comparing(String::length));
        }

        @Override
        public void restoreState(Map<String, Long> state) {}
    }

    @Test
    void stateThatCannotBeSavedIsReportedAtTheFirstStartOfItsType() {
        try (TestCluster cluster = start()) {
            for (var type : List.of(Pooled.class, Pooled.class, Keeper.class, Untyped.class)) {
                cluster.first().startChild(type);
            }

            await().untilAsserted(() -> assertThat(notCaptured)
                    .satisfiesExactly(
                            why -> assertThat(why).contains("'running'", "Jobs", "Future", "transient"),
                            why -> assertThat(why).contains("lambda")));
        }
    }
}
