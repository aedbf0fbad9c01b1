package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.context.Routers;
import io.github.distributedsupervisor.boot.internal.jdbc.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.SameDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Lets {@link Routers} refuse the transactions and statements that a lost key would send to the wrong database. The application's
 * {@code DataSource} bean is not wrapped, because other beans may need its class. {@code RoutedQueries} covers Hibernate.
 */
public final class RoutedSql {

    private RoutedSql() {}

    /** Called once, when all beans exist. */
    public static void guard(BeanFactory beanFactory) {
        beanFactory.getBeanProvider(ConfigurableTransactionManager.class).forEach(RoutedSql::guard);
        SqlClients.wrapDataSources(beanFactory, RoutedSql::guarded);
        if (Libraries.JOOQ) {
            WithJooq.watchSources(beanFactory, Routers::checkStatement);
        }
    }

    /** The check comes before all other listeners, because Spring would not tell them of the failure. */
    private static void guard(ConfigurableTransactionManager manager) {
        DataSource source = TransactionManagers.dataSourceOf(manager);
        if (source != null) {
            List<TransactionExecutionListener> all = new ArrayList<>(manager.getTransactionExecutionListeners());
            all.add(0, new TransactionExecutionListener() {
                @Override
                public void beforeBegin(TransactionExecution transaction) {
                    Routers.requireTargetOfSender(source);
                }
            });
            manager.setTransactionExecutionListeners(all);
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
