package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/** The library looks at the connection of a listener's transaction, but must not borrow it earlier than Spring does. */
class BorrowedConnectionIT {

    private final HikariDataSource pool = new HikariDataSource();

    @BeforeEach
    void open() throws SQLException {
        pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
        pool.setAutoCommit(false);
        pool.getConnection().close();
    }

    @AfterEach
    void close() {
        pool.close();
    }

    @Test
    void withJdbc() throws SQLException {
        LazyConnectionDataSourceProxy lazy = new LazyConnectionDataSourceProxy(pool);

        assertBorrowed(new JdbcTransactionManager(pool), true);
        assertBorrowed(new JdbcTransactionManager(lazy), false);
        assertBorrowed(new JdbcTransactionManager(new DelegatingDataSource(lazy)), false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withHibernate(boolean delayed) throws SQLException {
        LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(pool);
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setPackagesToScan("none");
        factory.setJpaPropertyMap(Map.of("hibernate.connection.provider_disables_autocommit", delayed));
        factory.afterPropertiesSet();
        try {
            assertBorrowed(new JpaTransactionManager(factory.getObject()), !delayed);
        } finally {
            factory.destroy();
        }
    }

    private void assertBorrowed(AbstractPlatformTransactionManager manager, boolean expected) throws SQLException {
        TransactionStatus transaction = manager.getTransaction(null);
        try {
            assertThat(new ManagerListener(manager).borrowedConnection().isPresent())
                    .isEqualTo(expected);
            assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isEqualTo(expected ? 1 : 0);
        } finally {
            manager.rollback(transaction);
        }
    }
}
