package io.github.distributedsupervisor.boot.internal.setup.member;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.instance.BuildInfoProvider;
import com.hazelcast.version.MemberVersion;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.internal.setup.ClusterType;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties.Cluster;
import io.github.distributedsupervisor.boot.internal.setup.TrainingRun;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Creates the Hazelcast configuration of an application that has none, and completes an existing one. */
public final class HazelcastConfigs {

    /** The bean that exists when the application has no Hazelcast configuration of its own. */
    public static final String OWN_CONFIG = "supervisorHazelcastConfig";

    public static final String SHUTDOWN_HOOK = "hazelcast.shutdownhook.enabled";

    private static final Logger LOGGER = LogText.logger(HazelcastConfigs.class);

    private static final int PORTS = 10;

    private static final String NAME_WITHOUT_APPLICATION = "distributed-supervisor";

    private HazelcastConfigs() {}

    /**
     * Creates the configuration of a member. In the database set-up, it may lack an address until {@link MemberAddress}
     * knows where the database is.
     */
    public static Config ownConfig(
            ClusterType type, Cluster cluster, @Nullable String applicationName, @Nullable ClassLoader classLoader) {
        Config config = new Config();
        config.setClusterName(hazelcastName(type, cluster, applicationName));
        NetworkConfig network = config.getNetworkConfig();
        network.setPort(cluster.port()).setPortAutoIncrement(true).setPortCount(portsFrom(cluster));
        JoinConfig join = network.getJoin();
        // auto-detection falls back to multicast, even when multicast is disabled
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        String serviceDns = cluster.kubernetes().serviceDns();
        if (TrainingRun.isActive()) {
            network.getInterfaces().setEnabled(true).addInterface(MemberAddress.LOOPBACK);
        } else if (type == ClusterType.DATABASE) {
            DatabaseDiscovery.PROPERTIES.forEach((name, value) -> setIfUnset(config, name, value));
            network.getInterfaces().setEnabled(true);
            if (cluster.networkInterface() != null && !MemberAddress.isAuto(cluster)) {
                MemberAddress.complete(config, cluster, null);
            }
        } else if (StringUtils.hasText(serviceDns)) {
            join.getKubernetesConfig()
                    .setEnabled(true)
                    .setProperty("service-dns", serviceDns)
                    .setProperty("service-port", Integer.toString(cluster.port()));
            if (StringUtils.hasText(cluster.networkInterface())) {
                network.getInterfaces().setEnabled(true);
                MemberAddress.complete(config, cluster, null);
            }
        } else {
            refuseUnreachableMembers(cluster);
            join.getTcpIpConfig().setEnabled(true).setMembers(cluster.members());
            setIfUnset(config, "hazelcast.tcp.join.port.try.count", Integer.toString(portsToTry(cluster)));
            network.getInterfaces().setEnabled(true);
            MemberAddress.complete(config, cluster, null);
        }
        setIfUnset(config, "hazelcast.max.no.heartbeat.seconds", Long.toString(heartbeatSeconds(cluster)));
        fixBehaviour(config);
        complete(config, classLoader);
        RecommendedHazelcastSettings.restrictJavaSerialization(config);
        return config;
    }

    /** Sets what the supervisor needs, unless the user has already set it. Idempotent. */
    public static void complete(Config config, @Nullable ClassLoader classLoader) {
        // Hazelcast's own hook would end the member abruptly while its children are still moving to other nodes
        setIfUnset(config, SHUTDOWN_HOOK, "false");
        RecommendedHazelcastSettings.applyTo(config);
        JoinRefusal.observe(config);
        if (config.getClassLoader() == null && classLoader != null) {
            config.setClassLoader(classLoader);
        }
    }

    /** Makes the version of this application visible to all nodes. */
    public static void tellVersion(Config config, Environment environment) {
        String version = environment.getProperty("spring.application.version");
        if (StringUtils.hasText(version)) {
            config.getMemberAttributeConfig().setAttribute(SupervisorNode.VERSION, version);
        }
    }

    /**
     * Returns how many ports are tried for a member whose address has no port. This machine may run several members. On
     * other machines, each additional port would delay the end of a split, because the search for the other side waits
     * five seconds for each port without a member.
     */
    private static int portsToTry(Cluster cluster) {
        return cluster.members().stream().allMatch(HazelcastConfigs::isLoopback) ? portsFrom(cluster) : 1;
    }

