package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.config.Config;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Objects;

/** The configuration of members that only processes of this machine can reach. */
final class Loopback {

    private static final String FIRST_PORT = "benchmark.first-port";
    private static final String IS_FIRST = "benchmark.is-first";

    private Loopback() {}

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** The options for a JVM of a {@link MeasuredCluster}. */
    static List<String> options(int firstPort, boolean first) {
        return List.of(
                "-D" + FIRST_PORT + "=" + firstPort, "-D" + IS_FIRST + "=" + first, "-Dhazelcast.logging.type=none");
    }

    /** The port of the process that the others join. */
    static int firstPort() {
        return Objects.requireNonNull(Integer.getInteger(FIRST_PORT));
    }

    /** Whether the others join this process. */
    static boolean isFirst() {
        return Boolean.getBoolean(IS_FIRST);
    }

    /** The port of this process; 0 for any. */
    static int ownPort() {
        return isFirst() ? firstPort() : 0;
    }

    /** For a process of a {@link MeasuredCluster}. */
    static Config config() {
        Config config = config(firstPort()).setClusterName("benchmark-" + firstPort());
        config.getNetworkConfig().setPort(ownPort()).setPortAutoIncrement(false);
        return config;
    }

    static Config config(int port) {
        Config config = RecommendedHazelcastSettings.applyTo(new Config());
        config.setClusterName("benchmark-" + System.getProperty("user.name"));
        config.setProperty("hazelcast.logging.type", "none");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.socket.bind.any", "false");
        config.getNetworkConfig().setPort(port);
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).addMember("127.0.0.1:" + port);
        return config;
    }
}
