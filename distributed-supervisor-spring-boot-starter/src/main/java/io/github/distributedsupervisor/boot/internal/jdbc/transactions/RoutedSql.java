package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.context.Routers;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.SameDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;

/**
 * Lets {@link Routers} refuse the transactions and statements that a lost key would send to the wrong database. The application's
 * {@code DataSource} bean is not wrapped, because other beans may need its class. {@code RoutedQueries} covers Hibernate.
 */
public final class RoutedSql {

    private RoutedSql() {}

    /** Called once, when all beans exist. */
    public static void guard(BeanFactory beanFactory) {
        ManagerListener.addToAll(beanFactory);
        SqlClients.wrapDataSources(beanFactory, RoutedSql::guarded);
        if (Libraries.JOOQ) {
            WithJooq.watchSources(beanFactory, Routers::checkStatement);
        }
    }

    private static DataSource guarded(DataSource source) {
        return Pools.routerBehind(source).isEmpty()
                ? source
                : new SameDataSource(source) {
                    @Override
                    public Connection getConnection() throws SQLException {
                        Routers.requireTargetOfSender(source);
                        return super.getConnection();
                    }
                };
    }
}
