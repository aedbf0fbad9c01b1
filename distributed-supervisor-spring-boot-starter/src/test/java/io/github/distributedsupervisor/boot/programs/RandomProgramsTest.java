package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.Clusters;
import org.junit.jupiter.api.Test;

class RandomProgramsTest {

    @Test
    void programsDoWhatTheManualSays() {
        ClusterRunner.assertProgramsHold(Clusters.h2(), "v0.6", 500);
    }

    @Test
    void programsWithTheEarlierDefaultsDoWhatTheyDid() {
        ClusterRunner.assertProgramsHold(Clusters.h2(), "v0.5", 150);
    }
}
