package io.github.distributedsupervisor.boot.surroundings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.map.IMap;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.surroundings.Office.Desk;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** Declared children come back when the database loses their rows under running nodes. */
class LostRowsTest {

    static class Declared {
        @Scheduled(fixedDelay = 100)
        @OncePerCluster("billing")
        @Transactional
        public void bill() {
            Office.DONE.add("bill");
        }

        @Bean
        List<ChildSpec> desks() {
            return List.of(
                    ChildSpec.of("durable").name("ended"),
                    ChildSpec.of("desk").name("transactional"),
                    ChildSpec.of("durable").name("awake"),
                    ChildSpec.of("durable").name("asleep").passivateAfter(Duration.ofMillis(50)));
        }
    }

    private static final List<String> NAMES = List.of("transactional", "awake", "asleep", "ended");

    private static void awaitDeclared(SupervisorCluster cluster) {
        DistributedSupervisor supervisor = cluster.supervisor();
        cluster.awaitRunning("billing");
        for (String name : NAMES) {
            await().ignoreExceptions()
                    .until(() -> supervisor.child(name, Desk.class).count("before") == 1);
        }
        await().until(() -> supervisor.whereis("asleep").orElseThrow().status() == ChildStatus.PASSIVE);
        // until then, the nodes could write back the record of the sleeping child
        await().until(() -> cluster.node(0).hazelcast().getDistributedObjects().stream()
                .noneMatch(each -> each instanceof IMap<?, ?> map && map.containsKey("asleep")));
    }

    private static JdbcTemplate jdbc(SupervisorCluster cluster) {
        return cluster.node(0).applicationContext().getBean(JdbcTemplate.class);
    }

    private static void awaitBack(SupervisorCluster cluster) {
        await().untilAsserted(() -> assertThat(
                        jdbc(cluster).queryForList("select child_name from supervised_child", String.class))
                .contains("billing")
                .containsAll(NAMES));
        Office.DONE.clear();
        await().until(() -> Office.DONE.size() > 2);
    }

    private static int count(SupervisorCluster cluster, String name) {
        return cluster.supervisor().child(name, Desk.class).count("after");
    }

    @Test
    void afterAllTablesAreEmptied() {
        try (SupervisorCluster cluster = Office.start(1, Declared.class)) {
            awaitDeclared(cluster);

            for (String table : List.of("supervised_child", "supervisor_group", "supervisor_member")) {
                jdbc(cluster).update("delete from " + table);
            }

            awaitBack(cluster);
            assertThat(count(cluster, "awake")).as("follows its row").isEqualTo(1);
            assertThat(count(cluster, "transactional")).isEqualTo(1);
            assertThat(count(cluster, "asleep")).isEqualTo(1);
        }
    }

    @Test
    void afterARestoreToBeforeTheirRowsButNotIfTheyWereTerminated() {
        try (SupervisorCluster cluster = Office.start(2, Declared.class)) {
            awaitDeclared(cluster);
            cluster.supervisor().terminateChild("ended");

            jdbc(cluster)
                    .update("delete from supervised_child where child_name in ('billing', 'transactional', 'asleep')");

            awaitBack(cluster);
            assertThat(count(cluster, "awake")).isEqualTo(2);
            assertThat(count(cluster, "transactional")).isEqualTo(1);
            assertThat(cluster.supervisor().whereis("ended")).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void afterTwoLossesThatTheNodeReportsAsOne() {
        try (SupervisorCluster cluster = Office.start(1, Declared.class)) {
            awaitDeclared(cluster);

            for (int i = 0; i < 2; i++) {
                jdbc(cluster).update("delete from supervised_child where child_name = 'billing'");
                awaitBack(cluster);
            }
        }
    }
}
