package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.transport.Electorate;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.MembershipRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs with more nodes if you pass their numbers, as in {@code -Dsimulation.nodes=50,100}. */
@Tag("slow")
class LargeClusterTest {

    private static final int LARGE = 20;
    private static final long LEASE = Simulation.LEASE.toMillis();

    private final Simulation simulation = new Simulation(1, Set.of(), false);
    private List<SimulatedNode> nodes = List.of();

    static IntStream sizes() {
        return Stream.of(System.getProperty("simulation.nodes", "10,30").split(","))
                .mapToInt(Integer::parseInt);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void requestsOfEachNodeDoNotGrow(int size) {
        start(size);

        double idle = requestsPerSecond(60_000);
        assertThatLeasesHold(nodes);
        nodes.forEach(from -> nodes.forEach(to -> simulation.network.cut(from, to)));
        double busiestSecond = IntStream.range(0, 4)
                .mapToDouble(i -> requestsPerSecond(1_000))
                .max()
                .orElseThrow();
        double withoutLease = requestsPerSecond(10_000);
        assertThat(nodes).allMatch(SimulatedNode::leaseIsOver);
        simulation.network.heal();
        simulation.runFor(LEASE);

        System.out.printf(
                Locale.ROOT,
                "SIMULATION nodes=%d idle=%.1f busiest_second=%.0f without_lease=%.0f%n",
                size,
                idle,
                busiestSecond,
                withoutLease);
        assertThat(idle).isLessThan(5.2);
        assertThat(withoutLease).isLessThan(200);
        assertThat(nodes).noneMatch(SimulatedNode::leaseIsOver);
    }

    @Test
    void leasesHoldWhileRelayIsPaused() {
        start(LARGE);

        nodes.get(0).pause();

        assertThatLeasesHold(nodes.subList(1, LARGE));
    }

    @Test
    void relayOnSmallerSideRenewsNoLease() {
        start(LARGE);
        List<SimulatedNode> smaller = nodes.subList(0, LARGE / 2 - 1);
        List<SimulatedNode> larger = nodes.subList(smaller.size(), LARGE);

        smaller.forEach(from -> larger.forEach(to -> simulation.network.cut(from, to)));
        simulation.runFor(LEASE + 100);

        assertThat(smaller).allMatch(SimulatedNode::leaseIsOver);
    }

    /** The sender does not know yet that there are more nodes, so it would take too few for a majority. */
    @Test
    void nodeThatCountsMoreNodesRefusesBulletin() {
        start(LARGE);
        List<NodeRequest> bulletins = new ArrayList<>();
        nodes.get(0).transport().watch(request -> {
            if (request.kind() == NodeRequest.Kind.BULLETIN) {
                bulletins.add(request);
            }
        });
        simulation.runFor(LEASE);
        SimulatedNode node = nodes.get(2);
        List<NodeReply.Status> answers = new ArrayList<>();

        node.transport().asked(bulletins.get(0), reply -> answers.add(reply.status()));
        node.guard().learn(new Electorate(LARGE + 2, Map.of()), true);
        node.transport().asked(bulletins.get(0), reply -> answers.add(reply.status()));

        assertThat(answers).containsExactly(NodeReply.Status.OK, NodeReply.Status.NONE);
    }

    @Test
    void relayedMessagesOmitNodesThatLeft() {
        start(LARGE);
        nodes.get(1).guard().left("earlier", nodes.get(1).directory().epochMillis());
        simulation.runFor(3 * LEASE);

        MembershipRequest.RelayLease request = requestToRelay();
        NodeReply answer = answerOfRelay(request, () -> {});

        assertThat(nodes).allMatch(node -> node.guard().electorate().departed().containsKey("earlier"));
        assertThat(request.sender().electorate().departed()).isEmpty();
        assertThat(answer.announcement().electorate().departed()).isEmpty();
    }

    /** Otherwise the sender might subtract the relay from too few nodes. */
    @Test
    void leavingRelayTellsHowManyNodesItCounts() {
        start(LARGE);

        NodeReply answer =
                answerOfRelay(requestToRelay(), () -> nodes.get(0).directory().become(NodeState.ABSENT));

        assertThat(answer.announcement().electorate().size()).isEqualTo(LARGE);
    }

    /** Takes a request of the second node, and lets no later one reach the relay. */
    private MembershipRequest.RelayLease requestToRelay() {
        List<NodeRequest> sent = new ArrayList<>();
        nodes.get(1).transport().watch(sent::add);
        simulation.runFor(LEASE);
        simulation.network.cut(nodes.get(1), nodes.get(0));
        return sent.stream()
                .filter(MembershipRequest.RelayLease.class::isInstance)
                .map(MembershipRequest.RelayLease.class::cast)
                .findFirst()
                .orElseThrow();
    }

    /** @param meanwhile runs when the others have confirmed the bulletin, but the relay does not know it yet */
    private NodeReply answerOfRelay(NodeRequest request, Runnable meanwhile) {
        SimulatedNode relay = nodes.get(0);
        List<NodeRequest.Kind> sent = new ArrayList<>();
        List<NodeReply> answers = new ArrayList<>();
        simulation.network.slowDown(relay, 50);
        relay.transport().watch(each -> sent.add(each.kind()));
        relay.transport().asked(request, answers::add);
        while (!sent.contains(NodeRequest.Kind.BULLETIN)) {
            simulation.runFor(1);
        }
        simulation.runFor(10);
        meanwhile.run();
        simulation.runFor(100);
        assertThat(answers).extracting(NodeReply::status).containsExactly(NodeReply.Status.OK);
        return answers.get(0);
    }

    @Test
    void relayedLeaseDelaysTakeover() {
        start(LARGE);
        SimulatedNode lost = nodes.get(1);
        simulation.runFor(3 * LEASE);

        Set<String> rest = new HashSet<>(lost.directory().members());
        rest.remove(lost.id());

        assertThat(nodes.get(2).guard().giveUp(rest)).isGreaterThan(LEASE / 2);
    }

    @Test
    void promiseAlsoEndsRelayedLease() {
        start(LARGE);
        SimulatedNode lost = nodes.get(1);
        Set<String> rest = new HashSet<>(lost.directory().members());
        rest.remove(lost.id());

        nodes.subList(LARGE / 2 - 1, LARGE).forEach(node -> node.guard().giveUp(rest));
        simulation.runFor(LEASE + 100);

        assertThat(nodes).filteredOn(SimulatedNode::leaseIsOver).containsExactly(lost);
    }

    @Test
    void leaseHoldsWhenOneNodeReachesNoRelay() {
        start(LARGE);

        simulation.network.cut(nodes.get(1), nodes.get(0));

        assertThatLeasesHold(nodes);
    }

    @Test
    void missedAnnouncementIsRepeated() {
        start(LARGE);
        SimulatedNode changing = nodes.get(1);
        SimulatedNode deaf = nodes.get(2);

        simulation.network.cut(changing, deaf);
        changing.directory().become(NodeState.RESTING);
        simulation.runFor(10);
        simulation.network.heal();
        simulation.runFor(Simulation.SWEEP);

        assertThat(deaf.directory().view().stateOf(changing.id())).isEqualTo(NodeState.RESTING);
    }

    @Test
    void nodeThatReachesNoRelayAnnouncesToAll() {
        start(LARGE);
        SimulatedNode node = nodes.get(1);
        simulation.network.cut(node, nodes.get(0));
        simulation.runFor(LEASE);
        List<NodeRequest.Kind> sent = new ArrayList<>();
        node.transport().watch(request -> sent.add(request.kind()));

        simulation.runFor(Simulation.SWEEP);

        assertThat(sent).filteredOn(NodeRequest.Kind.ANNOUNCE::equals).hasSizeGreaterThanOrEqualTo(LARGE - 1);
    }

    @Test
    void newNumberOfChildrenIsAnnounced() {
        start(LARGE);
        SimulatedNode changing = nodes.get(1);

        changing.pretendedChildren = 7;
        simulation.runFor(Simulation.SWEEP + 100);

        assertThat(nodes.get(2).directory().view().facts().get(changing.id()).children())
                .isEqualTo(7);
    }

    @Test
    void leaseReturnsSoonWhileChildrenWait() {
        start(40);
        SimulatedNode node = nodes.get(1);

        nodes.forEach(other -> simulation.network.cut(node, other));
        while (!node.leaseIsOver()) {
            simulation.runFor(1);
        }
        simulation.runFor(20);
        simulation.network.heal();
        simulation.runFor(100);

        assertThat(node.leaseIsOver()).isFalse();
    }

    private void assertThatLeasesHold(List<SimulatedNode> holders) {
        for (long i = 0; i < 3 * LEASE; i++) {
            simulation.runFor(1);
            assertThat(holders).noneMatch(SimulatedNode::leaseIsOver);
        }
    }

    /** The first node is the relay. */
    private void start(int size) {
        simulation.leases = List.of(Simulation.LEASE);
        nodes = LeaseRequestTest.startNodes(simulation, size);
        simulation.runFor(8_000);
    }

    /** The mean of all nodes. */
    private double requestsPerSecond(long millis) {
        long before = requests();
        simulation.runFor(millis);
        return (requests() - before) * 1_000.0 / millis / nodes.size();
    }

    private long requests() {
        return nodes.stream().mapToLong(node -> node.transport().requests()).sum();
    }
}
