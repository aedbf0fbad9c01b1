package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionManager;

/** Finds the application's beans that run SQL or transactions. */
final class SqlClients {

    private SqlClients() {}

    /** Until a lazy bean exists, Spring knows only its declared type. */
    static Stream<ConfigurableTransactionManager> managers(BeanFactory beanFactory) {
        return Singletons.of(beanFactory, TransactionManager.class)
                .filter(ConfigurableTransactionManager.class::isInstance)
                .map(ConfigurableTransactionManager.class::cast);
    }

    /**
     * Covers the templates, on which Spring Boot's {@code JdbcClient} is built too, and MyBatis. They ask their data source for a
     * connection only outside a transaction.
     */
    static void wrapDataSources(BeanFactory beanFactory, UnaryOperator<DataSource> wrapper) {
        Stream.concat(
                        Singletons.of(beanFactory, JdbcTemplate.class),
                        Singletons.of(beanFactory, NamedParameterJdbcTemplate.class)
                                .map(NamedParameterJdbcTemplate::getJdbcOperations))
                .distinct()
                .forEach(operations -> {
                    if (operations instanceof JdbcTemplate template && template.getDataSource() != null) {
                        template.setDataSource(wrapper.apply(template.getDataSource()));
                    }
                });
        if (Libraries.MYBATIS) {
            WithMyBatis.watch(beanFactory, wrapper);
        }
    }
}
