package io.github.distributedsupervisor.containers;

import org.junit.jupiter.api.Assumptions;
import org.testcontainers.DockerClientFactory;

final class Docker {

    private Docker() {}

    /** Skips the test without Docker, and prints a line that fails {@code .ci/containers}. */
    static void assumeAvailable() {
        if (!DockerClientFactory.instance().isDockerAvailable()) {
            String message = "CONTAINERS SKIPPED: there is no Docker here, so the image of the sample is NOT tested";
            System.out.println(message);
            Assumptions.abort(message);
        }
    }
}
