package io.github.distributedsupervisor.boot.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.MemberTls;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import io.github.distributedsupervisor.TestCertificate;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.setup.member.OldMembers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.mock.env.MockEnvironment;

/** The search for nodes that run without a list, with real members on ports of this test. */
@Tag("slow")
class OldMembersTest {

    private final int port = FreePorts.ten();
    private final MockEnvironment settings =
            new MockEnvironment().withProperty("distributed-supervisor.cluster.port", String.valueOf(port));
    private final List<HazelcastInstance> members = new ArrayList<>();
    private Function<Config, HazelcastInstance> starter = Hazelcast::newHazelcastInstance;

    @AfterEach
    void stopMembers() {
        members.forEach(member -> member.getLifecycleService().terminate());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "members=127.0.0.1:#", "members=127.0.0.1-1:#", "kubernetes.service-dns=127.0.0.1"})
    void findsAMemberOfItsClusterAndDoesNotJoinIt(String where) {
        int at = where.startsWith("kubernetes") ? port : port + 3;
        HazelcastInstance old = member(RecommendedHazelcastSettings.membersOnly(config("shop", at)));
        if (!where.isEmpty()) {
            String[] setting = where.replace("#", String.valueOf(at)).split("=", -1);
            settings.setProperty("distributed-supervisor.cluster." + setting[0], setting[1]);
        }

        assertThat(find()).containsExactly("127.0.0.1:" + at);
        assertThat(old.getCluster().getMembers()).hasSize(1);
    }

    @Test
    void otherProgramsAndNewNodesAreNoOldMembers() throws IOException {
        member(config("rooms", port));
        member(RecommendedHazelcastSettings.membersOnly(config("shop-hz5.7", port + 1)));
        try (ServerSocket silent = new ServerSocket(port + 2, 1, InetAddress.getLoopbackAddress())) {
            assertThat(silent.isBound()).isTrue();

            assertThat(find()).isEmpty();
            member(config("shop", port + 3));
            assertThat(find()).contains("127.0.0.1:" + (port + 3));
        }
    }

    @Test
    void withTlsOnlyAMemberThatTrustsThisNodeCounts() {
        settings.setProperty("distributed-supervisor.cluster.ssl.bundle", "members");
        starter = withKeyOf(TestCertificate.authority("strangers"));
        member(RecommendedHazelcastSettings.membersOnly(config("shop", port)));
        starter = withKeyOf(TestCertificate.authority("ours"));

        assertThat(find()).isEmpty();
        member(RecommendedHazelcastSettings.membersOnly(config("shop", port + 1)));
        assertThat(find()).contains("127.0.0.1:" + (port + 1));
    }

    private static Function<Config, HazelcastInstance> withKeyOf(TestCertificate authority) {
        return config -> MemberTls.of(authority.issue("node").trusting(authority))
                .aloneIfRefused()
                .newMember(config);
    }

    private List<String> find() {
        return OldMembers.find(
                SupervisorProperties.bind(settings, BindHandler.DEFAULT).cluster(), "shop", starter);
    }

    private HazelcastInstance member(Config config) {
        HazelcastInstance member = starter.apply(config);
        members.add(member);
        return member;
    }

    private static Config config(String name, int port) {
        Config config = new Config()
                .setClusterName(name)
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.logging.type", "slf4j");
        config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).addMember("127.0.0.1:" + port);
        return config;
    }
}
