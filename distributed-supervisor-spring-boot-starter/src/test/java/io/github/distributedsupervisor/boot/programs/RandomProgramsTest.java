package io.github.distributedsupervisor.boot.programs;

import org.junit.jupiter.api.Test;

class RandomProgramsTest {

    @Test
    void programsDoWhatTheManualSays() {
        ClusterRunner.assertProgramsHold(Stage.h2(), 500);
    }
}
