package io.github.distributedsupervisor.internal.placement.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeLossTest {

    private static final long NOW = 1_000_000;

    private static ChildRecord child(String name, Restart restart) {
        StoredSpec spec = new StoredSpec("room", name, new byte[0], restart, Shutdown.infinity());
        return ChildRecord.create(spec, null, "a", UUID.randomUUID(), NOW).running(NOW);
    }

    private static Map<String, String> newNodes(PlacementStrategy placement, List<ChildRecord> children) {
        Map<String, NodeState> ready = Map.of("a", NodeState.READY, "b", NodeState.READY, "c", NodeState.READY);
        ClusterView view = new ClusterView("a", Set.of("a", "b", "c"), ready, name -> "a", 0, Map.of(), placement);
        return NodeLoss.newNodes("a", children, view, name -> List.of("a", name.startsWith("b") ? "b" : "c"), NOW);
    }

    @Test
    void childrenFollowFirstBackup() {
        List<ChildRecord> children = List.of(child("b1", Restart.PERMANENT), child("x", Restart.TRANSIENT));
        assertThat(newNodes(PlacementStrategy.partitionOwner(), children)).isEqualTo(Map.of("b1", "b", "x", "c"));
    }

    @Test
    void temporaryChildRunsNowhere() {
        assertThat(newNodes(PlacementStrategy.partitionOwner(), List.of(child("x", Restart.TEMPORARY))))
                .isEmpty();
    }

    @Test
    void strategyCountsChildrenThatMovedBefore() {
        List<ChildRecord> children = IntStream.range(0, 60)
                .mapToObj(i -> child("x" + i, Restart.PERMANENT))
                .toList();
        Map<String, String> nodes = newNodes(PlacementStrategy.leastLoaded(), children);
        assertThat(Collections.frequency(nodes.values(), "b")).isEqualTo(30);
        assertThat(Collections.frequency(nodes.values(), "c")).isEqualTo(30);
    }
}
