package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import java.sql.Connection;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jooq.DSLContext;
import org.jooq.ExecuteListener;
import org.jooq.impl.DataSourceConnectionProvider;
import org.springframework.beans.factory.BeanFactory;

/** Loaded only with jOOQ. */
final class WithJooq {

    private WithJooq() {}

    /** Shows each statement of the application's {@code DSLContext} beans before it runs. */
    static void watch(BeanFactory beanFactory, BiConsumer<Connection, String> statements) {
        ExecuteListener listener = ExecuteListener.onExecuteStart(execution -> {
            for (String sql : execution.batchSQL()) {
                if (sql != null) {
                    statements.accept(execution.connection(), sql);
                }
            }
        });
        Singletons.of(beanFactory, DSLContext.class)
                .forEach(jooq -> jooq.configuration().setAppending(listener));
    }

    /** Shows the data source of each such statement before it takes a connection. */
    static void watchSources(BeanFactory beanFactory, Consumer<DataSource> sources) {
        for (DSLContext jooq : Singletons.of(beanFactory, DSLContext.class).toList()) {
            if (jooq.configuration().connectionProvider() instanceof DataSourceConnectionProvider provider) {
                jooq.configuration()
                        .setAppending(ExecuteListener.onStart(unused -> sources.accept(provider.dataSource())));
            }
        }
    }
}
