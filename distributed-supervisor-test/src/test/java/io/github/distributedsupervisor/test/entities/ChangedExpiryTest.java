package io.github.distributedsupervisor.test.entities;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.test.ClusterConfigurer;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.github.distributedsupervisor.test.SupervisorClusterBuilder;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A deployment that raises the expiry keeps the sleeping children whose old time is over. */
@Tag("slow")
class ChangedExpiryTest {

    private static final Duration OLD = Duration.ofSeconds(6);

    @Test
    void longerTimeWins() throws InterruptedException {
        SupervisorClusterBuilder builder = EntitiesTest.withRecordsInMemory()
                .nodes(1)
                .configurer(new ClusterConfigurer() {
                    @Override
                    public void supervisor(DistributedSupervisorBuilder supervisor, int node) {
                        supervisor
                                .sweepInterval(Duration.ofMillis(200))
                                .onDemand(ChildSpec.of("cart")
                                        .passivateAfter(Duration.ofMillis(100))
                                        .expireAfter(node == 0 ? OLD : Duration.ofDays(1)));
                    }
                });
        try (SupervisorCluster cluster = builder.database(Duration.ofMinutes(1)).start()) {
            cluster.supervisor().entity("cart", "kept", Cart.class).add("a");
            cluster.supervisor()
                    .startChild(ChildSpec.of("cart")
                            .name("own-spec")
                            .passivateAfter(Duration.ofMillis(100))
                            .expireAfter(OLD));
            await().until(() -> cluster.supervisor().localChildren().isEmpty());
            cluster.stop(0);
            Thread.sleep(OLD.toMillis());

            DistributedSupervisor next = cluster.start().supervisor();
            cluster.awaitSettled();
            await().until(() -> next.whereis("own-spec").isEmpty());
            await().during(Duration.ofSeconds(2))
                    .until(() -> next.operations().differences().isEmpty());
            assertThat(next.existingEntity("cart", "kept", Cart.class).articles())
                    .containsExactly("a");
        }
    }
}
