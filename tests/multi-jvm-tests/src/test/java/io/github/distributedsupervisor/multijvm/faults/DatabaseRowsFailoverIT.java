package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Durable counters with {@code fastFailover} are soon back, and no replaced instance answers for them. */
class DatabaseRowsFailoverIT {

    private static final int ROUNDS = Scenario.rounds(1);
    private static final int CHILDREN = 100;

    /** A child that has run for a shorter time is suspected of having killed its node. */
    private static final Duration RUN_WELL = Duration.ofSeconds(3);

    private final Random random = new Random(Scenario.SEED);

    private static Tallies fastTallies(DatabaseCluster cluster) {
        cluster.addOption("-D" + Tally.FAST_FAILOVER + "=true");
        return new Tallies(cluster);
    }

    @Test
    void readsAndIncrementsAreLinearizable() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("rows-failover-history", 3, 0)) {
            cluster.addOption("-Ddistributed-supervisor.cluster.heartbeat-timeout=8s");
            Tallies tallies = fastTallies(cluster);
            tallies.startRecording(0, 1);
            for (int round = 0; round < ROUNDS; round++) {
                int paused = awaitWhole(cluster, tallies);
                cluster.processes.pause(paused);
                awaitAlone(cluster, tallies, 1 - paused);
                cluster.processes.resume(paused);

                cluster.network.split(awaitWhole(cluster, tallies));
                awaitAlone(cluster, tallies, 1 - cluster.awaitStandbyAmong(0, 1));
                cluster.network.heal();

                int killed = awaitWhole(cluster, tallies);
                cluster.node(killed).kill();
                awaitAlone(cluster, tallies, 1 - killed);
                tallies.startRecording(killed);
            }
            awaitWhole(cluster, tallies);
            replaceNodesThatStillRun(cluster, tallies);
            tallies.assertLinearizable();
        }
    }

    /** Returns the victim of the next fault, at a random moment. */
    private int awaitWhole(DatabaseCluster cluster, Tallies tallies) throws Exception {
        cluster.awaitActive(0, 1);
        tallies.awaitProgress(random.nextInt(2));
        Thread.sleep(random.nextInt(2_000));
        return random.nextInt(2);
    }

    private static void awaitAlone(DatabaseCluster cluster, Tallies tallies, int survivor) throws Exception {
        cluster.awaitRole(survivor, role -> role.get("listed") == 1 && !role.containsKey(Kind.STANDBY.name()));
        tallies.awaitProgress(survivor);
    }

    /**
     * The longest overlap: both nodes lose the database, and renew each other's leases for the outage tolerance. A third one that
     * does not reach them takes their children meanwhile. Counters that were only read there have no unsaved change to wait for.
     */
    private static void replaceNodesThatStillRun(DatabaseCluster cluster, Tallies tallies) throws Exception {
        String read = "call-all " + Tally.READ + " " + Tally.AWAKE + " 0 " + TallyCalls.COUNTERS + " 2";
        tallies.callAll(0, Tally.READ, Tally.AWAKE, TallyCalls.COUNTERS);
        cluster.network.split(2);
        cluster.network.cutOffDatabase(0, 1);
        tallies.startRecording(2);
        awaitAlone(cluster, tallies, 2);
        assertThat(tallies.callAll(2, Tally.ADD, Tally.AWAKE, TallyCalls.COUNTERS))
                .isEqualTo(TallyCalls.COUNTERS);

        Map<String, Long> outdated = cluster.node(0).ask(read);

        assertThat(cluster.role(0)).containsKey(Kind.ACTIVE.name());
        String local = "local-with " + Tally.AWAKE;
        assertThat(cluster.node(0).ask(local).get("local")
                        + cluster.node(1).ask(local).get("local"))
                .as("replaced instances; some may have stopped when the outage began")
                .isPositive();
        assertThat(outdated).as("their answers").containsEntry("failed", (long) TallyCalls.COUNTERS);
        cluster.network.heal();
        long term = cluster.role(2).get("term");
        cluster.awaitRole(0, role -> role.get("term") >= term);
        tallies.awaitProgress(2);
        assertThat(tallies.callAll(2, Tally.READ, Tally.AWAKE, TallyCalls.COUNTERS))
                .isEqualTo(TallyCalls.COUNTERS);
    }

    @Test
    void childrenAnswerSoonAfterTheLossOfOneNodeAndOfAll() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("rows-failover-times", 4, 0)) {
            Tallies tallies = fastTallies(cluster);
            cluster.start(0, 1);
            cluster.awaitActive(0, 1);
            startAwake(cluster, tallies, 0, 1);

            long killedOne = System.nanoTime();
            cluster.node(1).kill();
            Duration afterOne = untilAllAnswer(cluster, 0, killedOne);

            cluster.start(1);
            cluster.awaitActive(0, 1);
            long killedAll = System.nanoTime();
            cluster.node(0).kill();
            cluster.node(1).kill();
            cluster.start(2, 3);
            long started = System.nanoTime();
            cluster.awaitRole(2, role -> !role.containsKey(Kind.STANDBY.name()));
            Duration untilListed = Duration.ofNanos(System.nanoTime() - started);
            Duration afterAll = untilAllAnswer(cluster, 2, started);

            assertThat(cluster.role(2)).as("other children would still wait").containsEntry("waits", 1L);
            System.out.println("SEEN after_kill_of_one_ms=" + afterOne.toMillis() + " start_of_applications_ms="
                    + Duration.ofNanos(started - killedAll).toMillis() + " as_standby_ms=" + untilListed.toMillis()
                    + " after_that_start_ms=" + afterAll.toMillis());
            TimeLimits.check("until all children answer after the kill of one node", afterOne, Duration.ofSeconds(2));
            TimeLimits.check(
                    "until all children answer after the successors of all nodes have started",
                    afterAll,
                    Duration.ofSeconds(15));
        }
    }

    /** Each counter is 1 afterwards, and each node runs some. */
    private static void startAwake(DatabaseCluster cluster, Tallies tallies, int... indexes) throws Exception {
        tallies.callAll(0, Tally.ADD, Tally.AWAKE, CHILDREN);
        for (int index : indexes) {
            cluster.awaitRole(index, role -> role.get("local") >= CHILDREN / 4);
        }
        await().until(() -> cluster.node(0).ask("safe").get("safe") == 1);
        await().during(RUN_WELL).until(() -> tallies.callAll(0, Tally.READ, Tally.AWAKE, CHILDREN) == CHILDREN);
    }

    /** Reads all counters through a node. A read that went to a killed node fails, and is repeated. */
    private static Duration untilAllAnswer(DatabaseCluster cluster, int index, long since) {
        Map<String, Long> answers = await().atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(10))
                .until(
                        () -> cluster.node(index).ask("call-all " + Tally.READ + " " + Tally.AWAKE + " 0 " + CHILDREN),
                        all -> all.get("failed") == 0);
        Duration taken = Duration.ofNanos(System.nanoTime() - since);
        assertThat(answers).containsEntry("sum", (long) CHILDREN);
        return taken;
    }
}
