package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.jdbc.StoreDatabase;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Sessions;
import io.github.distributedsupervisor.boot.internal.jdbc.members.ListenerClasses;
import io.github.distributedsupervisor.boot.internal.jdbc.pool.PoolProblem;
import io.github.distributedsupervisor.boot.internal.jdbc.pool.SilentConnections;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.TransactionManagers;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.TransactionalMethods;
import io.github.distributedsupervisor.boot.internal.listeners.DurableListeners;
import io.github.distributedsupervisor.boot.internal.setup.ClusterType;
import io.github.distributedsupervisor.boot.internal.setup.GivenProperties;
import io.github.distributedsupervisor.boot.internal.setup.ProcessRole;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.bridge.RowsOfTest;
import io.github.distributedsupervisor.internal.bridge.StoreTables;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AbstractDependsOnBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Configures the database set-up in the DataSource of the application. Spring AOT may have built these beans for a
 * process that then chooses memory, so none of them connects unless {@link SetUp#opensDatabase}.
 */
@AutoConfiguration(after = DataSourceAutoConfiguration.class, before = SupervisorAutoConfiguration.class)
@ConditionalOnClass({DistributedSupervisor.class, JdbcTemplate.class, DataSourceScriptDatabaseInitializer.class})
@ConditionalOnBooleanProperty(name = "distributed-supervisor.enabled", matchIfMissing = true)
@Conditional({SupervisorStoreAutoConfiguration.NotInMemory.class, SupervisorStoreAutoConfiguration.HasDataSource.class})
@Import(SetUpConfiguration.class)
@ConditionalOnMissingBean(RowsOfTest.class)
@ImportRuntimeHints(StoreRuntimeHints.class)
class SupervisorStoreAutoConfiguration {

    private final SetUp setUp;
    private final DataSource dataSource;
    private final boolean onlyForStore;

    SupervisorStoreAutoConfiguration(SetUp setUp, ObjectProvider<DataSource> ofApplication, BeanFactory beanFactory) {
        this.setUp = setUp;
        this.onlyForStore = beanFactory.containsBean(Pools.STORE_BEAN);
        this.dataSource =
                onlyForStore ? beanFactory.getBean(Pools.STORE_BEAN, DataSource.class) : ofApplication.getObject();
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
            ConfigurableListableBeanFactory beanFactory) {
        return new DatabaseMode(dataSource, database, properties, environment, beanFactory);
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

    /** Takes the connections, so that it is closed before them. */
    @Bean
    ListenerExchange supervisorListenerExchange(StoreDatabase database) {
        return new ListenerExchange();
    }

    @Bean
    @DependsOnDatabaseInitialization
    ChildStores childStores(
            StoreDatabase database,
            DatabaseMode databaseMode,
            TransactionalMethods methods,
            SilentConnections silent,
            ListenerExchange exchange,
            SupervisorProperties properties,
            ConfigurableListableBeanFactory beanFactory) {
        if (!setUp.opensDatabase()) {
            return supervisor -> {
                throw new IllegalStateException("this process does not open the database");
            };
        }
        ChildStores stores = databaseMode.stores(methods);
        beanFactory.getBeanProvider(DurableListeners.class).ifAvailable(listeners -> {
            databaseMode.requireTableOf(listeners);
            exchange.begin(
                    new ListenerClasses(
                            database.statements(),
                            database.tables(),
                            new Owner(databaseMode.clusterName(), properties.name())),
                    listeners,
                    properties.role() != ProcessRole.CLIENT);
        });
        DataSource ofRequests = beanFactory.getBeanProvider(DataSource.class).getIfUnique(() -> dataSource);
        silent.watch(new Sessions(database.statements()), dataSource, ofRequests);
        return stores;
    }

    @Bean
    StoreTables supervisorStoreTables(DatabaseMode databaseMode, ObjectProvider<DurableListeners> listeners) {
        return () -> {
            if (setUp.opensDatabase()) {
                databaseMode.schema().prepare();
                listeners.ifAvailable(databaseMode::requireTableOf);
            }
        };
    }

    /**
     * Closes the database after the Hazelcast member, because the member saves records for other nodes until it is shut
     * down.
     */
    @Bean
    static HazelcastDependsOnStore hazelcastDependsOnStore() {
        return new HazelcastDependsOnStore();
    }

    /** Keeps a cluster in memory independent of the DataSource, which may itself need Hazelcast. */
    static final class NotInMemory implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            GivenProperties given = new GivenProperties(context.getEnvironment());
            String type = given.textOf("cluster.type");
            return type.isEmpty()
                    ? SetUpFacts.OF_MEMORY.stream().noneMatch(given::has)
                    : type.equalsIgnoreCase(ClusterType.DATABASE.name());
        }
    }

    static final class HasDataSource extends AnyNestedCondition {

        HasDataSource() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnSingleCandidate(DataSource.class)
        static final class OfApplication {}

        @ConditionalOnBean(name = Pools.STORE_BEAN)
        static final class OnlyForStore {}
    }

    static final class HazelcastDependsOnStore extends AbstractDependsOnBeanFactoryPostProcessor {

        HazelcastDependsOnStore() {
            super(HazelcastInstance.class, DataSource.class, StoreDatabase.class, DatabaseMode.class);
        }
    }
}
