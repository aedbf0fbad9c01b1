package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import java.util.List;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.apache.ibatis.cache.Cache;
import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.session.SqlSessionFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Loaded only with MyBatis. */
final class WithMyBatis {

    private WithMyBatis() {}

    /** Replaces the data sources of the application's session factories. */
    static void watch(BeanFactory beanFactory, UnaryOperator<DataSource> watched) {
        Singletons.of(beanFactory, SqlSessionFactory.class).forEach(factory -> {
            Environment given = factory.getConfiguration().getEnvironment();
            if (given != null) {
                factory.getConfiguration()
                        .setEnvironment(new Environment(
                                given.getId(), given.getTransactionFactory(), watched.apply(given.getDataSource())));
            }
        });
    }

    /** MyBatis fills its second-level caches before the commit. Returns what empties those that this transaction has used. */
    static Runnable clearingOfCaches() {
        List<SqlSessionFactory> used = TransactionSynchronizationManager.getResourceMap().keySet().stream()
                .filter(SqlSessionFactory.class::isInstance)
                .map(SqlSessionFactory.class::cast)
                .toList();
        return () -> used.forEach(WithMyBatis::clearCaches);
    }

    private static void clearCaches(SqlSessionFactory factory) {
        for (Object each : factory.getConfiguration().getCaches().toArray()) {
            if (each instanceof Cache cache) { // the others mark ambiguous names
                cache.clear();
            }
        }
    }
}
