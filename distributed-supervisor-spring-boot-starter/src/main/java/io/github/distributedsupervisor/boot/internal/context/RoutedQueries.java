package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import javax.sql.DataSource;
import org.hibernate.boot.SessionFactoryBuilder;
import org.hibernate.boot.spi.SessionFactoryOptions;
import org.hibernate.engine.jdbc.connections.spi.ConnectionProvider;
import org.hibernate.resource.jdbc.spi.StatementInspector;

/** Shows {@link Routers} the queries that Hibernate runs without a transaction. Loaded only with Hibernate and Spring JDBC. */
final class RoutedQueries {

    private RoutedQueries() {}

    /** Changes only a factory whose data source routes, and keeps the application's inspector. */
    static void guard(SessionFactoryBuilder builder, SessionFactoryOptions options) {
        ConnectionProvider connections = options.getServiceRegistry().getService(ConnectionProvider.class);
        if (connections == null || !connections.isUnwrappableAs(DataSource.class)) {
            return;
        }
        DataSource source = connections.unwrap(DataSource.class);
        if (Pools.routerBehind(source).isPresent()) {
            StatementInspector given = options.getStatementInspector();
            builder.applyStatementInspector((StatementInspector) sql -> {
                Routers.checkStatement(source);
                return given == null ? sql : given.inspect(sql);
            });
        }
    }
}
