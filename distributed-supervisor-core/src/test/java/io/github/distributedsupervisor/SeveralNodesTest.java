package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SeveralNodesTest {

    private static final int COUNT = 60;

    @Test
    void everyNodeListsAndReachesAllChildren() {
        try (TestCluster cluster = TestCluster.of(3)) {
            cluster.startCounters(COUNT);
            await().until(cluster::settledWherePlaced);
            for (TestCluster.Node node : cluster.nodes) {
                assertThat(node.supervisor().children()).hasSize(COUNT);
                assertThat(node.supervisor().nodes()).hasSize(3);
                for (int i = 0; i < COUNT; i++) {
                    node.supervisor().<Long>call("counter-" + i, "increment");
                }
            }
            assertThat(cluster.first().<Long>call("counter-7", "count")).isEqualTo(3);
            assertThat(cluster.nodes)
                    .allSatisfy(node ->
                            assertThat(node.supervisor().localChildren()).isNotEmpty());
        }
    }

    @Test
    void childrenMoveWithStateToNewNode() {
        try (TestCluster cluster = TestCluster.of(2)) {
            cluster.startCounters(COUNT);
            increment(cluster);
            TestCluster.Node joined = cluster.add();
            await().until(() -> !joined.supervisor().localChildren().isEmpty() && cluster.settledWherePlaced());
            increment(cluster);
            assertThat(counts(cluster))
                    .allSatisfy((name, count) -> assertThat(count).isEqualTo(2));
            assertExactlyOneEach();
        }
    }

    @Test
    void childrenMoveWithStateFromLeavingNode() {
        try (TestCluster cluster = TestCluster.of(3)) {
            cluster.startCounters(COUNT);
            increment(cluster);
            cluster.nodes.remove(1).leave();
            increment(cluster);
            assertThat(counts(cluster))
                    .allSatisfy((name, count) -> assertThat(count).isEqualTo(2));
            assertExactlyOneEach();
        }
    }

    @Test
    void childrenSurviveWhenTwoOfThreeNodesLeave() {
        try (TestCluster cluster = TestCluster.of(3)) {
            cluster.startCounters(COUNT);
            increment(cluster);
            TestCluster.Node first = cluster.nodes.remove(0);
            TestCluster.Node second = cluster.nodes.remove(0);
            CompletableFuture.allOf(CompletableFuture.runAsync(first::leave), CompletableFuture.runAsync(second::leave))
                    .join();
            increment(cluster);
            assertThat(counts(cluster))
                    .allSatisfy((name, count) -> assertThat(count).isEqualTo(2));
            assertThat(cluster.first().localChildren()).hasSize(COUNT);
            assertExactlyOneEach();
        }
    }

    @Test
    void terminatesAChildOfAnotherNode() {
        try (TestCluster cluster = TestCluster.of(2)) {
            cluster.startCounters(COUNT);
            for (int i = 0; i < COUNT; i++) {
                assertThat(cluster.first().terminateChild("counter-" + i)).isTrue();
            }
            assertThat(cluster.children()).isEmpty();
            assertThat(CounterChild.LIVE)
                    .allSatisfy((name, live) -> assertThat(live).hasValue(0));
        }
    }

    @Test
    void messagesStayInOrderWhileNodesChange() throws Exception {
        int messages = 100_000;
        try (TestCluster cluster = TestCluster.of(3)) {
            DistributedSupervisor sender = cluster.first();
            String name = TestCluster.nameWhere("recorder-", each -> !sender.isMine(each));
            sender.startChild(ChildSpec.of(RecordingChild.class).name(name));
            AtomicBoolean changed = new AtomicBoolean();
            CompletableFuture<Integer> moves = CompletableFuture.supplyAsync(() -> {
                int hops = 0;
                while (!changed.get() || hops < 3) {
                    String host = sender.whereis(name)
                            .map(ChildInfo::node)
                            .map(SupervisorNode::id)
                            .orElse("on its way");
                    TestCluster.Node leaving = cluster.nodes.stream()
                            .filter(node -> node.id().equals(host) && node.supervisor() != sender)
                            .findFirst()
                            .orElse(cluster.nodes.get(cluster.nodes.size() - 1));
                    cluster.nodes.remove(leaving);
                    leaving.leave();
                    cluster.add();
                    hops++;
                }
                return hops;
            });
            for (int i = 1; i <= messages; i++) {
                int number = i;
                untilAccepted(() -> sender.cast(name, number));
                if (i % 10_000 == 0) {
                    // waits for the child, so that the casts are spread over all moves
                    untilAccepted(() -> sender.<Integer>call(name, "size", Duration.ofSeconds(30)));
                }
            }
            changed.set(true);
            assertThat(moves.get()).isGreaterThanOrEqualTo(3);
            List<Integer> seen = sender.call(name, "all", Duration.ofSeconds(30));
            assertThat(seen)
                    .isEqualTo(IntStream.rangeClosed(1, messages).boxed().toList());
        }
    }

    private static void untilAccepted(Runnable message) {
        while (true) {
            try {
                message.run();
                return;
            } catch (MailboxFullException e) {
                LockSupport.parkNanos(1_000_000); // the child needs the processor
            }
        }
    }

    @Tag("slow")
    @Test
    void childrenFailOverWithoutHazelcastEvents() {
        try (TestCluster cluster = new TestCluster(
                builder -> builder.suppressHazelcastEvents(true).sweepInterval(Duration.ofSeconds(1)))) {
            cluster.add();
            cluster.add();
            cluster.startCounters(COUNT);
            cluster.add();
            await().until(cluster::settledWherePlaced);
            cluster.letChildrenRunWell();
            cluster.nodes.remove(1).crash();
            await().until(cluster::allRunning);
        }
    }

    @Tag("slow")
    @Test
    void hangingStartDoesNotBlockOtherMoves() throws Exception {
        UnaryOperator<DistributedSupervisorBuilder> slowly =
                builder -> builder.childType(HangingChild.class).rebalance(Duration.ofSeconds(6), 32);
        try (TestCluster cluster = new TestCluster(slowly)) {
            DistributedSupervisor old = cluster.add().supervisor();
            cluster.startCounters(COUNT);
            DistributedSupervisor joined = cluster.add().supervisor();
            String name = TestCluster.nameWhere("hanging-", joined::isMine);
            String here = cluster.nodes.get(0).self().name();
            old.startChildAsync(ChildSpec.of(HangingChild.class).name(name).requiredNode(here));
            HangingChild.STARTING.await();
            assertThat(joined.localChildren()).isEmpty();

            await().until(() -> !joined.localChildren().isEmpty());
            HangingChild.GO_ON.countDown();
            await().until(cluster::allRunning);
        } finally {
            HangingChild.GO_ON.countDown();
        }
    }

    /** Writes only the record of a claim, as if the node was cut off before it started the child. */
    @Tag("slow")
    @Test
    void claimedButUnstartedChildIsStarted() throws Exception {
        ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
        try (TestCluster cluster = TestCluster.of(2)) {
            String name = TestCluster.nameWhere("claimed-", cluster.first()::isMine);
            cluster.first().startChild(ChildSpec.of(CounterChild.class).name(name));
            Registry registry = new Registry(
                    new Registry.Place(cluster.nodes.get(0).hazelcast(), TestCluster.MAPS, "default", 2, false),
                    threads,
                    new Timer(threads),
                    () -> false);
            ChildRecord record = registry.read(name).get(10, TimeUnit.SECONDS);
            StoredSpec spec = new StoredSpec(
                    record.spec().type(),
                    "never-begun-" + name,
                    record.spec().arguments(),
                    Restart.PERMANENT,
                    Shutdown.infinity());
            String host = cluster.nodes
                    .get(cluster.first().isMine(spec.name()) ? 1 : 0)
                    .id();

            registry.create(null, ChildRecord.create(spec, null, host, UUID.randomUUID(), 1), Condition.NONE)
                    .get(10, TimeUnit.SECONDS);

            await().untilAsserted(() ->
                    assertThat(cluster.first().<Long>call(spec.name(), "count")).isZero());
        } finally {
            threads.shutdownNow();
        }
    }

    @SupervisedChild("hanging")
    static final class HangingChild implements Child {

        private static final CountDownLatch STARTING = new CountDownLatch(1);
        private static final CountDownLatch GO_ON = new CountDownLatch(1);

        @Override
        public void onStart(ChildContext context) throws InterruptedException {
            STARTING.countDown();
            GO_ON.await();
        }

        @Override
        public Object onCall(Object message) {
            return message;
        }
    }

    private static void increment(TestCluster cluster) {
        for (int i = 0; i < COUNT; i++) {
            cluster.nodes.get(i % cluster.nodes.size()).supervisor().<Long>call("counter-" + i, "increment");
        }
    }

    private static Map<String, Long> counts(TestCluster cluster) {
        Map<String, Long> counts = new HashMap<>();
        for (int i = 0; i < COUNT; i++) {
            counts.put("counter-" + i, cluster.first().call("counter-" + i, "count"));
        }
        return counts;
    }

    private static void assertExactlyOneEach() {
        assertThat(CounterChild.EVER_TWO).isEmpty();
        assertThat(CounterChild.LIVE)
                .hasSize(COUNT)
                .allSatisfy((name, live) -> assertThat(live).hasValue(1));
    }
}
