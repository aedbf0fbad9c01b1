package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.Electorate;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.MembershipRequest;
import io.github.distributedsupervisor.internal.transport.Receiver;
import io.github.distributedsupervisor.internal.transport.Transport;
import io.github.distributedsupervisor.operations.ChildPage;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.operations.PlacementExplanation;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.operations.SupervisorOverview;
import io.github.distributedsupervisor.spi.MessageCodec;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OperationsOnChangingClusterTest {

    /** Chooses by the hash of the name, so the choice does not depend on the partitions. */
    private static final PlacementStrategy BY_HASH = request -> request.candidates()
            .get(Math.floorMod(request.name().hashCode(), request.candidates().size()))
            .id();

    @Test
    void explainPredictsWhereChildrenFailOver() {
        Map<String, String> failedOver = new ConcurrentHashMap<>();
        try (TestCluster cluster = TestCluster.of(3, builder -> builder.placement(BY_HASH))) {
            cluster.startCounters(30);
            await().until(cluster::settledWherePlaced);
            TestCluster.Node victim = cluster.nodes.get(2);
            SupervisorOperations operations = cluster.first().operations();
            for (String name : victim.supervisor().localChildren().keySet()) {
                PlacementExplanation explained = operations.explain(name).orElseThrow();
                assertThat(explained.reason()).isEqualTo(PlacementExplanation.Reason.STRATEGY);
                explained.ifLost().stream()
                        .filter(loss -> loss.lost().id().equals(victim.id()))
                        .forEach(loss -> failedOver.put(name, loss.then().id()));
            }
            assertThat(failedOver).isNotEmpty();

            victim.crash();
            cluster.nodes.remove(victim);

            await().untilAsserted(() -> {
                Map<String, ChildInfo> children = cluster.first().children();
                failedOver.forEach((name, node) -> assertThat(children.get(name))
                        .satisfies(info -> assertThat(info.status()).isEqualTo(ChildStatus.RUNNING))
                        .satisfies(info -> assertThat(info.node().id()).isEqualTo(node)));
            });
            victim.supervisor().close();
        }
    }

    @Test
    void drainsRemoteNodeButNeverTheLast() {
        try (TestCluster cluster = TestCluster.of(2)) {
            cluster.startCounters(20);
            await().until(cluster::settledWherePlaced);
            DistributedSupervisor first = cluster.first();
            SupervisorNode other = first.nodes().stream()
                    .filter(node -> !node.local())
                    .findFirst()
                    .orElseThrow();
            assertThat(cluster.nodes.get(1).supervisor().localChildren()).isNotEmpty();

            first.operations().drain(other);

            await().untilAsserted(() -> {
                assertThat(first.localChildren()).hasSize(20);
                assertThat(cluster.nodes
                                .get(1)
                                .supervisor()
                                .operations()
                                .local()
                                .leaving())
                        .isTrue();
            });
            SupervisorNode here = first.nodes().get(0);
            assertThatThrownBy(() -> first.operations().drain(here))
                    .isInstanceOf(NodeUnavailableException.class)
                    .hasMessageContaining("no other node");
            assertThat(first.operations().local().leaving()).isFalse();
        }
    }

    @Test
    void drainedNodeThatIsLeftAloneNamesTheRemedy() {
        try (TestCluster cluster = TestCluster.of(2, builder -> builder.callTimeout(Duration.ofSeconds(1)))) {
            cluster.startCounters(20);
            await().until(cluster::settledWherePlaced);
            DistributedSupervisor first = cluster.first();
            // without a child to give up, the next wait could end before the drain has begun
            assertThat(first.localChildren()).isNotEmpty();
            SupervisorNode drained = first.nodes().get(0);
            first.operations().drain(drained);
            await().until(() -> first.localChildren().isEmpty() && cluster.allRunning());

            cluster.nodes.get(1).supervisor().close();

            await().untilAsserted(() ->
                    assertThatThrownBy(() -> first.call("counter-0", "get")).hasMessageContaining("'undrain'"));
            first.operations().undrain(drained);
            await().until(() -> first.localChildren().size() == 20);
        }
    }

    @Test
    void undrainedNodeTakesChildrenAgain() {
        try (TestCluster cluster = TestCluster.of(3, builder -> builder.quorum(Quorum.majority()))) {
            cluster.startCounters(30);
            await().until(cluster::settledWherePlaced);
            TestCluster.Node node = cluster.nodes.get(1);
            SupervisorNode drained = node.supervisor().nodes().get(1);
            assertThatThrownBy(() -> cluster.first().operations().undrain(drained))
                    .isInstanceOf(NodeUnavailableException.class)
                    .hasMessageContaining("it was not drained");
            cluster.first().operations().drain(drained);
            await().until(() -> node.supervisor().localChildren().isEmpty() && cluster.allRunning());

            await().ignoreExceptions().until(() -> {
                cluster.first().operations().undrain(drained); // refused while it still moves children away
                return true;
            });

            await().until(() -> cluster.settledWherePlaced()
                    && !node.supervisor().localChildren().isEmpty());
            assertThat(cluster.children()).hasSize(30);
            assertThat(CounterChild.EVER_TWO).isEmpty();
        }
    }

    @Test
    void nodesDrainedTogetherKeepChildrenRunning() {
        try (TestCluster cluster = TestCluster.of(2)) {
            cluster.startCounters(10);
            SupervisorOperations operations = cluster.first().operations();

            CompletableFuture.allOf(cluster.first().nodes().stream()
                            .map(node -> CompletableFuture.runAsync(() -> operations.drain(node)))
                            .toArray(CompletableFuture<?>[]::new))
                    .exceptionally(refused -> null)
                    .join();

            await().during(TestCluster.SWEEP.multipliedBy(4)).until(cluster::allRunning);
            assertThat(cluster.children()).hasSize(10);
        }
    }

    @Test
    void drainedNodeStillCountsForTheQuorum() {
        try (TestCluster cluster = TestCluster.of(3, builder -> builder.quorum(Quorum.majority()))) {
            cluster.startCounters(30);
            await().until(cluster::settledWherePlaced);
            SupervisorNode drained = cluster.first().nodes().get(1);
            cluster.first().operations().drain(drained);
            await().until(() ->
                    cluster.nodes.get(1).supervisor().localChildren().isEmpty() && cluster.allRunning());

            cluster.nodes.remove(2).crash();

            await().until(() ->
                    cluster.allRunning() && cluster.first().localChildren().size() == 30);
        }
    }

    @Test
    void reportsNodesThatDoNotAnswer() {
        TestCluster cluster = TestCluster.of(2);
        HazelcastInstance member = Hazelcast.newHazelcastInstance(TestCluster.config(cluster.name()));
        try (cluster) {
            String id = member.getCluster().getLocalMember().getUuid().toString();
            SilentNode silent = new SilentNode(id);
            Transport transport = TestTransports.of(member, "default", new ForbiddenCodec(), SizeLimits.NONE);
            transport.attach(silent);
            DistributedSupervisor first = cluster.first();
            // repeated as by a real node, because the other one may not know this member yet
            await().until(() -> {
                transport.control(cluster.nodes.get(0).id(), new MembershipRequest.Announce(silent.announcement("")));
                return first.nodes().size() == 3;
            });
            ChildPage page = first.operations().children(ChildQuery.ALL);
            SupervisorOverview overview = first.operations().overview();

            assertThat(page.unreachable()).containsExactly("silent");
            assertThat(overview.unreachable()).containsExactly("silent");
            assertThat(overview.nodes().values()).containsExactlyInAnyOrder(0L, 0L, -1L);
            assertThat(silent.asked).contains(NodeRequest.Kind.LIST, NodeRequest.Kind.COUNT);
        } finally {
            member.getLifecycleService().terminate();
        }
    }

    /** Announces itself as ready for children, but answers no other request. */
    private record SilentNode(String id, Queue<NodeRequest.Kind> asked) implements Receiver {

        SilentNode(String id) {
            this(id, new ConcurrentLinkedQueue<>());
        }

        @Override
        public void deliver(Envelope envelope, Consumer<Reply> replyTo) {}

        @Override
        public void control(NodeRequest request, Consumer<NodeReply> replyTo) {
            asked.add(request.kind());
            if (request instanceof MembershipRequest.Announce announce) {
                replyTo.accept(
                        NodeReply.announced(announcement(announce.sender().settings())));
            }
        }

        Announcement announcement(String settings) {
            return new Announcement(
                    id,
                    "silent",
                    NodeState.READY,
                    0,
                    settings,
                    1,
                    Electorate.NONE,
                    null,
                    0,
                    Announcement.FORMAT,
                    null,
                    "",
                    false);
        }
    }

    private static final class ForbiddenCodec implements MessageCodec {
        @Override
        public byte[] encode(Object value) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object decode(byte[] bytes) {
            throw new UnsupportedOperationException();
        }
    }
}
