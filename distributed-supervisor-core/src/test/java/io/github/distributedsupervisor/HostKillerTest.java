package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.SupervisorException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A child that kills its nodes is quarantined after it has killed two. */
@Tag("slow")
@ParameterizedClass
@EnumSource
class HostKillerTest {

    private static final int COUNT = 40;

    private final Queue<String> killed = new ConcurrentLinkedQueue<>();
    private final Queue<String> quarantined = new ConcurrentLinkedQueue<>();
    private TestCluster cluster;

    @Parameter
    private SetUp setUp;

    @AfterEach
    void stop() {
        HostKillerChild.kill = node -> {};
        cluster.close();
    }

    private void startFourNodesAndCounters() {
        startNodesAndCounters(4, 2, COUNT);
    }

    private void startNodesAndCounters(int nodes, int backups, int counters) {
        cluster = new TestCluster(setUp.with(builder -> builder.childType(HostKillerChild.class)
                .backupCount(backups)
                .listener(new SupervisorListener() {
                    @Override
                    public void childQuarantined(ChildId id, String type, List<ChildFailure> failures) {
                        quarantined.add(id.name());
                    }
                })));
        for (int i = 0; i < nodes; i++) {
            cluster.add();
        }
        List<TestCluster.Node> all = List.copyOf(cluster.nodes);
        HostKillerChild.kill = id -> {
            killed.add(id);
            for (TestCluster.Node node : all) {
                if (isCalled(node, id)) {
                    node.crash();
                }
            }
        };
        cluster.startCounters(counters);
        await().until(cluster::settledWherePlaced);
    }

    private static boolean isCalled(TestCluster.Node node, String id) {
        return node.hazelcast().getLifecycleService().isRunning() && node.id().equals(id);
    }

    private List<TestCluster.Node> alive() {
        return cluster.nodes.stream()
                .filter(node -> node.hazelcast().getLifecycleService().isRunning())
                .toList();
    }

    private DistributedSupervisor survivor() {
        return alive().get(0).supervisor();
    }

    private Optional<ChildInfo> find(String name) {
        return survivor().whereis(name);
    }

    private void assertThatTwoNodesAreLostAndAllOthersRun(String killer, int others) {
        // the child may kill the node that is asked
        await().ignoreExceptionsInstanceOf(SupervisorException.class)
                .until(() -> find(killer).map(ChildInfo::status).orElse(null) == ChildStatus.QUARANTINED);
        assertThat(alive()).hasSize(2);
        List<String> nodes = alive().stream().map(TestCluster.Node::id).toList();
        await().untilAsserted(() -> {
            Map<String, ChildInfo> children = survivor().children();
            children.remove(killer);
            assertThat(children).hasSize(others).allSatisfy((name, child) -> {
                assertThat(child.status()).isEqualTo(ChildStatus.RUNNING);
                assertThat(child.node().id()).isIn(nodes);
            });
        });
        assertThat(killed).hasSize(2);
        assertThat(alive()).hasSize(2);
        ChildInfo found = find(killer).orElseThrow();
        assertThat(found.status()).isEqualTo(ChildStatus.QUARANTINED);
        assertThat(found.node()).isNull();
        assertThat(found.failures()).extracting(ChildFailure::type).containsOnly("node lost");
        ChildFailure last = found.failures().get(found.failures().size() - 1);
        assertThat(last.message()).contains("2 nodes died", "No other child");
        await().until(() -> quarantined.contains(killer));
    }

    @Test
    void childThatKillsNodesAfterStartIsQuarantined() {
        startFourNodesAndCounters();
        cluster.letChildrenRunWell();
        startKiller(20); // the timer begins when the child has started

        assertThatTwoNodesAreLostAndAllOthersRun("killer", COUNT);
    }

    @Test
    void childThatKillsNodesDuringStartIsQuarantined() {
        startFourNodesAndCounters();
        startKiller(0);

        assertThatTwoNodesAreLostAndAllOthersRun("killer", COUNT);
    }

