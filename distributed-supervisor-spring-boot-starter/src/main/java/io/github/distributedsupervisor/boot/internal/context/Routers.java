package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/** Lets the {@link TenantCheck} compare the choices of the application's routing data sources. Loaded only with Spring JDBC. */
public final class Routers implements Supplier<Map<String, TenantCheck.Resolver>> {

    /** A constant, so it can be read without Spring JDBC. */
    public static final String CLASS_NAME = "org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource";

    private static final Method KEY = hook("determineCurrentLookupKey");
    private static final Method TARGET = hook("determineTargetDataSource");

    private volatile Map<String, TenantCheck.Resolver> found = Map.of();

    private static Method hook(String name) {
        Method method = Objects.requireNonNull(ReflectionUtils.findMethod(AbstractRoutingDataSource.class, name));
        ReflectionUtils.makeAccessible(method);
        return method;
    }

    /** Called when all beans exist. Creates no lazy one. */
    public void find(ConfigurableListableBeanFactory beanFactory) {
        found = Map.copyOf(in(beanFactory));
    }

    private static Map<String, Router> in(ConfigurableListableBeanFactory beanFactory) {
        Map<String, Router> routers = new HashMap<>();
        for (String bean : beanFactory.getBeanNamesForType(DataSource.class, false, false)) {
            if (beanFactory.getSingleton(bean) instanceof DataSource source) {
                Pools.routerBehind(source).ifPresent(router -> routers.put(bean, new Router(router)));
            }
        }
        return routers;
    }

    /** The name of a router that may choose by tenant. One whose key follows the transaction is taken to choose a replica. */
    public static Optional<String> anyOfTenants(ConfigurableListableBeanFactory beanFactory) {
        return in(beanFactory).entrySet().stream()
                .filter(each -> !each.getValue().followsTransaction())
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder());
    }

    @Override
    public Map<String, TenantCheck.Resolver> get() {
        return found;
    }

    /** Refuses SQL that would go elsewhere than that of the thread's sender, because the key has stayed behind. */
    public static void requireTargetOfSender(DataSource source) {
        if (TenantCheck.anyLost()) {
            Pools.routerBehind(source)
                    .map(Router::new)
                    .ifPresent(router -> TenantCheck.require(router, router.answer()));
        }
    }

    /** Inside a transaction of this data source, the target was checked at the beginning. */
    public static void checkStatement(DataSource source) {
        DataSource key = source instanceof TransactionAwareDataSourceProxy proxy ? proxy.getTargetDataSource() : source;
        if (TenantCheck.anyLost() && key != null && !TransactionSynchronizationManager.hasResource(key)) {
            requireTargetOfSender(source);
        }
    }

    private record Router(AbstractRoutingDataSource router) implements TenantCheck.Resolver {

        @Override
        public String subject() {
            return "The target of the routing DataSource";
        }

        /** Asks for the target of a writing transaction, because any other work may go to a replica. */
        @Override
        public @Nullable String answer() {
            return inTransaction(
                    false,
                    () -> Objects.equals(
                                    ReflectionUtils.invokeMethod(TARGET, router), router.getResolvedDefaultDataSource())
                            ? "the default"
                            : TenantCheck.textOf(ReflectionUtils.invokeMethod(KEY, router)));
        }

        boolean followsTransaction() {
            Supplier<@Nullable String> key = () -> TenantCheck.textOf(ReflectionUtils.invokeMethod(KEY, router));
            return !Objects.equals(inTransaction(false, key), inTransaction(true, key));
        }

        private static @Nullable String inTransaction(boolean readOnly, Supplier<@Nullable String> question) {
            boolean wasReadOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
            boolean wasActive = TransactionSynchronizationManager.isActualTransactionActive();
            TransactionSynchronizationManager.setCurrentTransactionReadOnly(readOnly);
            TransactionSynchronizationManager.setActualTransactionActive(true);
            try {
                return question.get();
            } catch (RuntimeException e) {
                return null; // a transaction would get the same exception
            } finally {
                TransactionSynchronizationManager.setCurrentTransactionReadOnly(wasReadOnly);
                TransactionSynchronizationManager.setActualTransactionActive(wasActive);
            }
        }
    }
}
