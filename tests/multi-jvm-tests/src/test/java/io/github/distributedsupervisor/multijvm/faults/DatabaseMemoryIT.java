package io.github.distributedsupervisor.multijvm.faults;

import org.junit.jupiter.api.Test;

/** The database mode with its records in memory outlasts a kill, whichever set-up the other tests use. */
class DatabaseMemoryIT {

    @Test
    void childrenOfAKilledNodeReturnWithTheirStates() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("memory", 2)) {
            cluster.omitRecordsSetting();
            cluster.start(0, 1);
            cluster.awaitActive(0, 1);
            cluster.startChildren(0);
            cluster.load(0, 1);
            cluster.awaitSpreadOver(0, 1);
            int victim = (int) (Scenario.SEED & 1);
            cluster.node(victim).kill();
            cluster.awaitAllRunningOn(1 - victim);
            cluster.commitAll(1 - victim);
            cluster.judge(1);
        }
    }
}
