package io.github.distributedsupervisor.boot.internal.jdbc.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.internal.bridge.PoolGate;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

class PoolGatesTest {

    @Test
    void allWrappersAndContextsOfAPoolShareItsGate() {
        try (HikariDataSource pool = new HikariDataSource();
                HikariDataSource other = new HikariDataSource()) {
            PoolGates gates = new PoolGates(new DefaultListableBeanFactory());
            PoolGate gate = gates.of(pool);
            DataSource wrapped = new TransactionAwareDataSourceProxy(new LazyConnectionDataSourceProxy(pool));

            assertThat(gates.of(wrapped)).isSameAs(gate);
            assertThat(gates.of((DataSource) new ProxyFactory(pool).getProxy())).isSameAs(gate);
            assertThat(new PoolGates(new DefaultListableBeanFactory()).of(pool)).isSameAs(gate);
            assertThat(gates.of(other)).isNotSameAs(gate);
        }
    }
}
