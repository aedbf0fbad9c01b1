package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.TestCluster.Node;
import io.github.distributedsupervisor.exception.MemberTlsException;
import io.github.distributedsupervisor.exception.UnfitHazelcastException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Supervisors on members with TLS. */
@Tag("slow")
class TlsClusterTest {

    private static final String MARKER = "the-combination-of-the-safe";
    /** {@code max-message-size}, less the header of the format. */
    private static final int LARGEST_MESSAGE = 1024 * 1024 - 64;

    private static final int COUNTERS = 12;

    private final TestCertificate authority = TestCertificate.authority("ours");
    private final MemberTls tls = MemberTls.of(authority.issue("member").trusting(authority));
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<WireTap> taps = new ArrayList<>();
    private TestCluster cluster = new TestCluster(builder -> builder.childType(Echo.class));

    @SupervisedChild("echo")
    public static class Echo implements Child {
        @Override
        public Object onCall(Object message) {
            return message;
        }
    }

    @AfterEach
    void end() throws Exception {
        cluster.close();
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void messageIsOnTheWireOnlyWithoutTls(boolean withTls) throws IOException {
        String echo = echoBehindTaps(withTls ? tls::newMember : Hazelcast::newHazelcastInstance);

        assertThat(cluster.first().<Object>call(echo, MARKER)).isEqualTo(MARKER);

        assertThat(taps.stream().anyMatch(tap -> tap.hasSeen(MARKER))).isEqualTo(!withTls);
        assertThat(taps.stream().anyMatch(tap -> tap.hasSeen(cluster.name()))).isEqualTo(!withTls);
    }

    @Test
    void messagesUpToTheLimitArriveWholeThroughAStreamThatIsCutAtRandom() throws IOException {
        String echo = echoBehindTaps(tls::newMember);
        Random random = new Random(45);
        List<byte[]> messages = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            byte[] message = new byte[i % 25 == 0 ? LARGEST_MESSAGE : random.nextInt(1 << random.nextInt(20))];
            random.nextBytes(message);
            messages.add(message);
        }

        List<CompletableFuture<byte[]>> answers = messages.stream()
                .map(message -> cluster.first().<byte[]>callAsync(echo, message, Duration.ofMinutes(1)))
                .toList();

        assertThat(answers.stream().map(CompletableFuture::join)).containsExactlyElementsOf(messages);
        assertThat(taps.stream().mapToLong(WireTap::bytes).sum()).isGreaterThan(8L * LARGEST_MESSAGE);
    }

    @Test
    void silentConnectionsCostNoLeaseAndNoChild() throws IOException {
        cluster = new TestCluster(builder -> builder.quorum(Quorum.atLeast(2)));
        Node first = cluster.add(tls.newMember(config()));
        cluster.add(tls.newMember(config()));
        await().until(cluster::partitionsSpread);
        cluster.startCounters(COUNTERS);
        await().until(cluster::settledWherePlaced);
        Map<String, ChildInfo> before = cluster.children();
        LogLines log = closedAtTheEnd(new LogLines());
        Calls calls = closedAtTheEnd(new Calls(first.supervisor()));

        List<SocketChannel> silent = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            InetSocketAddress port =
                    first.hazelcast().getCluster().getLocalMember().getSocketAddress();
            SocketChannel connection = closedAtTheEnd(SocketChannel.open(port));
            connection.configureBlocking(false);
            // every second one stops within its first record
            connection.write(ByteBuffer.wrap(new byte[] {22, 3, 3}, 0, i % 2 * 3));
            silent.add(connection);
        }
        await().until(() -> log.with("too many handshakes").size() == 1);
        HazelcastInstance newcomer = tls.newMember(config().setLiteMember(true));
        resources.add(newcomer.getLifecycleService()::terminate);
        assertThat(newcomer.getCluster().getMembers()).hasSize(3);
        await().until(() -> silent.stream().allMatch(TlsClusterTest::wasClosed));

