package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.internal.jdbc.checks.DatabaseKind;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.StandardEnvironment;

/** Which set-up an application gets from its beans and properties, and what a node says about it. */
@ExtendWith(OutputCaptureExtension.class)
class SetUpTest {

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
        return SupervisorProperties.bind(environment, BindHandler.DEFAULT);
    }

    @Test
    void fileOfH2GetsItsTablesUnlessTheApplicationSaysOtherwise(@TempDir Path folder) {
        ApplicationContextRunner inFile =
                stores().withPropertyValues("spring.datasource.url=jdbc:h2:file:" + folder.resolve("children"));

        inFile.withPropertyValues(properties("store.initialize-schema=embedded"))
                .run(context -> assertThat(explanation(context.getStartupFailure()))
                        .containsPattern("needs the table '.*supervised_child'"));
        inFile.run(context ->
                assertThat(context.getBean(DatabaseMode.class).kind()).isEqualTo(DatabaseKind.H2));
    }

    @Test
    void serverWithoutSettingsHasNoRisk() {
        SupervisorProperties complete = bind(environment("cluster.name=shop"));

        StartSummary onPostgres = StartSummary.of(complete, DatabaseKind.POSTGRESQL);
        StartSummary onMysql = StartSummary.of(complete, DatabaseKind.MYSQL);

        assertThat(onPostgres.risks()).isEmpty();
        assertThat(onPostgres.guarantees()).anyMatch(line -> line.contains("transactional children commit"));
        assertThat(onMysql).isEqualTo(onPostgres);
    }

    @Test
    void summaryNamesTheAccessorOfTheTenant() {
        StartSummary summary = StartSummary.of(bind(environment("cluster.name=shop")), DatabaseKind.POSTGRESQL);

        summary.addTenant("clinic", Set.of("public"));

        assertThat(summary.guarantees())
                .anyMatch(line ->
                        line.contains("'clinic' names the tenant") && line.contains("'public' counts as no tenant"));
    }

    @ParameterizedTest
    @CsvSource({
        "call-timeout=, 25",
        "cluster.type=network, 25",
        "call-timeout=5s, 5",
        "callTimeout=2s, 2",
        "cluster.heartbeat-timeout=60s, 70",
        "lease=10s, 39",
        "lease=365d, 31536000",
        "cluster.heartbeat-timeout=9223372036854775807s, 31536000"
    })
    void timeoutIsExplicitOrFollowsTheFailover(String setting, int seconds) {
        assertThat(bind(environment(setting)).callTimeoutOrDefault()).hasSeconds(seconds);
    }

    @Test
    void timeoutOfAFurtherSupervisorFollowsItsOwnLease() {
        StandardEnvironment environment = environment("supervisors.rooms.lease=10s");

        assertThat(FurtherSupervisors.propertiesOf("rooms", environment).callTimeoutOrDefault())
                .hasSeconds(39);
    }

    @ParameterizedTest
    @CsvSource({
        "store.initializeSchema=never, supervised_child",
        "cluster.interface=10.0.0.7, no database is configured",
        "cluster.type=databse, databse"
    })
    void mistakeIsNamed(String settings, String cause) {
        stores().withPropertyValues(properties(settings))
                .run(context ->
                        assertThat(explanation(context.getStartupFailure())).contains(cause));
    }
}
