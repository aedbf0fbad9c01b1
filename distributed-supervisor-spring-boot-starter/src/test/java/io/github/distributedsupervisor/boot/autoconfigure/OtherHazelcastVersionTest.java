package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.Hazelcast;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

/** A node cannot join nodes with another minor version of Hazelcast, and says what to do. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class OtherHazelcastVersionTest {

    private static final String VERSION = "hazelcast.internal.override.version";

    private final String cluster = "upgrade-" + UUID.randomUUID();
    private final int port = 23_000 + 10 * ThreadLocalRandom.current().nextInt(200);

    /** Starts a member that reports an older version, in its own class loader. */
    private AutoCloseable startOlderMember() throws ReflectiveOperationException {
        URL jar = Hazelcast.class.getProtectionDomain().getCodeSource().getLocation();
        URLClassLoader classes = new URLClassLoader(new URL[] {jar}, ClassLoader.getPlatformClassLoader());
        Thread current = Thread.currentThread();
        ClassLoader before = current.getContextClassLoader();
        current.setContextClassLoader(classes);
        System.setProperty(VERSION, "5.4.0");
        try {
            Class<?> config = classes.loadClass("com.hazelcast.config.Config");
            Object member = classes.loadClass("com.hazelcast.core.Hazelcast")
                    .getMethod("newHazelcastInstance", config)
                    .invoke(
                            null,
                            config.getMethod("loadFromString", String.class).invoke(null, yaml()));
            return () -> classes.loadClass("com.hazelcast.core.HazelcastInstance")
                    .getMethod("shutdown")
                    .invoke(member);
        } finally {
            System.clearProperty(VERSION);
            current.setContextClassLoader(before);
        }
    }

    private String yaml() {
        return """
                hazelcast:
                  cluster-name: %s
                  properties: {hazelcast.phone.home.enabled: false, hazelcast.socket.bind.any: false,
                    hazelcast.shutdownhook.enabled: false, hazelcast.wait.seconds.before.join: 0}
                  network:
                    port: {port: %d}
                    interfaces: {enabled: true, interfaces: [127.0.0.1]}
                    join: {auto-detection: {enabled: false}, multicast: {enabled: false},
                      tcp-ip: {enabled: true, member-list: [127.0.0.1]}}
                """.formatted(cluster, port);
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        SupervisorHazelcastAutoConfiguration.class,
        HazelcastAutoConfiguration.class,
        SupervisorAutoConfiguration.class
    })
    static class Application {}

    @Test
    void refusedNodeExplainsBothSolutions(CapturedOutput output) throws Exception {
        try (AutoCloseable older = startOlderMember()) {
            assertThat(older).isNotNull();
            assertThatThrownBy(() -> SpringApplication.run(
                            Application.class,
                            "--spring.main.web-application-type=none",
                            "--distributed-supervisor.cluster.name=" + cluster,
                            "--distributed-supervisor.cluster.port=" + port))
                    .isNotNull();
        }
        assertThat(output)
                .contains("APPLICATION FAILED TO START")
                .containsPattern("This node has Hazelcast 5\\.\\S+ and cannot join the nodes that run, which have 5.4")
                .contains(
                        "<hazelcast.version>5.4.0</hazelcast.version>",
                        "Or stop all nodes",
                        "only declared children come back");
    }
}
