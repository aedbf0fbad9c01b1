package io.github.distributedsupervisor.boot.batches;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.autoconfigure.Relay;
import io.github.distributedsupervisor.boot.batches.Warehouse.OrderPlaced;
import io.github.distributedsupervisor.boot.batches.Warehouse.Shipped;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/** Counts the round trips from the publication of an event to the deletion of its row. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresOrderCostsIT {

    private static final String URL = System.getProperty("postgresql.url");

    private final String cluster = "order-costs-" + UUID.randomUUID();

    @Test
    void anEventNeedsOneInsertOneReadAndOneDeletion() throws IOException {
        Warehouse.duringCall = texts -> {};
        JdbcTemplate direct = new JdbcTemplate(new DriverManagerDataSource(URL, "postgres", ""));
        direct.execute("create table if not exists stocked (id varchar(20))");
        try (Relay relay = new Relay(URL);
                ConfigurableApplicationContext node = new SpringApplicationBuilder(Warehouse.class)
                        .web(WebApplicationType.NONE)
                        .properties(
                                "spring.datasource.url=" + relay.url(),
                                "spring.datasource.username=postgres",
                                "distributed-supervisor.cluster.name=" + cluster,
                                "distributed-supervisor.store.initialize-schema=always")
                        .run()) {
            int mail = roundTripsOf(new Shipped("1"), node, relay, direct);
            int booking = roundTripsOf(new OrderPlaced("1"), node, relay, direct);
            System.out.println("round trips of a mail: " + mail + ", of a booking: " + booking);

            assertThat(mail).as("insert, commit; read; delete").isEqualTo(4);
            assertThat(booking)
                    .as("insert, commit; read; limits, the method's SQL, delete, commit")
                    .isLessThanOrEqualTo(7);
        }
    }

    /** The heartbeats and sweeps of the node can only add to a count, so the smallest one is exact. */
    private int roundTripsOf(Object event, ConfigurableApplicationContext node, Relay relay, JdbcTemplate direct) {
        String rows = "select id from supervised_message where cluster_name = ?";
        int least = Integer.MAX_VALUE;
        for (int i = 0; i < 30; i++) {
            int before = relay.roundTrips();
            node.getBean(TransactionTemplate.class).executeWithoutResult(status -> node.publishEvent(event));
            Clusters.await().until(() -> direct.queryForList(rows, cluster).isEmpty());
            least = Math.min(least, relay.roundTrips() - before);
        }
        return least;
    }
}
