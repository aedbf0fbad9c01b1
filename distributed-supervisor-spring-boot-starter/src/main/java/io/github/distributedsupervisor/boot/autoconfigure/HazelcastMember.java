package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.diagnostics.UnfitHazelcastFailureAnalyzer;
import io.github.distributedsupervisor.boot.internal.setup.member.DatabaseDiscovery;
import io.github.distributedsupervisor.boot.internal.setup.member.HazelcastConfigs;
import io.github.distributedsupervisor.boot.internal.setup.member.MemberAddress;
import io.github.distributedsupervisor.exception.UnfitHazelcastException.Reason;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.List;
import org.slf4j.Logger;

/** Checks that the supervisor can run on a Hazelcast instance. */
final class HazelcastMember {

    private static final Logger LOGGER = LogText.logger(HazelcastMember.class);

    private HazelcastMember() {}

    static HazelcastInstance require(HazelcastInstance hazelcast) {
        if (!(hazelcast.getLocalEndpoint() instanceof Member member)) {
            throw clientRefused();
        }
        if (member.isLiteMember()) {
            throw new InvalidSupervisorSetupException(
                    "The Hazelcast instance is a lite member. Children run on data members, where their records are.",
                    UnfitHazelcastFailureAnalyzer.actionFor(Reason.LITE_MEMBER));
        }
        String hook = hazelcast.getConfig().getProperty(HazelcastConfigs.SHUTDOWN_HOOK);
        if (!"false".equalsIgnoreCase(hook)) {
            LOGGER.warn(
                    "Hazelcast's JVM shutdown hook is on: on SIGTERM this member ends while its children still move."
                            + " Set {}=false in the configuration of the Hazelcast instance.",
                    HazelcastConfigs.SHUTDOWN_HOOK);
        }
        return hazelcast;
    }

    /** Logs a message when this member has found no other, because that is often not intended. */
    static void tellIfAlone(HazelcastInstance hazelcast) {
        if (hazelcast.getCluster().getMembers().size() == 1) {
            LOGGER.info(
                    "Started alone: no other member of the cluster '{}' was found. {}",
                    hazelcast.getConfig().getClusterName(),
                    whyAlone(hazelcast.getConfig()));
        }
    }

    static String whyAlone(Config config) {
        if (DatabaseDiscovery.isUsedBy(config)) {
            return MemberAddress.isLoopbackOnly(config)
                    ? "Others on this machine are looked for in the database."
                    : "Others are looked for in the database, and join when they start.";
        }
        JoinConfig join = config.getAdvancedNetworkConfig().isEnabled()
                ? config.getAdvancedNetworkConfig().getJoin()
                : config.getNetworkConfig().getJoin();
        if (join.getKubernetesConfig().isEnabled()) {
            return "The service '" + join.getKubernetesConfig().getProperty("service-dns")
                    + "' leads to no other pod that runs; it must be headless, with publishNotReadyAddresses: true.";
        }
        if (!join.getTcpIpConfig().isEnabled()) {
            return "If there should be others, compare the cluster names and the join section of the Hazelcast"
                    + " configurations.";
        }
        List<String> members = join.getTcpIpConfig().getMembers();
        if (members.stream().allMatch(HazelcastConfigs::isLoopback)) {
            return "Only processes of this machine are looked for. To find those of other machines, list them in"
                    + " distributed-supervisor.cluster.members, and set distributed-supervisor.cluster.interface.";
        }
        return "None of " + members + " answered. They need the same cluster name, and their ports must be reachable.";
    }

    static InvalidSupervisorSetupException clientRefused() {
        return new InvalidSupervisorSetupException(
                "The Hazelcast instance is a client. Children run on the members of the cluster, not on its clients.",
                UnfitHazelcastFailureAnalyzer.actionFor(Reason.CLIENT));
    }
}
