package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
@ParameterizedClass
@EnumSource
class RollingRestartTest {

    private static final int COUNT = 60;

    private final ConcurrentMap<String, Integer> moves = new ConcurrentHashMap<>();

    @Parameter
    private SetUp setUp;

    @Test
    void movedChildMovesAgainOnlyWhenNodeRestarts() {
        try (TestCluster cluster = setUp.start(
                3,
                builder -> builder.minResidency(Duration.ofMinutes(5)).listener(new SupervisorListener() {
                    @Override
                    public void childStarted(ChildId id, String type, StartReason reason) {
                        if (reason == StartReason.HANDOFF) {
                            moves.merge(id.name(), 1, Integer::sum);
                        }
                    }
                }))) {
            cluster.startCounters(COUNT);
            await().until(cluster::settledWherePlaced);
            Map<String, Integer> allowed = new HashMap<>();
            for (String name : cluster.children().keySet()) {
                allowed.put(name, moves.getOrDefault(name, 1)); // a child that has not moved yet may move once
            }
            for (int i = 0; i < 3; i++) {
                TestCluster.Node restarted = cluster.nodes.remove(0);
                for (String name : restarted.supervisor().localChildren().keySet()) {
                    allowed.put(name, moves.getOrDefault(name, 0) + 1);
                }
                restarted.leave();
                cluster.add();
                await().until(cluster::allRunning);
                // long enough to notice a move for balance
                await().during(Duration.ofSeconds(1))
                        .failFast(() -> assertThat(moves)
                                .allSatisfy((name, count) ->
                                        assertThat(count).as(name).isLessThanOrEqualTo(allowed.get(name))))
                        .until(cluster::allRunning);
            }
            assertThat(cluster.children()).hasSize(COUNT);
        }
    }
}
