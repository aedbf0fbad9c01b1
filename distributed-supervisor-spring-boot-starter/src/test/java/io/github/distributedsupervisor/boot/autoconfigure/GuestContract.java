package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.boot.ChildStoppedEvent;
import io.github.distributedsupervisor.boot.StoreWentBackEvent;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.operations.NodeRole;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** What administrators do to the database of two running replicas. Each server must pass these tests. */
@ExtendWith(OutputCaptureExtension.class)
abstract class GuestContract {

    /** The default of {@code store.max-connections}, one that asks about unanswered statements, and the pool of the application. */
    static final int CONNECTIONS_OF_NODE = 5 + 1 + Replica.POOL;

    private static final int TERMINATED = 10;
    private static final int SLEEPER = 11;
    private static final Duration LOCKED = Duration.ofSeconds(Long.getLong("guest.lock-seconds", 80));

    private final List<Replica> replicas = new ArrayList<>();

    /** Creates an empty database, and returns the access of the user {@code shop}. */
    abstract TestDatabase create(String name);

    abstract TestDatabase admin(String name);

    abstract void dump(String name, String tables);

    /** Replaces the tables by those of the last dump, and fails if a statement does. */
    abstract void restore(String name);

    /** How many connections the user {@code shop} has on the server. */
    abstract int connections();

    abstract void allowConnections(int count);

    abstract String lockAgainstWrites(String tables);

    /** Ends all connections. New ones take two seconds. */
    abstract void slowDownLogins(Relay relay);

    void stopServer() {}

    @AfterEach
    void stop() {
        try {
            replicas.forEach(Replica::close);
        } finally {
            stopServer();
        }
    }

    Replica start(TestDatabase database, String... properties) {
        Replica replica = new Replica(database, properties);
        replicas.add(replica);
        return replica;
    }

    List<Replica> startTwo(TestDatabase database, int counters, String... properties) {
        List<Replica> both = List.of(start(database, properties), start(database, properties));
        both.forEach(each -> each.awaitActiveAmong(2));
        both.get(0).startCounters(counters);
        assertThat(admin("shop").sql().queryForList("SELECT nodes FROM supervisor_group WHERE nodes LIKE '~rows %'"))
                .as("marked lists")
                .hasSize(1);
        return both;
    }

    void assertConnectionsStayLimited(Duration time) {
        AtomicInteger most = new AtomicInteger();
        await().pollInterval(Duration.ofMillis(500))
                .during(time)
                .atMost(time.plusSeconds(30))
                .until(() -> most.accumulateAndGet(connections(), Math::max) > 0);
        System.out.println("SEEN most connections of two nodes: " + most);
        assertThat(most.get()).isLessThanOrEqualTo(2 * CONNECTIONS_OF_NODE);
    }

    @Test
    void locksDoNotFillTheServer() throws SQLException {
        List<Replica> nodes = startTwo(create("shop"), 27);
        try (Increments calls =
                new Increments(27, counter -> nodes.get(counter % 2).add(counter, 1))) {
            calls.awaitAnswers();
            holdLock(lockAgainstWrites("supervised_child"), LOCKED, nodes);
            calls.awaitAnswers();
            holdLock(
                    lockAgainstWrites("supervised_child, supervisor_group, supervisor_member"),
                    Duration.ofSeconds(12),
                    nodes);
            calls.awaitAnswers();
        }
        assertThat(nodes).noneMatch(node -> node.hasPublished(ChildStoppedEvent.class));
        await("idle connections are given back").until(() -> connections() <= 2 * (Replica.POOL + 2));
    }

