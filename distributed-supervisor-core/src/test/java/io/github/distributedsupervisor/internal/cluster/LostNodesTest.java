package io.github.distributedsupervisor.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.cluster.majority.QuorumGuard;
import io.github.distributedsupervisor.internal.cluster.majority.QuorumGuardTest;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.placement.decisions.PartitionOwnerPlacement;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.time.ClusterTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LostNodesTest {

    private final QuorumGuardTest.Clocks clocks = new QuorumGuardTest.Clocks();
    private final LostNodes lost = new LostNodes(
            clocks,
            new QuorumGuard(
                    QuorumGuardTest.SETUP,
                    new ClusterTime(clocks, 0),
                    new Lease(Duration.ofSeconds(3), clocks, () -> true)));

    private ClusterView see(Map<String, NodeState> states) {
        ClusterView view = new ClusterView(
                "a", states.keySet(), states, name -> "a", 0, Map.of(), PartitionOwnerPlacement.INSTANCE);
        lost.see(view, List.of());
        return view;
    }

    /** A child that calls {@code System.exit} lets its node shut down slowly, because it does not stop. */
    @Test
    void nodeThatShutsDownDiedWhenItBegan() {
        long begin = clocks.epochMillis();
        StoredSpec spec = new StoredSpec("type", "child", new byte[0], Restart.PERMANENT, Shutdown.infinity());
        ChildRecord child =
                ChildRecord.create(spec, null, "b", UUID.randomUUID(), begin).running(begin);
        see(Map.of("a", NodeState.READY, "b", NodeState.READY));
        clocks.pass(200);
        see(Map.of("a", NodeState.READY, "b", NodeState.DRAINING));
        clocks.pass(10_000);
        see(Map.of("a", NodeState.READY, "b", NodeState.EVICTING));
        clocks.pass(10_000);
        ClusterView after = see(Map.of("a", NodeState.READY));

        assertThat(lost.hostsOf(List.of(child), after)).isEqualTo(Map.of("b", begin + 200));
    }
}
