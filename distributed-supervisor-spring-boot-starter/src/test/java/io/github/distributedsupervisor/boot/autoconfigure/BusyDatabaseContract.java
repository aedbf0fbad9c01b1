package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.StoreSchema;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/** The store shares its database with the application and with other nodes. Each database must pass these tests. */
abstract class BusyDatabaseContract {

    private final String cluster = UUID.randomUUID().toString();

    abstract String url();

    abstract String user();

    abstract String password();

    final String[] properties() {
        return new String[] {
            "spring.datasource.url=" + url(),
            "spring.datasource.username=" + user(),
            "spring.datasource.password=" + password(),
            "distributed-supervisor.cluster.name=" + cluster,
            "distributed-supervisor.store.initialize-schema=always"
        };
    }

    final ApplicationContextRunner node() {
        return SupervisorRunner.create(DataSourceAutoConfiguration.class, SupervisorStoreAutoConfiguration.class)
                .withBean(Keeper.class, Keeper::new, definition -> definition.setScope("prototype"))
                .withPropertyValues(properties())
                .withPropertyValues("distributed-supervisor.cluster.name=" + UUID.randomUUID());
    }

    final DataSource unpooled() {
        return new DriverManagerDataSource(url(), user(), password());
    }

    @ParameterizedTest
    @CsvSource({"10, true", "1, false"})
    void callersMayHoldAllConnectionsOfThePool(int size, boolean autoCommit) {
        node().withPropertyValues(
                        "spring.datasource.hikari.maximum-pool-size=" + size,
                        "spring.datasource.hikari.auto-commit=" + autoCommit)
                .run(context -> {
                    DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
                    DataSource pool = context.getBean(DataSource.class);
                    TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
                    CyclicBarrier allHold = new CyclicBarrier(size);
                    together(
                            size,
                            caller -> transaction.executeWithoutResult(status -> {
                                meet(allHold);
                                writeInEachWay(supervisor, "caller-" + caller);
                                meet(allHold);
                                status.setRollbackOnly();
                            }));

                    assertThat(supervisor.children()).as("after the rollbacks").hasSize(2 * size);
                    assertThat(new JdbcTemplate(pool)
                                    .queryForObject(
                                            "SELECT COUNT(*) FROM supervised_child WHERE cluster_name = ? AND NOT removed",
                                            Integer.class,
                                            context.getEnvironment()
                                                    .getProperty("distributed-supervisor.cluster.name")))
                            .isEqualTo(2 * size);
                });
    }

    private static void writeInEachWay(DistributedSupervisor supervisor, String name) {
        ChildSpec spec = ChildSpec.of(Keeper.class);
        supervisor.startChild(spec.name(name));
        supervisor.getOrStart(name + "-got", spec);
        supervisor.startChildren(List.of(spec.name(name + "-ended")));
        assertThat(supervisor.terminateChild(name + "-ended")).isTrue();
        assertThat(supervisor.operations().restart(name)).isTrue();
        assertThat(supervisor.<Boolean>call(name + "-got", "checkpoint")).isTrue();
    }

    @Test
    void nodesCreateTheTableAtTheSameMoment() throws Exception {
        int nodes = 4;

        JdbcTemplate sql = new JdbcTemplate(unpooled());
        StoreContexts.runner().withPropertyValues(properties()).run(context -> {
            SupervisorProperties.Store store =
                    context.getBean(SupervisorProperties.class).store();
            ChildRows rows = StoreContexts.rowsOf(context);
            rows.save(StoreContexts.ann(1)); // lists the node, so that the threads compete only for the table
            for (int round = 0; round < 30; round++) {
                sql.execute("DROP TABLE supervised_child");
                CyclicBarrier connected = new CyclicBarrier(nodes);
                together(nodes, node -> {
                    try (Connection connection = unpooled().getConnection()) {
                        StoreSchema schema = new StoreSchema(
                                new SingleConnectionDataSource(connection, true),
                                new Tables(store.table()),
                                null,
                                context,
                                false);
                        meet(connected);
                        schema.prepare();
                        rows.save(new StoredChild("room-" + node, "room", "RUNNING", false, 1, node, new byte[1]));
                    }
                });
                assertThat(sql.queryForList("SELECT revision FROM supervised_child", Integer.class))
                        .containsExactlyInAnyOrder(0, 1, 2, 3);
            }
        });
    }

    interface Work {
        void run(int number) throws Exception;
    }

    static void together(int count, Work work) throws Exception {
        List<Callable<Boolean>> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int number = i;
            all.add(() -> {
                work.run(number);
                return true;
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(count);
        try {
            for (Future<Boolean> each : threads.invokeAll(all)) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static void meet(CyclicBarrier barrier) {
        try {
            barrier.await(1, TimeUnit.MINUTES);
        } catch (Exception e) {
            throw new IllegalStateException("not all threads have arrived", e);
        }
    }
}
