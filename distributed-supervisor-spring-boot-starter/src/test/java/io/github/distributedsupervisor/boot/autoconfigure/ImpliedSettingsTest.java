package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.settings.RecordPlace;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties.StoreType;
import io.github.distributedsupervisor.boot.internal.store.DatabaseKind;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** What {@code defaults: v0.6} and {@code cluster.type: database} imply, and what a node says about its set-up. */
@ExtendWith(OutputCaptureExtension.class)
class ImpliedSettingsTest {

    static final String BOTH = "defaults=v0.6 cluster.type=database";

    private static final ChosenTolerance SHORT =
            new ChosenTolerance("9s", "the application has only entities, listeners and jobs");

    /** Has a store, but starts no member. */
    static ApplicationContextRunner stores() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        DataSourceAutoConfiguration.class,
                        SupervisorHazelcastAutoConfiguration.class,
                        SupervisorStoreAutoConfiguration.class))
                .withPropertyValues(properties("cluster.lock-directory=target/locks"));
    }

    static String[] properties(String settings) {
        return Stream.of(settings.split(" ", -1))
                .map(each -> "distributed-supervisor." + each)
                .toArray(String[]::new);
    }

    static String explanation(Throwable failure) {
        if (failure instanceof InvalidSupervisorSetupException refusal) {
            return refusal.getMessage() + " " + refusal.action();
        }
        return failure.getCause() == null ? failure.getMessage() : explanation(failure.getCause());
    }

    private static StandardEnvironment environment(String settings) {
        StandardEnvironment environment = new StandardEnvironment();
        TestPropertyValues.of(properties(settings))
                .and("spring.application.name=shop")
                .applyTo(environment);
        return environment;
    }

    private static SupervisorProperties bind(StandardEnvironment environment) {
        ImpliedSettings.addTo(environment);
        return SupervisorProperties.bind(environment, BindHandler.DEFAULT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                BOTH,
                "defaults=0.4 cluster.type=DATABASE",
                BOTH + " store.type= cluster.records= cluster.name=${none:} call-timeout="
            })
    void bothSettingsImplyTheRest(String settings) {
        SupervisorProperties properties = bind(environment(settings));

        assertThat(properties.store().type()).isEqualTo(StoreType.JDBC);
        assertThat(properties.cluster().records()).isEqualTo(RecordPlace.DATABASE);
        assertThat(properties.cluster().name()).isEqualTo("shop-" + System.getProperty("user.name"));
        assertThat(properties.callTimeout()).hasSeconds(25);
    }

    @ParameterizedTest
    @CsvSource({
        BOTH + ", 400",
        "defaults=v0.6, 400",
        "defaults=v0.5 cluster.type=database, 10",
        BOTH + " messages.max-attempts=10, 10"
    })
    void theNewestDefaultsRetryForADay(String settings, int attempts) {
        assertThat(bind(environment(settings)).messages().maxAttempts()).isEqualTo(attempts);
    }

    @ParameterizedTest
    @ValueSource(strings = {"defaults=v0.6", "cluster.type=database", "defaults=v0.3 cluster.type=database"})
    void oneOfThemImpliesNothing(String settings) {
        SupervisorProperties properties = bind(environment(settings));

        assertThat(properties.store().type()).isEqualTo(StoreType.NONE);
        assertThat(properties.cluster().records()).isEqualTo(RecordPlace.MEMORY);
        assertThat(properties.cluster().name()).isNull();
        assertThat(properties.callTimeout()).hasSeconds(5);
    }

    @ParameterizedTest
    @CsvSource({
        "call-timeout=5s, 5",
        "callTimeout=2s, 2",
        "call_timeout=2s, 2",
        "cluster.heartbeat-timeout=60s, 70",
        "lease=10s, 39",
        "supervisors.rooms.lease=10s, 39"
    })
    void timeoutIsExplicitOrFollowsTheFailover(String setting, int seconds) {
        assertThat(bind(environment(BOTH + " " + setting)).callTimeout()).hasSeconds(seconds);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DISTRIBUTEDSUPERVISOR_", "DISTRIBUTED_SUPERVISOR_"})
    void environmentVariablesWin(String prefix) {
        StandardEnvironment environment = new StandardEnvironment();
        Map<String, Object> variables = Map.of(
                prefix + "DEFAULTS", "v0.6",
                prefix + "CLUSTER_TYPE", "database",
                prefix + "CALLTIMEOUT", "3s",
                prefix + "CLUSTER_RECORDS", "memory",
                prefix + "CLUSTER_NAME", "mine",
                prefix + "STORE_INITIALIZE_SCHEMA", "embedded");
        environment.getPropertySources().addLast(new SystemEnvironmentPropertySource("a-systemEnvironment", variables));
        EnvironmentVariables.of(environment).forEach(EnvironmentVariables::addAsProperties);

        SupervisorProperties properties = bind(environment);

        assertThat(properties.callTimeout()).hasSeconds(3);
        assertThat(properties.cluster().records()).isEqualTo(RecordPlace.MEMORY);
        assertThat(properties.cluster().name()).isEqualTo("mine");
        assertThat(ImpliedSettings.isImplied(environment, ImpliedSettings.SCHEMA))
                .isFalse();
        assertThat(ImpliedSettings.isImplied(environment, ImpliedSettings.STORE))
                .isTrue();
    }

    @Test
    void sourceThatATestAddsLaterWins() {
        StandardEnvironment environment = environment(BOTH);
        ImpliedSettings.addTo(environment);

        environment
                .getPropertySources()
                .addFirst(new MapPropertySource("later", Map.of("distributed-supervisor.cluster.name", "mine")));

        assertThat(ImpliedSettings.isImplied(environment, ImpliedSettings.NAME)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        BOTH + " store.type=none, store.type is not 'jdbc'",
        BOTH + " store.type=jbdc, jbdc",
        BOTH + " store.initializeSchema=never, has no table 'supervised_child'",
        BOTH + " cluster.interface=10.0.0.7, no database is configured",
        "defaults=v0.3 cluster.type=database store.type=jdbc cluster.name=shop, no database is configured",
        "defaults=v04 cluster.type=database, but is 'v04'",
        "defaults=v0.6 cluster.type=databse, databse",
        "cluster.type=database, set distributed-supervisor.defaults=v0.6"
    })
    void mistakeIsNamed(String settings, String cause) {
        stores().withPropertyValues(properties(settings))
                .run(context ->
                        assertThat(explanation(context.getStartupFailure())).contains(cause));
    }

    @Test
    void misspeltDefaultsAreNamedBeforeTheRefusal(CapturedOutput output) {
        stores().withPropertyValues(properties("default=v0.6 cluster.type=database"))
                .run(context -> assertThat(context).hasFailed());

        assertThat(output).contains("Did you mean 'distributed-supervisor.defaults'?");
    }

    @Test
    void nodeWithoutPropertiesNamesTheTwoSettings(CapturedOutput output) {
        SupervisorRunner.create().run(context -> assertThat(context).hasNotFailed());

        assertThat(output)
                .containsOnlyOnce(
                        "distributed-supervisor.defaults=v0.6 and distributed-supervisor.cluster.type=database");
    }

    @Test
    void missingDataSourceIsNamed() {
        SupervisorRunner.create(SupervisorStoreAutoConfiguration.class)
                .withPropertyValues(properties(BOTH))
                .run(context -> assertThat(explanation(context.getStartupFailure()))
                        .contains("cluster.type is 'database'", "has no DataSource", "com.h2database:h2"));
    }

    @Test
    void fileOfH2GetsItsTablesUnlessTheApplicationSaysOtherwise(@TempDir Path folder) {
        ApplicationContextRunner inFile = stores().withPropertyValues(properties(BOTH))
                .withPropertyValues("spring.datasource.url=jdbc:h2:file:" + folder.resolve("children"));

        inFile.withPropertyValues(properties("store.initialize-schema=embedded"))
                .run(context ->
                        assertThat(explanation(context.getStartupFailure())).contains("has no table"));
        inFile.run(context -> assertThat(context.getBean(DatabaseMode.class).found())
                .isEqualTo(new StartSummary.Database(DatabaseKind.H2, RecordPlace.DATABASE, false, SHORT)));
    }

    @Test
    void completeSetUpForProductionHasNoRisk() {
        SupervisorProperties complete = bind(environment(BOTH + " cluster.interface=auto cluster.ssl.bundle=members"));

        StartSummary onPostgres = StartSummary.of(
                complete, new StartSummary.Database(DatabaseKind.POSTGRESQL, RecordPlace.DATABASE, true, SHORT), true);
        StartSummary onMysql = StartSummary.of(
                complete, new StartSummary.Database(DatabaseKind.MYSQL, RecordPlace.DATABASE, true, SHORT), true);

        assertThat(onPostgres.risks()).isEmpty();
        assertThat(onPostgres.guarantees()).anyMatch(line -> line.contains("transactional children commit"));
        assertThat(onMysql).isEqualTo(onPostgres);
    }

    @ParameterizedTest
    @CsvSource({
        "defaults=v0.6, while all nodes reach each other, all run the children",
        "min-nodes=majority store.type=jdbc, outlast a stop of all nodes, Transactional children"
    })
    void clusterWithoutTheDatabaseModeGetsTheAdvice(String settings, String guarantee, String risk) {
        StartSummary summary = StartSummary.of(bind(environment(settings)), null, false);

        assertThat(String.join(" ", summary.guarantees())).contains(guarantee);
        assertThat(summary.risks()).singleElement().asString().contains(risk, "cluster.type=database");
    }
}
