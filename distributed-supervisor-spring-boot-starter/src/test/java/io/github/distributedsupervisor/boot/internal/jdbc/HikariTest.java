package io.github.distributedsupervisor.boot.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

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
    void seesABorrowedConnection() throws SQLException {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl("jdbc:h2:mem:");
            pool.setMaximumPoolSize(1);
            Hikari hikari = Hikari.behind(pool).orElseThrow();
            assertThat(hikari.connections()).isEmpty();

            try (Connection borrowed = pool.getConnection()) {
                assertThat(hikari.connections()).containsExactly(borrowed.unwrap(Connection.class));
            }
        }
    }
}
