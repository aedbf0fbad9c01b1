package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import org.springframework.boot.SpringBootVersion;

/** Refuses a Spring Boot that lacks classes of which the starter is made. This class uses only what version 3 has. */
final class SpringBootVersions {

    private SpringBootVersions() {}

    static void requireSupported() {
        String version = SpringBootVersion.getVersion();
        if (version != null && version.matches("[1-3]\\..*")) {
            throw new InvalidSupervisorSetupException(
                    "distributed-supervisor works with Spring Boot 4.0, 4.1 and 4.2, but this application has Spring Boot "
                            + version + ".",
                    "Update the application to Spring Boot 4, or remove distributed-supervisor-spring-boot-starter.");
        }
    }
}
