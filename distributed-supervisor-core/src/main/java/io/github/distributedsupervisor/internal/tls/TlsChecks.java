package io.github.distributedsupervisor.internal.tls;

import com.hazelcast.config.Config;
import com.hazelcast.config.EndpointConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.SSLConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import io.github.distributedsupervisor.exception.MemberTlsException;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.tls.TlsFailure.Kind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;

/** Finds out whether a member can be protected, whether its certificate can work, and whether it lacks protection. */
public final class TlsChecks {

    /** The tests run on these. Another version may have ways into a member that bypass its channels. */
    private static final List<String> VERSIONS = List.of("5.5", "5.7");

    /** A handshake takes three, and more with certificates that fill the buffer. */
    private static final int ROUNDS = 10;

    private static final Logger LOG = LogText.logger(TlsChecks.class);
    private static final String WARNED = TlsChecks.class.getName();

    private TlsChecks() {}

    /** Warns once for each member, however many supervisors it has. */
    public static void warnIfOpen(HazelcastInstance hazelcast) {
        Config config = hazelcast.getConfig();
        InetSocketAddress address = hazelcast.getCluster().getLocalMember().getSocketAddress();
        boolean loopback = !address.isUnresolved() && address.getAddress().isLoopbackAddress() && !bindsAny(config);
        if (!loopback
                && !TlsNode.protects(hazelcast)
                && !hasCommercialTls(config)
                && hazelcast.getUserContext().putIfAbsent(WARNED, true) == null) {
            LOG.warn(
                    "node {} listens beyond loopback without TLS, so whoever reaches its port can join, read every state"
                            + " and call every child; set distributed-supervisor.cluster.ssl.bundle (without Spring: use"
                            + " MemberTls), or keep the port in a private network",
                    hazelcast.getCluster().getLocalMember().getAddress());
        }
    }

    private static boolean bindsAny(Config config) {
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

    public static void checkHazelcast(Config config) {
        checkVersion(TlsNode.hazelcastVersion());
        JoinConfig join = config.getAdvancedNetworkConfig().isEnabled()
                ? config.getAdvancedNetworkConfig().getJoin()
                : config.getNetworkConfig().getJoin();
        if (join.getMulticastConfig().isEnabled() || join.isAutoDetectionEnabled()) {
            throw new MemberTlsException(
                    "This node cannot use TLS with multicast, which would leave a plain port open; auto-detection falls"
                            + " back to multicast. Turn both off, and list the members or use a discovery strategy.",
                    null);
        }
    }

    static void checkVersion(String version) {
        if (VERSIONS.stream().noneMatch(known -> version.startsWith(known + "."))) {
            throw new MemberTlsException(
                    "This node cannot install TLS in Hazelcast " + version + ". Use the open-source edition in one of"
                            + " the versions " + VERSIONS + ", or a newer release of this library.",
                    null);
        }
    }

    /** Lets the context shake hands with itself, in memory. */
    public static void checkContext(SSLContext context) {
        List<TlsFailure> failures = new ArrayList<>();
        Side client = new Side(true, context, failures);
        Side server = new Side(false, context, failures);
        try {
            for (int i = 0; i < ROUNDS && failures.isEmpty(); i++) {
                client.sendTo(server);
                server.sendTo(client);
            }
        } catch (IOException e) {
            failures.add(TlsFailure.of(e));
        }
        if (!failures.isEmpty() || !client.established || !server.established) {
            throw new MemberTlsException(
                    explain(failures.isEmpty() ? TlsFailure.of(Kind.OTHER) : failures.get(0)), null);
        }
    }

    private static String explain(TlsFailure failure) {
        String detail = " (" + failure.detail() + "). ";
        return switch (failure.kind()) {
            case EXPIRED, OWN_EXPIRED ->
                "The certificate of this node has expired or is not valid yet" + detail
                        + "Renew it, or correct the clock.";
            case UNTRUSTED, NO_CERTIFICATE ->
                "This node does not trust its own certificate" + detail
                        + "Add its authority to the trust material. The certificate must allow both server and client"
                        + " authentication.";
            default ->
                "This node cannot complete a TLS 1.3 handshake with itself" + detail
                        + "It needs a private key, the certificate of that key, and trust material.";
        };
    }

    private static final class Side implements TlsStream.Listener {

        private final ByteBuffer greeting = ByteBuffer.allocate(1);
        private final ByteBuffer wire = ByteBuffer.allocate(TlsStream.WIRE_BUFFER_BYTES);
        private final List<TlsFailure> failures;
        private final TlsStream stream;
        private boolean established;

        Side(boolean client, SSLContext context, List<TlsFailure> failures) {
            this.failures = failures;
            this.stream = new TlsStream(client, () -> context, Runnable::run, this);
        }

        void sendTo(Side other) throws IOException {
            stream.encrypt(greeting, wire);
            other.stream.decrypt(wire.flip(), ByteBuffer.allocate(1));
            wire.compact();
        }

        @Override
        public void canContinue() {
            // the next round follows anyway
        }

        @Override
        public void established() {
            established = true;
        }

        @Override
        public void failed(TlsFailure failure) {
            failures.add(failure);
        }
    }
}
