package io.github.distributedsupervisor.boot.programs;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresProgramsIT {

    @Test
    void programsDoWhatTheManualSays() {
        ClusterRunner.assertProgramsHold(Stage.postgresql(), 20_000);
    }
}
