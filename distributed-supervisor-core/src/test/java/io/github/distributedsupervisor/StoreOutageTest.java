package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.operations.NodeReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Children keep running while the database hangs or fails. Their records are saved when it works again. */
@Tag("slow")
class StoreOutageTest {

    /** The minimum length. The outage always lasts until each child has a checkpoint and each node has noticed. */
    private static final Duration OUTAGE = Duration.ofSeconds(Long.getLong("outage.seconds", 0));

    private final TestDatabase database = new TestDatabase();
    private final Queue<String> crashes = new ConcurrentLinkedQueue<>();
    private TestCluster cluster;

    private void start(int nodes) {
        cluster = TestCluster.of(
                nodes,
                builder -> database.serve(builder).listener(new SupervisorListener() {
                    @Override
                    public void childStopped(ChildId id, String type, StopReason reason, @Nullable Throwable failure) {
                        if (failure != null) {
                            crashes.add(id + ": " + failure);
                        }
                    }
                }));
    }

    @AfterEach
    void close() {
        database.hanging = false;
        database.failing = false;
        if (cluster != null) {
            cluster.close();
        }
    }

    private void startLedgers(int count) {
        cluster.first()
                .startChildren(IntStream.range(0, count)
                        .mapToObj(i -> ChildSpec.of(LedgerChild.class).name("book-" + i))
                        .toList());
        await().until(() -> cluster.children().size() == count && cluster.allRunning());
    }

