package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doNothing;
import static org.mockito.Mockito.mock;

import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.AbstractDataSource;

class H2SetUpTest extends SetUpContract {

    @Override
    TestDatabase createDatabase(String name) {
        return TestDatabase.inMemory();
    }

    @Override
    void createLogin(String user) {
        sql.execute("CREATE USER " + user + " PASSWORD ''");
    }

    @Override
    int sessionsOf(String user) {
        return sql.queryForList("SELECT 1 FROM information_schema.sessions WHERE user_name = UPPER(?)", user)
                .size();
    }

    @Override
    String dropIndex(String name) {
        return "DROP INDEX " + name;
    }

    @Override
    void requireKeyColumns(String table) {
        Stream.of("cluster_name", "supervisor_name", "child_name")
                .forEach(column -> sql.execute("ALTER TABLE " + table + " ALTER " + column + " SET NOT NULL"));
    }

    /** A pool of an unknown kind, which lends the connection that came back last. */
    private abstract class SimplePool extends AbstractDataSource {
        private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();

        abstract void prepare(Connection real, Connection lent) throws SQLException;

        @Override
        public Connection getConnection() throws SQLException {
            Connection kept = idle.pollFirst();
            if (kept != null) {
                return kept;
            }
            Connection real = admin.unpooled().getConnection();
            Connection lent = mock(Connection.class, delegatesTo(real));
            doAnswer(call -> idle.offerFirst(lent)).when(lent).close();
            prepare(real, lent);
            return lent;
        }

        @Override
        public Connection getConnection(String user, String password) throws SQLException {
            return getConnection();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_READ_UNCOMMITTED})
    void connectionsThatNeverCommitStopTheStart(int isolation) {
        DataSource pool = new SimplePool() {
            @Override
            void prepare(Connection real, Connection lent) throws SQLException {
                real.setTransactionIsolation(isolation);
                real.setAutoCommit(false);
                doNothing().when(lent).setAutoCommit(anyBoolean());
            }
        };

        storeOn(pool)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOfSatisfying(InvalidSupervisorSetupException.class, refusal -> {
                            assertThat(refusal).hasMessageContaining("another connection does not see it");
                            assertThat(refusal.action()).contains("transaction", "supervisorStoreDataSource");
                        }));
    }

    @Test
    void connectionsThatComeInATransactionCommitAllTheSame() {
        DataSource pool = new SimplePool() {
            @Override
            void prepare(Connection real, Connection lent) throws SQLException {
                real.setAutoCommit(false);
                real.createStatement().execute("SELECT * FROM supervised_child");
            }
        };

        storeOn(pool).run(context -> StoreContexts.rowsOf(context).save(StoreContexts.ann(1)));

        assertThat(output).doesNotContain(UNCHECKED);
        assertThat(savedRevisions()).containsExactly(1L);
    }

    @Test
    @Tag("slow")
    void checkOfCommitsDoesNotWaitForASecondConnectionOfAnUnknownPool() {
        HikariDataSource one = poolOf(admin);
        one.setMaximumPoolSize(1);
        DataSource hidden = new AbstractDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                if (output.getAll().contains(UNCHECKED)) {
                    one.setMaximumPoolSize(2); // the heartbeats keep one from now on
                }
                return one.getConnection();
            }

            @Override
            public Connection getConnection(String user, String password) throws SQLException {
                return getConnection();
            }
        };

        storeOn(hidden).run(context -> StoreContexts.rowsOf(context).save(StoreContexts.ann(1)));

        assertThat(output).contains(UNCHECKED, "second connection");
        assertThat(savedRevisions()).containsExactly(1L);
    }

    @Test
    void checkOfCommitsDeletesOnlyOldRowsOfOtherChecks() {
        for (long days : new long[] {0, 8}) {
            sql.update(
                    "INSERT INTO supervised_child VALUES ('~commit-check', '~commit-check', ?, 'none', 'REMOVED', TRUE, 0, ?, ?, X'00', 0)",
                    newName(),
                    days,
                    Instant.now().minus(Duration.ofDays(days)));
        }

        logOfStart(mode(admin));

        assertThat(savedRevisions()).containsExactly(0L);
    }
}
