package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.jdbc.checks.SupportedDatabases;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionBorrower;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.TablePlace;
import io.github.distributedsupervisor.boot.internal.jdbc.pool.PoolGates;
import io.github.distributedsupervisor.boot.internal.jdbc.pool.PoolProblem;
import io.github.distributedsupervisor.boot.internal.jdbc.pool.ReadOnlyConnections;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.bridge.CurrentEvent;
import io.github.distributedsupervisor.internal.bridge.FairShareGate;
import io.github.distributedsupervisor.internal.bridge.PoolGate;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.StringUtils;

/** Finds transaction managers as Spring does, and accepts only those whose transactions can write the rows of the children. */
public final class TransactionManagers {

    private static final Logger LOGGER = LogText.logger(TransactionManagers.class);
    private static final String HANDLING_MODE = "hibernate.connection.handling_mode";
    private static final Duration LONG_WAIT = Duration.ofSeconds(2);

    private final ConfigurableListableBeanFactory beanFactory;
    private final DataSource ofStore;
    private final Set<DataSource> withTables = ConcurrentHashMap.newKeySet();
    private final Set<DataSource> safe = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean warned = new AtomicBoolean();
    private final String table;
    private final PoolGates gates;

    /**
     * @param gate shared by all managers of the pool
     * @param queriesFirst whether its transactions begin with a query of the application, so that only the driver can set their isolation level
     */
    record Manager(
            AbstractPlatformTransactionManager spring,
            DataSource dataSource,
            FairShareGate gate,
            AtomicBoolean warned,
            AtomicBoolean queriesFirst) {

        /** Turns leave a part of the pool free, so a long wait means that the application holds the rest. */
        void noteWait(String child, Duration waited) {
            if (waited.compareTo(LONG_WAIT) > 0 && !warned.getAndSet(true)) {
                LOGGER.warn(
                        "{} has waited {} ms for a connection. If the database is up, its pool is exhausted: by slow transactions,"
                                + " or by requests that call a child while they hold a connection. Call children outside transactions."
                                + " This is logged only once.",
                        StringUtils.capitalize(CurrentEvent.listener().orElse("child '" + child + "'")),
                        waited.toMillis());
            }
        }
    }

    public TransactionManagers(ConfigurableListableBeanFactory beanFactory, DataSource ofStore, String table) {
        this.beanFactory = beanFactory;
        this.ofStore = ofStore;
        this.table = table;
        this.gates = new PoolGates(beanFactory);
    }

    /** @param who names what is transactional, at the beginning of a sentence */
    void requireDatabase(String who) {
        requireSafe(who, ofStore);
    }

    private void requireSafe(String who, DataSource dataSource) {
        if (!safe.contains(dataSource)) {
            SupportedDatabases.requireForTurns(who + " is transactional", dataSource, new Tables(table));
            safe.add(dataSource);
        }
    }

    /** @param qualifier empty for the default */
    Manager find(String who, @Nullable String qualifier, Class<?> type) {
        return checked(who, beanOf(who, qualifier, type));
    }

    /** For a transaction that has only statements of the library, whichever managers the application has. */
    Manager ofStore() {
        DataSource withoutTenant = ConnectionBorrower.of(ofStore);
        return new Manager(
                new JdbcTransactionManager(withoutTenant),
                withoutTenant,
                gates.of(ofStore).transactions(),
                warned,
                new AtomicBoolean());
    }

    private synchronized Manager checked(String who, TransactionManager found) {
        DataSource dataSource = dataSourceOf(found);
        if (!(found instanceof AbstractPlatformTransactionManager manager)
                || manager.getTransactionSynchronization() == AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER
                || dataSource == null) {
            throw new InvalidSupervisorSetupException(
                    who + " must commit together with the supervisor's tables, but its transaction manager, a "
                            + found.getClass().getName() + ", does not share its JDBC connection.",
                    "Use the JdbcTransactionManager or the JpaTransactionManager of the database that has the table '"
                            + table + "'.");
        }
        requireHeldConnection(who, manager);
        requireSameTable(who, dataSource);
        return new Manager(manager, dataSource, gates.of(dataSource).transactions(), warned, new AtomicBoolean());
    }

    private TransactionManager beanOf(String who, @Nullable String qualifier, Class<?> type) {
        try {
            if (StringUtils.hasText(qualifier)) {
                return BeanFactoryAnnotationUtils.qualifiedBeanOfType(beanFactory, TransactionManager.class, qualifier);
            }
            TransactionManager ofClass = qualifiedBy(type);
            if (ofClass != null) {
                return ofClass;
            }
            TransactionManagementConfigurer configurer = beanFactory
                    .getBeanProvider(TransactionManagementConfigurer.class)
                    .getIfUnique();
            return configurer != null
                    ? configurer.annotationDrivenTransactionManager()
                    : beanFactory.getBean(TransactionManager.class);
        } catch (BeansException e) {
            throw new InvalidSupervisorSetupException(
                    who + " has @Transactional, but its transaction manager is not found: " + e.getMessage(),
                    "Define one, mark one with @Primary, or name it in the annotation.",
                    e);
        }
    }

