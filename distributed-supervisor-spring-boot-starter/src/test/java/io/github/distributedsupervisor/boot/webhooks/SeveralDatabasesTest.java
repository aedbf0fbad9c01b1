package io.github.distributedsupervisor.boot.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.exception.LostTenantException;
import io.micrometer.context.ThreadLocalAccessor;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Scope;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An application routes between two databases by a thread local that no accessor carries. */
@Tag("slow")
class SeveralDatabasesTest extends Nodes {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    public interface Notebook {
        void write(String text);

        int count();
    }

    @Scope("prototype")
    @SupervisedEntity("notebook")
    static class NotebookEntity extends EntityChild<Integer> implements Notebook {
        private final JdbcTemplate jdbc;

        NotebookEntity(JdbcTemplate jdbc) {
            super(0);
            this.jdbc = jdbc;
        }

        @Override
        @Transactional
        public void write(String text) {
            jdbc.update("insert into note values (?)", text);
            setState(state() + 1);
        }

        @Override
        @Transactional(readOnly = true)
        public int count() {
            return state();
        }
    }

    record Noted(int number) {}

    record Listener(Endpoints endpoints) {

        @DurableEventListener("noted")
        void on(Noted event) throws Exception {
            endpoints.call("noted", event.number());
        }
    }

    @Import({NotebookEntity.class, Listener.class})
    static class Databases {
        final DataSource first = database();
        final DataSource second = database();

        private static DataSource database() {
            DataSource source = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
            new JdbcTemplate(source).execute("create table note (text varchar(20))");
            return source;
        }

