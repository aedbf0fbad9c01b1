package io.github.distributedsupervisor.boot.internal.setup.member;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties.Cluster;
import io.github.distributedsupervisor.internal.transport.Greeting;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/**
 * Looks for the members of a cluster that does not use the database to find its nodes. It cannot see one that is cut
 * off or paused.
 *
 * <p>Only a member can ask another one for the name of its cluster. So if any member answers at the addresses, this
 * class starts one with that name and with a setting that fits no cluster. Members with another name ignore it, and those with
 * the same name refuse it, so it never joins them.
 */
public final class OldMembers {

    /** Hazelcast's form for several addresses, such as 10.0.0.7-9. */
    private static final Pattern RANGE = Pattern.compile("((?:\\d+\\.){3})(\\d{1,3})-(\\d{1,3})(:\\d+)?");

    private OldMembers() {}

    /**
     * Returns addresses of which at least one has such a member; none if there is no such member.
     *
     * @param name that of its Hazelcast cluster, which has no suffix
     * @param members creates a member with the TLS settings of this node
     */
    public static List<String> find(Cluster cluster, String name, Function<Config, HazelcastInstance> members) {
        String answer = cluster.ssl().bundle() == null ? Greeting.PLAIN : Greeting.TLS;
        List<Greeting> found = addresses(cluster)
                .map(TlsProbe::greet)
                .flatMap(Optional::stream)
                .filter(member -> member.answer().equals(answer))
                .toList();
        if (found.isEmpty()) {
            return List.of();
        }
        List<String> addresses = found.stream().map(OldMembers::addressOf).toList();
        try {
            HazelcastInstance asker =
                    members.apply(config(name, addresses, found.get(0).from().getHostAddress()));
            boolean joined = asker.getCluster().getMembers().size() > 1;
            asker.getLifecycleService().terminate();
            return joined ? addresses : List.of();
        } catch (IllegalStateException refused) {
            return addresses;
        }
    }

    private static String addressOf(Greeting member) {
        String host = member.address().getAddress().getHostAddress();
        return (host.contains(":") ? "[" + host + "]" : host) + ":"
                + member.address().getPort();
    }

    private static Stream<InetSocketAddress> addresses(Cluster cluster) {
        String service = cluster.kubernetes().serviceDns();
        if (StringUtils.hasText(service)) {
            return TlsProbe.resolve(service, cluster.port(), 1);
        }
        List<String> listed = cluster.members().isEmpty() ? List.of("127.0.0.1") : cluster.members();
        return listed.stream()
                .flatMap(OldMembers::eachOf)
                .flatMap(member -> TlsProbe.resolve(
                        member,
                        cluster.port(),
                        HazelcastConfigs.isLoopback(member) ? HazelcastConfigs.portsFrom(cluster) : 1));
    }

    private static Stream<String> eachOf(String member) {
        Matcher range = RANGE.matcher(member);
        if (!range.matches()) {
            return Stream.of(member);
        }
        return IntStream.rangeClosed(Integer.parseInt(range.group(2)), Integer.parseInt(range.group(3)))
                .mapToObj(last -> range.group(1) + last + (range.group(4) == null ? "" : range.group(4)));
    }

    /** The port is any free one, so that the same search of another new node does not find this member. */
    private static Config config(String name, List<String> addresses, String ownAddress) {
        Config config = new Config()
                .setClusterName(name)
                .setLiteMember(true)
                .setProperty("hazelcast.partition.count", "2")
                .setProperty("hazelcast.max.join.seconds", "20")
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.logging.type", "slf4j")
                .setProperty(HazelcastConfigs.SHUTDOWN_HOOK, "false");
        NetworkConfig network = config.getNetworkConfig().setPort(0).setPortAutoIncrement(false);
        network.getInterfaces().setEnabled(true).addInterface(ownAddress);
        JoinConfig join = network.getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(addresses);
        RecommendedHazelcastSettings.restrictJavaSerialization(config);
        return RecommendedHazelcastSettings.membersOnly(config);
    }
}
