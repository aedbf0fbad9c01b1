package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.Clusters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresProgramsIT {

    @Test
    void programsDoWhatTheManualSays() {
        ClusterRunner.assertProgramsHold(Clusters.postgresql(), 20_000);
    }
}
