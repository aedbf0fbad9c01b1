package io.github.distributedsupervisor;

import static com.hazelcast.internal.partition.IPartitionService.SERVICE_NAME;
import static com.hazelcast.internal.partition.InternalPartitionService.MIGRATION_EVENT_TOPIC;
import static com.hazelcast.internal.partition.InternalPartitionService.PARTITION_LOST_EVENT_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.jet.impl.util.Util;
import com.hazelcast.spi.impl.eventservice.EventService;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A child of a leaving node starts elsewhere only when it no longer runs there. */
class LeavingNodeTest {

    private final TestDatabase database = new TestDatabase();
    private final TestCluster cluster = TestCluster.of(
            3,
            builder -> database.serve(builder)
                    .childType(StubbornChild.class)
                    .childType(JobChild.class)
                    .childType(SlowStopChild.class));
    private final TestCluster.Node leaving = cluster.nodes.get(2);

    @AfterEach
    void stop() {
        database.gate.countDown();
        StubbornChild.released.countDown();
        cluster.close();
        StubbornChild.forget();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void childStillBeingSavedStartsElsewhere(boolean closed) {
        DistributedSupervisor coordinator = cluster.first();
        String name = TestCluster.nameWhere("slow-", coordinator::isMine);
        SupervisorNode node = coordinator.nodes().get(2);
        database.gate = new CountDownLatch(1);
        CompletableFuture<ChildRef> start = coordinator.startChildAsync(
                ChildSpec.of(CounterChild.class).name(name).preferredNode(node.name()));
        await().until(() -> database.blocked.get() > 0);

        assertThat(leaving.supervisor().drain(Duration.ofSeconds(10))).isTrue();
        if (closed) {
            leaving.supervisor().close();
        }
        database.gate.countDown();

        start.join();
        assertThat(hostOf(name)).isNotEqualTo(leaving.id());
        assertThat(CounterChild.EVER_TWO).doesNotContain(name);
    }

    @Test
    void nodeClosesWhileAnotherMemberDoesNotAnswer() {
        HazelcastInstance silent = cluster.nodes.get(0).hazelcast();
        int listeners = partitionListenersKnownTo(silent);
        leaving.supervisor().drain(Duration.ofSeconds(10));
        CompletableFuture<Void> answers = new CompletableFuture<>();
        TestCluster.blockRequests(silent, answers);

        try {
            assertThat(CompletableFuture.runAsync(leaving.supervisor()::close, task -> new Thread(task).start()))
                    .succeedsWithin(Duration.ofSeconds(30));
        } finally {
            answers.complete(null);
        }

        await().until(() -> partitionListenersKnownTo(silent) == listeners - 2);
    }

    private static int partitionListenersKnownTo(HazelcastInstance member) {
        EventService events = Util.getNodeEngine(member).getEventService();
        return Stream.of(MIGRATION_EVENT_TOPIC, PARTITION_LOST_EVENT_TOPIC)
                .mapToInt(topic -> events.getRegistrations(SERVICE_NAME, topic).size())
                .sum();
    }

    @Test
    void childrenRunUntilEarlierOnesHaveMoved() {
        String node = cluster.first().nodes().get(2).name();
        for (int i = 0; i < 100; i++) {
            cluster.first()
                    .startChild(ChildSpec.of(SlowStopChild.class)
                            .name("stops-" + i)
                            .preferredNode(node)
                            .shutdown(Shutdown.infinity()));
        }

        CompletableFuture<Boolean> drained = CompletableFuture.supplyAsync(
                () -> leaving.supervisor().drain(Duration.ofHours(1)), task -> new Thread(task).start());
        try {
            await().during(Duration.ofMillis(300)).until(() -> SlowStopChild.STOPS.get() == 32);
        } finally {
            SlowStopChild.GATE.countDown();
        }

        await().until(() -> drained.getNow(false));
    }

    @SupervisedChild("slow-stop")
    static class SlowStopChild implements Child {
        static final AtomicInteger STOPS = new AtomicInteger();
        static final CountDownLatch GATE = new CountDownLatch(1);

        @Override
        public void onStop(StopReason reason) throws Exception {
            STOPS.incrementAndGet();
            GATE.await();
        }
    }

    /** Asks all nodes, because one may not have heard of the last migration or announcement yet. */
    private boolean belongsToLeavingNode(String name) {
        return cluster.nodes.stream()
                .allMatch(node -> node.supervisor()
                        .nodeFor(name)
                        .filter(host -> host.id().equals(leaving.id()))
                        .isPresent());
    }

    /** Starts a child on the leaving node and blocks it. */
    private ChildRef startStuckChild() {
        return startStuckChild(Shutdown.timeout(Duration.ofMillis(100)));
    }

    private ChildRef startStuckChild(Shutdown shutdown) {
        ChildRef child = cluster.first()
                .startChild(ChildSpec.of(StubbornChild.class)
                        .name(TestCluster.nameWhere("stubborn-", this::belongsToLeavingNode))
                        .shutdown(shutdown));
        child.callAsync("insist");
        await().until(() -> StubbornChild.entered.getCount() == 0);
        return child;
    }

    @Tag("slow")
    @Test
    void childStartsElsewhereAfterStuckHandlerEnds() {
        ChildRef child = startStuckChild();

        assertThat(leaving.supervisor().drain(Duration.ofSeconds(15))).isFalse();
        assertThat(leaving.supervisor().drain(Duration.ofSeconds(15)))
                .as("the second time")
                .isFalse();
        assertThat(leaving.supervisor().statistics().abandonedChildren()).isEqualTo(1);
        await().during(TestCluster.SWEEP.multipliedBy(3))
                .until(() -> List.of(leaving.id(), "").contains(hostOf(child.name())));
        assertThat(cluster.first().nodes()).as("nodes that a quorum must count").hasSize(3);

        StubbornChild.released.countDown();
        await().untilAsserted(() -> assertThat(child.<String>call("hello")).isEqualTo("hello!"));
        assertThat(hostOf(child.name())).isNotEqualTo(leaving.id());
    }

    @Tag("slow")
    @Test
    void closedNodeKeepsStuckChild() {
        ChildRef child = startStuckChild();

        leaving.supervisor().close();

        await().during(TestCluster.SWEEP.multipliedBy(3))
                .until(() -> List.of(leaving.id(), "").contains(hostOf(child.name())));
        leaving.hazelcast().shutdown();
        await().ignoreExceptions().until(() -> child.<String>call("hello").equals("hello!"));
    }

    @Test
    void closedNodeHandsOffChildWhenHandlerEnds() {
        ChildRef child = startStuckChild();
        leaving.supervisor().close();

        StubbornChild.released.countDown();

        await().ignoreExceptions().until(() -> child.<String>call("hello").equals("hello!"));
    }

    @Test
    void closeInterruptsChildWithoutShutdownLimit() {
        ChildRef child = startStuckChild(Shutdown.infinity());
        leaving.supervisor().drain(Duration.ofMillis(200));

        leaving.supervisor().close();

        await().until(() -> StubbornChild.INTERRUPTIONS.get() > 0);
        StubbornChild.released.countDown();
        await().ignoreExceptions().until(() -> child.<String>call("hello").equals("hello!"));
    }

    /** Ends by itself after its only message. */
    @SupervisedChild("job")
    static class JobChild implements Child {
        static final AtomicInteger STARTS = new AtomicInteger();
        static final CountDownLatch WORKS = new CountDownLatch(1);
        static final CountDownLatch DONE = new CountDownLatch(1);
        private ChildContext context;

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
            STARTS.incrementAndGet();
        }

        @Override
        public void onCast(Object message) throws Exception {
            WORKS.countDown();
            DONE.await();
            context.stop();
        }
    }

    @Test
    void finishedJobIsNotRepeatedElsewhere() throws Exception {
        String name = TestCluster.nameWhere("job-", leaving.supervisor()::isMine);
        ChildRef job = cluster.first()
                .startChild(ChildSpec.of(JobChild.class).name(name).restart(Restart.TRANSIENT));
        job.cast("work");
        JobChild.WORKS.await();
        CompletableFuture<Boolean> drained =
                CompletableFuture.supplyAsync(() -> leaving.supervisor().drain(Duration.ofSeconds(10)));
        await().pollDelay(TestCluster.SWEEP.multipliedBy(2)).until(() -> true); // until it is asked to leave

        JobChild.DONE.countDown();

        assertThat(drained.join()).isTrue();
        await().until(() -> cluster.first().whereis(name).isEmpty());
        assertThat(JobChild.STARTS).hasValue(1);
    }

    private String hostOf(String name) {
        SupervisorNode node = cluster.first().whereis(name).orElseThrow().node();
        return node == null ? "" : node.id();
    }
}
