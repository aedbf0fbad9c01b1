package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.github.distributedsupervisor.boot.ChildStoppedEvent;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** The set-ups that need a server. */
abstract class ServerSetUpContract extends SetUpContract {

    abstract String lockAgainstWrites();

    abstract String makeSessionReadOnly();

    /** Runs a statement on each connection that it lends. */
    static DataSource beginningWith(String first, DataSource pool) {
        return new DelegatingDataSource(pool) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                try (Statement statement = connection.createStatement()) {
                    statement.execute(first);
                }
                return connection;
            }
        };
    }

    /** Five answered calls must be there for the next node. */
    void assertCallsOutlastARestart(TestDatabase database, String... properties) {
        try (Replica node = new Replica(database, properties)) {
            node.startCounters(1);
            for (int i = 1; i <= 5; i++) {
                assertThat(node.add(0, 1)).isEqualTo(i);
            }
        }
        assertThat(savedRevisions()).hasSize(1);
        try (Replica next = new Replica(database, properties)) {
            assertThat(next.add(0, 0)).isEqualTo(5);
        }
        assertThat(output).doesNotContain(UNCHECKED);
    }

    @Test
    void childrenOutlastTheirDatabaseUser() {
        TestDatabase first = createUser();
        String[] settings = {NEVER, "distributed-supervisor.cluster.outage-tolerance=9s"};
        try (Replica one = new Replica(first, settings);
                Replica other = new Replica(first, settings)) {
            other.awaitActiveAmong(2);
            one.startCounters(6);
            try (Increments calls = new Increments(6, counter -> one.add(counter, 1))) {
                calls.awaitAnswers();
                TestDatabase second = createUser();
                for (Replica node : List.of(one, other)) {
                    HikariDataSource pool = node.context.getBean(HikariDataSource.class);
                    pool.getHikariConfigMXBean().setCredentials(Credentials.of(second.user(), ""));
                    pool.getHikariPoolMXBean().softEvictConnections();
                }
                revoke(first);
                sql.execute("DROP USER " + first.user());

                calls.awaitAnswers();
            }
            assertThat(List.of(one, other)).noneMatch(node -> node.hasPublished(ChildStoppedEvent.class));
        }
    }

    @Test
    void userThatIsDroppedWithoutASuccessorCausesFewLogins() {
        TestDatabase user = createUser();
        AtomicInteger logins = new AtomicInteger();
        HikariDataSource pool = poolOf(user);
        pool.setCredentialsProvider(() -> {
            logins.incrementAndGet();
            return Credentials.of(user.user(), "");
        });
        storeOn(pool).run(context -> {
            ChildRows store = StoreContexts.rowsOf(context);
            revoke(user);
            sql.execute("DROP USER " + user.user());
            logins.set(0);
            long began = System.nanoTime();

            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> store.save(StoreContexts.ann(1))).hasMessageContaining(user.user());
            }

            long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
            assertThat((long) logins.get()).isBetween(1L, 1 + seconds / 2);
        });
    }

    @Test
    void roleThatAWrapperChoosesIsNotBypassed() {
        String role = newName();
        String user = newName();
        createLogin(user);
        sql.execute("CREATE ROLE " + role);
        for (String table : TABLES) {
            sql.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON " + table + " TO " + role);
            sql.execute("GRANT SELECT ON " + table + " TO " + user);
        }
        sql.execute("GRANT " + role + " TO " + user);

        storeOn(beginningWith("SET ROLE " + role, poolOf(new TestDatabase(admin.url(), user, ""))))
                .run(context -> StoreContexts.rowsOf(context).save(StoreContexts.ann(1)));

        assertThat(output).contains(SHARES, "role");
        assertThat(savedRevisions()).containsExactly(1L);
    }

    @Test
    void connectionsThatAreLentInATransactionCommitAllTheSame() {
        StoreContexts.runner()
                .withPropertyValues(NEVER)
                .withBean("supervisorStoreDataSource", DataSource.class, () -> beginningWith("BEGIN", poolOf(admin)))
                .run(context -> {
                    StoreContexts.rowsOf(context).save(StoreContexts.ann(1));
                    assertThat(savedRevisions()).containsExactly(1L);
                });

        assertThat(output).doesNotContain(UNCHECKED);
    }

    @Test
    void lockedTableStopsNoStart() throws SQLException {
        sql.execute(dropIndex("supervised_child_due"));
        try (Connection operator = admin.unpooled().getConnection();
                Statement lock = operator.createStatement()) {
            operator.setAutoCommit(false);
            lock.execute(lockAgainstWrites());

            assertThat(logOfStart(mode(admin).withPropertyValues(NEVER)))
                    .contains(UNCHECKED)
                    .containsPattern("supervised_child_due of the table '.*supervised_child' is missing");
        }
    }

    @Test
    void indexDoesNotQueueBehindALongTransaction() throws SQLException {
        sql.execute(dropIndex("supervised_child_due"));
        try (Connection operator = admin.unpooled().getConnection();
                Statement change = operator.createStatement()) {
            operator.setAutoCommit(false);
            change.execute("UPDATE supervised_child SET revision = 1 WHERE 1 = 0");

            assertThat(logOfStart(mode(admin))).containsPattern("could not create it.*[Ll]ock");
        }
    }

    private ApplicationContextRunner readOnlyStoreOf(String cluster) {
        HikariDataSource pool = poolOf(admin);
        pool.setConnectionInitSql(makeSessionReadOnly());
        return storeOn(pool).withPropertyValues("distributed-supervisor.cluster.name=" + cluster);
    }

    @Test
    void readOnlyDatabaseStopsOnlyTheFirstStartOfACluster() {
        assertThat(logOfStart(readOnlyStoreOf("shop"))).containsPattern(UNCHECKED + ".*(?i)read.only");
        readOnlyStoreOf("new")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContaining("cannot prepare the list of active nodes"));
    }
}
