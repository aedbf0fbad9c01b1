package io.github.distributedsupervisor.boot.internal.setup.member;

import com.hazelcast.config.Config;
import com.hazelcast.config.InterfacesConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.instance.EndpointQualifier;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties.Cluster;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.OpenPort;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Puts the address of the starter's member into its configuration. */
public final class MemberAddress {

    static final String LOOPBACK = "127.0.0.1";

    private static final Logger LOGGER = LogText.logger(MemberAddress.class);

    private MemberAddress() {}

    static boolean isAuto(Cluster cluster) {
        return "auto"
                .equalsIgnoreCase(
                        Objects.toString(cluster.networkInterface(), "").strip());
    }

    /**
     * Sets the address, unless a customizer or an earlier call has set one.
     *
     * @param sharedDatabase the JDBC URL of a database that nodes on other machines may share, or null
     */
    public static void complete(Config config, Cluster cluster, @Nullable String sharedDatabase) {
        InterfacesConfig interfaces = interfacesOf(config);
        if (!interfaces.isEnabled() || !interfaces.getInterfaces().isEmpty()) {
            return;
        }
        String given = cluster.networkInterface();
        String address;
        if (given != null && !isAuto(cluster)) {
            address = given;
        } else if (given == null && sharedDatabase == null) {
            address = LOOPBACK;
        } else {
            AddressRules.Facts facts = Networks.facts(Objects.toString(sharedDatabase, ""));
            boolean any = given == null && cluster.ssl().enabled();
            AddressRules.Choice choice = any ? AddressRules.any(facts) : AddressRules.onlyPrivate(facts);
            address = Networks.text(choice.address());
            LOGGER.info(
                    "The other nodes reach this one at {}, because {}. distributed-supervisor.cluster.interface sets"
                            + " another address.",
                    address,
                    choice.reason());
            if (any && cluster.ssl().generatesKeys()) {
                // if the machine changes its network, its nodes reach each other over loopback
                HazelcastConfigs.setIfUnset(config, "hazelcast.socket.server.bind.any", "true");
                HazelcastConfigs.setIfUnset(config, "hazelcast.socket.client.bind.any", "true");
            }
        }
        interfaces.addInterface(address);
        if (address.contains(":")) {
            HazelcastConfigs.setIfUnset(config, "hazelcast.prefer.ipv4.stack", "false");
        }
    }

    /** Whether a member with this configuration listens only on this machine. */
    public static boolean isLoopbackOnly(Config config) {
        InterfacesConfig interfaces = interfacesOf(config);
        return interfaces.isEnabled()
                && interfaces.getInterfaces().stream().allMatch(HazelcastConfigs::isLoopback)
                && !OpenPort.bindsAny(config);
    }

    private static InterfacesConfig interfacesOf(Config config) {
        return config.getAdvancedNetworkConfig().isEnabled()
                        && config.getAdvancedNetworkConfig()
                                        .getEndpointConfigs()
                                        .get(EndpointQualifier.MEMBER)
                                instanceof ServerSocketEndpointConfig members
                ? members.getInterfaces()
                : config.getNetworkConfig().getInterfaces();
    }
}
