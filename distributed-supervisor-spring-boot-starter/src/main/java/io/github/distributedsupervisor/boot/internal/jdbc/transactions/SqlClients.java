package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;

/** The application's beans that ask their data source for a connection only outside a transaction. */
final class SqlClients {

    private SqlClients() {}

    /** Covers the templates, on which Spring Boot's {@code JdbcClient} is built too, and MyBatis. */
    static void wrapDataSources(BeanFactory beanFactory, UnaryOperator<DataSource> wrapper) {
        Stream.concat(
                        beanFactory.getBeanProvider(JdbcTemplate.class).stream(),
                        beanFactory.getBeanProvider(NamedParameterJdbcTemplate.class).stream()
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
