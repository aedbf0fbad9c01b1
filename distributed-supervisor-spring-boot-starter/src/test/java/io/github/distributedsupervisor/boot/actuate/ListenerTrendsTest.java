package io.github.distributedsupervisor.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.actuate.ListenerTrends.Point;
import io.github.distributedsupervisor.boot.actuate.ListenerTrends.Samples;
import io.github.distributedsupervisor.internal.bridge.Inventory;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ListenerTrendsTest {

    private static final Map<String, MessageBacklog> BACKLOG =
            Map.of("mail", new MessageBacklog(7, 100, 2, 100, Duration.ZERO));

    private static Inventory.Types handled(boolean complete, Map<String, Long> byNode) {
        Map<String, Map<String, Long>> handled = new HashMap<>();
        byNode.forEach((node, events) -> handled.put(node, Map.of("mail", events)));
        return new Inventory.Types(Set.of("mail"), Set.of(), handled, complete);
    }

    @Test
    void addsTheRatesOfAllNodesAndLeavesAGapWhereOneIsNotKnown() {
        Samples samples = Samples.NONE
                .with(5_000, handled(true, Map.of("a", 1_000L, "b", 0L)), BACKLOG)
                .with(10_000, handled(true, Map.of("a", 1_010L, "b", 5L)), Map.of())
                .with(15_000, handled(false, Map.of("a", 1_020L)), null)
                .with(20_000, handled(true, Map.of("a", 1_030L, "b", 500L)), BACKLOG)
                .with(25_000, handled(true, Map.of("a", 1_031L)), BACKLOG);

        assertThat(samples.points().get("mail"))
                .containsExactly(
                        new Point(5_000, null, 9L),
                        new Point(10_000, 3.0, 0L),
                        new Point(15_000, null, null),
                        new Point(20_000, null, 9L),
                        new Point(25_000, 0.2, 9L));
    }

    @Test
    void keepsOnlyTheLastFiveMinutes() {
        Samples samples = Samples.NONE;
        for (long i = 1; i <= 100; i++) {
            samples = samples.with(5_000 * i, handled(true, Map.of("a", i)), BACKLOG);
        }

        assertThat(samples.points().get("mail")).hasSize(60).endsWith(new Point(500_000, 0.2, 9L));
    }
}
