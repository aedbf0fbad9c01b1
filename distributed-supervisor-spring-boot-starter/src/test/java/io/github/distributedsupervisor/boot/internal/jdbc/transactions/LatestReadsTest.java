package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

class LatestReadsTest {

    /** The application chooses the server by a sign of its own, so the flag for read-only has no effect. */
    private static TransactionTemplate readsFrom(boolean replica, int version, String question) throws SQLException {
        Connection connection = mock(Connection.class, RETURNS_DEEP_STUBS);
        when(connection.getMetaData().getDatabaseProductName()).thenReturn("PostgreSQL");
        when(connection.getMetaData().getDatabaseMajorVersion()).thenReturn(version);
        ResultSet answer = connection.createStatement().executeQuery(question);
        when(answer.next()).thenReturn(true);
        when(answer.getBoolean(1)).thenReturn(replica);
        var manager =
                new JdbcTransactionManager(new DelegatingDataSource(new SingleConnectionDataSource(connection, true)));
        ManagerListener.addTo(manager);
        TransactionTemplate reads = new TransactionTemplate(manager);
        reads.setReadOnly(true);
        return reads;
    }

    private static String readInStart(TransactionTemplate reads) {
        Runnable end = LatestReads.begin("customer:7");
        try {
            return reads.execute(status -> "row");
        } finally {
            end.run();
        }
    }

    @ParameterizedTest
    @CsvSource({"17, SHOW in_hot_standby", "13, SELECT pg_is_in_recovery()"})
    void aStartingChildNeverGetsTheRowsOfAReplica(int version, String question) throws SQLException {
        TransactionTemplate replica = readsFrom(true, version, question);

        for (int start = 0; start < 2; start++) {
            assertThatThrownBy(() -> readInStart(replica))
                    .hasMessageContainingAll("'customer:7' reads from a replica", "Put @Transactional on its onStart");
        }

        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
        assertThat(replica.<String>execute(status -> "row"))
                .as("any other code")
                .isEqualTo("row");
        assertThat(readInStart(readsFrom(false, version, question))).isEqualTo("row");
    }
}