        calls.assertNoneFailed();
        assertThat(log.with("in time")).hasSize(1);
        assertThat(log.with("lease")).isEmpty();
        assertThat(cluster.children()).isEqualTo(before);
    }

    @Test
    void certificatesAndTheirAuthorityAreRotatedUnderCalls() {
        TestCertificate next = TestCertificate.authority("next");
        TestCertificate oldKey = authority.issue("old");
        TestCertificate newKey = next.issue("new");
        List<AtomicReference<SSLContext>> contexts = new ArrayList<>();
        addNode(contexts, oldKey.trusting(authority));
        addNode(contexts, oldKey.trusting(authority));
        await().until(cluster::partitionsSpread);
        cluster.startCounters(COUNTERS);
        Calls calls = closedAtTheEnd(new Calls(cluster.first()));

        for (SSLContext step :
                List.of(oldKey.trusting(authority, next), newKey.trusting(authority, next), newKey.trusting(next))) {
            contexts.get(0).set(step);
            // new connections, while one old node has taken the step and the other has not
            addNode(contexts, step);
            calls.awaitMore();
            contexts.forEach(context -> context.set(step));
        }
        addNode(contexts, next.issue("newest").trusting(next));
        await().until(cluster::settledWherePlaced);

        calls.assertNoneFailed();
        assertThat(cluster.first().nodes()).hasSize(6);
        assertThatThrownBy(() -> MemberTls.of(oldKey.trusting(authority, next)).newMember(config()))
                .isInstanceOf(MemberTlsException.class);
    }

    @Test
    void memberThatListensBeyondLoopbackNeedsTlsOrAWaiver() {
        HazelcastInstance plain = beyondLoopback(Hazelcast::newHazelcastInstance);
        assertThatThrownBy(() -> DistributedSupervisor.builder(plain).build())
                .isInstanceOf(UnfitHazelcastException.class)
                .hasMessageContaining("beyond loopback without TLS");

        cluster.add(MemberTls.waive(plain));
        cluster.add(beyondLoopback(tls::newMember));

        assertThat(cluster.nodes).hasSize(2);
    }

    private HazelcastInstance beyondLoopback(Function<Config, HazelcastInstance> start) {
        HazelcastInstance member = start.apply(TestCluster.config(cluster.name() + cluster.nodes.size()));
        // set after the start, so that the port stays on loopback
        member.getConfig().getProperties().setProperty("hazelcast.socket.server.bind.any", "true");
        return member;
    }

    private void addNode(List<AtomicReference<SSLContext>> contexts, SSLContext first) {
        AtomicReference<SSLContext> context = new AtomicReference<>(first);
        contexts.add(context);
        cluster.add(MemberTls.of(context::get).newMember(config()));
    }

    /** Starts two nodes, and returns the name of a child on the second. */
    private String echoBehindTaps(Function<Config, HazelcastInstance> start) throws IOException {
        for (int seed = 0; seed < 2; seed++) {
            Config config = TestCluster.config(cluster.name());
            taps.add(closedAtTheEnd(new WireTap(config, seed)));
            cluster.add(start.apply(RecommendedHazelcastSettings.membersOnly(config)));
        }
        await().until(cluster::partitionsSpread);
        String name = TestCluster.nameWhere("echo-", cluster.nodes.get(1).supervisor()::isMine);
        cluster.first().startChild(ChildSpec.of(Echo.class).name(name));
        await().until(() -> cluster.runsOn(name, cluster.nodes.get(1).self()));
        return name;
    }

    private Config config() {
        return RecommendedHazelcastSettings.membersOnly(TestCluster.config(cluster.name()));
    }

    private <T extends AutoCloseable> T closedAtTheEnd(T resource) {
        resources.add(resource);
        return resource;
    }

    private static boolean wasClosed(SocketChannel connection) {
        try {
            return connection.read(ByteBuffer.allocate(1)) < 0;
        } catch (IOException e) {
            return true;
        }
    }

    /** Increments the counters in turn, and checks each answer. */
    private static final class Calls implements AutoCloseable {

        private final AtomicBoolean open = new AtomicBoolean(true);
        private final AtomicLong rounds = new AtomicLong();
        private final CompletableFuture<Void> end;

        Calls(DistributedSupervisor supervisor) {
            end = CompletableFuture.runAsync(
                    () -> {
                        while (open.get()) {
                            for (int i = 0; i < COUNTERS; i++) {
                                Object count = supervisor.call("counter-" + i, "increment", Duration.ofMinutes(1));
                                assertThat(count).isEqualTo(rounds.get() + 1);
                            }
                            rounds.incrementAndGet();
                        }
                    },
                    task -> new Thread(task).start());
        }

        void awaitMore() {
            long before = rounds.get();
            await().until(() -> end.isDone() || rounds.get() > before + 1);
        }

        void assertNoneFailed() {
            awaitMore();
            close();
            end.join();
        }

        @Override
        public void close() {
            open.set(false);
        }
    }
}
