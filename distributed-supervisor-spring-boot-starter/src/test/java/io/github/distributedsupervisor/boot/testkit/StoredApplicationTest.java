package io.github.distributedsupervisor.boot.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.test.SupervisorCluster;
import io.github.distributedsupervisor.test.SupervisorClusterTest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.PropertySource;
import org.springframework.jdbc.core.JdbcTemplate;

/** A cluster test uses the database of the application only when it is asked to. */
class StoredApplicationTest {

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
        assertThat(tablesOf(cluster)).isEmpty();

        cluster.database().makeUnavailable();

        await().until(() ->
                cluster.supervisor().operations().role().orElseThrow().databaseProblem() != null);
    }

    private static List<String> tablesOf(SupervisorCluster cluster) {
        return cluster.node(0)
                .applicationContext()
                .getBean(JdbcTemplate.class)
                .query("SHOW TABLES", (row, number) -> row.getString(1));
    }

    @Test
    @SupervisorClusterTest(nodes = 1, classes = RoomApplication.class)
    void applicationWithOnlyADataSourceGetsTheDatabaseOfTheTest(SupervisorCluster cluster) {
        assertThat(cluster.supervisor().operations().role()).isPresent();
        assertThat(tablesOf(cluster)).isEmpty();
    }

    @Test
    @SupervisorClusterTest(
            nodes = 1,
            classes = RoomApplication.class,
            properties = "distributed-supervisor.cluster.members=127.0.0.1")
    void applicationWithMembersRunsInMemory(SupervisorCluster cluster) {
        assertThat(cluster.supervisor().operations().role()).isEmpty();
    }

    @Test
    @SupervisorClusterTest(
            nodes = 1,
            classes = RoomApplication.class,
            properties = "supervisor-test.database=application")
    void clusterTestUsesTheDatabaseWhenAsked(SupervisorCluster cluster) {
        assertThat(tablesOf(cluster)).contains("SUPERVISED_CHILD");
    }
}
