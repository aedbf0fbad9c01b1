package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Children outlast an outage of the database for as long as the tolerance says. */
class DatabaseOutageIT {

    private static final Duration OUTAGE = Duration.ofSeconds(60);
    private static final Duration SHORT_TOLERANCE = Duration.ofSeconds(20);

    @Test
    void exhaustedPoolsAndAMinuteWithoutTheDatabaseStopNothing() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("outage", 2)) {
            start(cluster);
            long began = System.nanoTime();
            exhaustPools(cluster);

            cluster.network.cutOffDatabase(0, 1);
            cluster.assertStay(Kind.ACTIVE, OUTAGE.dividedBy(2), 0, 1);
            long halfway = System.nanoTime();
            long answered = cluster.node(0).ask("status").get("ok");
            cluster.assertStay(Kind.ACTIVE, OUTAGE.dividedBy(2), 0, 1);
            assertThat(cluster.node(0).ask("status").get("ok"))
                    .as("answered calls")
                    .isGreaterThan(answered);
            assertThat(cluster.states().storedAfter(halfway))
                    .as("stored without a database")
                    .isZero();

            long healed = System.nanoTime();
            cluster.network.heal();
            await().pollInterval(Duration.ofMillis(500))
                    .until(() -> cluster.states().storedAfter(healed) > 0);
            Duration untilStored = Duration.ofNanos(System.nanoTime() - healed);
            cluster.judge(1);
            assertThat(cluster.states().stoppedAfter(began)).isEmpty();
            TimeLimits.check("until checkpoints are stored again", untilStored, Duration.ofSeconds(20));
        }
    }

    private static void exhaustPools(DatabaseCluster cluster) throws Exception {
        cluster.node(0).ask("hold-pool");
        cluster.node(1).ask("hold-pool");
        cluster.assertStay(Kind.ACTIVE, DatabaseCluster.LEASE, 0, 1);
        long exhausted = System.nanoTime();
        cluster.assertStay(Kind.ACTIVE, DatabaseCluster.LEASE.multipliedBy(3), 0, 1);
        assertThat(cluster.states().storedAfter(exhausted))
                .as("stored with exhausted pools")
                .isPositive();
        for (int i = 0; i < 2; i++) {
            assertThat(cluster.role(i)).containsEntry("problem", 0L);
            cluster.node(i).ask("release-pool");
        }
    }

    @Test
    void afterTheToleranceAllStopAndContinueWithTheirStates() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("long-outage", 2)) {
            cluster.tolerate(SHORT_TOLERANCE);
            start(cluster);

            long began = System.nanoTime();
            cluster.network.cutOffDatabase(0, 1);
            cluster.assertStay(Kind.ACTIVE, SHORT_TOLERANCE.dividedBy(2), 0, 1);
            cluster.awaitIdle(0, Kind.CUT_OFF);
            cluster.awaitIdle(1, Kind.CUT_OFF);
            Duration untilStopped = Duration.ofNanos(System.nanoTime() - began);
            assertThat(cluster.states().stoppedAfter(began)).hasSameElementsAs(cluster.processes.names());
            cluster.assertStay(Kind.CUT_OFF, DatabaseCluster.LEASE, 0, 1);

            long healed = System.nanoTime();
            cluster.network.heal();
            cluster.awaitAllRunningOn(0, 1);
            Duration untilRunning = Duration.ofNanos(System.nanoTime() - healed);
            cluster.judge(1);
            assertThat(cluster.states().statesNotKept()).isEmpty();
            TimeLimits.check("until all have stopped", untilStopped, SHORT_TOLERANCE.plusSeconds(10));
            TimeLimits.check("until all run again", untilRunning, Duration.ofSeconds(20));
        }
    }

    private static void start(DatabaseCluster cluster) throws Exception {
        cluster.start(0, 1);
        cluster.awaitActive(0, 1);
        cluster.startChildren(0);
        cluster.load(0, 1);
        cluster.awaitSpreadOver(0, 1);
    }
}
