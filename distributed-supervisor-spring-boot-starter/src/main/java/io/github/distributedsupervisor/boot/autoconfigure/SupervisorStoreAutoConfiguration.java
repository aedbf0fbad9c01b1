package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.events.DurableListeners;
import io.github.distributedsupervisor.boot.internal.pool.PoolProblem;
import io.github.distributedsupervisor.boot.internal.pool.SilentConnections;
import io.github.distributedsupervisor.boot.internal.settings.ClusterType;
import io.github.distributedsupervisor.boot.internal.settings.RecordPlace;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.settings.TrainingRun;
import io.github.distributedsupervisor.boot.internal.store.ChildStoreSchema;
import io.github.distributedsupervisor.boot.internal.store.ClusterSchema;
import io.github.distributedsupervisor.boot.internal.store.Indexes;
import io.github.distributedsupervisor.boot.internal.store.ModeSwitch;
import io.github.distributedsupervisor.boot.internal.store.Owner;
import io.github.distributedsupervisor.boot.internal.store.Sessions;
import io.github.distributedsupervisor.boot.internal.store.Statements;
import io.github.distributedsupervisor.boot.internal.store.StoreDatabase;
import io.github.distributedsupervisor.boot.internal.store.SupportedDatabases;
import io.github.distributedsupervisor.boot.internal.store.Tables;
import io.github.distributedsupervisor.boot.internal.store.VolatileDatabase;
import io.github.distributedsupervisor.boot.internal.transactions.TransactionManagers;
import io.github.distributedsupervisor.boot.internal.transactions.TransactionalMethods;
import io.github.distributedsupervisor.internal.transactions.StoreTables;
import io.github.distributedsupervisor.internal.transactions.SupervisorOfTest;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AbstractDependsOnBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/** Configures the store of the children in the DataSource of the application, if it is enabled. */
@AutoConfiguration(after = DataSourceAutoConfiguration.class, before = SupervisorAutoConfiguration.class)
@ConditionalOnClass({DistributedSupervisor.class, JdbcTemplate.class, DataSourceScriptDatabaseInitializer.class})
@ConditionalOnBooleanProperty(name = "distributed-supervisor.enabled", matchIfMissing = true)
@Conditional({ImpliedSettings.OnJdbcStore.class, SupervisorStoreAutoConfiguration.HasDataSource.class})
@EnableConfigurationProperties(SupervisorProperties.class)
@ConditionalOnMissingBean(SupervisorOfTest.class)
@ImportRuntimeHints(StoreRuntimeHints.class)
class SupervisorStoreAutoConfiguration {

    private final DataSource dataSource;
    private final boolean onlyForStore;

    SupervisorStoreAutoConfiguration(ObjectProvider<DataSource> ofApplication, BeanFactory beanFactory) {
        this.onlyForStore = beanFactory.containsBean(StoreDatabase.DATA_SOURCE_BEAN);
        this.dataSource = onlyForStore
                ? beanFactory.getBean(StoreDatabase.DATA_SOURCE_BEAN, DataSource.class)
                : ofApplication.getObject();
    }

    @Bean
    ChildStoreSchema childStoreSchema(SupervisorProperties properties, DatabaseMode databaseMode) {
        if (TrainingRun.isActive()) {
            return new ChildStoreSchema(dataSource, properties.store());
        }
        if (properties.cluster().type() == ClusterType.DATABASE) {
            databaseMode.requireFittingDatabase(); // before anyone is told to write a script for the table
            return new ChildStoreSchema(dataSource, databaseMode.store());
        }
        SupportedDatabases.warnForStore(dataSource);
        return new ChildStoreSchema(dataSource, properties.store());
    }

    @Bean
    StoreDatabase childStoreConnections(SupervisorProperties properties) {
        return new StoreDatabase(dataSource, onlyForStore, properties.store());
    }

    @Bean
    DatabaseMode supervisorDatabaseMode(
            StoreDatabase database,
            SupervisorProperties properties,
            Environment environment,
            ConfigurableListableBeanFactory beanFactory,
            ObjectProvider<DurableListeners> provider) {
        DurableListeners listeners = provider.getIfAvailable();
        return new DatabaseMode(
                dataSource,
                database,
                properties,
                environment,
                beanFactory,
                listeners == null ? List::of : listeners::names);
    }

    @Bean
    TransactionalMethods supervisorTransactionalMethods(
            ConfigurableListableBeanFactory beanFactory, SupervisorProperties properties) {
        return new TransactionalMethods(
                beanFactory,
                new TransactionManagers(
                        beanFactory, dataSource, properties.store().table()));
    }

