package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

/** A replica that cannot reach the active one is out of service, but never the last one. */
class DatabaseReadinessIT {

    @Test
    void standbyIsOutOfServiceOnlyWhileAnotherNodeServes() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("readiness", 3)) {
            cluster.network.split(0);
            cluster.start(0);
            cluster.start(1);
            assertThat(cluster.isReady(0)).isTrue();
            assertThat(cluster.node(1).ask("readiness")).containsOnlyKeys("REFUSING_TRAFFIC", "CORRECT");

            cluster.network.split(2);
            cluster.awaitActive(0, 1);
            assertThat(cluster.node(1).ask("readiness")).containsOnlyKeys("ACCEPTING_TRAFFIC", "CORRECT");

            cluster.start(2);
            assertThat(cluster.isReady(2)).isFalse();
            cluster.node(0).kill();
            cluster.node(1).kill();
            await().until(() -> cluster.isReady(2));
            assertThat(cluster.role(2)).containsKey("STANDBY");
            cluster.awaitRole(2, role -> role.containsKey("ACTIVE")); // long before the tolerance has passed
            assertThat(cluster.isReady(2)).isTrue();
        }
    }
}
