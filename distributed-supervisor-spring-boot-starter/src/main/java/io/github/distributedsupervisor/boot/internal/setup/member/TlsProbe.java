package io.github.distributedsupervisor.boot.internal.setup.member;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import io.github.distributedsupervisor.internal.transport.Greeting;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Greets the addresses at which a member looks for others. A member with TLS answers with the three bytes "TLS". */
public final class TlsProbe {

    private static final int TIMEOUT_MILLIS = 1_000;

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
    private static Stream<InetSocketAddress> resolve(String member, int usualPort, int ports) {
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
        return Greeting.answerOf(address, TIMEOUT_MILLIS)
                .filter(Greeting.TLS::equals)
                .isPresent();
    }
}
