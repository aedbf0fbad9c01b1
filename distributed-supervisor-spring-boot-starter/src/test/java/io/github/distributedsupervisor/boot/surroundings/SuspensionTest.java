package io.github.distributedsupervisor.boot.surroundings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.surroundings.Office.Desk;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.Scheduled;

/** In a suspended machine, the time of day advances while the monotonic clock stands still. */
@ExtendWith(OutputCaptureExtension.class)
class SuspensionTest {

    private static final Duration NIGHT = Duration.ofHours(8);
    private static final Duration DELAY = Duration.ofHours(4);

    static class Jobs {
        public static String cron() {
            return "0 0 " + Instant.now().plus(DELAY).atZone(ZoneOffset.UTC).getHour() + " * * *";
        }

        @Scheduled(
                cron = "#{T(io.github.distributedsupervisor.boot.surroundings.SuspensionTest.Jobs).cron()}",
                zone = "UTC")
        @OncePerCluster("nightly")
        public void run() {
            Office.DONE.add("cron");
        }
    }

    /** Plans each kind of work for the middle of the night. */
    private static Desk plan(SupervisorCluster cluster) {
        DistributedSupervisor supervisor = cluster.supervisor();
        cluster.awaitRunning("nightly");
        Desk desk = supervisor.entity("desk", "1", Desk.class);
        desk.remindIn(DELAY);
        supervisor
                .startChild(ChildSpec.of("durable").name("sleeper").passivateAfter(Duration.ofMillis(50)))
                .as(Desk.class)
                .remindIn(DELAY);
        supervisor.messages().after(DELAY).to("desk", "2", Desk.class).note("message");
        await().until(() -> supervisor.whereis("sleeper").orElseThrow().status() == ChildStatus.PASSIVE);
        return desk;
    }

    private static void assertAhead(Desk desk, Duration ahead) {
        assertThat(Duration.between(Instant.now(), desk.now())).isCloseTo(ahead, Duration.ofMinutes(1));
    }

    private static void awaitPlannedWork() {
        await().untilAsserted(() ->
                assertThat(Office.DONE).contains("cron", "message", "reminder of desk:1", "reminder of sleeper"));
    }

    @Test
    void theTimeFollowsBothClocksButNotOneAlone(CapturedOutput log) {
        try (SupervisorCluster cluster = Office.start(1, Jobs.class)) {
            HazelcastInstance node = cluster.node(0).hazelcast();
            Desk desk = plan(cluster);
            int answer = desk.count("key");

            Office.databaseAhead = NIGHT;
            await().until(() -> log.getAll().contains("that of the database is PT8H ahead"));
            assertAhead(desk, Duration.ZERO);

            Office.databaseAhead = Duration.ZERO;
            Office.setClock(node, NIGHT);
            await().until(() -> log.getAll().contains("is PT8H ahead, and that of the database agrees"));
            await().ignoreExceptions().untilAsserted(() -> assertAhead(desk, Duration.ZERO));
            assertThat(Office.DONE).isEmpty();

            Office.databaseAhead = NIGHT;
            awaitPlannedWork();
            assertAhead(desk, NIGHT);
            assertThat(desk.count("key"))
                    .as("a retry by a caller that was suspended too")
                    .isEqualTo(answer);
        }
    }

    @Test
    void allNodesCatchUpAfterASuspension() {
        try (SupervisorCluster cluster = Office.start(2, Jobs.class)) {
            plan(cluster);

            Office.databaseAhead = NIGHT;
            cluster.nodes().forEach(node -> Office.setClock(node.hazelcast(), NIGHT));

            awaitPlannedWork();
        }
    }

    @Test
    void aNewNodeCorrectsALateClusterInsteadOfInheritingItsTime() {
        try (SupervisorCluster cluster = Office.start(1, Jobs.class)) {
            plan(cluster);
            Desk onOldNode = cluster.supervisor()
                    .startChild(ChildSpec.of("durable")
                            .name("old")
                            .preferredNode(cluster.node(0).name()))
                    .as(Desk.class);

            Office.databaseAhead = NIGHT;
            Office.newNodesAhead = NIGHT;
            Office.withoutWeb(cluster::start);

            awaitPlannedWork();
            await().untilAsserted(() -> assertAhead(onOldNode, NIGHT));
            cluster.stop(0);
            assertAhead(cluster.supervisor(1).entity("desk", "1", Desk.class), NIGHT);
        }
    }
}