    /** Spring ignores a {@code @Qualifier} on the class that names no transaction manager. */
    private @Nullable TransactionManager qualifiedBy(Class<?> type) {
        String qualifier = BeanFactoryAnnotationUtils.getQualifierValue(type);
        try {
            return StringUtils.hasText(qualifier)
                    ? BeanFactoryAnnotationUtils.qualifiedBeanOfType(beanFactory, TransactionManager.class, qualifier)
                    : null;
        } catch (NoSuchBeanDefinitionException e) {
            return null;
        }
    }

    /** By its property, so that JPA need not be there. */
    static @Nullable DataSource dataSourceOf(Object manager) {
        Object behindProxy = AopProxyUtils.getSingletonTarget(manager);
        if (behindProxy != null) {
            return dataSourceOf(behindProxy);
        }
        if (manager instanceof DataSourceTransactionManager jdbc) {
            return jdbc.getDataSource();
        }
        BeanWrapper properties = new BeanWrapperImpl(manager);
        return properties.isReadableProperty("dataSource")
                        && properties.getPropertyValue("dataSource") instanceof DataSource found
                ? found
                : null;
    }

    /** The warning by which PostgreSQL reports an unconfirmed commit is read from the connection afterwards. */
    private static void requireHeldConnection(String who, Object manager) {
        BeanWrapper properties = new BeanWrapperImpl(manager);
        String path = "entityManagerFactory.properties";
        if (properties.isReadableProperty(path)
                && properties.getPropertyValue(path) instanceof Map<?, ?> settings
                && String.valueOf(settings.get(HANDLING_MODE))
                        .toUpperCase(Locale.ROOT)
                        .contains("RELEASE")) {
            throw new InvalidSupervisorSetupException(
                    who + " must commit together with the supervisor's tables, but " + HANDLING_MODE
                            + " lets Hibernate give the connection" + " back before that commit is confirmed.",
                    "Remove that property. With spring.jpa.open-in-view=false, a connection is held only for a transaction anyway.");
        }
    }

    /**
     * Whether a data source has ever led to the supervisor's database. It may ask this thread's connection. A data source can
     * route, so each statement checks its database again.
     */
    boolean mayHaveTables(DataSource dataSource) {
        if (!withTables.contains(dataSource)
                && (dataSource.equals(ofStore)
                        || TablePlace.databaseOf(dataSource).equals(TablePlace.databaseOf(ofStore)))) {
            withTables.add(dataSource);
        }
        return withTables.contains(dataSource);
    }

    /** The store may have a pool of its own for the same database. */
    private void requireSameTable(String who, DataSource dataSource) {
        DataSource usable = withoutTenant(dataSource);
        if (!mayHaveTables(usable)) {
            throw new InvalidSupervisorSetupException(
                    who
                            + " must commit together with the supervisor's tables, but its transaction manager has another DataSource than the"
                            + " table '" + table + "' of the supervisor, which leads to another database.",
                    "Keep the supervisor's tables in the database of that transaction manager, or use that manager only in a bean that this code calls.");
        }
        requireSafe(who, usable);
        withTables.add(dataSource);
        safe.add(dataSource);
    }

    /** A router without a default gives no connection at the start, so one of its targets stands in for it. */
    private DataSource withoutTenant(DataSource dataSource) {
        try {
            mayHaveTables(dataSource);
            return dataSource;
        } catch (IllegalStateException | CannotGetJdbcConnectionException e) {
            if (e.getCause() instanceof SQLException) {
                throw e;
            }
            List<DataSource> targets = Pools.targetsOf(dataSource);
            if (targets.isEmpty() || targets.contains(dataSource)) {
                return ofStore; // its targets are unknown, so only its statements can be checked
            }
            return targets.stream().filter(this::mayHaveTables).findFirst().orElse(targets.get(0));
        }
    }

    /** Replaces the connections to a former primary after a refused write, and returns whether there were any. */
    boolean evictReadOnly() {
        PoolProblem problem = beanFactory.getBeanProvider(PoolProblem.class).getIfAvailable();
        if (problem == null || TransactionSynchronizationManager.isActualTransactionActive()) {
            return false; // a turn asks again after its rollback, when it holds no connection
        }
        Set<DataSource> sources = new HashSet<>(withTables);
        sources.add(ofStore);
        sources.add(ofRequests());
        return new ReadOnlyConnections(problem).evictFrom(sources);
    }

    private DataSource ofRequests() {
        return beanFactory.getBeanProvider(DataSource.class).getIfUnique(() -> ofStore);
    }

    /** Without a manager, it is that of the pool that requests use. The store may have another one. */
    PoolGate gateOf(@Nullable Object manager) {
        DataSource source = manager == null ? null : dataSourceOf(manager);
        return gates.of(source == null ? ofRequests() : source);
    }
}
