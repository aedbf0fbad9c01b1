package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.TestCluster.Node;
import io.github.distributedsupervisor.exception.ChildAlreadyStartedException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.SupervisorException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With a database, children survive a restart of all nodes. */
@Tag("slow")
class FullRestartTest {

    private final TestDatabase database = new TestDatabase();
    private TestCluster cluster;

    private void start(int nodes) {
        // waits until the partitions are spread, because a child that moves later would save its state
        cluster = TestCluster.of(nodes, database::serve);
    }

    @AfterEach
    void close() {
        database.failing = false;
        database.gate.countDown();
        if (cluster != null) {
            cluster.close();
        }
    }

    private Map<String, Long> incarnations() {
        return cluster.children().values().stream().collect(Collectors.toMap(ChildInfo::name, ChildInfo::incarnation));
    }

    @Test
    void childrenReturnOnceAfterAllNodesCrash() {
        start(3);
        cluster.startCounters(30);
        cluster.first()
                .startChild(ChildSpec.of(CounterChild.class).name("transient").restart(Restart.TRANSIENT));
        cluster.first()
                .startChild(ChildSpec.of(CounterChild.class).name("temporary").restart(Restart.TEMPORARY));
        cluster.first().terminateChild("counter-0");
        Map<String, Long> before = incarnations();
        cluster.letChildrenRunWell();
        cluster.killAll();

        start(3);

        await().untilAsserted(() -> assertThat(cluster.children()).hasSize(30));
        await().until(cluster::allRunning);
        assertThat(cluster.children())
                .doesNotContainKeys("counter-0", "temporary")
                .containsKey("transient");
        incarnations().forEach((name, incarnation) -> assertThat(incarnation).isGreaterThan(before.get(name)));
        assertThat(CounterChild.EVER_TWO).doesNotContainAnyElementsOf(before.keySet());
    }

    @Test
    void childrenResumeFromLastCheckpoint() {
        start(2);
        cluster.first().startChild(ChildSpec.of(LedgerChild.class).name("book"));
        cluster.first().call("book", "add and keep");
        cluster.first().call("book", "add");
        await().until(() -> database.children.get("book").revision() >= 3);
        cluster.killAll();

        start(2);

        await().untilAsserted(() ->
                assertThat(cluster.first().<Long>call("book", "total")).isEqualTo(1L));
    }

    @Test
    void lastStateIsKeptWhenAllNodesStop() throws Exception {
        start(3);
        cluster.first().startChild(ChildSpec.of(LedgerChild.class).name("book"));

        cluster.first().call("book", "add");
        CompletableFuture.allOf(cluster.nodes.stream()
                        .map(node -> CompletableFuture.runAsync(node::leave, task -> new Thread(task).start()))
                        .toArray(CompletableFuture[]::new))
                .get();

        start(2);

        await().untilAsserted(() ->
                assertThat(cluster.first().<Long>call("book", "total")).isEqualTo(1L));
        assertThat(cluster.children()).containsOnlyKeys("book");
    }

    @Test
    void temporaryChildEndsWithTheLastNode() {
        start(1);
        cluster.first()
                .startChild(ChildSpec.of(CounterChild.class).name("brief").restart(Restart.TEMPORARY));

        cluster.nodes.remove(0).leave();

        assertThat(database.children.get("brief").removed()).isTrue();
    }

    @Test
    void keepsSleepAndQuarantine() {
        start(2);
        DistributedSupervisor first = cluster.first();
        first.startChild(ChildSpec.of(LedgerChild.class).name("dozer").passivateAfter(Duration.ofMillis(1)));
        first.startChild(ChildSpec.of(CounterChild.class).name("patient").intensity(0, Duration.ofMinutes(1)));
        first.cast("patient", "ignored");
        assertThatThrownBy(() -> first.call("patient", "crash")).isInstanceOf(SupervisorException.class);
        await().until(() -> first.whereis("patient").orElseThrow().status() == ChildStatus.QUARANTINED);
        await().until(() -> first.whereis("dozer").orElseThrow().status() == ChildStatus.PASSIVE);
        await().until(() -> database.children.get("patient").phase().equals("QUARANTINED")
                && database.children.get("dozer").phase().equals("PASSIVE"));
        cluster.killAll();

        start(2);

        await().untilAsserted(() -> assertThat(cluster.children()).containsOnlyKeys("patient", "dozer"));
        assertThat(cluster.children().get("patient").status()).isEqualTo(ChildStatus.QUARANTINED);
        assertThat(cluster.children().get("dozer").status()).isEqualTo(ChildStatus.PASSIVE);
        assertThat(cluster.first().<Long>call("dozer", "total")).isZero();
    }

