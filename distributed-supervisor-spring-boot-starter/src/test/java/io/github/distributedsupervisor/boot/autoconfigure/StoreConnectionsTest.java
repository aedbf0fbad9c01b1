package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

@ExtendWith(OutputCaptureExtension.class)
class StoreConnectionsTest {

    private static final String SHARES = "shares the connections of the application";

    private final HikariDataSource pool = new HikariDataSource();
    private JdbcTemplate admin;

    @BeforeEach
    void configure(@TempDir Path folder) {
        String url = "jdbc:h2:file:" + folder.resolve("children");
        admin = new JdbcTemplate(new DriverManagerDataSource(url, "sa", ""));
        admin.execute("CREATE USER app PASSWORD 'first' ADMIN");
        pool.setJdbcUrl(url);
        pool.setUsername("app");
        pool.setPassword("first");
        pool.setMaximumPoolSize(1);
        pool.setConnectionTimeout(2_000);
    }

    @AfterEach
    void close() {
        pool.close();
    }

    private ApplicationContextRunner with(UnaryOperator<DataSource> wrapper) {
        return StoreContexts.runner()
                .withPropertyValues("distributed-supervisor.store.initialize-schema=always")
                .withBean("dataSource", DataSource.class, () -> wrapper.apply(pool));
    }

    private void savesWhilePoolIsExhausted(ChildRows store) throws SQLException {
        try (Connection held = pool.getConnection()) {
            store.save(StoreContexts.ann(1));
            assertThat(store.names()).containsExactly("ann");
            assertThat(held.isClosed()).isFalse();
        }
    }

    @Test
    void findsPoolBehindProxiesAndClosesItsOwn(CapturedOutput output) {
        with(real -> new TransactionAwareDataSourceProxy(new LazyConnectionDataSourceProxy(real)))
                .run(context -> savesWhilePoolIsExhausted(StoreContexts.rowsOf(context)));

        assertThat(output).doesNotContain(SHARES, "can be lost");
        pool.close();
        assertThat(admin.queryForObject("SELECT COUNT(*) FROM information_schema.sessions", Integer.class))
                .isOne();
    }

    @Test
    void followsNewPassword() {
        with(real -> real).run(context -> {
            admin.execute("ALTER USER app SET PASSWORD 'second'");
            pool.getHikariConfigMXBean().setPassword("second");
            admin.execute("SELECT ABORT_SESSION(session_id) FROM information_schema.sessions WHERE user_name = 'APP'");

            ChildRows store = StoreContexts.rowsOf(context);
            store.save(StoreContexts.ann(1));

            assertThat(store.names()).containsExactly("ann");
        });
    }

    @Test
    void doesNotBypassWrapperThatChoosesTheSchema(CapturedOutput output) {
        admin.execute("CREATE SCHEMA tenant");
        pool.setMaximumPoolSize(2); // the heartbeats keep one

        with(real -> new DelegatingDataSource(real) {
                    @Override
                    public Connection getConnection() throws SQLException {
                        Connection connection = super.getConnection();
                        connection.setSchema("TENANT");
                        return connection;
                    }
                })
                .run(context -> StoreContexts.rowsOf(context).save(StoreContexts.ann(1)));

        assertThat(output).contains(SHARES, "supervisorStoreDataSource");
        assertThat(admin.queryForList("SELECT child_name FROM tenant.supervised_child", String.class))
                .containsExactly("ann");
    }

    @Test
    void usesDataSourceThatIsMeantForIt(CapturedOutput output) {
        with(real -> real)
                .withBean(
                        "supervisorStoreDataSource",
                        DataSource.class,
                        () -> new DelegatingDataSource(admin.getDataSource()),
                        definition -> ((AbstractBeanDefinition) definition).setDefaultCandidate(false))
                .run(context -> {
                    ChildRows store = StoreContexts.rowsOf(context);
                    assertThat(pool.isRunning()).isFalse();
                    savesWhilePoolIsExhausted(store);
                });

        assertThat(output).doesNotContain(SHARES);
    }

    @Test
    void warnsWhenH2CannotBeForcedToWrite(CapturedOutput output) {
        admin.execute("ALTER USER app ADMIN FALSE");
        admin.execute("GRANT ALTER ANY SCHEMA TO app");

        with(real -> real).run(context -> savesWhilePoolIsExhausted(StoreContexts.rowsOf(context)));

        assertThat(output).contains("can be lost", "admin rights");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mem", "memFS", "memLZF", "nioMemFS"})
    void warnsAboutEachKindOfH2InMemory(String kind, CapturedOutput output) {
        pool.setJdbcUrl("jdbc:h2:" + kind + ":/connections");

        with(real -> real).run(context -> savesWhilePoolIsExhausted(StoreContexts.rowsOf(context)));

        assertThat(output).contains("for tests only");
    }
}
