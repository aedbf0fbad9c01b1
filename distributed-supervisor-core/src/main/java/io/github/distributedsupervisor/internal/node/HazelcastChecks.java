package io.github.distributedsupervisor.internal.node;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.EndpointConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import io.github.distributedsupervisor.exception.UnfitHazelcastException;
import io.github.distributedsupervisor.exception.UnfitHazelcastException.Reason;
import io.github.distributedsupervisor.internal.cluster.ClientMember;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.OpenPort;
import org.slf4j.Logger;

/** Refuses a Hazelcast instance on which a supervisor cannot run, and warns of dangerous settings. */
final class HazelcastChecks {

    private static final Logger LOG = LogText.logger(HazelcastChecks.class);
    private static final String FAIL_ON_INDETERMINATE = "hazelcast.operation.fail.on.indeterminate.state";

    private HazelcastChecks() {}

    static void check(HazelcastInstance hazelcast) {
        refuseUnfit(hazelcast);
        OpenPort.refuse(hazelcast);
        refuseFailingMerges(hazelcast);
        warnOfOpenAccess(hazelcast.getConfig());
        warnOfEndpoint(hazelcast);
    }

    private static void refuseUnfit(HazelcastInstance hazelcast) {
        boolean lite;
        try {
            lite = hazelcast.getCluster().getLocalMember().isLiteMember();
        } catch (UnsupportedOperationException e) {
            throw new UnfitHazelcastException(
                    Reason.CLIENT,
                    "a supervisor needs a Hazelcast member, but '" + hazelcast.getName()
                            + "' is a client; create it with Hazelcast.newHazelcastInstance");
        }
        if (lite && !ClientMember.is(hazelcast.getCluster().getLocalMember())) {
            throw new UnfitHazelcastException(
                    Reason.LITE_MEMBER,
                    "a supervisor needs a data member, but '" + hazelcast.getName()
                            + "' is a lite member; remove liteMember from its configuration");
        }
    }

    private static void warnOfOpenAccess(Config config) {
        if (config.getSerializationConfig().getJavaSerializationFilterConfig() == null) {
            LOG.warn(
                    "Hazelcast has no filter for Java serialization, so whoever reaches its port can create objects of any"
                            + " class; use RecommendedHazelcastSettings.restrictJavaSerialization(config) or configure"
                            + " your own filter");
        }
        if (config.getClusterName().equals(Config.DEFAULT_CLUSTER_NAME)) {
            LOG.warn(
                    "the cluster has the default name '{}', so this member may join the cluster of another application;"
                            + " set a cluster name in the Hazelcast configuration",
                    Config.DEFAULT_CLUSTER_NAME);
        }
    }

    private static void warnOfEndpoint(HazelcastInstance hazelcast) {
        AdvancedNetworkConfig network = hazelcast.getConfig().getAdvancedNetworkConfig();
        EndpointConfig members = network.getEndpointConfigs().get(EndpointQualifier.MEMBER);
        if (!network.isEnabled()) {
            LOG.warn(
                    "members and clients share one endpoint of Hazelcast instance '{}': when one member hangs,"
                            + " Hazelcast may also remove healthy members; use"
                            + " RecommendedHazelcastSettings.membersOnly(config) before you create the instance, or"
                            + " configure an advanced network yourself",
                    hazelcast.getName());
        } else if (members != null && members.getSocketConnectTimeoutSeconds() == 0) {
            LOG.warn(
                    "the member endpoint of Hazelcast instance '{}' has no connect timeout: after a network split, the"
                            + " two sides may need as long as the split lasted to find each other; set a connect timeout,"
                            + " for example 10 s",
                    hazelcast.getName());
        }
    }

    /**
     * A failed merge drops all entries that are not merged yet, of all maps, and logs "While merging". That happens
     * when a merge policy throws, or a partition is unreachable for 25 s. With this property, one late backup is
     * enough.
     */
    private static void refuseFailingMerges(HazelcastInstance hazelcast) {
        String value = hazelcast.getConfig().getProperty(FAIL_ON_INDETERMINATE);
        if (Boolean.parseBoolean(value == null ? System.getProperty(FAIL_ON_INDETERMINATE) : value)) {
            throw new UnfitHazelcastException(
                    Reason.FAILING_MERGES,
                    FAIL_ON_INDETERMINATE + " is true on Hazelcast instance '" + hazelcast.getName()
                            + "'. One late backup"
                            + " would end the merge after a network split, and children of the smaller side could be lost."
                            + " Remove the property; the supervisor does not need it");
        }
    }
}