        @Bean
        DataSource dataSource() {
            AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    boolean reads = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
                    return reads && TENANT.get() == null ? "replica" : TENANT.get();
                }
            };
            router.setTargetDataSources(
                    Map.of("north", first, "south", second, "replica", new LazyConnectionDataSourceProxy(first)));
            router.setDefaultTargetDataSource(first);
            router.afterPropertiesSet();
            return router;
        }

        @Bean
        @Primary
        JdbcTransactionManager transactionManager(DataSource dataSource) {
            return new JdbcTransactionManager(dataSource);
        }

        @Bean
        JdbcTransactionManager reporting() {
            return new JdbcTransactionManager(second);
        }

        /** As tracing wraps it. */
        @Bean
        PlatformTransactionManager proxied(DataSource dataSource) {
            return (PlatformTransactionManager) new ProxyFactory(new JdbcTransactionManager(dataSource)).getProxy();
        }

        @Bean
        WithoutJdbc documents() {
            return new WithoutJdbc();
        }
    }

    /** Like the transaction manager of MongoDB. */
    static class WithoutJdbc extends AbstractPlatformTransactionManager {
        @Override
        protected Object doGetTransaction() {
            return new Object();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }

    private ConfigurableApplicationContext node;

    private Notebook notebook(String... properties) {
        node = start(Databases.class, properties);
        return node.getBean(DistributedSupervisor.class).entity(Notebook.class, "a");
    }

    private List<String> notesOfFirst() {
        return new JdbcTemplate(node.getBean(Databases.class).first)
                .queryForList("select text from note", String.class);
    }

    private TransactionTemplate transaction(String manager) {
        return new TransactionTemplate(node.getBean(manager, PlatformTransactionManager.class));
    }

    @AfterEach
    void leaveTenant() {
        TENANT.remove();
    }

    @Test
    void anEntityUsesNoOtherTargetThanItsCaller() {
        Notebook notebook = notebook();
        TransactionTemplate reading = transaction("transactionManager");
        reading.setReadOnly(true);

        TENANT.set("south");
        assertThatThrownBy(() -> notebook.write("south"))
                .isInstanceOf(LostTenantException.class)
                .hasMessageContainingAll("routing DataSource", "'south'", "ThreadLocalAccessor");
        assertThatThrownBy(() -> reading.execute(status -> notebook.count())).isInstanceOf(LostTenantException.class);
        TENANT.set("north");
        notebook.write("north");
        TENANT.remove();
        notebook.write("default");

        assertThat(reading.<Integer>execute(status -> notebook.count())).isEqualTo(2);
        assertThat(notesOfFirst()).containsExactlyInAnyOrder("north", "default");
    }

    static class Booking {
        private final Endpoints endpoints;

        Booking(Endpoints endpoints) {
            this.endpoints = endpoints;
        }

        @Transactional
        @DurableEventListener("booking")
        void on(Noted event) throws Exception {
            endpoints.call("booking", event.number());
        }
    }

    @Import({Booking.class, NotebookEntity.class})
    static class PrimaryAndReplica {

        @Bean
        DataSource dataSource() {
            DataSource primary = Databases.database();
            AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    return TransactionSynchronizationManager.isActualTransactionActive()
                            && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
                }
            };
            router.setTargetDataSources(Map.of(true, primary, false, new LazyConnectionDataSourceProxy(primary)));
            router.setDefaultTargetDataSource(primary);
            router.afterPropertiesSet();
            return new LazyConnectionDataSourceProxy(router);
        }
    }

    @Test
    void aRouterThatFollowsTheTransactionHasNoTenant() {
        node = start(PrimaryAndReplica.class);

        publish(node, Stream.of(new Noted(1)));
        node.publishEvent(new Noted(2));

        await().until(() -> endpoints.accepted() == 2);
    }

    @Import(NotebookEntity.class)
    static class ByTenant {

        @Bean
        DataSource dataSource() {
            AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    return TENANT.get();
                }
            };
            router.setTargetDataSources(Map.of("south", Databases.database()));
            router.setDefaultTargetDataSource(Databases.database());
            return router;
        }
    }

    static class WithAccessor extends ByTenant {

        @Bean
        ThreadLocalAccessor<String> organization() {
            return new ThreadLocalAccessor<>() {
                @Override
                public Object key() {
                    return "orgId";
                }

                @Override
                public String getValue() {
                    return TENANT.get();
                }

                @Override
                public void setValue(String id) {
                    TENANT.set(id);
                }

                @Override
                public void setValue() {
                    TENANT.remove();
                }
            };
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {ByTenant.class, WithAccessor.class})
    void entitiesBesideARouterWhoseTenantIsUnknownAreRefused(Class<?> application) {
        assertThatThrownBy(() -> start(application, "distributed-supervisor.tenant-key=none"))
                .hasStackTraceContaining("The routing DataSource 'dataSource'")
                .hasStackTraceContaining("notebook");
        assertThatThrownBy(() -> start(application, "distributed-supervisor.propagate-except=all"))
                .hasStackTraceContaining("The routing DataSource 'dataSource'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tenant-key=orgId", "tenant-key=none propagate-except=database-tenant"})
    void eachRemedyLetsTheEntitiesRun(String remedy) {
        node = start(
                WithAccessor.class,
                Stream.of(remedy.split(" "))
                        .map(line -> "distributed-supervisor." + line)
                        .toArray(String[]::new));
        TENANT.set("north");

        assertThat(node.getBean(DistributedSupervisor.class)
                        .entity(Notebook.class, "a")
                        .count())
                .isZero();
    }

    @Test
    void theApplicationMayIntendTheDifference() {
        Notebook notebook = notebook("distributed-supervisor.propagate-except=database-tenant");

        TENANT.set("south");
        notebook.write("south");

        assertThat(notesOfFirst()).containsExactly("south");
    }

    @Test
    void anEventFollowsTheTransactionOfAManagerBehindAProxy() {
        node = start(Databases.class);

        transaction("proxied").executeWithoutResult(status -> {
            node.publishEvent(new Noted(1));
            status.setRollbackOnly();
        });
        transaction("proxied").executeWithoutResult(status -> node.publishEvent(new Noted(2)));

        await().until(() -> messages(node).backlog().due() == 0);
        assertThat(endpoints.acceptedBy("noted")).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reporting", "documents"})
    void anEventOfAnInnerTransactionOfAnotherDatabaseIsRefused(String manager) {
        node = start(Databases.class);

        transaction("transactionManager").executeWithoutResult(outer -> {
            assertThatThrownBy(
                            () -> transaction(manager).executeWithoutResult(inner -> node.publishEvent(new Noted(1))))
                    .hasMessageContaining("belongs to another DataSource");
            node.publishEvent(new Noted(2));
        });

        await().until(() -> messages(node).backlog().due() == 0);
        assertThat(endpoints.acceptedBy("noted")).containsExactly(2);
    }
}
