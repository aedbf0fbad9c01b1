package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class LoginTest {

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    private final DriverManagerDataSource admin = new DriverManagerDataSource(url, "sa", "");

    private Credentials createUser(String name) {
        new JdbcTemplate(admin).execute("CREATE USER " + name + " PASSWORD 'of " + name + "' ADMIN");
        return Credentials.of(name, "of " + name);
    }

    private static String userOf(HikariDataSource pool) throws SQLException {
        try (pool;
                Connection connection = Login.like(pool).connect()) {
            return connection.getMetaData().getUserName();
        }
    }

    @Test
    void asksAProviderOnceForEachLogin() throws SQLException {
        AtomicInteger issued = new AtomicInteger();
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setCredentialsProvider(() -> createUser("U" + issued.incrementAndGet()));

        assertThat(userOf(pool)).isEqualTo("U1");
    }

    @Test
    void honoursAnOverriddenPassword() throws SQLException {
        String property = "com.zaxxer.hikari.legacy.supportUserPassDataSourceOverride";
        Credentials token = createUser("ANN");
        HikariDataSource pool = new HikariDataSource() {
            @Override
            public String getPassword() {
                return token.getPassword();
            }
        };
        pool.setJdbcUrl(url);
        pool.setUsername("ANN");
        pool.setPassword("stale");
        System.setProperty(property, "true");
        try {
            assertThat(userOf(pool)).isEqualTo("ANN");
        } finally {
            System.clearProperty(property);
        }
    }

    @Test
    void usesTheDataSourceOfAPoolWithoutUrl() throws SQLException {
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(admin);
        pool.getConnection().close();

        assertThat(userOf(pool)).isEqualTo("SA");
    }

    @ParameterizedTest
    @CsvSource({
        "postgresql, 10",
        "p6spy:postgresql, 10",
        "otel:postgresql, 10",
        "aws-wrapper:postgresql, 10000",
        "mariadb:sequential, 10000",
        "p6spy:mysql, 10000",
        "sqlserver,"
    })
    void limitsHaveTheUnitOfTheDriver(String driver, String limit) {
        assertThat(Login.limits("jdbc:" + driver + "://mysql:1/postgresql").get("socketTimeout"))
                .isEqualTo(limit);
    }

    @Test
    void eachHostOfPostgresGetsItsOwnAttempt() {
        assertThat(Login.eachHost("jdbc:postgresql://a:1,[::1]:2/shop?ssl=true"))
                .containsExactly(
                        "jdbc:postgresql://a:1/shop?ssl=true&targetServerType=primary",
                        "jdbc:postgresql://[::1]:2/shop?ssl=true&targetServerType=primary");
        assertThat(Login.eachHost("jdbc:postgresql://a/shop?currentSchema=x,y")).hasSize(1);
    }

    @Test
    void loginThatNeverEndsHoldsNoStatementAndIsOvertaken() {
        AtomicBoolean hangs = new AtomicBoolean(true);
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        DataSource source = new AbstractDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                if (hangs.getAndSet(false)) {
                    end.join();
                }
                return admin.getConnection();
            }

            @Override
            public Connection getConnection(String user, String password) throws SQLException {
                return getConnection();
            }
        };
        try (StoreConnections connections = new StoreConnections(new Connector(source, true, Dialect.H2), 2)) {
            Statements.Runner list = new Statements(connections, Dialect.H2, null, "").of(ConnectionPurpose.MEMBERSHIP);
            assertThatThrownBy(() -> list.exists("SELECT 1")).hasMessageContaining("the login has no answer yet");
            await().ignoreExceptions().until(() -> list.exists("SELECT 1"));
        } finally {
            end.complete(true);
        }
    }
}
