package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.mockito.InOrder;
import org.springframework.dao.DataAccessException;

class NetworkTimeoutTest {

    @Test
    void setsAndRestoresNetworkTimeout() throws SQLException {
        Connection connection = mock(Connection.class, RETURNS_MOCKS);
        DataSource pool = mock(DataSource.class);
        when(pool.getConnection()).thenReturn(connection);
        when(connection.getNetworkTimeout()).thenReturn(77_000);
        when(connection.prepareStatement(anyString()))
                .thenThrow(new SQLException(new SocketTimeoutException("read timed out")));
        StoreConnections connections = new StoreConnections(new Connector(pool, true, Dialect.H2), 5);
        Statements statements = new Statements(connections, Dialect.H2, null, "");

        assertThatThrownBy(() -> statements.of(ConnectionPurpose.READ).exists("SELECT 1"))
                .isInstanceOf(DataAccessException.class);

        InOrder order = inOrder(connection);
        order.verify(connection).setNetworkTimeout(any(), eq(9_500));
        order.verify(connection).prepareStatement(anyString());
        order.verify(connection).setNetworkTimeout(any(), eq(77_000));
        order.verify(connection).close();
    }
}