    @Bean
    PoolProblem supervisorPoolProblem() {
        return new PoolProblem();
    }

    @Bean
    SilentConnections supervisorSilentConnections(PoolProblem problem) {
        return new SilentConnections(problem);
    }

    @Bean
    @DependsOnDatabaseInitialization
    ChildStores childStores(
            ChildStoreSchema schema,
            StoreDatabase database,
            DatabaseMode databaseMode,
            TransactionalMethods methods,
            SilentConnections silent,
            SupervisorProperties properties,
            ConfigurableListableBeanFactory beanFactory,
            Environment environment) {
        if (TrainingRun.isActive()) {
            return (cluster, supervisor) -> {
                throw new IllegalStateException("a training run has no store");
            };
        }
        if (!isDevelopment(properties, beanFactory, environment)) {
            VolatileDatabase.refuse(dataSource, isOfSpringBoot(beanFactory), environment);
        }
        schema.requireTable();
        database.requireVisibleCommits();
        Tables tables = new Tables(properties.store().table());
        Statements statements = database.statements();
        if (properties.cluster().type() == ClusterType.DATABASE) {
            ChildStores stores = databaseMode.stores(methods);
            beanFactory.getBeanProvider(DurableListeners.class).ifAvailable(databaseMode::requireTableOf);
            new Indexes(dataSource, statements, tables)
                    .check(databaseMode.store().initializeSchema(), databaseMode.records());
            if (databaseMode.records() == RecordPlace.DATABASE) {
                DataSource ofRequests =
                        beanFactory.getBeanProvider(DataSource.class).getIfUnique(() -> dataSource);
                silent.watch(new Sessions(statements), dataSource, ofRequests);
            }
            return stores;
        }
        return (cluster, supervisor) -> {
            Owner owner = new Owner(cluster, supervisor);
            new ModeSwitch(dataSource, statements, tables, owner).refuseListedNodes();
            return database.childrenOf(owner);
        };
    }

    @Bean
    StoreTables supervisorStoreTables(
            ChildStoreSchema schema,
            DatabaseMode databaseMode,
            SupervisorProperties properties,
            ObjectProvider<DurableListeners> listeners) {
        return () -> {
            schema.prepareAgain();
            if (properties.cluster().type() == ClusterType.DATABASE) {
                Tables tables = new Tables(properties.store().table());
                ClusterSchema.prepare(
                        dataSource, tables, databaseMode.store().initializeSchema(), databaseMode.records());
                listeners.ifAvailable(databaseMode::requireTableOf);
            }
        };
    }

    /** A node that other machines can reach has probably lost its {@code spring.datasource.url} by mistake. */
    private static boolean isDevelopment(
            SupervisorProperties properties, BeanFactory beanFactory, Environment environment) {
        return ImpliedSettings.apply(environment)
                && beanFactory.containsBean(SupervisorHazelcastAutoConfiguration.OWN_CONFIG)
                && StartSummary.isLoopbackOnly(properties.cluster());
    }

    private static boolean isOfSpringBoot(ConfigurableListableBeanFactory beanFactory) {
        for (String name : beanFactory.getBeanNamesForType(DataSource.class, true, false)) {
            BeanDefinition definition =
                    beanFactory.containsBeanDefinition(name) ? beanFactory.getMergedBeanDefinition(name) : null;
            String factory = definition == null ? null : definition.getFactoryBeanName();
            if (factory == null || !factory.startsWith("org.springframework.boot.")) {
                return false;
            }
        }
        return true;
    }

    /**
     * Closes the database after the Hazelcast member, because the member saves records for other nodes until it is shut
     * down.
     */
    @Bean
    static HazelcastDependsOnStore hazelcastDependsOnStore() {
        return new HazelcastDependsOnStore();
    }

    static final class HasDataSource extends AnyNestedCondition {

        HasDataSource() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnSingleCandidate(DataSource.class)
        static final class OfApplication {}

        @ConditionalOnBean(name = StoreDatabase.DATA_SOURCE_BEAN)
        static final class OnlyForStore {}
    }

    static final class HazelcastDependsOnStore extends AbstractDependsOnBeanFactoryPostProcessor {

        HazelcastDependsOnStore() {
            super(HazelcastInstance.class, DataSource.class, StoreDatabase.class, DatabaseMode.class);
        }
    }
}
