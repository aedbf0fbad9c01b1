package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mariadb.jdbc.client.Client;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

@ExtendWith(OutputCaptureExtension.class)
class HikariTest {

    @Test
    void findsThePoolBehindWrappersAndProxies() {
        try (HikariDataSource pool = new HikariDataSource()) {
            DataSource proxy = (DataSource) new ProxyFactory(pool).getProxy();

            assertThat(List.of(pool, proxy, new DelegatingDataSource(proxy), new LazyConnectionDataSourceProxy(pool)))
                    .allSatisfy(source -> assertThat(Hikari.behind(source).map(Hikari::source))
                            .containsSame(pool));
            assertThat(Hikari.behind(new DriverManagerDataSource())).isEmpty();
        }
    }

    @Test
    void seesABorrowedConnection(CapturedOutput output) throws SQLException {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl("jdbc:h2:mem:");
            pool.setMaximumPoolSize(1);
            Hikari hikari = Hikari.behind(pool).orElseThrow();
            assertThat(hikari.connections()).isEmpty();

            try (Connection borrowed = pool.getConnection()) {
                assertThat(hikari.connections()).containsExactly(borrowed.unwrap(Connection.class));
            }
        }
        assertThat(output).doesNotContain("cannot read");
    }

    @Test
    void warnsOnceOfAPoolThatIsBuiltDifferently(CapturedOutput output) {
        HikariDataSource pool = mock(HikariDataSource.class);
        HikariPoolMXBean withoutFields = mock(HikariPoolMXBean.class);
        when(pool.getHikariPoolMXBean()).thenReturn(withoutFields);
        Hikari hikari = Hikari.behind(pool).orElseThrow();

        assertThat(hikari.connections()).isEmpty();
        assertThat(hikari.connections()).isEmpty();

        assertThat(output).containsOnlyOnce("cannot read").contains("connectionBag", "socketTimeout");
    }

    @Test
    void warnsOnceOfADriverThatIsBuiltDifferently(CapturedOutput output) {
        org.mariadb.jdbc.Connection connection = mock(org.mariadb.jdbc.Connection.class);
        Client withoutFields = mock(Client.class);
        when(connection.getClient()).thenReturn(withoutFields);

        assertThat(DriverSession.of(connection)).isNull();
        assertThat(DriverSession.of(connection)).isNull();

        assertThat(output).containsOnlyOnce("cannot read").contains("'socket'");
    }
}
