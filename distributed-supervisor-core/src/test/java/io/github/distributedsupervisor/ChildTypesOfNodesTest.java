package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.operations.PlacementExplanation;
import io.github.distributedsupervisor.operations.PlacementExplanation.Reason;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** During a rolling deployment, children of a new type run only on nodes that know the type. */
class ChildTypesOfNodesTest {

    /** A type that only some nodes know. */
    public static class NovelChild implements Child {
        @Override
        public Object onCall(Object message) {
            return message;
        }
    }

    private static final int COUNT = 20;
    private static final ChildSpec NOVEL = ChildSpec.of("novel");

    private final Queue<String> starts = new ConcurrentLinkedQueue<>();
    private PlacementStrategy strategy = PlacementStrategy.partitionOwner();
    private BooleanSupplier novel = () -> false;
    private final TestCluster cluster = new TestCluster(this::customize);

    private DistributedSupervisorBuilder customize(DistributedSupervisorBuilder builder) {
        builder.placement(strategy).listener(new SupervisorListener() {
            @Override
            public void childStarted(ChildId id, String type, StartReason reason) {
                starts.add(id.name());
            }
        });
        return novel.getAsBoolean()
                ? builder.childType("novel", arguments -> new NovelChild()).onDemand(NOVEL)
                : builder;
    }

    private TestCluster.Node add(boolean withType) {
        novel = () -> withType;
        return cluster.add();
    }

    /** Returns the node that has the type. */
    private TestCluster.Node addTwoWithoutAndOneWithTheType() {
        novel = () -> cluster.nodes.size() == 2;
        cluster.addTogether(3);
        return cluster.nodes.get(2);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private ChildInfo find(int i) {
        return cluster.first().whereis("novel-" + i).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void childrenRunOnlyWhereTheirTypeIsKnown(boolean byLoad) {
        strategy = byLoad ? PlacementStrategy.leastLoaded() : PlacementStrategy.partitionOwner();
        TestCluster.Node able = addTwoWithoutAndOneWithTheType();
        for (int i = 0; i < COUNT; i++) {
            cluster.first().startChild(NOVEL.name("novel-" + i));
        }
        cluster.startCounters(COUNT);
        await().until(() -> cluster.allRunning());

        for (int i = 0; i < COUNT; i++) {
            assertThat(find(i).node().id()).isEqualTo(able.id());
            assertThat(cluster.first().<String>call("novel-" + i, "hello")).isEqualTo("hello");
        }
        if (!byLoad) {
            String name =
                    TestCluster.nameWhere("novel-", each -> !able.supervisor().isMine(each));
            PlacementExplanation explained =
                    cluster.first().operations().explain(name).orElseThrow();
            assertThat(explained.reason()).isEqualTo(Reason.TYPE_ELSEWHERE);
            assertThat(explained.belongs().id()).isEqualTo(able.id());
        }
    }

    @Test
    void childrenWaitForNodeThatKnowsTheirType() {
        TestCluster.Node able = addTwoWithoutAndOneWithTheType();
        for (int i = 0; i < COUNT; i++) {
            cluster.first().startChild(NOVEL.name("novel-" + i));
        }
        long before = find(0).incarnation();
        await().until(() -> starts.size() == COUNT);
        cluster.nodes.remove(able);
        able.crash();

        await().until(() ->
                cluster.children().values().stream().allMatch(child -> child.status() == ChildStatus.WAITING));
        assertThat(cluster.first().operations().explain("novel-0").orElseThrow().reason())
                .isEqualTo(Reason.TYPE_NOWHERE);
        assertThatThrownBy(() -> cluster.first().startChild(NOVEL.name("late")))
                .isInstanceOf(ChildStartException.class)
                .hasMessageContaining("novel")
                .hasMessageContaining(cluster.first().nodes().get(0).name());
        assertThatThrownBy(() -> cluster.first().call("novel-0", "hello", Duration.ofSeconds(1)))
                .isInstanceOf(ChildUnavailableException.class)
                .hasMessageContainingAll("no node has the child type 'novel'", "@SupervisedChild");
        assertThat(find(0).incarnation()).isEqualTo(before);
        assertThat(starts).hasSize(COUNT);

        TestCluster.Node again = add(true);
        await().until(cluster::allRunning);
        assertThat(cluster.children()).hasSize(COUNT);
        assertThat(find(0).node().id()).isEqualTo(again.id());
        assertThat(find(0).restarts()).isZero();
        await().until(() -> starts.size() == 2 * COUNT);
    }

    @Test
    void nodeWithoutTheTypeCannotBeChosen() {
        TestCluster.Node unable = add(false);
        TestCluster.Node able = add(true);
        SupervisorNode there = unable.self();
        assertThatThrownBy(() -> cluster.first().startChild(NOVEL.name("novel-0"), there))
                .isInstanceOf(NodeUnavailableException.class)
                .hasMessageContaining("novel");

        cluster.first().startChild(NOVEL.name("novel-0").preferredNode(there.address()));
        assertThat(find(0).node().id()).isEqualTo(able.id());
        assertThatThrownBy(() -> cluster.first().operations().move("novel-0", there))
                .isInstanceOf(NodeUnavailableException.class);
        assertThat(find(0).node().id()).isEqualTo(able.id());
    }

    @Test
    void onDemandStartWorksWhenCoordinatorLacksType() {
        TestCluster.Node unable = add(false);
        TestCluster.Node able = add(true);
        String name =
                TestCluster.nameWhere("novel:", each -> unable.supervisor().isMine(each));

        assertThat(able.supervisor().<String>call(name, "hello")).isEqualTo("hello");
        assertThat(unable.supervisor().<String>call(name, "hello")).isEqualTo("hello");
    }
}
