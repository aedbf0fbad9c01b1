package io.github.distributedsupervisor.boot.local;

import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

/** Libraries for logging and tracing wrap the data source in this way. */
@ImportAutoConfiguration(WrappedDataSourceTest.Wrapping.class)
class WrappedDataSourceTest extends WithoutClusterTest {

    @AutoConfiguration
    static class Wrapping implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof DataSource source ? new LazyConnectionDataSourceProxy(source) : bean;
        }
    }
}
