package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import java.util.List;
import java.util.Locale;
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
    void requestsOfEachNodeAreBounded(int size) {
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
        assertThat(idle)
                .as("two lease requests and half an announcement for each node")
                .isLessThan(2.6 * size);
        assertThat(withoutLease).isLessThan(200);
        assertThat(nodes).noneMatch(SimulatedNode::leaseIsOver);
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
