package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import io.github.distributedsupervisor.exception.MemberTlsException;
import io.github.distributedsupervisor.internal.transport.TlsFailure.Kind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Finds out whether a member can be protected, whether its certificate can work, and whether its ports are protected. */
public final class TlsChecks {

    /** A handshake takes three, and more with certificates that fill the buffer. */
    private static final int ROUNDS = 10;

    private static final int GREETING_MILLIS = 20_000;

    private TlsChecks() {}

    static void checkJoin(Config config) {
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

    /**
     * Greets a port of this member as a member without TLS would. That shows for any version of Hazelcast whether its
     * connections pass the handlers of this library.
     */
    static void checkPort(InetSocketAddress port, String hazelcast) {
        Optional<String> answer = Greeting.answerOf(port, GREETING_MILLIS);
        if (answer.isEmpty()) {
            throw new MemberTlsException(
                    "This node cannot test its TLS, because its own port " + port + " does not answer. Let the firewall"
                            + " pass the connections of a machine to itself.",
                    null);
        }
        if (!answer.get().equals(Greeting.TLS)) {
            throw cannotInstall(hazelcast, null);
        }
    }

    static MemberTlsException cannotInstall(String hazelcast, @Nullable Throwable cause) {
        return new MemberTlsException(
                "This node cannot install TLS in Hazelcast " + hazelcast
                        + ". Use the open-source edition in version 5.5"
                        + " or 5.7, or a newer release of this library. If something else protects the port, you can run"
                        + " without TLS (distributed-supervisor.cluster.ssl.enabled=false).",
                cause);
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
