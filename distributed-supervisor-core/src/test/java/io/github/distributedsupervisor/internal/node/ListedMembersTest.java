package io.github.distributedsupervisor.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import io.github.distributedsupervisor.exception.UnfitHazelcastException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No name is looked up and no address is contacted. */
class ListedMembersTest {

    private static final InetSocketAddress SELF = new InetSocketAddress(literal("10.0.0.1"), 5701);
    private static final Map<String, List<String>> NAMES = Map.of(
            "one", List.of("10.0.0.1"),
            "two", List.of("10.0.0.2", "[fd00::2]"),
            "all", List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"),
            "twice", List.of("10.0.0.1", "127.0.1.1"),
            "localhost", List.of("127.0.0.1", "[::1]"));

    private final ListedMembers listed =
            new ListedMembers(ListedMembersTest::resolve, InetAddress::isLoopbackAddress, "pod-0");

    private static List<InetAddress> resolve(String host) {
        List<String> own = host.matches("[\\d.]+|.*:.*") ? List.of(host) : List.of();
        return NAMES.getOrDefault(host, own).stream()
                .map(ListedMembersTest::literal)
                .toList();
    }

    private static InetAddress literal(String address) {
        try {
            return InetAddress.getByName(address);
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    private static Config listing(String members) {
        Config config = new Config();
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).addMember(members);
        return config;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.1, 10.0.0.2, 10.0.0.3                      | 3
            10.0.0.2, 10.0.0.3                                | 3
            10.0.0.1, 10.0.0.2, 10.0.0.2, 10.0.0.2:5701, TWO  | 2
            10.0.0.1, 10.0.0.1:5702                           | 2
            10.0.0.1:5702, 10.0.0.1:5703                      | 3
            one, two, not-yet, NOT-YET                        | 3
            all, two                                          | 3
            pod-0.rooms, pod-1.rooms, pod-2.rooms             | 3
            twice, two, 10.0.0.3                              | 3
            localhost                                         | 1
            127.0.0.1                                         | 1
            localhost, 127.0.0.1                              | 1
            127.0.0.1:5701, 127.0.0.1:5702, localhost:5703    | 3
            one, [fd00::3]:5701, fd00::3, [fd00::4]           | 3
            """)
    void countsEachMemberOnceAndThisOneAlways(String members, int expected) {
        assertThat(listed.count(listing(members), SELF, Quorum.majority())).isEqualTo(expected);
        assertThat(listed.count(RecommendedHazelcastSettings.membersOnly(listing(members)), SELF, Quorum.majority()))
                .isEqualTo(expected);
    }

    @Test
    void secondProcessOnAListedMachineIsNoFurtherMember() {
        InetSocketAddress second = new InetSocketAddress(literal("127.0.0.1"), 5702);

        assertThat(listed.count(listing("127.0.0.1"), second, Quorum.majority()))
                .isOne();
    }

    @Test
    void withoutAListTheFirstProcessRunsAlone() {
        assertThat(listed.count(new Config(), SELF, Quorum.majority())).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.*", "10.0.0.1-9:5701", "all", "one:5701", "not-yet", "kubernetes"})
    void searchNeedsANumber(String where) {
        Config config = where.equals("kubernetes") ? new Config() : listing(where);
        config.getNetworkConfig().getJoin().getKubernetesConfig().setEnabled(where.equals("kubernetes"));

        assertThatThrownBy(() -> listed.count(config, SELF, Quorum.majority()))
                .isInstanceOf(UnfitHazelcastException.class)
                .hasMessageContaining("Set distributed-supervisor.min-nodes");
        assertThat(listed.count(config, SELF, Quorum.atLeast(1))).isOne();
    }
}
