package io.github.distributedsupervisor.boot.autoconfigure;

import static io.github.distributedsupervisor.boot.autoconfigure.SetUpTest.explanation;
import static io.github.distributedsupervisor.boot.autoconfigure.SetUpTest.properties;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.BuildInfoProvider;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.setup.RemovedProperties;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** The choice between database and memory, as the beans and properties of an application lead to it. */
@ExtendWith(OutputCaptureExtension.class)
class ChoiceOfSetUpTest {

    private static final String KUBERNETES = "spring.main.cloud-platform=kubernetes";

    private final TestDatabase database = TestDatabase.inMemory();

    /** Chooses, but connects to nothing. */
    private final ApplicationContextRunner choice = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(SupervisorHazelcastAutoConfiguration.class));

    private final ApplicationContextRunner node = SupervisorRunner.create(SupervisorStoreAutoConfiguration.class);

    private static ApplicationContextRunner withUnusedSource(
            ApplicationContextRunner application, String name, String role) {
        return application.withBean(
                name,
                DataSource.class,
                () -> {
                    throw new IllegalStateException("the choice must create no data source");
                },
                definition -> {
                    definition.setLazyInit(true);
                    definition.setPrimary(role.equals("primary"));
                    definition.setFallback(role.equals("fallback"));
                    ((AbstractBeanDefinition) definition).setDefaultCandidate(!role.equals("qualified"));
                });
    }

    private static void assertChosen(ApplicationContextRunner application, String start) {
        application.run(
                context -> assertThat(context.getBean(SetUp.class).toString()).startsWith(start));
    }

    private static void assertRefused(ApplicationContextRunner application, String... texts) {
        application.run(context -> {
            assertThat(context).hasFailed();
            assertThat(explanation(context.getStartupFailure())).contains(texts);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "plain, reports, primary, reports",
        "plain, reports, fallback, orders",
        "plain, reports, qualified, orders",
        "primary, supervisorStoreDataSource, qualified, supervisorStoreDataSource"
    })
    void oneOfSeveralDataSourcesCanBeTheChoice(String role, String second, String secondRole, String chosen) {
        assertChosen(
                withUnusedSource(withUnusedSource(choice, "orders", role), second, secondRole),
                "database, because the application has the DataSource '" + chosen + "'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "primary"})
    void equalDataSourcesAreNamed(String role) {
        assertRefused(withUnusedSource(withUnusedSource(choice, "orders", role), "reports", role), "[orders, reports]");
    }

    @ParameterizedTest
    @CsvSource({
        "cluster.members[0]=127.0.0.1, memory",
        "cluster.kubernetes.service-dns=rooms min-nodes=2, memory",
        "min-nodes=1, memory",
        "supervisors.rooms.min-nodes=majority, memory",
        "cluster.type=network, memory",
        "cluster.type= cluster.members= min-nodes=, database",
        "cluster.type=database cluster.members=10.0.0.7 cluster.kubernetes.service-dns=rooms store.type=jdbc, database",
        "defaults=v0.6 cluster.type=database, database",
        "store.type=none cluster.records=memory, database"
    })
    void propertiesDecideBesideADataSource(String settings, String setUp, CapturedOutput output) {
        assertChosen(withUnusedSource(choice, "orders", "plain").withPropertyValues(properties(settings)), setUp);

        assertThat(output).containsOnlyOnce("The supervisor's set-up is " + setUp + ", because ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster.members=127.0.0.1",
                "cluster.kubernetes.service-dns=rooms",
                "min-nodes=2",
                "cluster.type=network"
            })
    void storeBesideMemoryIsRefusedWithTheUpgradeStep(String setting) {
        assertRefused(
                withUnusedSource(choice, "orders", "plain")
                        .withPropertyValues(properties("store.type=jdbc " + setting)),
                "stop all nodes",
                "cluster.type=database");
    }

    @Test
    void cloudPlatformNeedsADataSourceOrMembersExceptInATest() {
        ApplicationContextRunner inCloud = choice.withPropertyValues(KUBERNETES);

        assertRefused(inCloud, "KUBERNETES", "cluster.members", "cluster.type=network");
        assertChosen(inCloud.withPropertyValues(properties("cluster.type=network")), "memory");
        assertChosen(choice.withPropertyValues("spring.main.cloud-platform=none"), "memory");
        assertChosen(
                inCloud.withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addFirst(new MapPropertySource("Inlined Test Properties", Map.of()))),
                "memory");
    }

    @Test
    void urlWithoutTheJdbcModuleIsRefused() {
        ApplicationContextRunner onlyStarter = choice.withClassLoader(
                new FilteredClassLoader("org.springframework.jdbc", "org.springframework.boot.jdbc"));

        assertChosen(onlyStarter, "memory");
        assertRefused(
                onlyStarter.withPropertyValues("spring.datasource.url=jdbc:postgresql://db/shop"),
                "Add spring-boot-starter-jdbc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Oracle", "Microsoft SQL Server"})
    void unsupportedDatabaseIsRefusedWithTheChoices(String product) throws SQLException {
        DataSource other = mock(DataSource.class, RETURNS_DEEP_STUBS);
        when(other.getConnection().getMetaData().getDatabaseProductName()).thenReturn(product);

        assertRefused(
                node.withBean(DataSource.class, () -> other),
                "the database is " + product,
                "supervisorStoreDataSource",
                "cluster.members",
                "cluster.type=network");
    }

    private static final class ByTenant extends AbstractRoutingDataSource {

        ByTenant(DataSource target, boolean hasDefault) {
            setTargetDataSources(Map.of("north", target));
            if (hasDefault) {
                setDefaultTargetDataSource(target);
            }
            afterPropertiesSet();
        }

        @Override
        protected Object determineCurrentLookupKey() {
            return "no tenant";
        }
    }

    @Test
    void lazyRoutingDataSourceNeedsADefaultTarget() {
        SetUpTest.stores()
                .withBean(
                        DataSource.class,
                        () -> new LazyConnectionDataSourceProxy(new ByTenant(database.unpooled(), true)))
                .run(context -> assertThat(context).hasNotFailed().hasSingleBean(ChildStores.class));

        assertRefused(
                node.withBean(DataSource.class, () -> new ByTenant(database.unpooled(), false)),
                "default target",
                "supervisorStoreDataSource");
    }

    @ParameterizedTest
    @CsvSource({
        "spring.application.name=shop, shop",
        "spring.application.name=, application",
        "distributed-supervisor.cluster.name=orders, orders"
    })
    void clusterInTheDatabaseHasTheNameOfTheApplication(String property, String name) {
        String version = BuildInfoProvider.getBuildInfo().getVersion().replaceFirst("(\\d+\\.\\d+).*", "$1");

        SetUpTest.stores()
                .withPropertyValues("spring.application.name=other", property)
                .run(context -> {
                    assertThat(context.getBean(DatabaseMode.class).clusterName())
                            .isEqualTo(name);
                    assertThat(context.getBean(Config.class).getClusterName()).isEqualTo(name + "-hz" + version);
                });
    }

    @Test
    void removedPropertiesCauseNoWarningInAnySpelling(CapturedOutput output) {
        StandardEnvironment environment = new StandardEnvironment();
        Map<String, Object> variables = new HashMap<>();
        for (String name : RemovedProperties.NAMES) {
            for (String each : List.of(name, "supervisors.big-rooms." + name)) {
                TestPropertyValues.of(properties(each + "=old")).applyTo(environment);
                variables.put(
                        "DISTRIBUTED_SUPERVISOR_" + each.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT), "old");
            }
        }
        TestPropertyValues.of(properties("strictValues=false store.tabel=kids")).applyTo(environment);
        environment.getPropertySources().addLast(new SystemEnvironmentPropertySource("a-systemEnvironment", variables));

        UnknownProperties.warn(environment);

        assertThat(output).containsOnlyOnce("has no effect").contains("store.tabel");
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"'', RUNNING, true", "-USER, PASSIVE, true", "'', REMOVED, false", "-other, RUNNING, false"})
    void impliedMemoryDoesNotHideStoredChildren(String suffix, String phase, boolean refused) {
        String application = UUID.randomUUID().toString();
        String stored = application + suffix.replace("USER", System.getProperty("user.name"));
        database.sql().execute("CREATE TABLE supervised_child (cluster_name VARCHAR(255), phase VARCHAR(16))");
        database.sql().update("INSERT INTO supervised_child VALUES (?, ?)", stored, phase);
        ApplicationContextRunner withMembers = node.withBean(DataSource.class, database::unpooled)
                .withPropertyValues("spring.application.name=" + application)
                .withPropertyValues(properties("cluster.name= cluster.members=127.0.0.1"));

        if (refused) {
            assertRefused(withMembers, "has children of the cluster '" + stored + "'", "cluster.type=database");
            assertChosen(withMembers.withPropertyValues(properties("cluster.type=network")), "memory");
        } else {
            assertChosen(withMembers, "memory");
        }
    }

    @Test
    void impliedMemoryNeedsAnAnswerOfTheDatabase(@TempDir Path empty) {
        ApplicationContextRunner withMembers = node.withBean(
                        DataSource.class,
                        () -> new DriverManagerDataSource("jdbc:h2:file:" + empty.resolve("none") + ";IFEXISTS=TRUE"))
                .withPropertyValues(properties("cluster.members=127.0.0.1"));

        assertRefused(withMembers, "does not tell whether it has children", "cluster.type=network");
        assertChosen(withMembers.withPropertyValues(properties("cluster.type=network")), "memory");
    }

    @Test
    void storeIsIgnoredUnlessTheApplicationConfiguresHazelcast() {
        ApplicationContextRunner stored =
                node.withBean(DataSource.class, database::unpooled).withPropertyValues(properties("store.type=jdbc"));

        assertChosen(stored, "database");
        assertRefused(stored.withBean(HazelcastConfigCustomizer.class, () -> config -> {}), "stop all nodes");
        assertRefused(
                withUnusedSource(choice, "orders", "plain")
                        .withPropertyValues(properties("store.type=jdbc"))
                        .withBean(Config.class, Config::new),
                "stop all nodes");
    }

    static class SourceFromHazelcast {
        @Bean
        DataSource dataSource(HazelcastInstance tenants, DistributedSupervisor supervisor) {
            return new ByTenant(TestDatabase.inMemory().unpooled(), false);
        }
    }

    @Test
    void clusterInMemoryDoesNotDependOnTheDataSource() {
        assertChosen(
                node.withUserConfiguration(SourceFromHazelcast.class)
                        .withPropertyValues(properties("cluster.members=127.0.0.1")),
                "memory");
    }

    /** A further supervisor's min-nodes leaves the beans of the database in place, as a build with Spring AOT does. */
    @Test
    void beansOfTheDatabaseCreateNoTableInMemory() {
        assertChosen(
                node.withBean(DataSource.class, database::unpooled)
                        .withPropertyValues(properties("supervisors.rooms.min-nodes=majority")),
                "memory");

        assertThat(database.sql().queryForList("SHOW TABLES")).isEmpty();
    }
}
