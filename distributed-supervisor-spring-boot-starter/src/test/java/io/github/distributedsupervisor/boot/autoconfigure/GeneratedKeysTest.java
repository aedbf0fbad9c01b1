package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.MemberTls;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import io.github.distributedsupervisor.internal.transport.ProcessKey;
import io.github.distributedsupervisor.internal.transport.TlsNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Without any setting, only the processes of one database get into its cluster. */
@ExtendWith(OutputCaptureExtension.class)
class GeneratedKeysTest {

    private static final String WITHOUT_TLS = "distributed-supervisor.cluster.ssl.enabled=false";
    private static final String UNKNOWN_KEY = "this node has not read the key of the peer";

    private final TestDatabase database = TestDatabase.inMemory();
    private final int port = 23_000 + 10 * ThreadLocalRandom.current().nextInt(900);
    private final Deque<Runnable> ends = new ArrayDeque<>();

    @AfterEach
    void stop() {
        ends.forEach(Runnable::run);
    }

    private HazelcastInstance node(String... properties) {
        return node(database, config -> {}, properties);
    }

    private HazelcastInstance node(TestDatabase its, HazelcastConfigCustomizer customizer, String... properties) {
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        TestPropertyValues.of(its.mode("shop"))
                .and("distributed-supervisor.cluster.port=" + port)
                .and(properties)
                .applyTo(context);
        context.register(DatabaseDiscoveryTest.Member.class);
        context.registerBean(HazelcastConfigCustomizer.class, () -> customizer);
        context.refresh();
        ends.push(context::close);
        return context.getBean(HazelcastInstance.class);
    }

    /** Looks for members at one port only. */
    private static HazelcastConfigCustomizer aimedAt(int target) {
        return config -> config.getNetworkConfig()
                .getJoin()
                .getTcpIpConfig()
                .setEnabled(true)
                .addMember("127.0.0.1:" + target);
    }

    /** A stock member that knows the name of the cluster, and looks for it at the first port. */
    private Config strangerTo(HazelcastInstance node) {
        Config config = new Config()
                .setClusterName(node.getConfig().getClusterName())
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.logging.type", "slf4j")
                .setProperty("hazelcast.wait.seconds.before.join", "0");
        config.getNetworkConfig()
                .setPort(port + 1)
                .getInterfaces()
                .setEnabled(true)
                .addInterface("127.0.0.1");
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        aimedAt(port).customize(config);
        return RecommendedHazelcastSettings.membersOnly(config);
    }

    private HazelcastInstance endedLater(HazelcastInstance member) {
        ends.push(member.getLifecycleService()::terminate);
        return member;
    }

    /** Lets the nodes take the second port for that of a running node with another key, so that they connect to it. */
    private void listSecondPort(HazelcastInstance node) {
        database.sql()
                .update(
                        "INSERT INTO supervisor_member VALUES ('shop', ?, ?, ?, CURRENT_TIMESTAMP)",
                        "listed/11/key",
                        node.getConfig().getClusterName(),
                        "127.0.0.1:" + (port + 1));
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        ends.push(timer::shutdownNow);
        Future<?> unused = timer.scheduleWithFixedDelay(
                () -> database.sql()
                        .update(
                                "UPDATE supervisor_member SET seen_at = CURRENT_TIMESTAMP WHERE process_id LIKE 'listed%'"),
                0,
                200,
                TimeUnit.MILLISECONDS);
    }

    private static void awaitLine(CapturedOutput output, int ofPort, String... parts) {
        await().until(() -> output.getAll()
                .lines()
                .filter(line -> line.contains("node [127.0.0.1]:" + ofPort + " has no TLS connection"))
                .anyMatch(line -> List.of(parts).stream().allMatch(line::contains)));
    }

    private static int size(HazelcastInstance member) {
        return member.getCluster().getMembers().size();
    }

    @Test
    void plainMemberIsRefusedInBothDirections(CapturedOutput output) {
        HazelcastInstance node = node();

        HazelcastInstance stranger = endedLater(Hazelcast.newHazelcastInstance(strangerTo(node)));
        awaitLine(output, port, "with 127.0.0.1:", "does not use TLS");
        listSecondPort(node);
        awaitLine(output, port, "with [127.0.0.1]:" + (port + 1));

        assertThat(List.of(size(node), size(stranger))).containsOnly(1);
    }

