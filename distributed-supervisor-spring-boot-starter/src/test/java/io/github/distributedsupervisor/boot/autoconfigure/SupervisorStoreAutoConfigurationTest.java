package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.setup.ClusterType;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties.Cluster;
import io.github.distributedsupervisor.boot.internal.setup.member.HazelcastConfigs;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;

@ExtendWith(OutputCaptureExtension.class)
class SupervisorStoreAutoConfigurationTest {

    private final ApplicationContextRunner runner =
            SupervisorRunner.create(DataSourceAutoConfiguration.class, SupervisorStoreAutoConfiguration.class);

    @Test
    void isOffInMemoryEvenWithDatabase() {
        runner.withPropertyValues("distributed-supervisor.cluster.type=network")
                .run(context -> assertThat(context)
                        .hasSingleBean(DistributedSupervisor.class)
                        .doesNotHaveBean(ChildStores.class));
    }

    @Test
    void worksWithoutSpringJdbc() {
        runner.withClassLoader(new FilteredClassLoader("org.springframework.jdbc", "org.springframework.boot.jdbc"))
                .run(context -> assertThat(context).hasSingleBean(DistributedSupervisor.class));
    }

    @Test
    void advisesATestWithoutADataSource() {
        runner.withPropertyValues("distributed-supervisor.cluster.type=database")
                .withClassLoader(new FilteredClassLoader("org.springframework.jdbc", "org.springframework.boot.jdbc"))
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOfSatisfying(
                                InvalidSupervisorSetupException.class,
                                failure -> assertThat(failure.action())
                                        .contains("@AutoConfigureTestSupervisor", "enabled=false")));
    }

    @Test
    void saysWhatIsMissingWithoutSpringJdbc() {
        runner.withPropertyValues("spring.datasource.url=jdbc:postgresql://db/shop")
                .withClassLoader(new FilteredClassLoader("org.springframework.jdbc", "org.springframework.boot.jdbc"))
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOfSatisfying(
                                InvalidSupervisorSetupException.class,
                                failure -> assertThat(failure.action()).contains("spring-boot-starter-jdbc")));
    }

    @Test
    void severalDataSourcesNeedPrimaryOne() {
        runner.withBean("one", HikariDataSource.class, HikariDataSource::new)
                .withBean("two", HikariDataSource.class, HikariDataSource::new)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOfSatisfying(
                                InvalidSupervisorSetupException.class,
                                failure -> assertThat(failure.action()).contains("@Primary")));
    }

    /** Beside R2DBC, Spring Boot makes no DataSource. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void dataSourceOfTheStoreIsEnough(int others) {
        TestDatabase database = TestDatabase.inMemory();
        ApplicationContextRunner application = SupervisorRunner.create(SupervisorStoreAutoConfiguration.class)
                .withPropertyValues(database.mode("shop"))
                .withBean(
                        "supervisorStoreDataSource",
                        DataSource.class,
                        database::unpooled,
                        definition -> ((AbstractBeanDefinition) definition).setDefaultCandidate(false));
        for (int i = 0; i < others; i++) {
            application = application.withBean("other" + i, HikariDataSource.class, HikariDataSource::new);
        }

        application.run(context -> {
            assertThat(context).hasSingleBean(DistributedSupervisor.class);
            assertThat(database.sql().queryForList("SELECT address FROM supervisor_member"))
                    .hasSize(1);
        });
    }

    @Test
    void refusesAutomaticInMemoryDatabaseIfOthersCanJoin() {
        onOwnMember()
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(InvalidSupervisorSetupException.class)
                        .hasMessageContaining("in memory"));
    }

    @Test
    void warnsAboutConfiguredInMemoryDatabaseIfOthersCanJoin(CapturedOutput output) {
        onOwnMember()
                .withPropertyValues("spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID())
                .run(context -> {
                    assertThat(context).hasSingleBean(DistributedSupervisor.class);
                    assertThat(output).contains("for tests only");
                    Integer rows = new JdbcTemplate(context.getBean(DataSource.class))
                            .queryForObject("SELECT COUNT(*) FROM supervised_child", Integer.class);
                    assertThat(rows).isZero();
                });
    }

    @Test
    void createsNoTableWhenToldNeverTo() {
        runner.withPropertyValues(
                        "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID(),
                        "distributed-supervisor.store.initialize-schema=never")
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("not found"));
    }

    @Test
    void refusesInvalidTableName() {
        runner.withPropertyValues("distributed-supervisor.store.table=a; DROP TABLE b")
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("store.table"));
    }

    /** The starter does not know the network of an application's own member. */
    private ApplicationContextRunner onOwnMember() {
        return runner.withBean(Config.class, () -> {
            Cluster cluster = new Binder(new MapConfigurationPropertySource(
                            Map.of("name", UUID.randomUUID(), "port", Shell.freePort())))
                    .bindOrCreate("", Cluster.class);
            return HazelcastConfigs.ownConfig(ClusterType.NETWORK, cluster, null, null);
        });
    }
}
