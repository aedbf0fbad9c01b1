package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** Both nodes read and increment durable counters that fall asleep and wake, while nodes, network and database fail. */
class DatabaseRowsHistoryIT {

    private static final int ROUNDS = Scenario.rounds(2);
    private static final int SECONDS_WITHOUT_REPLICA = 8;

    private final Random random = new Random(Scenario.SEED);

    @Test
    void readsAndIncrementsAreLinearizable() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("rows-history", 2, 0);
                ReplicatedDatabase servers = new ReplicatedDatabase()) {
            cluster.addOption("-Dspring.datasource.url=" + ReplicatedDatabase.URL);
            Tallies tallies = new Tallies(cluster);
            tallies.startRecording(0, 1);
            for (int round = 0; round < ROUNDS; round++) {
                pause(cluster, tallies);
                split(cluster, tallies);
                if (round == 0) {
                    promote(cluster, tallies, servers);
                }
                kill(cluster, tallies);
            }
            awaitWhole(cluster, tallies);
            assertThat(servers.list()).startsWith("~rows ");
            tallies.assertLinearizable();
        }
    }

    /** Returns the victim of the next fault, at a random moment. */
    private int awaitWhole(DatabaseCluster cluster, Tallies tallies) throws Exception {
        cluster.awaitActive(0, 1);
        tallies.awaitProgress(random.nextInt(2));
        Thread.sleep(random.nextInt(3_000));
        return random.nextInt(2);
    }

    private static void awaitAlone(DatabaseCluster cluster, Tallies tallies, int survivor) throws Exception {
        cluster.awaitActive(survivor);
        tallies.awaitProgress(survivor);
    }

    private void kill(DatabaseCluster cluster, Tallies tallies) throws Exception {
        int victim = awaitWhole(cluster, tallies);
        cluster.node(victim).kill();
        awaitAlone(cluster, tallies, 1 - victim);
        tallies.startRecording(victim);
    }

    private void pause(DatabaseCluster cluster, Tallies tallies) throws Exception {
        int victim = awaitWhole(cluster, tallies);
        cluster.processes.pause(victim);
        awaitAlone(cluster, tallies, 1 - victim);
        cluster.processes.resume(victim);
    }

    private void split(DatabaseCluster cluster, Tallies tallies) throws Exception {
        cluster.network.split(awaitWhole(cluster, tallies));
        awaitAlone(cluster, tallies, 1 - cluster.awaitStandbyAmong(0, 1));
        cluster.network.heal();
    }

    /** The replica stops first, so the primary takes commits with it. */
    private void promote(DatabaseCluster cluster, Tallies tallies, ReplicatedDatabase servers) throws Exception {
        awaitWhole(cluster, tallies);
        servers.stopReplica();
        for (int second = 0; second < SECONDS_WITHOUT_REPLICA; second++) {
            servers.cancelWaitingCommits();
            Thread.sleep(1_000);
        }
        servers.losePrimaryAndPromote();
    }
}
