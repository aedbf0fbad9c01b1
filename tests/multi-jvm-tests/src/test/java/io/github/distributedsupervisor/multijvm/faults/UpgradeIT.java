package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** All children keep their states when Hazelcast is upgraded by the steps of docs/operations/deployments.md. */
class UpgradeIT {

    private static final Duration AWAY = Duration.ofSeconds(60);

    @Test
    void allChildrenAreBackWithTheirStates() throws Exception {
        Path older = Path.of(Objects.requireNonNull(System.getProperty("older-hazelcast.jar")));
        assertThat(older).exists();
        try (FaultCluster cluster =
                Scenario.named("upgrade").nodes(3).stored().hazelcast(older).start()) {
            cluster.startChildren();
            cluster.awaitAllRunning(0, cluster.size());
            Map<String, Long> committed = new TreeMap<>();
            for (String child : cluster.names()) {
                committed.put(
                        child, cluster.node(1).ask("commit " + child + " 3").get("count"));
            }

            long began = System.nanoTime();
            cluster.stop(0, 1, 2);
            long stopped = System.nanoTime();
            cluster.useTheBuild();
            cluster.launchAll();
            cluster.awaitAllRunning(0, cluster.size());
            long back = System.nanoTime();

            int behind = 0;
            for (Map.Entry<String, Long> each : committed.entrySet()) {
                Long count = cluster.node(0).ask("count " + each.getKey()).get("count");
                behind += count == null || count < each.getValue() ? 1 : 0;
            }
            cluster.awaitCalm(); // children still move to the node that started last
            Verdict verdict = Verdict.of(
                    cluster,
                    1,
                    gap -> true,
                    " from=" + older.getFileName() + " states_lost=" + behind + " stop_ms="
                            + (stopped - began) / 1_000_000 + " away_ms=" + (back - began) / 1_000_000);
            assertThat(behind).isZero();
            verdict.assertOneInstanceOfEach();
            TimeLimits.check("until all children are back", Duration.ofNanos(back - began), AWAY);
        }
    }
}
