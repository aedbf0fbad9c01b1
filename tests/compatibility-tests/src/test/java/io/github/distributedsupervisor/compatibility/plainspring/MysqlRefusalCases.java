package io.github.distributedsupervisor.compatibility.plainspring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.Statement;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;

/** The set-ups of MySQL and MariaDB in which an application with transactional children does not start. */
abstract class MysqlRefusalCases {

    private static final String KEYS = "event_key bigint, message_name varchar(64)";

    private final Database database = new Database();

    @AfterEach
    void drop() {
        database.close();
    }

    @Test
    void anotherEngine() {
        database.sql.execute("create table supervised_message (id bigint, " + KEYS + ") engine = MyISAM");

        assertRefused(pool("do 1"), "supervised_message' has the engine MyISAM");
    }

    @Test
    void receiversThatIgnoreCase() {
        database.sql.execute("create table supervised_message (id bigint, receiver varchar(200), " + KEYS + ")");

        assertRefused(pool("do 1"), "ignores case");
    }

    @Test
    void severalWritingServers() {
        assertRefused(pool("set auto_increment_increment = 2"), "several servers may write");
    }

    @Test
    void readsOfWhatIsNotCommitted() {
        HikariDataSource pool = pool("do 1");
        pool.setTransactionIsolation("TRANSACTION_READ_UNCOMMITTED");

        assertRefused(pool, "READ UNCOMMITTED");
    }

    @Test
    void theFirstSendChecksTheTableToo() {
        try (Office office = new Office(new Database(), context -> {})) {
            office.database.sql.execute(
                    "alter table supervised_message modify receiver varchar(200) collate utf8mb4_general_ci");

            assertThatThrownBy(() -> office.send(new Script(), "lost")).hasMessageContaining("ignores case");
        }
    }

    @Test
    void aProxyThatIgnoresALimit() {
        assertRefused(
                (DataSource) withoutWaitTimeout(database.sql.getDataSource()), "ignore a change of wait_timeout, as");
    }

    private static Object withoutWaitTimeout(Object target) {
        ProxyFactory proxy = new ProxyFactory(target);
        proxy.addAdvice((MethodInterceptor) call -> {
            Object[] arguments = call.getArguments();
            if (arguments.length > 0 && arguments[0] instanceof String sql) {
                arguments[0] = sql.replace("SESSION wait_timeout =", "@ignored =");
            }
            Object result = call.proceed();
            return result instanceof Connection || result instanceof Statement ? withoutWaitTimeout(result) : result;
        });
        return proxy.getProxy();
    }

    private HikariDataSource pool(String firstStatement) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(database.url);
        pool.setUsername(Database.USER);
        pool.setConnectionInitSql(firstStatement);
        return pool;
    }

    private void assertRefused(DataSource source, String cause) {
        assertThatThrownBy(() -> new Office(
                                database, context -> context.registerBean("dataSource", DataSource.class, () -> source))
                        .context.close())
                .hasStackTraceContaining("is transactional, but")
                .hasStackTraceContaining(cause);
    }
}
