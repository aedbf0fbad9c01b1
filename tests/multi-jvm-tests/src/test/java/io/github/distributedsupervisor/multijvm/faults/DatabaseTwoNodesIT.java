package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Two nodes and a database outlast the loss of either node, a split, a pause during a start, and a node without the database. */
class DatabaseTwoNodesIT {

    private static final int ROUNDS = Scenario.rounds(1);
    private static final Duration BACK_AFTER = Duration.ofSeconds(6);
    private static final Duration PAUSE = Duration.ofMillis(Long.getLong("faults.pause", 30_000));

    /** Replaces the default of {@code cluster.heartbeat-timeout}. */
    private static final @Nullable String HEARTBEAT = System.getProperty("faults.heartbeat");

    private final Random random = new Random(Scenario.SEED);
    private final List<Duration> awayAfterKills = new ArrayList<>();

    @Test
    void childrenReturnAndNeverRunTwice() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("two-nodes", 2)) {
            if (HEARTBEAT != null) {
                cluster.addOption("-Ddistributed-supervisor.cluster.heartbeat-timeout=" + HEARTBEAT);
            }
            cluster.start(0, 1);
            cluster.awaitActive(0, 1);
            cluster.startChildren(0);
            cluster.load(0, 1);
            for (int round = 0; round < ROUNDS; round++) {
                int oldest = cluster.node(0).ask("member").get("oldest") == 1 ? 0 : 1;
                // Either node may have started first, so the seed chooses by age.
                cutOffDatabase(cluster, random.nextBoolean() ? oldest : 1 - oldest);
                kill(cluster, 1 - oldest, "kill of the younger node");
                kill(cluster, oldest, "kill of the older node");
                split(cluster);
                pause(cluster, random.nextInt(2));
            }
            cluster.judge(ROUNDS);
        }
        TimeLimits.check("until all children run after a kill", Verdict.quantile(awayAfterKills, 1), BACK_AFTER);
    }

    private static void cutOffDatabase(DatabaseCluster cluster, int victim) throws Exception {
        cluster.awaitSpreadOver(0, 1);
        long began = System.nanoTime();
        cluster.network.cutOffDatabase(victim);
        cluster.assertStay(Kind.ACTIVE, DatabaseCluster.LEASE.multipliedBy(3), 0, 1);
        cluster.awaitRole(victim, role -> role.get("problem") == 1);
        cluster.network.heal();
        cluster.awaitRole(victim, role -> role.get("problem") == 0);
        assertThat(cluster.states().stoppedAfter(began)).isEmpty();
    }

    private void kill(DatabaseCluster cluster, int victim, String what) throws Exception {
        cluster.awaitSpreadOver(0, 1);
        long began = System.nanoTime();
        cluster.node(victim).kill();
        cluster.awaitAllRunningOn(1 - victim);
        awayAfterKills.add(cluster.awaySince(began, what));
        cluster.start(victim);
        cluster.awaitAllRunningOn(0, 1);
        cluster.load(victim);
    }

    private static void split(DatabaseCluster cluster) throws Exception {
        cluster.awaitSpreadOver(0, 1);
        long began = System.nanoTime();
        cluster.network.split(0);
        int loser = cluster.awaitStandbyAmong(0, 1);
        cluster.awaitIdle(loser, Kind.STANDBY);
        cluster.awaitAllRunningOn(1 - loser);
        cluster.awaySince(began, "split");
        long healed = System.nanoTime();
        cluster.network.heal();
        awaitWhole(cluster, healed, "merge after the split");
        assertThat(cluster.statesOn(1 - loser).stoppedAfter(healed)).isEmpty();
    }

    private static void pause(DatabaseCluster cluster, int victim) throws Exception {
        cluster.awaitSpreadOver(0, 1);
        MoveStep restore = holdInRestore(cluster, victim);
        long began = System.nanoTime();
        cluster.processes.pause(victim);
        restore.release(cluster);
        cluster.awaitAllRunningOn(1 - victim);
        cluster.awaySince(began, "pause");
        cluster.assertStay(Kind.ACTIVE, PAUSE.minusNanos(System.nanoTime() - began), 1 - victim);
        long resumed = System.nanoTime();
        cluster.processes.resume(victim);
        awaitWhole(cluster, resumed, "merge after the pause");
        assertThat(cluster.statesOn(1 - victim).stoppedAfter(resumed)).isEmpty();
    }

    /** Moves a child to the victim, where one then waits in {@code restoreState} until the returned step is released. */
    private static MoveStep holdInRestore(DatabaseCluster cluster, int victim) throws Exception {
        String child = childOn(cluster, 1 - victim);
        MoveStep restore = new MoveStep.InChild(FaultPoint.RESTORING);
        restore.hold(cluster, FaultPoints.ANY_CHILD);
        cluster.node(victim).ask("watch");
        cluster.node(1 - victim).ask("move " + child + " node-" + victim);
        await("the restore of " + child).atMost(Duration.ofSeconds(30)).until(() -> restore.isReached(cluster));
        return restore;
    }

    private static String childOn(DatabaseCluster cluster, int host) throws InterruptedException {
        for (String name : cluster.processes.names()) {
            Map<String, Long> where = cluster.node(host).ask("where " + name);
            if (where.get("host") == host && where.get("running") == 1) {
                return name;
            }
        }
        throw new AssertionError("node " + host + " runs no child");
    }

    private static void awaitWhole(DatabaseCluster cluster, long since, String what) throws Exception {
        cluster.awaitAllRunningOn(0, 1);
        TimeLimits.check(what, Duration.ofNanos(System.nanoTime() - since), Scenario.WHOLE_AGAIN);
        cluster.awaySince(since, what);
    }
}
