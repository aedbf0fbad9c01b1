package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.internal.jdbc.members.LockDirectory;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.SchemaScript;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

/** The database mode starts with settings that fit together, and otherwise says what to do. */
@ExtendWith(OutputCaptureExtension.class)
class ModeSettingsTest {

    private final TestDatabase database = TestDatabase.inMemory();
    private final ApplicationContextRunner application = SupervisorRunner.create(
                    DataSourceAutoConfiguration.class, SupervisorStoreAutoConfiguration.class)
            .withPropertyValues(database.mode("shop"));
    private final ApplicationContextRunner stores = StoreContexts.runner().withPropertyValues(database.mode("shop"));

    private static String[] properties(String settings) {
        return Stream.of(settings.split(" ", -1))
                .map(each -> "distributed-supervisor." + each)
                .toArray(String[]::new);
    }

    /** The innermost message of the failure, or the description and action of a refusal. */
    private static String explanation(Throwable failure) {
        if (failure instanceof InvalidSupervisorSetupException refusal) {
            return refusal.getMessage() + " " + refusal.action();
        }
        return failure.getCause() == null ? failure.getMessage() : explanation(failure.getCause());
    }

    private static ClusterDatabase databaseOf(ApplicationContext context) {
        return StoreContexts.storeOf(context);
    }

    @ParameterizedTest
    @CsvSource({
        "cluster.type=database min-nodes=1, Remove distributed-supervisor.min-nodes",
        "cluster.type=database supervisors.rooms.min-nodes=majority, Remove distributed-supervisor.supervisors.rooms.min-nodes",
        "cluster.outage-tolerance=8999ms, at least 9s",
        "cluster.outage-tolerance=120, with its unit",
        "supervisors.rooms.lease=40500ms, at least 122s",
        "cluster.outage-tolerance=never, must be 'forever' or a positive time",
        "cluster.type=databse, databse",
        "cluster.type=network cluster.outage-tolerance=2m, Remove distributed-supervisor.cluster.outage-tolerance",
        "cluster.lock-directory=pom.xml, Name a writable folder"
    })
    void contradictionStopsTheStartBeforeAMemberExists(String settings, String advice, CapturedOutput output) {
        application.withPropertyValues(properties(settings)).run(context -> {
            assertThat(explanation(context.getStartupFailure())).contains(advice);
            assertThat(output).doesNotContain("is STARTING");
        });
    }

    @Test
    void emptyValuesContradictNothing() {
        stores.withConfiguration(AutoConfigurations.of(SupervisorHazelcastAutoConfiguration.class))
                .withPropertyValues(properties("min-nodes= cluster.members= cluster.outage-tolerance=Forever"))
                .run(context ->
                        assertThat(databaseOf(context).toleranceMillis()).isEqualTo(Group.FOREVER));
    }

    @Test
    void missingTableNamesItsScript() {
        stores.run(context -> assertThat(databaseOf(context).toleranceMillis()).isEqualTo(120_000));
        database.sql().execute("DROP TABLE supervisor_member");

        application
                .withPropertyValues(properties("store.initialize-schema=never"))
                .run(context -> assertThat(explanation(context.getStartupFailure()))
                        .contains("supervisor_member", "store/schema-h2.sql", "initialize-schema=always"));
    }

    @Test
    void doesNotStartWithoutTheDatabase(@TempDir Path empty) {
        application
                .withPropertyValues("spring.datasource.url=jdbc:h2:file:" + empty.resolve("none") + ";IFEXISTS=TRUE")
                .run(context ->
                        assertThat(explanation(context.getStartupFailure())).contains("cannot be reached"));
    }

    @Test
    void tablesLieInTheSchemaOfTheChildren() {
        stores.run(context -> assertThat(context).hasNotFailed());
        database.sql().execute("CREATE SCHEMA jobs; CREATE TABLE jobs.child AS SELECT * FROM supervised_child");
        List.of("cluster_name", "supervisor_name", "child_name")
                .forEach(column ->
                        database.sql().execute("ALTER TABLE jobs.child ALTER COLUMN " + column + " SET NOT NULL"));
        database.sql().execute("ALTER TABLE jobs.child ADD PRIMARY KEY (cluster_name, supervisor_name, child_name)");

        stores.withPropertyValues(properties("store.table=jobs.child"))
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(database.sql()
                        .queryForList(
                                "SELECT cluster_name FROM jobs.supervisor_group WHERE cluster_name NOT LIKE '~%'",
                                String.class))
                .containsExactly("shop");
    }

    @Test
    void otherDataSourceWorksWithAWarning(CapturedOutput output) {
        JdbcDataSource plain = new JdbcDataSource();
        plain.setURL(database.url());
        plain.setUser(database.user());

        stores.withBean(DataSource.class, () -> plain).run(context -> {
            GroupStore group = databaseOf(context).openGroup();
            assertThat(group.read()).isEqualTo(Group.NONE);

            assertThat(output).contains("The cluster keeps one connection");
        });
    }

    @Test
    @Tag("slow")
    void memberWaitsForMigrations() {
        String scripts = "classpath:" + SchemaScript.of(Dialect.H2).path();
        application
                .withConfiguration(AutoConfigurations.of(DataSourceInitializationAutoConfiguration.class))
                .withPropertyValues(properties("store.initialize-schema=never"))
                .withPropertyValues("spring.sql.init.schema-locations=" + scripts)
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void defaultLockFolderIsPrivateAndNeverALink(@TempDir Path temporary, CapturedOutput output) throws IOException {
        Path folder = LockDirectory.ofThisUserIn(temporary);
        assertThat(folder).isEmptyDirectory().hasParentRaw(temporary);

        Files.delete(folder);
        Files.createSymbolicLink(folder, Files.createDirectory(temporary.resolve("elsewhere")));

        assertThat(LockDirectory.ofThisUserIn(temporary)).isNull();
        assertThat(output).contains("cluster.lock-directory");
    }

    @Test
    void nativeImageKeepsTheScripts() {
        RuntimeHints hints = new RuntimeHints();
        new StoreRuntimeHints().registerHints(hints, getClass().getClassLoader());

        for (Dialect dialect : Dialect.values()) {
            assertThat(getClass().getResource("/" + SchemaScript.of(dialect).path()))
                    .isNotNull();
            assertThat(RuntimeHintsPredicates.resource()
                            .forResource(SchemaScript.of(dialect).path()))
                    .accepts(hints);
        }
    }
}
