package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.config.Config;
import com.hazelcast.config.EndpointConfig;
import com.hazelcast.config.SSLConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import io.github.distributedsupervisor.exception.UnfitHazelcastException;
import io.github.distributedsupervisor.exception.UnfitHazelcastException.Reason;
import java.net.InetSocketAddress;

/** Refuses a member that other machines can join without a certificate, unless the application has accepted that. */
public final class OpenPort {

    private static final String ACCEPTED = OpenPort.class.getName();

    private OpenPort() {}

    public static void accept(HazelcastInstance member) {
        member.getUserContext().put(ACCEPTED, true);
    }

    public static void refuse(HazelcastInstance member) {
        Config config = member.getConfig();
        InetSocketAddress address = member.getCluster().getLocalMember().getSocketAddress();
        boolean loopback = !address.isUnresolved() && address.getAddress().isLoopbackAddress() && !bindsAny(config);
        if (!loopback
                && !TlsNode.protects(member)
                && !hasCommercialTls(config)
                && !member.getUserContext().containsKey(ACCEPTED)) {
            throw new UnfitHazelcastException(
                    Reason.OPEN_PORT,
                    "the Hazelcast member "
                            + member.getCluster().getLocalMember().getAddress()
                            + " listens beyond loopback without TLS, so whoever reaches its port can join, read every"
                            + " state and run code. Create it with MemberTls, or bind it to 127.0.0.1 with"
                            + " hazelcast.socket.bind.any=false. If something else protects the port, say so with"
                            + " MemberTls.waive(member)");
        }
    }

    /** Whether a member listens on all addresses of its machine, as Hazelcast does by default. */
    public static boolean bindsAny(Config config) {
        String server = config.getProperty("hazelcast.socket.server.bind.any");
        String any = server != null ? server : config.getProperty("hazelcast.socket.bind.any");
        return any == null || Boolean.parseBoolean(any);
    }

    private static boolean hasCommercialTls(Config config) {
        EndpointConfig members =
                config.getAdvancedNetworkConfig().getEndpointConfigs().get(EndpointQualifier.MEMBER);
        SSLConfig ssl = config.getAdvancedNetworkConfig().isEnabled() && members != null
                ? members.getSSLConfig()
                : config.getNetworkConfig().getSSLConfig();
        return ssl != null && ssl.isEnabled();
    }
}
