package io.github.distributedsupervisor.multijvm.faults;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import java.time.Duration;

/** The settings of most fault tests, with shorter times than the defaults. The module's README lists them. */
final class FastProfile {

    private static final int BACKUPS = 3;
    private static final int MOVES = 32;
    private static final Duration SWEEP = Duration.ofSeconds(2);
    private static final Duration STABLE_AFTER = Duration.ofSeconds(2);

    private FastProfile() {}

    static Config hazelcast(NodeOptions options) {
        Config config = new Config();
        config.setClusterName(options.cluster());
        config.setProperty("hazelcast.logging.type", "slf4j");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.shutdownhook.enabled", "false");
        config.setProperty("hazelcast.socket.bind.any", "false");
        config.setProperty("hazelcast.wait.seconds.before.join", "0");
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface(options.address());
        config.getNetworkConfig().setPort(options.port()).setPortAutoIncrement(false);
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true);
        options.members().forEach(join.getTcpIpConfig()::addMember);
        if (options.defaults()) {
            return RecommendedHazelcastSettings.restrictJavaSerialization(RecommendedHazelcastSettings.applyTo(config));
        }
        config.setProperty("hazelcast.heartbeat.interval.seconds", "1");
        config.setProperty("hazelcast.max.no.heartbeat.seconds", "10");
        config.setProperty("hazelcast.partial.member.disconnection.resolution.heartbeat.count", "3");
        config.setProperty("hazelcast.merge.first.run.delay.seconds", "15");
        config.setProperty("hazelcast.merge.next.run.delay.seconds", "10");
        join.getTcpIpConfig().setConnectionTimeoutSeconds(2);
        return RecommendedHazelcastSettings.membersOnly(RecommendedHazelcastSettings.applyTo(config));
    }

    static void applyTo(DistributedSupervisorBuilder builder, NodeOptions options) {
        // children move soon after a fault, not during the next one
        builder.backupCount(BACKUPS)
                .sweepInterval(SWEEP)
                .rebalance(STABLE_AFTER, MOVES)
                .minResidency(Duration.ZERO);
        builder.lease(options.lease());
    }
}
