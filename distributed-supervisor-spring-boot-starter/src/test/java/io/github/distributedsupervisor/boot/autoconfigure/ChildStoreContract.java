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
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Row;
import io.github.distributedsupervisor.internal.records.rows.StoreBusyException;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** The tests that the store must pass on each database. */
abstract class ChildStoreContract {

    /** Prevents moves, because a move interrupts the child and saves its state without a checkpoint. */
    private static final String NO_MOVES = "distributed-supervisor.rebalance.stable-after=1h";

    private final String cluster = "store-" + UUID.randomUUID();
    private final List<ConfigurableApplicationContext> opened = new ArrayList<>();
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
        opened.forEach(ConfigurableApplicationContext::close);
        database.close();
    }

    // ---- the store alone

    private ClusterDatabase databaseOf(String clusterName, DataSource dataSource) {
        ConfigurableApplicationContext context = new SpringApplicationBuilder(SupervisorStoreAutoConfiguration.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .initializers((GenericApplicationContext created) -> created.registerBean(
                        Pools.STORE_BEAN, DataSource.class, () -> new DelegatingDataSource(dataSource)))
                .properties(
                        "distributed-supervisor.cluster.name=" + clusterName,
                        "distributed-supervisor.store.initialize-schema=always",
                        "distributed-supervisor.store.max-connections=8")
                .run();
        opened.add(context);
        return StoreContexts.storeOf(context);
    }

    private ChildRows storeOf(String clusterName, DataSource dataSource) {
        return new ChildRows(databaseOf(clusterName, dataSource));
    }

    private static StoredChild child(long incarnation, long revision, boolean removed, int content) {
        return new StoredChild("Ann", "room", "RUNNING", removed, incarnation, revision, new byte[] {(byte) content});
    }

    @Test
    void readsTheClockOfTheDatabase() {
        ClusterDatabase store = databaseOf(cluster, database);
        Instant before = Instant.now().minusSeconds(1);
        assertThat(store.readClock().orElseThrow())
                .isBetween(before, Instant.now().plusSeconds(1));
    }

    @Test
    void eachClusterHasItsOwnRows() {
        ChildRows store = storeOf(cluster, database);
        ChildRows other = storeOf(cluster + "-other", database);

        store.save(child(5, 1, false, 1));
        store.save(child(5, 2, false, 2));

        assertThat(store.names()).containsExactly("Ann");
        assertThat(store.load(List.of("Ann", "ann", "bob"))).containsOnlyKeys("Ann");
        assertThat(store.load(List.of("Ann")).get("Ann")).containsExactly(2);
        assertThat(store.load(List.of())).isEmpty();
        assertThat(other.names()).isEmpty();
    }

    private ChildRows batchStore() {
        ChildRows store = storeOf(cluster, database);
        assertThat(store.table.savesTogether()).isEqualTo(!url().startsWith("jdbc:h2:"));
        assumeTrue(store.table.savesTogether());
        return store;
    }

    private static List<Boolean> saveAll(ChildRows store, List<StoredChild> children) {
        return store.table.save(
                children.stream().map(child -> new Row(child, 0)).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sharedSaveKeepsAllCharactersAndBytes(boolean autoCommit) {
        database.setAutoCommit(autoCommit);
        ChildRows store = batchStore();
        List<StoredChild> offered = List.of(named("néw 😀'\"{,}", 2, 2), named("5/5", 2, 3));
        offered.forEach(child -> store.save(named(child.name(), 1, 1)));

        assertThat(saveAll(store, offered)).containsOnly(true);

        for (StoredChild child : offered) {
            assertThat(store.load(List.of(child.name())).get(child.name())).isEqualTo(child.content());
        }
    }

    private static StoredChild named(String name, long incarnation, long revision) {
        byte[] content = {(byte) incarnation, (byte) revision, 0, -1, '\'', '\\'};
        return new StoredChild(name, "room", "RUNNING", false, incarnation, revision, content);
    }

    @Test
    void sharedSavesOfTheSameRowsDoNotDeadlock() throws Exception {
        ChildRows store = batchStore();
        IntStream.range(0, 60).forEach(i -> store.save(named("child-" + i, 1, 0)));
        IntStream.range(0, 4).forEach(saver -> store.save(named("own-" + saver, 1, 0)));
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
                    saves.add(() -> !saveAll(store, children).contains(false));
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
        ChildRows store = batchStore();
        store.save(named("ann", 1, 1));
        store.save(named("bob", 1, 1));
        StoredChild unfit = new StoredChild("bob", "x".repeat(3_000), "RUNNING", false, 1, 1, new byte[1]);
        assertThatThrownBy(() -> saveAll(store, List.of(named("ann", 1, 1), unfit)))
                .hasMessageContaining("too long");
        try (Connection other = database.getConnection();
                PreparedStatement lock =
                        other.prepareStatement("UPDATE supervised_child SET phase = 'x' WHERE cluster_name = ?")) {
            other.setAutoCommit(false);
            lock.setString(1, cluster);
            lock.execute();
            assertThatThrownBy(() -> saveAll(store, List.of(named("ann", 1, 2), named("bob", 1, 2))))
                    .isInstanceOf(StoreBusyException.class);
            other.rollback();
        }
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
        first.terminateChild("temporary"); // it would outlast the stop if that found it between two nodes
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
                    .hasMessageContaining("database");
            assertThat(supervisor.localChildren()).doesNotContainKey("ann");
            // the node checks the database after a failure, and refuses calls from then until a check succeeds
            await().until(() -> supervisor.operations().local().store().problem() != null);
        } finally {
            sql.execute("ALTER TABLE supervised_child_away RENAME TO supervised_child");
        }

        await().ignoreExceptions().until(() -> supervisor.whereis("ann").isEmpty());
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
    @Durable(false)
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
