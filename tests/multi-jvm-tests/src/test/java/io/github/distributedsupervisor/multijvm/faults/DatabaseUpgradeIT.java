package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Nodes are replaced one by one by nodes that cannot join their cluster. All children keep their states. */
class DatabaseUpgradeIT {

    private static final int CHILDREN = 500;
    private static final Duration AWAY = Duration.ofSeconds(5);

    @Test
    void updatesHazelcastAndBackWithoutAnOperator() throws Exception {
        Path older = Path.of(Objects.requireNonNull(System.getProperty("older-hazelcast.jar")));
        assertThat(older).exists();
        try (DatabaseCluster cluster = DatabaseCluster.create("hazelcast-update", 6, CHILDREN)) {
            cluster.processes.useHazelcast(older);
            cluster.start(0, 1);
            cluster.awaitActive(0, 1);
            cluster.startChildren(0);

            cluster.useTheBuild();
            Duration forward = update(cluster, 0, 2);
            cluster.processes.useHazelcast(older);
            Duration back = update(cluster, 2, 4);

            cluster.judge(2);
            assertThat(cluster.states().statesNotKept()).isEmpty();
            TimeLimits.check("away in the update", forward, AWAY);
            TimeLimits.check("away on the way back", back, AWAY);
        }
    }

    /** Replaces two nodes as a Deployment does: an old one stops when a new one is ready. Returns the longest gap. */
    private static Duration update(DatabaseCluster cluster, int from, int to) throws Exception {
        cluster.awaitSpreadOver(from, from + 1);
        cluster.load(from, from + 1);
        long oldMinor = cluster.node(from).ask("member").get("minor");
        long began = System.nanoTime();
        for (int i = 0; i < 2; i++) {
            cluster.start(to + i);
            assertThat(cluster.role(to + i)).containsKey(Kind.STANDBY.name());
            assertThat(cluster.isReady(to + i)).isTrue();
            cluster.processes.stop(from + i);
        }
        cluster.awaitAllRunningOn(to, to + 1);
        long newMinor = cluster.node(to).ask("member").get("minor");
        assertThat(newMinor).isNotEqualTo(oldMinor);
        return cluster.awaySince(began, "from 5." + oldMinor + " to 5." + newMinor);
    }
}
