package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.internal.nio.ConnectionListener;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.jet.impl.util.Util;
import io.github.distributedsupervisor.exception.MemberTlsException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who does not get into a cluster with TLS, and which of two nodes that refuse each other gives way. */
@Tag("slow")
class TlsRefusalTest {

    private final String name = "test-" + UUID.randomUUID();
    private final TestCertificate ours = TestCertificate.authority("ours");
    private final TestCertificate theirs = TestCertificate.authority("theirs");
    private final SSLContext trusted = ours.issue("member").trusting(ours);
    private final LogLines log = new LogLines();
    /** Counts the introductions of members. That is the first thing that Hazelcast deserializes on a connection. */
    private final AtomicInteger introductions = new AtomicInteger();

    @AfterEach
    void end() {
        log.close();
        members().forEach(member -> member.getLifecycleService().terminate());
    }

    @Test
    void trustedMemberJoins() {
        HazelcastInstance running = running();

        MemberTls.of(ours.issue("second").trusting(ours)).newMember(config());

        assertThat(running.getCluster().getMembers()).hasSize(2);
        await().until(() -> introductions.get() > 0);
        assertThat(log.with("TLS")).isEmpty();
    }

    @Test
    void plainMemberIsRefusedAndFoundsNoCluster() {
        HazelcastInstance running = running();
        Config plain = config().setProperty("hazelcast.max.join.seconds", "3");

        assertThatThrownBy(() -> Hazelcast.newHazelcastInstance(plain)).isInstanceOf(IllegalStateException.class);

        assertRefusedBy(running, "the peer does not use TLS");
    }

    @Test
    void clientOfHazelcastIsRefused() {
        // without TLS, this port would serve clients too
        HazelcastInstance running = watched(MemberTls.of(trusted).newMember(TestCluster.config(name)));
        ClientConfig client = new ClientConfig().setClusterName(name).setProperty("hazelcast.logging.type", "slf4j");
        client.getNetworkConfig().addAddress("127.0.0.1:" + address(running).getPort());
        client.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(1);

        assertThatThrownBy(() -> HazelcastClient.newHazelcastClient(client).shutdown())
                .hasMessageContaining("Unable to connect");

        assertRefusedBy(running, "the peer does not use TLS");
    }

    @Test
    void certificateOfAnotherAuthorityIsRefused() {
        HazelcastInstance running = running();
        SSLContext stranger = TestCertificate.authority("ours").issue("forged").trusting(ours);

        assertDoesNotStart(afterItsCheck(stranger), running, "the peer has refused this node");

        assertRefusedBy(running, "this node does not trust the certificate of the peer");
    }

    @Test
    void nodeOfAnotherAuthorityRefusesTheClusterAndGivesWay() {
        HazelcastInstance running = running();

        assertDoesNotStart(
                MemberTls.of(theirs.trusting(theirs)), running, "does not trust the certificate of the peer");

        assertRefusedBy(running, "the peer has refused this node");
    }

