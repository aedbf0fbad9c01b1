package io.github.distributedsupervisor.boot.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.test.SupervisorCluster;
import io.github.distributedsupervisor.test.SupervisorClusterTest;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.PropertySource;

/** A cluster test uses the database of the application only when it is asked to. */
class StoredApplicationTest {

    @Configuration(proxyBeanMethods = false)
    @Import(RoomApplication.class)
    @PropertySource("classpath:stored-application.properties")
    static class Stored {}

    @Configuration(proxyBeanMethods = false)
    @Import(RoomApplication.class)
    @PropertySource("classpath:database-application.properties")
    static class Decided {}

    @Test
    @SupervisorClusterTest(
            nodes = 1,
            classes = Decided.class,
            properties = "distributed-supervisor.cluster.interface=auto")
    void applicationInTheDatabaseModeGetsTheDatabaseOfTheTest(SupervisorCluster cluster) {
        assertThat(storeOf(cluster)).isEqualTo("none");

        cluster.database().makeUnavailable();

        await().until(() ->
                cluster.supervisor().operations().role().orElseThrow().databaseProblem() != null);
    }

    private static String storeOf(SupervisorCluster cluster) {
        return cluster.node(0)
                .applicationContext()
                .getEnvironment()
                .getProperty("distributed-supervisor.store.type", "");
    }

    @Test
    @SupervisorClusterTest(nodes = 1, classes = Stored.class)
    void clusterTestLeavesTheDatabaseAlone(SupervisorCluster cluster) {
        assertThat(storeOf(cluster)).isEqualTo("none");
    }

    @Test
    @SupervisorClusterTest(
            nodes = 1,
            classes = Stored.class,
            properties = {"distributed-supervisor.store.type=jdbc", "spring.datasource.url=jdbc:h2:mem:asked"})
    void clusterTestUsesTheDatabaseWhenAsked(SupervisorCluster cluster) {
        assertThat(storeOf(cluster)).isEqualTo("jdbc");
    }
}
