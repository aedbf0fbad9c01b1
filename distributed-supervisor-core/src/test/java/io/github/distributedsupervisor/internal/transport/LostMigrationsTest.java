package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.internal.partition.InternalPartition;
import com.hazelcast.internal.partition.MigrationInfo;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.internal.partition.impl.MigrationInterceptor;
import com.hazelcast.jet.impl.util.Util;
import io.github.distributedsupervisor.TestCluster;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A third member joins, and its connection with the second one is late or breaks. Both always reach the master. */
@Tag("slow")
class LostMigrationsTest {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Duration UNTIL_PACKETS_ARE_DROPPED = Duration.ofSeconds(3);
    private static final Map<Integer, Integer> ENTRIES =
            IntStream.range(0, 200).boxed().collect(Collectors.toMap(key -> key, key -> -key));

    private final String cluster = "migrations-" + UUID.randomUUID();
    private final List<HazelcastInstance> members = new CopyOnWriteArrayList<>();
    private final ProcessKey thirdKey = ProcessKey.generate();

    /** The handshakes between the second and the third member wait for this. */
    private volatile CompletableFuture<Boolean> handshakes = CompletableFuture.completedFuture(true);

    private CompletableFuture<?> joined = CompletableFuture.completedFuture(true);

    @BeforeEach
    void startTwo() {
        start(ProcessKey.generate(), key -> true);
        start(ProcessKey.generate(), key -> !key.equals(thirdKey.id()) || handshakes.join());
        members.get(0).getMap("data").putAll(ENTRIES);
        await().atMost(SOON).until(members.get(0).getPartitionService()::isClusterSafe);
    }

    @AfterEach
    void stop() {
        handshakes.complete(true);
        try {
            joined.join();
        } finally {
            members.forEach(member -> member.getLifecycleService().terminate());
        }
    }

    @Test
    void migrationIsRepeatedAfterASlowHandshake() {
        handshakes = new CompletableFuture<>();
        joined = CompletableFuture.runAsync(() -> start(thirdKey, key -> true), task -> new Thread(task).start());
        await().atMost(SOON).during(UNTIL_PACKETS_ARE_DROPPED).until(() -> isMigrating(members.get(1)));

        handshakes.complete(true);
        joined.join();

        assertThatAllPartitionsArrive();
    }

    @Test
    void migrationEndsIfItsAnswerIsLostWithTheConnection() throws Exception {
        partitionsOf(members.get(0)).pauseMigration();
        HazelcastInstance second = members.get(1);
        HazelcastInstance third = start(thirdKey, key -> true);
        CompletableFuture<MigrationInfo> lost = new CompletableFuture<>();
        partitionsOf(third).setMigrationInterceptor(new MigrationInterceptor() {
            @Override
            public void onMigrationStart(MigrationParticipant participant, MigrationInfo migration) {
                if (migration.equals(partitionsOf(second)
                                .getMigrationManager()
                                .getActiveMigration(migration.getPartitionId()))
                        && lost.complete(migration)) {
                    handshakes = new CompletableFuture<>();
                    disconnect(third, second);
                }
            }
        });

        partitionsOf(members.get(0)).resumeMigration();
        MigrationInfo migration = lost.get(SOON.toSeconds(), TimeUnit.SECONDS);

        await().atMost(SOON)
                .until(() -> !migration.equals(
                        partitionsOf(second).getMigrationManager().getActiveMigration(migration.getPartitionId())));
        handshakes.complete(true);
        assertThatAllPartitionsArrive();
    }

    private void assertThatAllPartitionsArrive() {
        HazelcastInstance third = members.get(2);
        await().atMost(SOON).untilAsserted(() -> {
            assertThat(members).noneMatch(LostMigrationsTest::isMigrating);
            assertThat(partitionsOf(third)
                            .getMemberPartitions(
                                    third.getCluster().getLocalMember().getAddress()))
                    .hasSizeGreaterThanOrEqualTo(partitionsOf(third).getPartitionCount() / 3);
            assertThat(third.getPartitionService().isClusterSafe()).isTrue();
        });
        assertThat(members).allMatch(member -> member.getCluster().getMembers().size() == 3);
        assertThat(third.<Integer, Integer>getMap("data").getAll(ENTRIES.keySet()))
                .isEqualTo(ENTRIES);
    }

    private HazelcastInstance start(ProcessKey key, Predicate<String> trusted) {
        SSLContext context = key.context(trusted);
        HazelcastInstance member = TlsNode.start(TestCluster.config(cluster), () -> context, false, null);
        members.add(member);
        return member;
    }

    private static void disconnect(HazelcastInstance member, HazelcastInstance peer) {
        Util.getNodeEngine(member)
                .getNode()
                .getServer()
                .getConnectionManager(EndpointQualifier.MEMBER)
                .getAllConnections(peer.getCluster().getLocalMember().getAddress())
                .forEach(connection -> connection.close("closed by the test", null));
    }

    private static boolean isMigrating(HazelcastInstance member) {
        return Arrays.stream(partitionsOf(member).getInternalPartitions()).anyMatch(InternalPartition::isMigrating);
    }

    private static InternalPartitionServiceImpl partitionsOf(HazelcastInstance member) {
        return (InternalPartitionServiceImpl) Util.getNodeEngine(member).getPartitionService();
    }
}
