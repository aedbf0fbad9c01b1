package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.store.Owner;
import io.github.distributedsupervisor.boot.internal.store.StoreDatabase;
import io.github.distributedsupervisor.boot.internal.store.StoreSchema;
import io.github.distributedsupervisor.boot.internal.store.Tables;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.internal.store.BatchStore;
import io.github.distributedsupervisor.internal.store.StoreBusyException;
import io.github.distributedsupervisor.internal.store.WriteResult;
import io.github.distributedsupervisor.spi.ChildStore;
import io.github.distributedsupervisor.spi.StoredChild;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.jdbc.core.JdbcTemplate;

/** The tests that the store must pass on each database. */
abstract class ChildStoreContract {

    /** Prevents moves, because a move interrupts the child and saves its state without a checkpoint. */
    private static final String NO_MOVES = "distributed-supervisor.rebalance.stable-after=1h";

    private final String cluster = "store-" + UUID.randomUUID();
    private final List<StoreDatabase> opened = new ArrayList<>();
    private StoredCluster nodes;
    private HikariDataSource database;

    abstract String url();

    abstract String user();

    abstract String password();

    @BeforeEach
    void connect() {
        database = new HikariDataSource();
        database.setJdbcUrl(url());
        database.setUsername(user());
        database.setPassword(password());
        database.setMaximumPoolSize(4);
        nodes = new StoredCluster(cluster, database);
    }

    StoredCluster nodes() {
        return nodes;
    }

    @AfterEach
    void stop() {
        nodes.stopAll();
        opened.forEach(StoreDatabase::close);
        database.close();
    }

    // ---- the store alone

    private ChildStore storeOf(String clusterName, DataSource dataSource) {
        SupervisorProperties.Store properties = new SupervisorProperties.Store("supervised_child", null, 8);
        new StoreSchema(dataSource, new Tables(properties.table()), null, new DefaultListableBeanFactory()).prepare();
        StoreDatabase store = new StoreDatabase(dataSource, true, properties);
        opened.add(store);
        return store.childrenOf(new Owner(clusterName, "rooms"));
    }

    private static StoredChild child(long incarnation, long revision, boolean removed, int content) {
        return new StoredChild("Ann", "room", "RUNNING", removed, incarnation, revision, new byte[] {(byte) content});
    }

    @Test
    void readsTheClockOfTheDatabase() {
        ChildStore store = storeOf(cluster, database);
        Instant before = Instant.now().minusSeconds(1);
        assertThat(store.readClock().orElseThrow())
                .isBetween(before, Instant.now().plusSeconds(1));
    }

