package io.github.distributedsupervisor.test.internal.node;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.TcpIpConfig;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import io.github.distributedsupervisor.internal.cluster.database.FailoverTime;
import io.github.distributedsupervisor.internal.turn.hosting.ChildWatch;
import io.github.distributedsupervisor.test.ClusterConfigurer;
import io.github.distributedsupervisor.test.internal.database.DatabaseAccess;
import io.github.distributedsupervisor.test.internal.network.LoopbackNetwork;
import io.github.distributedsupervisor.test.internal.witness.NodeWatch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one node of a test cluster.
 *
 * @param index the number of the node
 * @param clusterName a name that no other cluster has
 * @param place the ports of the node
 * @param addresses returns the addresses that the node can reach now
 * @param watch observes and pauses the children of the node
 * @param configurer makes the changes that the test wants
 * @param locks the folder for lock files without a database
 * @param database the way to the database of the test
 * @param outageTolerance null unless the test asks for the database set-up
 */
public record NodeSetup(
        int index,
        String clusterName,
        LoopbackNetwork.Place place,
        Supplier<List<String>> addresses,
        NodeWatch watch,
        ClusterConfigurer configurer,
        Path locks,
        DatabaseAccess database,
        @Nullable Duration outageTolerance) {

    static final int HEARTBEAT_TIMEOUT_SECONDS = 5;

    private static final Map<String, String> PROPERTIES = Map.ofEntries(
            Map.entry("hazelcast.partition.count", "11"),
            // a member that does not respond is removed after 5 seconds, one whose connections break is removed at once
            Map.entry("hazelcast.heartbeat.interval.seconds", "1"),
            Map.entry("hazelcast.max.no.heartbeat.seconds", Integer.toString(HEARTBEAT_TIMEOUT_SECONDS)),
            Map.entry("hazelcast.connection.monitor.max.faults", "0"),
            Map.entry("hazelcast.merge.first.run.delay.seconds", "2"),
            Map.entry("hazelcast.merge.next.run.delay.seconds", "2"),
            Map.entry("hazelcast.wait.seconds.before.join", "0"),
            Map.entry("hazelcast.shutdownhook.enabled", "false"),
            Map.entry("hazelcast.socket.bind.any", "false"),
            Map.entry("hazelcast.phone.home.enabled", "false"),
            Map.entry("hazelcast.logging.type", "slf4j"));

    /** The call timeout that outlasts a failover in a test cluster. */
    static Duration callTimeout(Duration lease) {
        return FailoverTime.callTimeout(Duration.ofSeconds(HEARTBEAT_TIMEOUT_SECONDS), lease);
    }

    /** The name of the node. */
    public String name() {
        return "node-" + index;
    }

    /** Whether the user context is that of a member whose configuration was changed by {@link #applyTo}. */
    public boolean watches(Map<String, Object> userContext) {
        return userContext.get(ChildWatch.KEY) == watch;
    }

    /** Changes a configuration so that its member joins the test cluster. Keeps the other settings. */
    public Config applyTo(Config config) {
        config.setClusterName(clusterName);
        config.setInstanceName(clusterName + "-" + name()); // otherwise nodes could share one instance
        PROPERTIES.forEach(config::setProperty);
        config.getJetConfig().setEnabled(false);
        config.getMetricsConfig().setEnabled(false);
        config.getAdvancedNetworkConfig().setEnabled(false);
        NetworkConfig network = config.getNetworkConfig();
        network.setPort(place.memberPort()).setPortAutoIncrement(false);
        network.setPublicAddress(place.publicAddress());
        network.setOutboundPorts(List.of()).setOutboundPortDefinitions(List.of(place.outboundPorts()));
        network.getInterfaces().setEnabled(true).setInterfaces(List.of("127.0.0.1"));
        JoinConfig join = new JoinConfig();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.setTcpIpConfig(new ReachableMembers(addresses));
        network.setJoin(join);
        config.getUserContext().put(ChildWatch.KEY, watch);
        configurer.hazelcast(config, index);
        return RecommendedHazelcastSettings.membersOnly(RecommendedHazelcastSettings.applyTo(config));
    }

    private static final class ReachableMembers extends TcpIpConfig {

        private final Supplier<List<String>> addresses;

        ReachableMembers(Supplier<List<String>> addresses) {
            this.addresses = addresses;
            setEnabled(true);
        }

        @Override
        public List<String> getMembers() {
            return addresses.get();
        }
    }
}
