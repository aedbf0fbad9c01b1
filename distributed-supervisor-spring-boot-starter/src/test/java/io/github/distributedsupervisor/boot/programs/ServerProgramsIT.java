package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.Clusters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(Clusters.HAS_SERVER)
class ServerProgramsIT {

    @Test
    void programsDoWhatTheManualSays() {
        ClusterRunner.assertProgramsHold(Clusters.server(), 20_000);
    }

    @Test
    void nothingOfOneTenantIsSeenChangedOrDelayedByTheOther() {
        ClusterRunner.assertPairsHold(Clusters.server(), 1_000);
    }
}