    private void startKiller(long afterMillis) {
        HostKillerChild.afterMillis = afterMillis;
        survivor().startChildAsync(ChildSpec.of(HostKillerChild.class).name("killer"));
    }

    @Test
    void childrenStartedBesideKillerAreNotQuarantined() {
        startFourNodesAndCounters();
        cluster.letChildrenRunWell();
        SupervisorNode victim = cluster.nodes.get(3).self();
        List<ChildSpec> specs = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            specs.add(ChildSpec.of(CounterChild.class).name("beside-" + i).preferredNode(victim.address()));
        }
        cluster.first().startChildren(specs);
        // an incarnation is the time of its start
        Instant started = Instant.ofEpochMilli(find("beside-0").orElseThrow().incarnation());
        HostKillerChild.afterMillis = 0;
        cluster.first()
                .startChildAsync(
                        ChildSpec.of(HostKillerChild.class).name("killer").preferredNode(victim.address()));

        assertThatTwoNodesAreLostAndAllOthersRun("killer", COUNT + 4);
        Map<String, ChildInfo> beside = survivor().children().entrySet().stream()
                .filter(each -> each.getKey().startsWith("beside-"))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        // they were suspected, but started anyway. A child that has run for two seconds is no suspect
        Duration limit = Duration.ofMillis(1_500);
        Duration ran = Duration.between(
                started, find("killer").orElseThrow().failures().get(0).at());
        TimeLimits.check("until the death of the node is noticed", ran, limit);
        if (ran.compareTo(limit) <= 0) {
            assertThat(beside.values())
                    .allSatisfy(child -> assertThat(child.failures())
                            .extracting(ChildFailure::type)
                            .contains("node lost"));
        }
    }

    @Test
    void longRunningChildrenAreNotSuspectedAfterCrash() {
        startFourNodesAndCounters();
        cluster.letChildrenRunWell();
        cluster.nodes.remove(1).crash();
        await().until(cluster::allRunning);

        assertThat(cluster.children().values())
                .allSatisfy(child -> assertThat(child.failures()).isEmpty());
    }

    /**
     * A child that has just started alone when the next node crashes looks like the cause, and is quarantined.
     * {@code StampedeTest} checks how rare that is.
     */
    @Test
    void threeQuickCrashesQuarantineAtMostTwoChildren() {
        // three backups, because three nodes may crash before Hazelcast has replaced any
        startNodesAndCounters(5, 3, 0);
        int children = Integer.getInteger("stampede.children", 400);
        List<ChildSpec> specs = new ArrayList<>();
        for (int i = 0; i < children; i++) {
            specs.add(ChildSpec.of(CounterChild.class).name("counter-" + i));
        }
        cluster.first().startChildren(specs);
        for (int i = 0; i < 3; i++) {
            cluster.nodes.remove(cluster.nodes.size() - 1).crash();
            // the next node crashes when these children have just started elsewhere
            await().pollDelay(Duration.ofMillis(1_700)).until(() -> true);
        }

        long begin = System.nanoTime();
        Set<String> released = ConcurrentHashMap.newKeySet();
        await().until(() -> {
            quarantined.stream().filter(released::add).forEach(survivor()::releaseFromQuarantine);
            return cluster.children().size() == children && cluster.allRunning();
        });

        System.out.println("STAMPEDE children=" + children + " quarantined=" + released.size() + " waited_ms="
                + (System.nanoTime() - begin) / 1_000_000);
        assertThat(released).as("at most one for each crash after the first").hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void repairedKillerRunsAgainAfterItsRelease() {
        startFourNodesAndCounters();
        cluster.letChildrenRunWell();
        startKiller(0);
        assertThatTwoNodesAreLostAndAllOthersRun("killer", COUNT);

        HostKillerChild.kill = node -> {};
        assertThat(survivor().releaseFromQuarantine("killer")).isTrue();
        await().until(() -> find("killer").orElseThrow().status() == ChildStatus.RUNNING);
        assertThat(killed).hasSize(2);
    }
}
