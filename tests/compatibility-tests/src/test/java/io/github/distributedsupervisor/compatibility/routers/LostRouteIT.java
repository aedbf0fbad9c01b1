package io.github.distributedsupervisor.compatibility.routers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedChild;
import jakarta.persistence.EntityManager;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.session.SqlSessionFactory;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mybatis.spring.SqlSessionFactoryBean;
import org.mybatis.spring.SqlSessionTemplate;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A router reads a tenant that does not travel, and falls back to the database of another one. */
class LostRouteIT {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final String QUERY = "select name from owner";

    enum Way {
        TEMPLATE,
        CLIENT,
        JOOQ,
        MYBATIS,
        JPA,
        TRANSACTION,
        BESIDE_OTHER_TRANSACTION
    }

    interface Owners {
        @Select(QUERY)
        String name();
    }

    /** Only this inspector of the application makes JPA's query work. */
    public static class Inspector implements StatementInspector {
        @Override
        public String inspect(String sql) {
            return sql.replace("unknown", "owner");
        }
    }

    interface Reader {
        String read(Way way);

        String readAs(String tenant, Way way);
    }

    @SupervisedChild(value = "reader", onDemand = true)
    static class ReaderChild implements Child, Reader {
        private final BeanFactory beans;

        ReaderChild(BeanFactory beans) {
            this.beans = beans;
        }

        @Override
        public String read(Way way) {
            return ownerOfDatabase(beans, way);
        }

        @Override
        public String readAs(String tenant, Way way) {
            TENANT.set(tenant);
            try {
                return read(way);
            } finally {
                TENANT.remove();
            }
        }
    }

    private static String ownerOfDatabase(BeanFactory beans, Way way) {
        return switch (way) {
            case TEMPLATE -> beans.getBean(JdbcTemplate.class).queryForObject(QUERY, String.class);
            case CLIENT ->
                beans.getBean(JdbcClient.class).sql(QUERY).query(String.class).single();
            case JOOQ -> (String) beans.getBean(DSLContext.class).fetchValue(QUERY);
            case MYBATIS -> beans.getBean(Owners.class).name();
            case JPA ->
                (String) beans.getBean(EntityManager.class)
                        .createNativeQuery("select name from unknown")
                        .getSingleResult();
            case TRANSACTION ->
                beans.getBean(TransactionTemplate.class).execute(status -> ownerOfDatabase(beans, Way.JPA));
            case BESIDE_OTHER_TRANSACTION ->
                new TransactionTemplate(new JdbcTransactionManager(Application.databaseOf("other")))
                        .execute(status -> ownerOfDatabase(beans, Way.JOOQ));
        };
    }

    @EnableAutoConfiguration
    static class Application {

        private static DataSource databaseOf(String owner) {
            DataSource source = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
            new JdbcTemplate(source).execute("create table owner as select '" + owner + "' as name");
            return source;
        }

        @Bean
        DataSource dataSource() {
            AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    return TENANT.get();
                }
            };
            router.setTargetDataSources(Map.of("south", databaseOf("south")));
            router.setDefaultTargetDataSource(databaseOf("north"));
            return router;
        }

        /** It cannot be created at the start. */
        @Bean(defaultCandidate = false)
        @Scope(value = "request", proxyMode = ScopedProxyMode.TARGET_CLASS)
        JdbcTemplate ofRequest(DataSource dataSource) {
            return new JdbcTemplate(dataSource);
        }

        @Bean
        DSLContext jooq(DataSource dataSource) {
            return DSL.using(new TransactionAwareDataSourceProxy(dataSource), SQLDialect.DEFAULT);
        }

        @Bean
        SqlSessionFactory myBatis(DataSource dataSource) throws Exception {
            SqlSessionFactoryBean factory = new SqlSessionFactoryBean();
            factory.setDataSource(dataSource);
            factory.getObject().getConfiguration().addMapper(Owners.class);
            return factory.getObject();
        }

        @Bean
        Owners owners(SqlSessionFactory factory) {
            return new SqlSessionTemplate(factory).getMapper(Owners.class);
        }
    }

    @AfterEach
    void leave() {
        TENANT.remove();
    }

    @ParameterizedTest
    @CsvSource({"database, false", "network, false", "network, true"})
    void aChildNeverReadsAnotherDatabaseThanItsCaller(String setUp, boolean lazy) {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties(
                        "spring.jpa.properties.hibernate.session_factory.statement_inspector="
                                + Inspector.class.getName(),
                        "spring.main.lazy-initialization=" + lazy,
                        "distributed-supervisor.cluster.type=" + setUp,
                        "distributed-supervisor.cluster.name=" + UUID.randomUUID(),
                        "distributed-supervisor.cluster.port="
                                + (23_000 + 10 * ThreadLocalRandom.current().nextInt(900)))
                .run()) {
            for (Way way : Way.values()) {
                Reader reader = context.getBean(DistributedSupervisor.class).entity("reader", way.name(), Reader.class);

                TENANT.set("south");
                assertThat(ownerOfDatabase(context, way))
                        .as("%s in plain Spring", way)
                        .isEqualTo("south");
                assertThatThrownBy(() -> reader.read(way), "%s", way)
                        .hasMessageContainingAll(
                                "LostTenantException", "routing DataSource", "'south'", "ThreadLocalAccessor");
                assertThat(reader.readAs("south", way)).as("%s", way).isEqualTo("south");

                TENANT.remove();
                assertThat(reader.read(way)).as("%s", way).isEqualTo("north");
            }
        }
    }
}
