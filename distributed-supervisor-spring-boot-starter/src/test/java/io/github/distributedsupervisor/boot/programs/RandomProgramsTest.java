package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.Clusters;
import org.junit.jupiter.api.Test;

class RandomProgramsTest {

    @Test
    void programsDoWhatTheManualSays() {
        ClusterRunner.assertProgramsHold(Clusters.h2(), 450);
    }

    @Test
    void nothingOfOneTenantIsSeenChangedOrDelayedByTheOther() {
        ClusterRunner.assertPairsHold(Clusters.h2(), 20);
    }
}
