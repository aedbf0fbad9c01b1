package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.records.rows.RowTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;

class BackgroundReadsTest {

    private static final String BACKGROUND_QUERY =
            ".* FROM \\S+supervised_message .*cluster_name.*|.SELECT child_name, incarnation, revision, due_at.*"
                    + "|.* child_name IN .[?], [?].*";

    private final CompletableFuture<Boolean> end = new CompletableFuture<>();
    private final AtomicInteger hanging = new AtomicInteger();

    /** Lets each search for messages or due children, and each read of several rows, hang until the end of the test. */
    private DataSource withHangingReads(DataSource real) {
        return new DelegatingDataSource(real) {
            @Override
            public Connection getConnection() throws SQLException {
                ProxyFactory proxy = new ProxyFactory(Connection.class, (MethodInterceptor) call -> {
                    if (Arrays.toString(call.getArguments()).matches(BACKGROUND_QUERY)) {
                        hanging.incrementAndGet();
                        end.join();
                    }
                    return call.proceed();
                });
                proxy.setTarget(super.getConnection());
                return (Connection) proxy.getProxy();
            }
        };
    }

    @Test
    void aSaveGetsAConnectionWhileAllBackgroundReadsHang() {
        TestDatabase database = TestDatabase.inMemory();
        StoreContexts.runner()
                .withPropertyValues(database.mode("shop"))
                .withBean("supervisorStoreDataSource", DataSource.class, () -> withHangingReads(database.unpooled()))
                .run(context -> saveBesideReads(StoreContexts.storeOf(context)));
    }

    private void saveBesideReads(ClusterDatabase store) throws InterruptedException {
        MessageTable table = store.messages();
        RowTable foreground = store.rowsFor("unlisted");
        RowTable rows = foreground.inBackground();
        List<Thread> readers = List.of(
                new Thread(() -> rows.heads(Phase.PASSIVE, RowTable.Head.before(0), 9, 9)),
                new Thread(() -> rows.heads(Phase.REMOVED, RowTable.Head.before(0), 9, 9)),
                new Thread(() -> rows.heads(Phase.RUNNING, RowTable.Head.before(0), 9, 9)),
                new Thread(() -> rows.load(List.of("c:1", "c:2"))),
                new Thread(() -> rows.versions(List.of("c:1", "c:2"))),
                new Thread(() -> rows.sleepingHeads(List.of("c:1"))),
                new Thread(() -> table.events().due("a:events", Set.of(), true, 9)),
                new Thread(() -> table.events().due("b:events", Set.of(), false, 9)),
                new Thread(() -> table.next("c:1")),
                new Thread(table::hasAny),
                new Thread(table::pausedTypes),
                new Thread(() -> table.withMessages(List.of("c:1"), true)),
                new Thread(() -> table.heads("", 9)),
                new Thread(() -> table.backlog(9)));
        readers.forEach(Thread::start);
        try {
            await().until(() -> hanging.get() >= 2
                    && readers.stream().allMatch(each -> each.getState().name().endsWith("WAITING")));

            assertThat(foreground.load(List.of("ann"))).isEmpty();
            assertThat(foreground.save(List.of(new RowTable.Row(StoreContexts.ann(1), 0))))
                    .containsExactly(false);
            assertThat(hanging).hasValue(2);
        } finally {
            end.complete(true);
            for (Thread reader : readers) {
                reader.join();
            }
        }
    }
}
