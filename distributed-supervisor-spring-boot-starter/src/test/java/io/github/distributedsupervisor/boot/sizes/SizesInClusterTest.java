package io.github.distributedsupervisor.boot.sizes;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.springframework.context.ApplicationContext;

/** Calls each child from its own node and from another one. Uses the database server, if there is one. */
@Tag("slow")
class SizesInClusterTest extends SizeCases {

    private static SupervisorCluster cluster;

    @BeforeAll
    static void start() {
        List<String> properties = new ArrayList<>(Clusters.hasServer() ? Clusters.server() : Clusters.h2());
        properties.addAll(List.of(
                "distributed-supervisor.store.initialize-schema=always",
                "distributed-supervisor.lease=10s",
                "supervisor-test.database=application"));
        cluster = Clusters.start(Archive.class, 2, properties);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Override
    List<ApplicationContext> nodes() {
        return List.of(cluster.node(0).applicationContext(), cluster.node(1).applicationContext());
    }
}
