package io.github.distributedsupervisor.internal.node;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.exception.UnfitHazelcastException;
import io.github.distributedsupervisor.exception.UnfitHazelcastException.Reason;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the members in Hazelcast's TCP/IP member list, because a new cluster needs a majority of them. In doubt the
 * number is too high, which is safe.
 *
 * @param resolver gives the addresses of a host; none if it has none yet
 * @param isLocal whether an address is one of this machine
 * @param hostName the name of this container, which may not resolve yet; empty if it is not known
 */
record ListedMembers(Function<String, List<InetAddress>> resolver, Predicate<InetAddress> isLocal, String hostName) {

    private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[.*]|[^:]*)(?::(\\d{1,5}))?");
    private static final Pattern RANGE = Pattern.compile("[\\d.*-]*[*-][\\d.*-]*");
    private static final Pattern LITERAL = Pattern.compile("[\\d.]+|.*:.*");
    private static final int ANY_PORT = 0;

    private record Entry(String host, int port) {}

    /** See {@link #count}. */
    static int of(HazelcastInstance member, Quorum quorum) {
        Address self = member.getCluster().getLocalMember().getAddress();
        String hostName = Objects.requireNonNullElse(System.getenv("HOSTNAME"), "");
        return new ListedMembers(ListedMembers::resolve, ListedMembers::isOwn, hostName)
                .count(member.getConfig(), new InetSocketAddress(self.getHost(), self.getPort()), quorum);
    }

    /**
     * Returns how many members the cluster is meant to have, with this one.
     *
     * @param self the address by which the others know this member
     * @throws UnfitHazelcastException when the members are searched instead of listed, and the quorum has no number
     */
    int count(Config config, InetSocketAddress self, Quorum quorum) {
        AdvancedNetworkConfig advanced = config.getAdvancedNetworkConfig();
        JoinConfig join = advanced.isEnabled()
                ? advanced.getJoin()
                : config.getNetworkConfig().getJoin();
        if (join.getKubernetesConfig().isEnabled()) {
            return searched("in Kubernetes", quorum);
        }
        if (!join.getTcpIpConfig().isEnabled()) {
            return 1;
        }
        List<Entry> entries = join.getTcpIpConfig().getMembers().stream()
                .filter(text -> !text.isBlank())
                .map(ListedMembers::parse)
                .distinct()
                .toList();
        for (Entry entry : entries) {
            if (RANGE.matcher(entry.host()).matches()) {
                return searched("among the addresses " + entry.host(), quorum);
            }
        }
        if (entries.size() == 1 && mayNameAllReplicas(entries.get(0).host())) {
            return searched("under the name '" + entries.get(0).host() + "'", quorum);
        }
        int usualPort = advanced.isEnabled()
                        && advanced.getEndpointConfigs().get(EndpointQualifier.MEMBER)
                                instanceof ServerSocketEndpointConfig endpoint
                ? endpoint.getPort()
                : config.getNetworkConfig().getPort();
        return distinct(entries, self, usualPort);
    }

    /** Such a name gives only the replicas that run, or that the name service knows at the moment. */
    private boolean mayNameAllReplicas(String host) {
        if (LITERAL.matcher(host).matches()) {
            return false;
        }
        List<InetAddress> addresses = resolver.apply(host);
        return addresses.isEmpty() || !addresses.stream().allMatch(InetAddress::isLoopbackAddress);
    }

    private static int searched(String where, Quorum quorum) {
        if (quorum.equals(Quorum.majority())) {
            throw new UnfitHazelcastException(
                    Reason.UNKNOWN_SIZE,
                    "this node searches the others " + where + ", so it does not know how many there are, and would"
                            + " run all children if it found none. Set distributed-supervisor.min-nodes, or"
                            + " quorum(Quorum.atLeast(n)) on the builder, to a number above half of the replicas:"
                            + " 2 for three replicas, or 1 for a single one");
        }
        return 1;
    }

    private int distinct(List<Entry> entries, InetSocketAddress self, int usualPort) {
        Set<Entry> members = new HashSet<>();
        boolean namesSelf = false;
        for (Entry entry : entries) {
            int port = entry.port() == ANY_PORT ? usualPort : entry.port();
            List<InetAddress> addresses = addressesOf(entry.host(), self.getAddress());
            boolean here =
                    addresses.isEmpty() && entry.host().split("\\.", -1)[0].equalsIgnoreCase(hostName);
            if (addresses.isEmpty()) {
                members.add(new Entry(entry.host(), port));
            }
            for (InetAddress address : addresses) {
                boolean local = address.equals(self.getAddress()) || isLocal.test(address);
                if (!(local && here)) { // the addresses that one name gives to this machine are one member
                    members.add(new Entry(address.getHostAddress(), port));
                }
                here |= local;
            }
            namesSelf |= here && (entry.port() == ANY_PORT || entry.port() == self.getPort());
        }
        return members.size() + (namesSelf ? 0 : 1);
    }

    /** A name can stand for several members, but its IPv4 and IPv6 addresses stand for the same ones. */
    private List<InetAddress> addressesOf(String host, @Nullable InetAddress own) {
        List<InetAddress> all = resolver.apply(host);
        List<InetAddress> sameKind = new ArrayList<>(all);
        sameKind.removeIf(address -> !address.getClass().isInstance(own));
        return sameKind.isEmpty() ? all : sameKind;
    }

    private static Entry parse(String text) {
        String plain = text.strip().toLowerCase(Locale.ROOT);
        Matcher parts = HOST_AND_PORT.matcher(plain);
        if (!parts.matches()) {
            return new Entry(plain, ANY_PORT); // IPv6 without brackets
        }
        return new Entry(parts.group(1), parts.group(2) == null ? ANY_PORT : Integer.parseInt(parts.group(2)));
    }

    private static List<InetAddress> resolve(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host)).toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    private static boolean isOwn(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            return false;
        }
    }
}