    private static int portsFrom(Cluster cluster) {
        return Math.min(PORTS, Cluster.LAST_PORT - cluster.port() + 1);
    }

    private static long heartbeatSeconds(Cluster cluster) {
        long seconds = cluster.heartbeatTimeout().toSeconds();
        if (seconds < 2) {
            LOGGER.warn(
                    "distributed-supervisor.cluster.heartbeat-timeout counts as 1 s, the time between two heartbeats, so"
                            + " healthy nodes can be taken for dead. Set at least 2s; the default is 15s.");
        }
        return Math.min(Math.max(1, seconds), Integer.MAX_VALUE); // Hazelcast calculates with its milliseconds
    }

    private static void fixBehaviour(Config config) {
        setIfUnset(config, "hazelcast.socket.bind.any", "false");
        setIfUnset(config, "hazelcast.phone.home.enabled", "false");
        setIfUnset(config, "hazelcast.logging.type", "slf4j");
        // this wait only combines the joins of members that start together; they find each other without it
        setIfUnset(config, "hazelcast.wait.seconds.before.join", "0");
        setIfUnset(config, "hazelcast.heartbeat.interval.seconds", "1");
        // two members may lose only each other, which would last unless Hazelcast removes one of them
        setIfUnset(config, "hazelcast.partial.member.disconnection.resolution.heartbeat.count", "3");
        setIfUnset(config, "hazelcast.merge.first.run.delay.seconds", "15");
        setIfUnset(config, "hazelcast.merge.next.run.delay.seconds", "10");
        config.getJetConfig().setEnabled(false);
        config.getMetricsConfig().setEnabled(false); // collecting them is a good part of an idle member's work
    }

    /**
     * Sets a property, unless it is already set in the configuration or as a system property. Otherwise the new value
     * would override the system property.
     */
    static void setIfUnset(Config config, String property, String value) {
        if (config.getProperty(property) == null) {
            config.setProperty(property, value);
        }
    }

    /**
     * Where the database decides, members that cannot work together get different names. They form two clusters, of
     * which one is active, and neither fails to start.
     */
    private static String hazelcastName(ClusterType type, Cluster cluster, @Nullable String applicationName) {
        refuseNameOfStrangers(cluster);
        if (type != ClusterType.DATABASE) {
            return StringUtils.hasText(cluster.name()) ? cluster.name() : defaultName(applicationName);
        }
        MemberVersion version =
                MemberVersion.of(BuildInfoProvider.getBuildInfo().getVersion());
        return SetUp.nameInDatabase(cluster, applicationName) + "-hz" + version.getMajor() + "." + version.getMinor()
                + (cluster.ssl().bundle() == null ? "" : "-tls");
    }

    private static void refuseNameOfStrangers(Cluster cluster) {
        if (Config.DEFAULT_CLUSTER_NAME.equals(cluster.name())) {
            throw new InvalidSupervisorSetupException(
                    "distributed-supervisor.cluster.name is '" + cluster.name()
                            + "', which is the name of every Hazelcast"
                            + " cluster that was given none: this node would join those of strangers.",
                    "Choose a name of your own, or remove the property to get one.");
        }
    }

    /** Keeps the applications and the users of one machine apart, where no database does. */
    public static String defaultName(@Nullable String applicationName) {
        String application = StringUtils.hasText(applicationName) ? applicationName : NAME_WITHOUT_APPLICATION;
        return application + "-" + System.getProperty("user.name", "unknown");
    }

    private static void refuseUnreachableMembers(Cluster cluster) {
        String networkInterface = Objects.toString(cluster.networkInterface(), MemberAddress.LOOPBACK);
        if (!isLoopback(networkInterface)) {
            return;
        }
        for (String member : cluster.members()) {
            if (!isLoopback(member)) {
                throw new InvalidSupervisorSetupException(
                        "distributed-supervisor.cluster.members names '" + member
                                + "', but distributed-supervisor.cluster.interface is '" + networkInterface
                                + "': this node could neither reach it nor be reached.",
                        "Set distributed-supervisor.cluster.interface to the address of this machine in the network of"
                                + " the members, such as 10.0.0.7 or 10.0.*.*, or remove the members.");
            }
        }
    }

    public static boolean isLoopback(String address) {
        return address.startsWith("127.")
                || address.startsWith("localhost")
                || address.startsWith("[::1]")
                || address.equals("::1");
    }
}