    private void holdLock(String sql, Duration time, List<Replica> nodes) throws SQLException {
        try (Connection operator = admin("shop").unpooled().getConnection();
                Statement lock = operator.createStatement()) {
            operator.setAutoCommit(false);
            await().ignoreExceptions().untilAsserted(() -> {
                operator.rollback();
                lock.execute(sql);
            }); // it can lose a deadlock
            assertConnectionsStayLimited(time);
            await().untilAsserted(() -> assertThat(nodes.get(0).health()).contains("STORE_BEHIND", "lock"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "supervised_child"})
    void restoreUnderRunningNodesIsNoticedAndRepaired(String tables, CapturedOutput output) throws Exception {
        TestDatabase database = create("shop");
        List<Replica> nodes = startTwo(database, 11);
        nodes.get(0).startSleepyCounter(SLEEPER);
        nodes.get(0).add(SLEEPER, 1);
        nodes.get(0).awaitEvicted(SLEEPER);
        dump("shop", tables);
        IntStream.range(0, 10).forEach(counter -> nodes.get(0).add(counter, 100));
        nodes.get(0).supervisor.terminateChild("counter-" + TERMINATED);
        nodes.get(0).add(SLEEPER, 100);
        IntStream.of(TERMINATED, SLEEPER).forEach(nodes.get(0)::awaitEvicted);
        nodes.get(0).supervisor.startChild(ChildSpec.of("feed").name("feed")).call(7);
        await().during(Duration.ofSeconds(4)).until(() -> !output.getAll().contains("went back"));

        restore("shop");

        long began = System.nanoTime();
        await().ignoreExceptions()
                .until(() ->
                        IntStream.range(0, 10).allMatch(counter -> nodes.get(1).add(counter, 0) == 0));
        await().until(() -> database.sql()
                        .queryForList("SELECT phase FROM supervised_child WHERE child_name = 'feed'")
                        .size()
                == 1);
        assertThat(nodes.get(1).supervisor.<Integer>call("feed", 0))
                .as("is not durable, and runs on")
                .isEqualTo(7);
        TimeLimits.check(
                "until the children follow their rows",
                Duration.ofNanos(System.nanoTime() - began),
                Duration.ofSeconds(15));
        await().untilAsserted(() -> assertThat(nodes)
                .filteredOn(node -> node.hasPublished(StoreWentBackEvent.class))
                .hasSizeGreaterThan(tables.isEmpty() ? 1 : 0)
                .allSatisfy(node -> assertThat(node.health()).contains("STORE_BEHIND", "went back")));
        assertThat(output).containsPattern("ERROR.*went back");
        assertThat(output).containsPattern("ERROR.*went back.*asleep or terminated");
        assertRestingCountersAreThoseOfTheDump(nodes.get(1));
        IntStream.range(0, 10).forEach(counter -> nodes.get(0).add(counter, 5));
        for (Replica node : nodes) {
            node.kill();
        }
        nodes.forEach(Replica::close);
        Replica next = start(database);
        assertThat(IntStream.range(0, 10).map(counter -> next.add(counter, 0))).containsOnly(5);
        assertRestingCountersAreThoseOfTheDump(next);
    }

    private static void assertRestingCountersAreThoseOfTheDump(Replica node) {
        assertThat(node.add(SLEEPER, 0)).isOne();
        assertThat(node.add(TERMINATED, 0)).isZero();
    }

    @Test
    void aStateGoesBackWithItsRequestKeys() throws Exception {
        TestDatabase database = create("shop");
        Replica first = start(database);
        Replica.Wallet wallet = first.wallet();
        int keys = 100;
        IntStream.range(0, keys / 2).forEach(key -> wallet.credit("key-" + key, 1));
        dump("shop", "");
        IntStream.range(keys / 2, keys).forEach(key -> wallet.credit("key-" + key, 1_000));

        restore("shop");

        assertThat(wallet.credit("balance", 0)).isEqualTo(keys / 2);
        first.kill();
        first.close();
        Replica.Wallet continued = start(database).wallet();
        IntStream.range(0, keys)
                .forEach(key -> assertThat(continued.credit("key-" + key, 1)).isEqualTo(key + 1));
        assertThat(continued.credit("new", 0)).isEqualTo(keys);
    }

    @Test
    void restoreAfterANormalStopNeedsNoLongWait(@TempDir Path otherMachine) {
        TestDatabase database = create("shop");
        String endless = "distributed-supervisor.cluster.outage-tolerance=forever";
        try (Replica first = start(database, endless)) {
            first.startCounters(1);
            first.add(0, 5);
            dump("shop", "");
            first.add(0, 1);
        }

        restore("shop");
        try (Replica sameMachine = start(database, endless)) {
            assertThat(sameMachine.add(0, 0)).isEqualTo(5);
        }

        restore("shop");
        // as in the backup of a node that was waiting for lost ones
        database.sql().update("UPDATE supervisor_group SET wait_millis = 600000");
        Replica elsewhere = start(database, "distributed-supervisor.cluster.lock-directory=" + otherMachine);
        assertThat(elsewhere.role().reason()).contains("standby", "backup", "acceptLostNodes");
        database.sql().update("UPDATE supervisor_group SET nodes = ?, wait_millis = 0, term = term + 1", Group.MARK);
        elsewhere.awaitActiveAmong(1);
        assertThat(elsewhere.add(0, 0)).isEqualTo(5);
    }

    @Test
    void copyOfTheDatabaseNeverJoinsTheOriginal(CapturedOutput output) {
        TestDatabase copy = create("staging");
        Replica staging = start(copy);
        // Terms count seconds, and a node writes its own list back unless the restored one has a later term.
        await().during(Duration.ofSeconds(2))
                .until(() -> Instant.now().getEpochSecond() > staging.role().term());
        Replica production = start(create("shop"));
        assertThat(production.role().term()).isGreaterThan(staging.role().term());
        production.startCounters(1);
        HazelcastInstance member = production.context.getBean(HazelcastInstance.class);

        for (int i = 0; i < 2; i++) { // the second dump has a later sign of life
            dump("shop", "");
            restore("staging");
            await().during(Duration.ofSeconds(2))
                    .until(() -> member.getCluster().getMembers().size() == 1);
        }
        start(copy);

        await().during(Duration.ofSeconds(10))
                .until(() -> member.getCluster().getMembers().size() == 1);
        assertThat(output)
                .contains("does not join those at [" + production.role().address(), "copy");
        // the copied list is silent, so it is replaced after three leases
        await().until(() -> staging.role().kind() == NodeRole.Kind.ACTIVE);
        assertThat(staging.role().remaining()).as("the wait of the workers").isPositive();
        assertThat(staging.role().activeNodes())
                .doesNotContain(production.role().address());
        assertThat(staging.supervisor.localChildren()).isEmpty();
        assertThat(production.add(0, 1)).isOne();
        assertThat(production.hasPublished(ChildStoppedEvent.class)).isFalse();
    }

    @Test
    void slowLoginsStopNoChild() throws IOException {
        TestDatabase database = create("shop");
        try (Relay relay = new Relay(database.url())) {
            List<Replica> nodes = startTwo(
                    database,
                    4,
                    "spring.datasource.url=" + relay.url(),
                    "distributed-supervisor.cluster.outage-tolerance=12s");

            slowDownLogins(relay);

            await().during(Duration.ofSeconds(18))
                    .until(() -> nodes.stream().noneMatch(node -> node.hasPublished(ChildStoppedEvent.class)));
            assertThat(IntStream.range(0, 4).map(counter -> nodes.get(0).add(counter, 1)))
                    .containsOnly(1);
            nodes.forEach(Replica::close);
        }
    }

    /** With 16, the pool of the third node takes the last connections. */
    @ParameterizedTest
    @ValueSource(ints = {22, 16})
    void updateFitsIntoFewConnections(int allowed, CapturedOutput output) {
        TestDatabase database = create("shop");
        allowConnections(allowed);
        List<Replica> old = startTwo(database, 10);
        for (Replica leaving : old) {
            Replica added = start(database);
            added.awaitActiveAmong(3);
            try (Increments calls = new Increments(10, counter -> added.add(counter, 1))) {
                calls.awaitAnswers();
                leaving.close();
                calls.awaitAnswers();
            }
        }
        assertThat(output).doesNotContain("supervisorStoreDataSource");
    }
}
