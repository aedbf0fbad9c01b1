package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.store.JdbcChildStore;
import io.github.distributedsupervisor.boot.internal.store.Owner;
import io.github.distributedsupervisor.boot.internal.store.StoreDatabase;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.mockito.InOrder;
import org.springframework.dao.DataAccessException;

class JdbcChildStoreTest {

    @Test
    void setsAndRestoresNetworkTimeout() throws SQLException {
        Connection connection = mock(Connection.class);
        DataSource pool = mock(DataSource.class);
        when(pool.getConnection()).thenReturn(connection);
        when(connection.getNetworkTimeout()).thenReturn(77_000);
        when(connection.prepareStatement(anyString()))
                .thenThrow(new SQLException(new SocketTimeoutException("read timed out")));
        when(connection.getMetaData()).thenReturn(mock(DatabaseMetaData.class));
        SupervisorProperties.Store settings =
                new SupervisorProperties.Store("children", SupervisorProperties.InitializeSchema.NEVER, 5);

        JdbcChildStore store = new StoreDatabase(pool, true, settings).childrenOf(new Owner("cluster", "supervisor"));

        assertThatThrownBy(() -> store.load(List.of("ann"))).isInstanceOf(DataAccessException.class);

        InOrder order = inOrder(connection);
        order.verify(connection).setNetworkTimeout(any(), eq(9_500));
        order.verify(connection).prepareStatement(anyString());
        order.verify(connection).setNetworkTimeout(any(), eq(77_000));
        order.verify(connection).close();
    }
}