    private void addAndKeep(int count) {
        CompletableFuture.allOf(IntStream.range(0, count)
                        .mapToObj(i -> cluster.first().callAsync("book-" + i, "add and keep"))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    /** Repeats the start, because it fails until the node has noticed that the database answers. */
    private void awaitStart(String name) {
        await().ignoreExceptions()
                .until(() -> cluster.first()
                                .startChild(ChildSpec.of(CounterChild.class).name(name))
                        != null);
    }

    private List<NodeReport.Store> reports() {
        return cluster.nodes.stream()
                .map(node -> node.supervisor().operations().local().store())
                .toList();
    }

    private boolean allSaved() {
        return reports().stream().allMatch(report -> report.unsaved() == 0 && report.behindSince() == null);
    }

    @Test
    void childrenThatCheckpointSurviveAnOutage() throws Exception {
        int count = 300;
        start(3);
        startLedgers(count);
        assertThat(cluster.first().<Boolean>call("book-0", "keep")).isTrue();
        Map<String, Long> confirmed = new ConcurrentHashMap<>();
        ExecutorService clients = Executors.newFixedThreadPool(8);
        Instant begin = Instant.now();
        Instant end = begin.plus(OUTAGE);
        Duration reported = null;
        database.hanging = true;
        for (int client = 0; client < 8; client++) {
            int own = client;
            clients.execute(() -> {
                do {
                    for (int i = own; i < count; i += 8) {
                        String name = "book-" + i;
                        confirmed.put(name, cluster.first().<Long>call(name, "add and keep"));
                    }
                } while (Instant.now().isBefore(end));
            });
        }

        clients.shutdown();
        while (!clients.awaitTermination(200, TimeUnit.MILLISECONDS)) {
            assertThat(cluster.nodes.stream()
                            .mapToInt(node -> node.supervisor().localChildren().size())
                            .sum())
                    .isEqualTo(count);
            if (reported == null && reports().stream().allMatch(report -> report.behindSince() != null)) {
                reported = Duration.between(begin, Instant.now());
            }
        }
        await().until(() -> reports().stream().allMatch(report -> report.behindSince() != null));
        assertThat(cluster.first().<Boolean>call("book-0", "keep")).isFalse();
        assertThat(reports()).anyMatch(report -> report.unsaved() > 0);
        database.hanging = false;

        Instant back = Instant.now();
        await().until(this::allSaved);
        System.out.printf(
                "OUTAGE %s: %d children checkpointed, %d crashes, reported by all nodes after %s, all stored %d ms after its end%n",
                OUTAGE,
                confirmed.size(),
                crashes.size(),
                reported,
                Duration.between(back, Instant.now()).toMillis());
        assertThat(crashes).isEmpty();
        assertThat(confirmed).hasSize(count);
        cluster.killAll();
        start(2);
        await().untilAsserted(() -> assertThat(cluster.children()).hasSize(count));
        confirmed.forEach((name, total) ->
                assertThat(cluster.first().<Long>call(name, "total")).as(name).isEqualTo(total));
    }

    @Test
    void hangingStoreCallsDoNotBlockFailover() {
        start(3);
        startLedgers(60);
        cluster.letChildrenRunWell();
        database.hanging = true;
        addAndKeep(60);
        database.hanging = false;

        cluster.nodes.remove(2).crash();

        await().ignoreException(SupervisorException.class)
                .until(() -> cluster.children().size() == 60 && cluster.allRunning());
        assertThat(cluster.first().<Long>call("book-7", "add and keep")).isPositive();
        awaitStart("ann");
        assertThat(crashes).isEmpty();
    }

    @Test
    void othersSaveRecordsOfCrashedNode() {
        start(3);
        startLedgers(30);
        cluster.letChildrenRunWell();
        assertThat(cluster.nodes.get(2).supervisor().localChildren()).isNotEmpty();
        database.hanging = true;
        for (int i = 0; i < 30; i++) {
            assertThat(cluster.first().terminateChild("book-" + i)).isTrue();
        }

        cluster.nodes.remove(2).crash();
        database.hanging = false;

        await().until(() -> database.children.values().stream().allMatch(StoredChild::removed));
    }

    @Test
    void startFailsSoonWhileStoreHangs() {
        start(2);
        database.hanging = true;

        assertThatThrownBy(() -> cluster.first()
                        .startChildAsync(ChildSpec.of(CounterChild.class).name("ann"))
                        .orTimeout(10, TimeUnit.SECONDS)
                        .join())
                .hasCauseInstanceOf(ChildStartException.class)
                .hasMessageContaining("child 'ann'");
        database.hanging = false;

        awaitStart("ann");
    }

    @Test
    void refusedRecordDoesNotBlockOthers() {
        start(2);
        startLedgers(10);
        database.refused = "book-3";

        assertThat(cluster.first().<Boolean>call("book-3", "keep")).isFalse();
        for (int i = 0; i < 10; i++) {
            assertThat(cluster.first().<Boolean>call("book-" + i, "keep")).isEqualTo(i != 3);
        }
        assertThat(reports().stream().mapToLong(NodeReport.Store::unsaved).sum())
                .isEqualTo(1);
        await().untilAsserted(() -> assertThat(reports())
                .anySatisfy(report -> assertThat(report.problem()).contains("'book-3'", "too long for its column")));
        database.refused = null;

        await().until(this::allSaved);
        assertThat(crashes).isEmpty();
    }

    @Test
    void startRefusedByStoreLeavesNothingBehind() {
        start(2);
        database.refused = "ann";

        assertThatThrownBy(() -> cluster.first()
                        .startChild(ChildSpec.of(CounterChild.class).name("ann")))
                .isInstanceOf(ChildStartException.class)
                .hasMessageContaining("too long for its column");

        await().until(this::allSaved);
        assertThat(cluster.children()).isEmpty();
    }

    @Test
    void secondCallerLearnsThatStoreRefusedStart() {
        start(2);
        database.gate = new CountDownLatch(1);
        cluster.first().startChildAsync(ChildSpec.of(CounterChild.class).name("ann"));
        await().until(() -> database.blocked.get() == 1);

        CompletableFuture<ChildRef> second = cluster.first().getOrStartAsync("ann", ChildSpec.of(CounterChild.class));
        database.refused = "ann";
        await().during(Duration.ofMillis(100)).until(() -> !second.isDone());
        database.gate.countDown();

        assertThatThrownBy(second::join).hasCauseInstanceOf(ChildStartException.class);
    }

    @Test
    void getOrStartFindsRunningChildWhileStoreFails() {
        start(3);
        String name = TestCluster.nameWhere("running-", cluster.nodes.get(1).supervisor()::isMine);
        ChildSpec spec = ChildSpec.of(CounterChild.class);
        cluster.first().getOrStart(name, spec);

        database.failing = true;

        cluster.nodes.forEach(
                node -> assertThat(node.supervisor().getOrStart(name, spec).<Long>call("count"))
                        .isZero());
    }

    @Test
    void childInUnreadStoreIsNotReportedMissing() {
        start(1);
        cluster.startCounters(1);
        cluster.killAll();
        database.failing = true;
        start(1);

        assertThatThrownBy(() -> cluster.first().terminateChild("counter-0")).hasMessageContaining("disk full");
        assertThatThrownBy(() -> cluster.first().call("counter-0", "count"))
                .isInstanceOf(NodeUnavailableException.class)
                .hasMessageContaining("disk full");
    }

    @Test
    void savedRecordsOfEndedChildrenFreeTheirMemory() {
        cluster =
                TestCluster.of(1, builder -> database.serve(builder).childType("job", arguments -> new FragileChild()));
        int jobs = 200;
        byte[] argument = new byte[900_000];
        long before = usedHeap();

        for (int i = 0; i < jobs; i++) {
            cluster.first()
                    .terminateChild(
                            cluster.first().startChild(ChildSpec.of("job").args(argument)));
        }

        assertThat(usedHeap() - before).isLessThan(jobs / 2L * argument.length);
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
