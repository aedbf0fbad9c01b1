package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.config.NetworkConfig;
import io.github.distributedsupervisor.boot.internal.setup.PropertyNames;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;

/** Lets the contexts that Spring caches for the tests of an application run beside each other. */
final class TestContexts {

    /** The property source that each test of Spring Boot has. */
    private static final String INLINED = "Inlined Test Properties";

    private static final String SYSTEM = StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME;

    /** Spring caches 32 contexts, and a build may run several JVMs. */
    private static final int PORTS = 256;

    private TestContexts() {}

    /** Gives a test its own cluster, and so its own rows. The sources of the test itself come first, and can choose another name. */
    static void separate(Environment environment) {
        MutablePropertySources sources = sourcesOfTest(environment);
        if (sources != null && sources.contains(SYSTEM)) {
            Map<String, Object> name = Map.of(PropertyNames.PREFIX + ".cluster.name", "test-" + UUID.randomUUID());
            sources.addBefore(SYSTEM, new MapPropertySource("testClusterOfDistributedSupervisor", name));
        }
    }

    static boolean isTest(Environment environment) {
        return sourcesOfTest(environment) != null;
    }

    static void allowMorePorts(Environment environment, NetworkConfig network) {
        if (isTest(environment)) {
            network.setPortCount(Math.min(PORTS, SupervisorProperties.Cluster.LAST_PORT - network.getPort() + 1));
        }
    }

    private static @Nullable MutablePropertySources sourcesOfTest(Environment environment) {
        return environment instanceof ConfigurableEnvironment configurable
                        && configurable.getPropertySources().contains(INLINED)
                ? configurable.getPropertySources()
                : null;
    }
}