    @Test
    @Tag("slow")
    void unknownKeyIsRefusedInBothDirections(CapturedOutput output) {
        HazelcastInstance node = node();
        SSLContext trustsAll = ProcessKey.generate().context(key -> true);

        HazelcastInstance stranger = endedLater(TlsNode.start(strangerTo(node), () -> trustsAll, true, null));
        awaitLine(output, port, "with 127.0.0.1:", UNKNOWN_KEY);
        listSecondPort(node);
        awaitLine(output, port, "with [127.0.0.1]:" + (port + 1), UNKNOWN_KEY);

        assertThat(List.of(size(node), size(stranger))).containsOnly(1);
    }

    /** Each node is led to the other one, which their rows alone would not do. */
    @Test
    @Tag("slow")
    void nodeOfACopyOfTheDatabaseIsRefusedInBothDirections(CapturedOutput output) {
        HazelcastInstance original = node(database, aimedAt(port + 1));
        TestDatabase copy = TestDatabase.inMemory();
        database.sql().queryForList("SCRIPT NOPASSWORDS", String.class).forEach(copy.sql()::execute);

        HazelcastInstance staging = node(copy, aimedAt(port));
        awaitLine(output, port, "with 127.0.0.1:", UNKNOWN_KEY);
        awaitLine(output, port, "with [127.0.0.1]:" + (port + 1), UNKNOWN_KEY);

        assertThat(List.of(size(original), size(staging))).containsOnly(1);
    }

    @Test
    @Tag("slow")
    void nodesWithAnotherDiscoveryStillLearnTheirKeysAndTheDatabaseHasOnlyHashes() {
        HazelcastInstance first = node(database, aimedAt(port + 1));
        HazelcastInstance second = node(database, aimedAt(port));

        assertThat(List.of(first, second)).allMatch(member -> size(member) == 2 && MemberTls.protects(member));
        assertThat(database.sql().queryForList("SELECT process_id FROM supervisor_member", String.class))
                .hasSize(2)
                .allMatch(id -> id.matches("\\p{XDigit}{32}/11/key"));
        second.shutdown();
        await().until(() ->
                database.sql().queryForList("SELECT 1 FROM supervisor_member").size() == 1);
    }

    @Test
    @Tag("slow")
    void nodesWithAndWithoutTlsAreOneClusterWithoutWarnings(CapturedOutput output) {
        HazelcastInstance plain = node(WITHOUT_TLS);
        HazelcastInstance withKey = node();
        plain.shutdown();
        HazelcastInstance next = node(WITHOUT_TLS);

        assertThat(List.of(size(withKey), size(next))).containsOnly(2);
        assertThat(MemberTls.protects(next)).isFalse();
        assertThat(output).doesNotContain("has no TLS connection");
    }

    @Test
    @Tag("slow")
    void startNamesTheMemberThatCannotLearnTheKey() {
        node();
        database.sql().execute("CREATE USER other PASSWORD ''; GRANT ALL ON SCHEMA public TO other");
        TestDatabase ofOther = new TestDatabase(database.url().replaceFirst(";.*", ""), "other", "");
        HazelcastInstance cutOff = node(ofOther, config -> {});
        database.sql().execute("REVOKE ALL ON SCHEMA public FROM other");

        assertThatThrownBy(() -> node())
                .hasStackTraceContaining("no TLS connection with [127.0.0.1]:" + (port + 1))
                .hasStackTraceContaining("Check that it reaches its database");

        database.sql().execute("GRANT ALL ON SCHEMA public TO other");
        HazelcastInstance later = node();
        await().until(() -> size(later) == 3 && size(cutOff) == 3);
    }

    @Test
    @Tag("slow")
    void applicationWithoutADatabaseStartsOnTheNextPort(CapturedOutput output) {
        node();

        SupervisorRunner.create()
                .withPropertyValues("distributed-supervisor.cluster.port=" + port)
                .run(inMemory -> assertThat(inMemory.getBean(HazelcastInstance.class)
                                .getCluster()
                                .getLocalMember()
                                .getAddress()
                                .getPort())
                        .isEqualTo(port + 1));
        assertThat(output).doesNotContain("Connection reset");
    }

    @Test
    void endpointForClientsNeedsABundleOrTheOptOut() {
        HazelcastConfigCustomizer endpoint = config -> RecommendedHazelcastSettings.membersOnly(config)
                .getAdvancedNetworkConfig()
                .setClientEndpointConfig(new ServerSocketEndpointConfig().setPort(port + 9));

        assertThatThrownBy(() -> node(database, endpoint)).hasStackTraceContaining("refuse all its clients");
        assertThat(Map.copyOf(node(database, endpoint, WITHOUT_TLS)
                        .getCluster()
                        .getLocalMember()
                        .getAddressMap()))
                .hasSize(2);
    }
}
