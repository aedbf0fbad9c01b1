package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.internal.partition.InternalPartition;
import com.hazelcast.internal.partition.MigrationInfo;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.internal.partition.impl.MigrationInterceptor;
import com.hazelcast.internal.server.ServerConnectionManager;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A connection is late or breaks while partitions move. */
@Tag("slow")
class LostMigrationsTest {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Duration UNTIL_PACKETS_ARE_DROPPED = Duration.ofSeconds(3);
    private static final Duration UNTIL_THE_ROLLBACK = Duration.ofSeconds(5);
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

    @Test
    void requestThatRunsAfterItsRollbackIsRefused() {
        partitionsOf(members.get(0)).pauseMigration();
        CompletableFuture<MigrationInfo> late = delayOneRequest(members.get(1), start(thirdKey, key -> true));

        partitionsOf(members.get(0)).resumeMigration();

        assertThat(late).succeedsWithin(SOON);
        assertThatAllPartitionsArrive();
    }

    @Test
    void lateRequestToTheMasterLeavesNoPartitionBlocked() {
        HazelcastInstance master = members.get(0);
        HazelcastInstance second = members.get(1);
        CompletableFuture<MigrationInfo> late = delayOneRequest(second, master);

        // A member that really shuts down gets no connection events.
        Member leaving = second.getCluster().getLocalMember();
        partitionsOf(master).getMigrationManager().onShutdownRequest(leaving);

        assertThat(late).succeedsWithin(SOON);
        await().atMost(SOON).untilAsserted(() -> {
            assertThat(master.getPartitionService().getPartitions())
                    .allMatch(partition -> master.getCluster().getLocalMember().equals(partition.getOwner()));
            assertThat(members).noneMatch(LostMigrationsTest::isMigrating);
        });
        assertThat(master.<Integer, Integer>getMap("data").getAll(ENTRIES.keySet()))
                .isEqualTo(ENTRIES);
    }

    /** Holds a request back like a busy partition thread. Meanwhile, its sender learns of a new connection. */
    private static CompletableFuture<MigrationInfo> delayOneRequest(
            HazelcastInstance owner, HazelcastInstance destination) {
        AtomicBoolean chosen = new AtomicBoolean();
        CompletableFuture<MigrationInfo> released = new CompletableFuture<>();
        partitionsOf(destination).setMigrationInterceptor(new MigrationInterceptor() {
            @Override
            public void onMigrationStart(MigrationParticipant participant, MigrationInfo migration) {
                if (participant == MigrationParticipant.DESTINATION
                        && migration.equals(partitionsOf(owner)
                                .getMigrationManager()
                                .getActiveMigration(migration.getPartitionId()))
                        && !chosen.getAndSet(true)) {
                    pause(UNTIL_PACKETS_ARE_DROPPED);
                    Member peer = destination.getCluster().getLocalMember();
                    Address address = peer.getAddress();
                    ServerConnectionManager connections = connectionsOf(owner);
                    connections.register(address, address, List.of(), peer.getUuid(), connections.get(address), 0);
                    pause(UNTIL_THE_ROLLBACK);
                    released.complete(migration);
                }
            }
        });
        return released;
    }

    private static void pause(Duration time) {
        await().pollDelay(time).until(() -> true);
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
        connectionsOf(member)
                .getAllConnections(peer.getCluster().getLocalMember().getAddress())
                .forEach(connection -> connection.close("closed by the test", null));
    }

    private static ServerConnectionManager connectionsOf(HazelcastInstance member) {
        return Util.getNodeEngine(member).getNode().getServer().getConnectionManager(EndpointQualifier.MEMBER);
    }

    private static boolean isMigrating(HazelcastInstance member) {
        return Arrays.stream(partitionsOf(member).getInternalPartitions()).anyMatch(InternalPartition::isMigrating);
    }

    private static InternalPartitionServiceImpl partitionsOf(HazelcastInstance member) {
        return (InternalPartitionServiceImpl) Util.getNodeEngine(member).getPartitionService();
    }
}