    @Test
    void expiredCertificateIsRefused() {
        HazelcastInstance running = running();
        SSLContext expired = ours.issueExpired("old").trusting(ours);

        assertThatThrownBy(() -> MemberTls.of(expired).newMember(config()))
                .isInstanceOf(MemberTlsException.class)
                .hasMessageStartingWith("The certificate of this node has expired");
        assertDoesNotStart(afterItsCheck(expired), running, "the certificate of this node has expired");

        assertRefusedBy(running, "the certificate of the peer has expired");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodeWithTlsDoesNotStartBesideAPlainCluster(boolean membersOnly) {
        HazelcastInstance plain = Hazelcast.newHazelcastInstance(membersOnly ? config() : TestCluster.config(name));

        assertDoesNotStart(MemberTls.of(trusted), plain, "not use TLS");

        assertThat(members()).containsExactly(plain);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Timeout(100) // Hazelcast alone waits longer for that member
    void nodeThatOnlyOneMemberRefusesGivesWay(boolean oldestRefuses) {
        SSLContext tolerant = ours.trusting(ours, theirs);
        HazelcastInstance first =
                MemberTls.of(oldestRefuses ? trusted : tolerant).newMember(config());
        HazelcastInstance second =
                MemberTls.of(oldestRefuses ? tolerant : trusted).newMember(config());

        assertDoesNotStart(
                MemberTls.of(theirs.trusting(ours, theirs)),
                oldestRefuses ? first : second,
                "the peer has refused this node");

        await().until(() -> first.getCluster().getMembers().size() == 2);
        assertThat(first.getCluster().getMembers()).contains(second.getCluster().getLocalMember());
    }

    @Test
    void pausedPeerIsWaitedForBeyondTheTimeOfAHandshake() throws IOException {
        try (ServerSocket paused = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Config config = config().setProperty("hazelcast.max.join.seconds", "25");
            config.getAdvancedNetworkConfig()
                    .getJoin()
                    .getTcpIpConfig()
                    .addMember("127.0.0.1:" + paused.getLocalPort());

            assertThatThrownBy(() -> MemberTls.of(trusted).newMember(config)).hasMessage("Node failed to start!");

            assertThat(log.with("has not completed the handshake in time")).hasSize(1);
        }
    }

    @Test
    void strangerAtAListedAddressKeepsNobodyFromJoining() {
        HazelcastInstance running = running();
        HazelcastInstance stranger =
                MemberTls.of(theirs.trusting(theirs)).aloneIfRefused().newMember(config());

        HazelcastInstance second = MemberTls.of(trusted).newMember(config());

        assertThat(running.getCluster().getMembers())
                .hasSize(2)
                .contains(second.getCluster().getLocalMember());
        assertThat(stranger.getCluster().getMembers()).hasSize(1);
    }

    @Test
    void runningNodeThatFindsAStrangerKeepsRunning() {
        HazelcastInstance stranger = MemberTls.of(theirs.trusting(theirs)).newMember(config());
        Config config = config();
        config.getAdvancedNetworkConfig().getJoin().getTcpIpConfig().setMembers(List.of());
        HazelcastInstance running = MemberTls.of(trusted).newMember(config);

        Util.getNodeEngine(running)
                .getNode()
                .getServer()
                .getConnectionManager(EndpointQualifier.MEMBER)
                .getOrConnect(address(stranger));

        await().until(() -> log.with("has no TLS connection").size() == 2);
        assertThat(members()).containsExactlyInAnyOrder(running, stranger);
    }

    private void assertDoesNotStart(MemberTls newcomer, HazelcastInstance peer, String why) {
        assertThatThrownBy(() -> newcomer.newMember(config()))
                .isInstanceOf(MemberTlsException.class)
                .hasMessageContaining("does not start, because it has no TLS connection with " + address(peer))
                .hasMessageContaining(why);
        assertThat(log.with("has no TLS connection with " + address(peer)))
                .singleElement()
                .asString()
                .contains(why);
    }

    private void assertRefusedBy(HazelcastInstance running, String why) {
        await().untilAsserted(() -> assertThat(log.with("node " + address(running) + " has no TLS connection"))
                .singleElement()
                .asString()
                .contains(why));
        assertThat(introductions).hasValue(0);
        assertThat(members()).containsExactly(running);
        assertThat(running.getCluster().getMembers()).hasSize(1);
    }

    /** Changes to a context that would not have passed the check at the start. */
    private MemberTls afterItsCheck(SSLContext context) {
        AtomicInteger calls = new AtomicInteger();
        return MemberTls.of(() -> calls.getAndIncrement() == 0 ? trusted : context);
    }

    private HazelcastInstance running() {
        return watched(MemberTls.of(trusted).newMember(config()));
    }

    private HazelcastInstance watched(HazelcastInstance member) {
        Util.getNodeEngine(member).getNode().getServer().addConnectionListener(new ConnectionListener<>() {
            @Override
            public void connectionAdded(ServerConnection connection) {
                introductions.incrementAndGet();
            }

            @Override
            public void connectionRemoved(ServerConnection connection) {}
        });
        return member;
    }

    private Config config() {
        return RecommendedHazelcastSettings.membersOnly(TestCluster.config(name));
    }

    private List<HazelcastInstance> members() {
        return Hazelcast.getAllHazelcastInstances().stream()
                .filter(each -> each.getConfig().getClusterName().equals(name))
                .toList();
    }

    private static Address address(HazelcastInstance member) {
        return member.getCluster().getLocalMember().getAddress();
    }
}
