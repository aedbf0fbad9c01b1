package io.github.distributedsupervisor.boot.internal.member;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Greets the addresses at which a member looks for others. A member with TLS answers with the three bytes "TLS". */
public final class TlsProbe {

    private static final int TIMEOUT_MILLIS = 1_000;
    private static final byte[] GREETING_OF_A_MEMBER = "HZC".getBytes(StandardCharsets.US_ASCII);

    private TlsProbe() {}

    static Optional<InetSocketAddress> findMemberWithTls(Config config) {
        return addresses(config).filter(TlsProbe::usesTls).findFirst();
    }

    /** Knows listed members and a Kubernetes service, as {@link HazelcastConfigs} sets them. */
    public static Stream<InetSocketAddress> addresses(Config config) {
        JoinConfig join = config.getAdvancedNetworkConfig().getJoin();
        int port = config.getNetworkConfig().getPort();
        String service = join.getKubernetesConfig().getProperty("service-dns");
        if (join.getKubernetesConfig().isEnabled() && service != null) {
            return resolve(service, port, 1);
        }
        int ports = Integer.parseInt(
                Objects.requireNonNullElse(config.getProperty("hazelcast.tcp.join.port.try.count"), "1"));
        return join.getTcpIpConfig().getMembers().stream().flatMap(member -> resolve(member, port, ports));
    }

    /** Leaves out what is no single host, such as a range of addresses. */
    static Stream<InetSocketAddress> resolve(String member, int usualPort, int ports) {
        try {
            URI uri = new URI("//" + member).parseServerAuthority();
            int first = uri.getPort() < 0 ? usualPort : uri.getPort();
            int count = uri.getPort() < 0 ? ports : 1;
            return Stream.of(InetAddress.getAllByName(uri.getHost()))
                    .flatMap(host ->
                            IntStream.range(first, first + count).mapToObj(port -> new InetSocketAddress(host, port)));
        } catch (URISyntaxException | UnknownHostException e) {
            return Stream.empty();
        }
    }

    private static boolean usesTls(InetSocketAddress address) {
        return greet(address).filter(peer -> peer.answer().equals("TLS")).isPresent();
    }

    /** What has answered at an address, and the address of this machine from which it was reached. */
    record Greeted(InetSocketAddress address, InetAddress from, String answer) {}

    static Optional<Greeted> greet(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(GREETING_OF_A_MEMBER);
            String answer = new String(socket.getInputStream().readNBytes(3), StandardCharsets.US_ASCII);
            return Optional.of(new Greeted(address, socket.getLocalAddress(), answer));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