    @Test
    void keepsNewestVersionForEachCluster() {
        ChildStore store = storeOf(cluster, database);
        ChildStore other = storeOf(cluster + "-other", database);

        store.save(child(5, 1, false, 1));
        store.save(child(5, 2, false, 2));
        store.save(child(5, 1, false, 3));
        store.save(child(4, 9, false, 4));

        assertThat(store.names()).containsExactly("Ann");
        assertThat(store.load(List.of("Ann", "ann", "bob"))).containsOnlyKeys("Ann");
        assertThat(store.load(List.of("Ann")).get("Ann")).containsExactly(2);
        assertThat(store.load(List.of())).isEmpty();
        assertThat(other.names()).isEmpty();
        store.save(child(6, 1, true, 5));
        assertThat(store.load(List.of("Ann")).get("Ann")).containsExactly(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void concurrentSavesKeepTheNewest(boolean autoCommit) throws Exception {
        database.setAutoCommit(autoCommit);
        ChildStore store = storeOf(cluster, database);
        int savers = 4;
        ExecutorService threads = Executors.newFixedThreadPool(savers);
        try {
            for (int round = 0; round < 25; round++) {
                String name = "new-" + round;
                CyclicBarrier together = new CyclicBarrier(savers);
                List<Callable<Void>> saves = new ArrayList<>();
                for (int saver = 1; saver <= savers; saver++) {
                    byte[] content = {(byte) saver};
                    StoredChild child = new StoredChild(name, "room", "RUNNING", false, 5, saver, content);
                    saves.add(() -> {
                        together.await();
                        store.save(child);
                        return null;
                    });
                }
                for (Future<Void> save : threads.invokeAll(saves)) {
                    save.get();
                }
                assertThat(store.load(List.of(name)).get(name)).containsExactly(savers);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static StoredChild named(String name, long incarnation, long revision) {
        byte[] content = {(byte) incarnation, (byte) revision, 0, -1, '\'', '\\'};
        return new StoredChild(name, "room", "RUNNING", false, incarnation, revision, content);
    }

    private BatchStore batchStore() {
        BatchStore store = (BatchStore) storeOf(cluster, database);
        assertThat(store.savesTogether()).isEqualTo(!url().startsWith("jdbc:h2:"));
        assumeTrue(store.savesTogether());
        return store;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sharedSaveKeepsTheNewestOfEachRow(boolean autoCommit) {
        database.setAutoCommit(autoCommit);
        BatchStore store = batchStore();
        List<StoredChild> offered = new ArrayList<>(List.of(named("néw 😀'\"{,}", 1, 1)));
        List<StoredChild> expected = new ArrayList<>(offered);
        for (int incarnation = 4; incarnation <= 6; incarnation++) {
            for (int revision = 4; revision <= 6; revision++) {
                StoredChild stored = named(incarnation + "/" + revision, 5, 5);
                StoredChild other = named(stored.name(), incarnation, revision);
                store.save(stored);
                offered.add(other);
                expected.add(incarnation * 10 + revision > 55 ? other : stored);
            }
        }

        assertThat(store.saveAll(offered))
                .containsExactlyElementsOf(offered.stream()
                        .map(child -> child.incarnation() > 1 && child.incarnation() * 10 + child.revision() < 55
                                ? WriteResult.SUPERSEDED
                                : WriteResult.SAVED)
                        .toList());

        for (StoredChild child : expected) {
            assertThat(store.load(List.of(child.name())).get(child.name())).isEqualTo(child.content());
            assertThat(new JdbcTemplate(database)
                            .queryForObject(
                                    "SELECT incarnation * 10 + revision FROM supervised_child"
                                            + " WHERE cluster_name = ? AND child_name = ?",
                                    Long.class,
                                    cluster,
                                    child.name()))
                    .isEqualTo(child.incarnation() * 10 + child.revision());
        }
    }

    @Test
    void sharedSavesOfTheSameRowsDoNotDeadlock() throws Exception {
        BatchStore store = batchStore();
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            for (int round = 1; round <= 25; round++) {
                List<Callable<Boolean>> saves = new ArrayList<>();
                for (int saver = 0; saver < 4; saver++) {
                    List<StoredChild> children = new ArrayList<>();
                    for (int i = 0; i < 60; i++) {
                        children.add(named("child-" + i, 1, round));
                    }
                    children.add(named("own-" + saver, 1, round));
                    Collections.shuffle(children, new Random(round * 4L + saver));
                    saves.add(() -> store.saveAll(children).stream().allMatch(WriteResult.SAVED::equals));
                }
                for (Future<Boolean> save : threads.invokeAll(saves)) {
                    assertThat(save.get()).isTrue();
                }
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void sharedSaveGivesUpOnARefusedOrLockedRow() throws SQLException {
        BatchStore store = batchStore();
        assertThatThrownBy(() -> store.saveAll(List.of(named("ann", 1, 1), named("x".repeat(300), 1, 1))))
                .hasMessageContaining("too long");

        store.save(named("bob", 1, 1));
        try (Connection other = database.getConnection();
                PreparedStatement lock =
                        other.prepareStatement("UPDATE supervised_child SET phase = 'x' WHERE cluster_name = ?")) {
            other.setAutoCommit(false);
            lock.setString(1, cluster);
            lock.execute();
            assertThatThrownBy(() -> store.saveAll(List.of(named("ann", 1, 2), named("bob", 1, 2))))
                    .isInstanceOf(StoreBusyException.class);
            other.rollback();
        }
    }

    @Test
    void versionsOfSeveralPagesAreComplete() {
        BatchStore store = batchStore();
        for (int batch = 0; batch < 101; batch++) {
            List<StoredChild> children = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                children.add(named((i % 2 == 0 ? "Ä-" : "a_") + i + "." + batch, 1, 1));
            }
            store.saveAll(children);
        }

        assertThat(store.versions().size()).isEqualTo(10_100);
    }

    @Test
    void deletesOnlyRemovedChildren() {
        ChildStore store = storeOf(cluster, database);
        store.save(child(5, 1, false, 1));

        store.forget("Ann");
        assertThat(store.names()).containsExactly("Ann");

        store.save(child(5, 2, true, 1));
        store.forget("Ann");
        assertThat(store.names()).isEmpty();
    }

    @Test
    void savesThroughAPoolWithoutAutoCommit() {
        try (HikariDataSource manual = new HikariDataSource()) {
            manual.setJdbcUrl(url());
            manual.setUsername(user());
            manual.setPassword(password());
            manual.setAutoCommit(false);
            storeOf(cluster, manual).save(child(5, 1, false, 1));
        }

        assertThat(storeOf(cluster, database).names()).containsExactly("Ann");
    }

    // ---- applications

    @Test
    void childrenReturnAfterAllNodesCrash() {
        DistributedSupervisor first = nodes.start(3, NO_MOVES);
        startChildren(first);
        first.call("dynamic", "add and keep");
        first.call("dynamic", "add");
        Map<String, Long> before = StoredCluster.running(first);
        nodes.killAll();

        DistributedSupervisor again = nodes.start(3);

        assertBack(again, before);
        assertThat(again.<Integer>call("dynamic", "total")).isEqualTo(1);
    }

    @Test
    void childrenReturnWithStateAfterAllNodesStop() {
        DistributedSupervisor first = nodes.start(3, NO_MOVES);
        startChildren(first);
        first.call("dynamic", "add and keep");
        first.call("dynamic", "add");
        Map<String, Long> before = StoredCluster.running(first);
        nodes.stopAll();

        DistributedSupervisor again = nodes.start(3);

        assertBack(again, before);
        assertThat(again.<Integer>call("dynamic", "total")).isEqualTo(2);
    }

    private static void startChildren(DistributedSupervisor first) {
        first.startChild(ChildSpec.of(Tally.class).name("dynamic"));
        first.startChild(ChildSpec.of(Tally.class).name("temporary").restart(Restart.TEMPORARY));
        first.startChild(ChildSpec.of(Tally.class).name("terminated"));
        first.terminateChild("terminated");
        await().until(() -> StoredCluster.running(first).keySet().equals(Set.of("declared", "dynamic", "temporary")));
    }

    private void assertBack(DistributedSupervisor again, Map<String, Long> before) {
        await().untilAsserted(() -> assertThat(StoredCluster.running(again)).containsOnlyKeys("declared", "dynamic"));
        assertThat(again.children()).containsOnlyKeys("declared", "dynamic");
        StoredCluster.running(again)
                .forEach((name, incarnation) -> assertThat(incarnation).isGreaterThan(before.get(name)));
        await().until(() -> nodes.instances("dynamic") == 1 && nodes.instances("declared") == 1);
    }

    @Test
    void startFailsOnlyWhileDatabaseFails() {
        DistributedSupervisor supervisor = nodes.start(1);
        JdbcTemplate sql = new JdbcTemplate(database);
        sql.execute("ALTER TABLE supervised_child RENAME TO supervised_child_away");
        try {
            assertThatThrownBy(() ->
                            supervisor.startChild(ChildSpec.of(Tally.class).name("ann")))
                    .isInstanceOf(ChildStartException.class)
                    .hasMessageContaining("'ann'")
                    .hasMessageContaining("store");
            assertThat(supervisor.localChildren()).doesNotContainKey("ann");
        } finally {
            sql.execute("ALTER TABLE supervised_child_away RENAME TO supervised_child");
        }

        supervisor.startChild(ChildSpec.of(Tally.class).name("ann"));
        assertThat(supervisor.<Integer>call("ann", "add")).isEqualTo(1);
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        DataSourceAutoConfiguration.class,
        SupervisorHazelcastAutoConfiguration.class,
        HazelcastAutoConfiguration.class,
        SupervisorStoreAutoConfiguration.class,
        SupervisorAutoConfiguration.class
    })
    static class Application {

        @Bean
        @Scope("prototype")
        Tally tally() {
            return new Tally();
        }

        @Bean
        ChildSpec declared() {
            return ChildSpec.of(Tally.class);
        }
    }

    @SupervisedChild("tally")
    public static class Tally implements Child, Stateful<Integer> {

        private int total;
        private ChildContext context;

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        @Override
        public Object onCall(Object message) {
            if (!message.equals("total")) {
                total++;
            }
            if (message.equals("add and keep")) {
                context.checkpoint();
            }
            return total;
        }

        @Override
        public Integer captureState() {
            return total;
        }

        @Override
        public void restoreState(Integer state) {
            total = state;
        }
    }
}
