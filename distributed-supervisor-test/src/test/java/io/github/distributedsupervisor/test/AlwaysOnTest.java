package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.operations.NodeRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Entities answer through each node that reaches the database, whatever happens to the other one. */
class AlwaysOnTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int COUNTERS = 6;

    /** How often the method has run for each plain call. */
    private static final Map<String, AtomicInteger> RUNS = new ConcurrentHashMap<>();

    private static final Map<String, CompletableFuture<?>> GATES = new ConcurrentHashMap<>();

    private static SupervisorCluster cluster;

    private final String prefix = UUID.randomUUID() + "-";

    public interface Counter {
        int add(String call);

        @Once
        int addOnce();

        int read();
    }

    @SupervisedEntity("counter")
    public static class CounterEntity extends EntityChild<Integer> implements Counter {

        public CounterEntity() {
            super(0);
        }

        @Override
        public int add(String call) {
            RUNS.computeIfAbsent(call, any -> new AtomicInteger()).incrementAndGet();
            GATES.getOrDefault(call, CompletableFuture.completedFuture(null)).join();
            return addOnce();
        }

        @Override
        public int addOnce() {
            setState(state() + 1);
            return state();
        }

        @Override
        public int read() {
            return state();
        }
    }

    @BeforeAll
    static void start() {
        cluster = SupervisorCluster.builder()
                .nodes(2)
                .database(Duration.ofMinutes(2))
                .childTypes(List.of(CounterEntity.class))
                .start();
    }

    @AfterEach
    void verify() {
        cluster.verify();
        assertThat(RUNS.values()).as("the runs of each plain call").allMatch(runs -> runs.get() == 1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private Counter counter(int node, Object id) {
        return cluster.supervisor(node).entity(Counter.class, prefix + id);
    }

    /** The id of a counter that runs on a node, and that both nodes have called. */
    private int idOn(int node) {
        for (int id = 100; ; id++) {
            counter(0, id).read();
            counter(1, id).read();
            if (cluster.awaitRunning("counter:" + prefix + id).node() == node) {
                return id;
            }
        }
    }

    private static int members(int node) {
        return cluster.node(node).hazelcast().getCluster().getMembers().size();
    }

    private static boolean isStandby(ClusterNode node) {
        return node.supervisor().operations().role().orElseThrow().kind() == NodeRole.Kind.STANDBY;
    }

    private static boolean hasStandby() {
        return cluster.nodes().stream().anyMatch(AlwaysOnTest::isStandby);
    }

    private static <T> CompletableFuture<T> onNewThread(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> new Thread(task).start());
    }

    /** Callers that add to shared counters, and check that no answer misses an earlier one. */
    private final class Load implements AutoCloseable {
        final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        private final Map<Integer, AtomicInteger> answered = new ConcurrentHashMap<>();
        private final Set<String> totals = ConcurrentHashMap.newKeySet();
        private final List<AtomicInteger> rounds = new ArrayList<>();
        private final List<CompletableFuture<?>> callers = new ArrayList<>();
        private volatile boolean ends;

        Load(boolean once, int... nodes) {
            for (int node : nodes) {
                for (int id = 0; id < COUNTERS; id++) {
                    int counter = id;
                    AtomicInteger made = new AtomicInteger();
                    rounds.add(made);
                    callers.add(onNewThread(() -> call(counter(node, counter), counter, once, made)));
                }
            }
        }

        private boolean call(Counter counter, int id, boolean once, AtomicInteger made) {
            AtomicInteger highest = answered.computeIfAbsent(id, any -> new AtomicInteger());
            while (!ends) {
                try {
                    int before = highest.get();
                    int total = once
                            ? counter.addOnce()
                            : counter.add(UUID.randomUUID().toString());
                    assertThat(total).isGreaterThan(before);
                    assertThat(totals.add(id + "=" + total)).as("a new total").isTrue();
                    highest.accumulateAndGet(total, Math::max);
                    made.incrementAndGet();
                } catch (RuntimeException | AssertionError e) {
                    failures.add(e);
                }
                LockSupport.parkNanos(30_000_000);
            }
            return true;
        }

        /** Waits until each caller has had some more answers. */
        void goesOn() {
            List<Integer> before = rounds.stream().map(AtomicInteger::get).toList();
            await().atMost(PATIENCE)
                    .until(() -> IntStream.range(0, rounds.size())
                            .allMatch(i -> rounds.get(i).get() > before.get(i) + 2));
        }

        @Override
        public void close() {
            end();
        }

        void end() {
            ends = true;
            callers.forEach(CompletableFuture::join);
        }

        void assertExactTotals() {
            answered.forEach((id, highest) -> assertThat(counter(0, id).read())
                    .isEqualTo(highest.get())
                    .isEqualTo(totals.stream()
                            .filter(each -> each.startsWith(id + "="))
                            .count()));
        }
    }

    @Test
    void entityOfAPausedNodeAnswersBeforeThatNodeIsRemovedAndIsNotReadStaleAfterwards() {
        int id = idOn(1);
        Counter throughPaused = counter(1, id);

        cluster.pause(1);
        LockSupport.parkNanos(20_000_000); // so that the node has not just answered

        assertThat(counter(0, id).add("during the pause")).isOne();
        assertThat(counter(0, "new").addOnce()).isOne();
        assertThat(members(0)).isEqualTo(2);
        CompletableFuture<Integer> read = onNewThread(throughPaused::read);
        cluster.resume(1);
        assertThat(read.join()).isOne();
    }

    @Test
    void entityLeavesANodeWithoutTheDatabaseAndAnswersThroughBoth() {
        int id = idOn(1);

        cluster.database().makeUnavailableFor(1);

        assertThat(counter(0, id).addOnce()).isOne();
        assertThat(counter(1, id).read()).isOne();
        assertThat(counter(1, "new").addOnce()).isOne();
    }

    @Test
    void shortOutageOfTheDatabaseOnlyDelaysCalls() {
        int id = idOn(1);
        long incarnation = cluster.awaitRunning("counter:" + prefix + id).incarnation();

        cluster.database().makeUnavailable();
        await().during(Duration.ofSeconds(2)).until(() -> true);
        CompletableFuture<Integer> added = onNewThread(() -> counter(0, id).add("during the outage"));
        await().during(Duration.ofMillis(300)).until(() -> !added.isDone());
        cluster.database().makeAvailable();

        assertThat(added.join()).isOne();
        assertThat(cluster.awaitRunning("counter:" + prefix + id).incarnation()).isEqualTo(incarnation);
    }

    /** The running turn ends before its node has noticed the new host, or after it has begun to stop the instance. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void callsThatWaitBehindATurnGoToTheNewHostWhenTheirNodeHasLostItsLease(boolean noticed) {
        int id = idOn(1);
        CompletableFuture<Boolean> gate = new CompletableFuture<>();
        GATES.put(prefix + "running", gate);
        CompletableFuture<Integer> running = onNewThread(() -> counter(0, id).add(prefix + "running"));
        await().until(() -> RUNS.containsKey(prefix + "running"));
        CompletableFuture<Integer> waiting = onNewThread(() -> counter(0, id).add(prefix + "waiting"));

        cluster.database().makeUnavailableFor(1);

        try {
            assertThat(waiting.join()).isOne();
        } finally {
            cluster.database().makeAvailable();
            await().until(() ->
                    cluster.supervisor(1).operations().local().store().problem() == null);
            await().during(Duration.ofSeconds(noticed ? 2 : 0)).until(() -> true);
            gate.complete(true);
        }
        assertThat(running).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(RetryLaterException.class);
        assertThat(counter(1, id).read()).isOne();
    }

    @Test
    @Tag("slow")
    void bothSidesOfAPartitionAnswerBeforeItIsNoticedAndWhileItHeals() {
        try (Load load = new Load(true, 0, 1)) {
            load.goesOn();

            cluster.partition(0);
            load.goesOn();
            await().atMost(PATIENCE).until(AlwaysOnTest::hasStandby);
            load.goesOn();
            cluster.heal();
            await().atMost(PATIENCE).until(() -> members(0) == 2 && !hasStandby());
            load.goesOn();

            load.end();
            assertThat(load.failures).isEmpty();
            load.assertExactTotals();
        }
    }

    @Test
    @Tag("slow")
    void separatedNodesRunEachPlainCallOnceAndFailNoneWhenTheyMerge() {
        cluster.partition(0);
        await().atMost(PATIENCE).until(AlwaysOnTest::hasStandby);
        try (Load load = new Load(false, 0, 1)) {
            load.goesOn();
            load.goesOn();
            cluster.heal();
            await().atMost(PATIENCE).until(() -> members(0) == 2 && !hasStandby());
            load.goesOn();

            load.end();
            assertThat(load.failures).isEmpty();
            load.assertExactTotals();
        }
    }

    @Test
    @Tag("slow")
    void standbyFailsNoCallWhenTheLastActiveNodeLeaves() {
        cluster.partition(0);
        await().atMost(PATIENCE).until(AlwaysOnTest::hasStandby);
        int standby = isStandby(cluster.node(0)) ? 0 : 1;
        try (Load load = new Load(false, standby)) {
            load.goesOn();

            cluster.stop(1 - standby);
            await().atMost(PATIENCE).until(() -> !hasStandby());
            load.goesOn();

            load.end();
            assertThat(load.failures).isEmpty();
        } finally {
            cluster.heal();
            cluster.start(1 - standby);
        }
    }

    @Test
    @Tag("slow")
    void onlyPlainCallsUnderWayFailWhenTheirNodeIsKilled() {
        try (Load plain = new Load(false, 0)) {
            plain.goesOn();

            cluster.kill(1);
            plain.goesOn();

            plain.end();
            assertThat(plain.failures)
                    .hasSizeLessThanOrEqualTo(COUNTERS)
                    .allMatch(OutcomeUnknownException.class::isInstance);
        } finally {
            cluster.start(1);
        }
    }
}
