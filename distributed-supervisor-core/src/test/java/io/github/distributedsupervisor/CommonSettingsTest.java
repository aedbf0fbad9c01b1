package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.DifferentSettingsException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node with other settings cannot join, but lease and quorum may differ during a rolling restart. */
class CommonSettingsTest {

    @Test
    void refusesDifferentSettingsAndNamesThem() {
        AtomicInteger backups = new AtomicInteger(1);
        try (TestCluster cluster = new TestCluster(builder -> builder.backupCount(backups.getAndIncrement()))) {
            cluster.add();
            assertThatThrownBy(cluster::add)
                    .hasMessageContaining("backup-count=1")
                    .hasMessageContaining("backup-count=2")
                    .isInstanceOfSatisfying(DifferentSettingsException.class, e -> {
                        assertThat(e.node()).startsWith("127.0.0.1:");
                        assertThat(e.differences())
                                .containsExactly(new DifferentSettingsException.Difference("backup-count", "2", "1"));
                    });
            assertThat(cluster.first().nodes()).hasSize(1);
        }
    }

    @Tag("slow")
    @Test
    void rollingRestartMayChangeLeaseAndQuorum() {
        AtomicInteger added = new AtomicInteger();
        try (TestCluster cluster = new TestCluster(builder -> added.getAndIncrement() == 0
                ? builder
                : builder.quorum(Quorum.atLeast(2)).lease(Duration.ofSeconds(5)))) {
            cluster.add();
            cluster.startCounters(10);
            cluster.add();
            cluster.add();
            cluster.nodes.remove(0).leave();

            await().until(cluster::allRunning);
            assertThat(cluster.first().operations().local().lease().needed()).isEqualTo(2);
        }
    }

    @Test
    void samePlacementLambdaCountsAsSameSetting() {
        try (TestCluster cluster = new TestCluster(builder ->
                builder.placement(request -> request.candidates().get(0).id()))) {
            cluster.add();
            cluster.add();
            assertThat(cluster.first().nodes()).hasSize(2);
        }
    }
}
