package io.github.distributedsupervisor.boot.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.autoconfigure.Relay;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Counts the round trips of two idle nodes with the shipped settings, which have entities, listeners and jobs. */
@EnabledIf(Clusters.HAS_SERVER)
class ServerIdleCostsIT {

    private static final boolean POSTGRES = System.getProperty("postgresql.url") != null;

    /** Only on PostgreSQL does a member renew its address and read the others in one statement. */
    private static final int MOST = POSTGRES ? 12 : 13;

    private static final int NODES = 2;
    private static final Duration WATCHED = Duration.ofSeconds(12);

    @Test
    void idleNodeMakesFewRoundTrips() throws Exception {
        try (Relay relay = new Relay(System.getProperty(POSTGRES ? "postgresql.url" : "mariadb.url"));
                SupervisorCluster cluster = Clusters.start(
                        Plant.class,
                        NODES,
                        List.of(
                                "spring.datasource.url=" + relay.url(),
                                "spring.datasource.username=" + (POSTGRES ? "postgres" : "root"),
                                "supervisor-test.database=application",
                                "distributed-supervisor.cluster.name=idle-" + UUID.randomUUID(),
                                "distributed-supervisor.store.initialize-schema=always",
                                "distributed-supervisor.lease=3s",
                                "distributed-supervisor.sweep-interval=2s"))) {
            assertThat(cluster.supervisor(0).entity(Plant.Machine.class, "idle").count())
                    .isZero();

            // the work of the start can only add to a count
            await().atMost(WATCHED.multipliedBy(4))
                    .untilAsserted(() -> assertThat(perNodeAndSecond(relay)).isLessThanOrEqualTo(MOST));
        }
    }

    /** A count needs a period, because it is about what does not happen. */
    private static double perNodeAndSecond(Relay relay) throws InterruptedException {
        long began = System.nanoTime();
        int before = relay.roundTrips();
        Thread.sleep(WATCHED.toMillis());
        double rate = (relay.roundTrips() - before) * 1e9 / (System.nanoTime() - began) / NODES;
        System.out.println("SEEN round trips of an idle node in a second: " + rate);
        return rate;
    }
}
