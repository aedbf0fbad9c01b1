package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.h2.api.ErrorCode;
import org.h2.message.DbException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class FirstConnectionTest {

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

    /** An application whose database says that it is another product. */
    private ApplicationContextRunner on(String product, String mode) {
        DataSource renamed = new DriverManagerDataSource(url) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection real = super.getConnection();
                DatabaseMetaData about = mock(DatabaseMetaData.class, delegatesTo(real.getMetaData()));
                doReturn(product).when(about).getDatabaseProductName();
                Connection connection = mock(Connection.class, delegatesTo(real));
                doReturn(about).when(connection).getMetaData();
                return connection;
            }
        };
        return StoreContexts.runner()
                .withBean(DataSource.class, () -> renamed)
                .withPropertyValues("distributed-supervisor.store.initialize-schema=" + mode);
    }

    @ParameterizedTest
    @CsvSource({"Oracle, never", "Microsoft SQL Server, always", "HSQL Database Engine, embedded"})
    void databaseModeNamesItsDatabasesBeforeItAsksForATable(String product, String mode) {
        on(product, mode)
                .withPropertyValues(
                        "distributed-supervisor.cluster.type=database", "distributed-supervisor.cluster.name=shop")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(InvalidSupervisorSetupException.class)
                        .hasMessageContaining("PostgreSQL, MariaDB, MySQL or H2, but the database is " + product));
    }

    @Test
    void waitsForProcessesThatOpenTheSameH2File() {
        AtomicInteger attempts = new AtomicInteger();
        DataSource contested = new DriverManagerDataSource(url) {
            @Override
            public Connection getConnection() throws SQLException {
                if (attempts.incrementAndGet() <= 2) {
                    throw DbException.getJdbcSQLException(
                            ErrorCode.ERROR_OPENING_DATABASE_1, "Lock file recently modified");
                }
                return super.getConnection();
            }
        };

        StoreContexts.runner()
                .withBean(DataSource.class, () -> contested)
                .run(context -> assertThat(context).hasNotFailed());
    }
}