    @Test
    void nameInStoreStaysTaken() {
        start(1);
        cluster.first().startChild(ChildSpec.of(CounterChild.class).name("ann"));
        cluster.killAll();

        start(1);

        assertThatThrownBy(() -> cluster.first()
                        .startChild(ChildSpec.of(CounterChild.class).name("ann")))
                .isInstanceOf(ChildAlreadyStartedException.class);
    }

    @Test
    void startFailsWhileStoreCannotBeRead() {
        start(1);
        cluster.first().startChild(ChildSpec.of(CounterChild.class).name("ann"));
        long before = database.children.get("ann").incarnation();
        cluster.killAll();
        database.failing = true;

        start(1);

        assertThatThrownBy(() -> cluster.first()
                        .startChild(ChildSpec.of(CounterChild.class).name("ann")))
                .isInstanceOf(NodeUnavailableException.class)
                .hasMessageContaining("disk full");
        assertThat(database.children.get("ann").incarnation()).isEqualTo(before);
        database.failing = false;
        await().ignoreException(NodeUnavailableException.class)
                .until(() -> cluster.children().containsKey("ann"));
    }

    @Test
    void childrenReturnFromStoreWhenRecordsAreLost() {
        cluster = TestCluster.of(2, builder -> database.serve(builder).backupCount(0));
        cluster.startCounters(40);
        Node lost = cluster.nodes.remove(1);
        assertThat(lost.supervisor().localChildren()).isNotEmpty();

        lost.crash();

        await().untilAsserted(() -> {
            assertThat(cluster.children()).hasSize(40);
            assertThat(cluster.allRunning()).isTrue();
        });
        lost.supervisor().close();
    }

    @Test
    void startFailsOnlyWhileStoreFails() {
        start(2);
        database.failing = true;

        assertThatThrownBy(() -> cluster.first()
                        .startChild(ChildSpec.of(CounterChild.class).name("zoe")))
                .isInstanceOf(ChildStartException.class)
                .hasMessageContaining("'zoe'")
                .hasMessageContaining("127.0.0.1")
                .hasMessageContaining("disk full");
        assertThat(database.children).isEmpty();
        assertThat(CounterChild.LIVE).doesNotContainKey("zoe");

        database.failing = false;
        // the nodes notice that after a moment
        await().ignoreException(ChildStartException.class)
                .until(() -> cluster.first()
                                .startChild(ChildSpec.of(CounterChild.class).name("zoe"))
                        != null);
        assertThat(cluster.first().<Long>call("zoe", "increment")).isEqualTo(1L);
    }

    @Test
    void childrenWorkAndEndWhileTheStoreFails() {
        start(2);
        cluster.first().startChild(ChildSpec.of(CounterChild.class).name("ann"));
        database.failing = true;

        assertThat(cluster.first().<Long>call("ann", "increment")).isEqualTo(1L);
        assertThat(cluster.first().terminateChild("ann")).isTrue();
        assertThat(database.children.get("ann").removed()).isFalse();
        database.failing = false;

        await().until(() -> database.children.get("ann").removed());
    }

    @Test
    void slowStoreDelaysOnlyStarts() {
        start(1);
        cluster.first().startChild(ChildSpec.of(CounterChild.class).name("ann"));
        database.gate = new CountDownLatch(1);
        List<CompletableFuture<ChildRef>> starts = List.of(
                cluster.first().startChildAsync(ChildSpec.of(CounterChild.class).name("bob")),
                cluster.first().startChildAsync(ChildSpec.of(CounterChild.class).name("cid")),
                cluster.first().startChildAsync(ChildSpec.of(CounterChild.class).name("dan")));
        await().until(() -> database.blocked.get() >= 3);

        Map<String, String> other = cluster.nodes.get(0).hazelcast().getMap("of-the-application");
        List.of("ann", "bob", "cid", "dan").forEach(name -> other.put(name, name));
        assertThat(cluster.first().<Long>call("ann", "increment")).isEqualTo(1L);
        assertThat(starts).noneMatch(CompletableFuture::isDone);

        database.gate.countDown();
        await().until(() -> starts.stream().allMatch(CompletableFuture::isDone));
        assertThat(cluster.children()).hasSize(4);
    }

    @Test
    void refusesNodeWithoutStoreWhenOthersHaveOne() {
        start(1);
        Node first = cluster.nodes.get(0);

        assertThatThrownBy(() -> DistributedSupervisor.builder(first.hazelcast())
                        .childType(CounterChild.class)
                        .build())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("this node has none");
    }

    @Test
    void refusesNodeWithStoreWhenOthersHaveNone() {
        cluster = TestCluster.of(1);

        assertThatThrownBy(() -> database.serve(DistributedSupervisor.builder(
                                cluster.nodes.get(0).hazelcast()))
                        .build())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("without a database");
    }
}
