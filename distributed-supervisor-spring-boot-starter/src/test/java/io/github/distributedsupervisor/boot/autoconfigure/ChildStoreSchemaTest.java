package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.spi.ChildStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.h2.api.ErrorCode;
import org.h2.message.DbException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

class ChildStoreSchemaTest {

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

    private void createTable() {
        new ResourceDatabasePopulator(
                        new ClassPathResource("io/github/distributedsupervisor/boot/store/schema-generic.sql"))
                .execute(new DriverManagerDataSource(url));
    }

    @ParameterizedTest
    @CsvSource({
        "Oracle, never",
        "Oracle, embedded",
        "Oracle, always",
        "Unheard-of, never",
        "Unheard-of, embedded",
        "Unheard-of, always"
    })
    void ownTableNeedsNoScript(String product, String mode) {
        createTable();

        on(product, mode).run(context -> {
            ChildStore store = StoreContexts.storeOf(context, "cluster");
            store.save(StoreContexts.ann(1));
            assertThat(store.names()).containsExactly("ann");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"Oracle", "Unheard-of"})
    void saysWhatToDoWithoutTableAndScript(String product) {
        on(product, "always")
                .run(context -> assertThat(context)
                        .getFailure()
                        .cause()
                        .cause()
                        .isInstanceOfSatisfying(InvalidSupervisorSetupException.class, failure -> {
                            assertThat(failure)
                                    .hasMessageContaining("no script")
                                    .hasMessageContaining(product);
                            assertThat(failure.action()).contains("store.platform=generic", "store.schema");
                        }));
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
                        .hasMessageContaining(
                                "works with PostgreSQL, MariaDB, MySQL and H2, but the database is " + product));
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

    @Test
    void scriptThatIsNotRunMayBeMissing() {
        createTable();

        on("H2", "never")
                .withPropertyValues("distributed-supervisor.store.schema=classpath:missing.sql")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void ownScriptMustExist() {
        on("H2", "always")
                .withPropertyValues("distributed-supervisor.store.schema=classpath:missing.sql")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("missing.sql"));
    }

    @Test
    void ownScriptMayFailOnlyWhenTheTableExists(@TempDir Path folder) throws Exception {
        Path script = Files.writeString(folder.resolve("own.sql"), "CREATE TABLE supervised_child (a NO_SUCH_TYPE);");
        ApplicationContextRunner runner =
                on("H2", "always").withPropertyValues("distributed-supervisor.store.schema=" + script.toUri());

        runner.run(context -> assertThat(context).getFailure().hasStackTraceContaining("NO_SUCH_TYPE"));
        createTable();
        runner.run(context -> assertThat(context).hasNotFailed());
    }
}
