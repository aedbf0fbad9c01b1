package io.github.distributedsupervisor.boot.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.distributedsupervisor.boot.internal.jdbc.StoreDatabase;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.SchemaScript;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.StoreSchema;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties.InitializeSchema;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties.Store;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.core.SpringProperties;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.env.MockEnvironment;

/** The tables of a new database and of each release become complete, by the node itself or by one script. */
class TablesTest {

    private static final Tables TABLES = new Tables("supervised_child");
    private static final String UNUSED_FLYWAY = "io.github.distributedsupervisor.internal.unused-flyway";

    final ScratchDatabase database = newDatabase();
    private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();

    ScratchDatabase newDatabase() {
        return ScratchDatabase.h2();
    }

    /** Returns a way into the database for a user who may change rows, but no tables. */
    ScratchDatabase asGuest() {
        database.sql().execute("CREATE USER guest PASSWORD 'guest'; GRANT SELECT, INSERT ON SCHEMA PUBLIC TO guest");
        return new ScratchDatabase("h2", database.url().replaceFirst(";.*", ""), "guest", "guest");
    }

    @Test
    void nodeCreatesWhatTheScriptCreates() throws SQLException {
        schema(null).prepare();

        assertThat(structureOf(database)).isEqualTo(ofTheScript());
    }

    /** So 0.7.0 runs on the tables of the script. */
    @Test
    void scriptCreatesWhatAllScriptsOfTheLastReleaseCreate() throws SQLException {
        database.createTablesOf("04773529");

        assertThat(structureOf(database)).isSubsetOf(ofTheScript()).hasSizeGreaterThan(50);
    }

    @ParameterizedTest
    @FieldSource("io.github.distributedsupervisor.boot.released.ScratchDatabase#RELEASES")
    void nodeCompletesTheTablesOfEachRelease(String release) throws SQLException {
        database.createTablesOf(release);

        schema(null).prepare();

        assertThat(structureOf(database)).isEqualTo(ofTheScript());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3d7459f", "2260b4f0", "96f325e4"})
    void replicasMayStartAtTheSameMoment(String release) throws Exception {
        for (int round = 0; round < (database.platform().equals("h2") ? 10 : 2); round++) {
            startReplicas(newDatabase(), release);
        }
    }

    private void startReplicas(ScratchDatabase database, String release) throws Exception {
        if (!release.isEmpty()) {
            database.createTablesOf(release);
            OldDataTest.addChild(database.sql(), "shop", "default", "ann");
        }

        atOnce(6, () -> {
            StoreSchema schema = new StoreSchema(database.dataSource(), TABLES, null, beans, false);
            schema.prepare();
            schema.requireMessages("invoice");
        });

        assertThat(structureOf(database)).isEqualTo(ofTheScript());
        assertThat(database.sql().queryForList("SELECT child_name FROM supervised_child"))
                .hasSize(release.isEmpty() ? 0 : 1);
    }

    static void atOnce(int nodes, Runnable work) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(nodes);
        CyclicBarrier together = new CyclicBarrier(nodes);
        Callable<Boolean> node = () -> {
            together.await();
            work.run();
            return true;
        };
        try {
            for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(nodes, node))) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3d7459f", "2260b4f0", "bf1dc271", "96f325e4"})
    void failureNamesOneScriptThatSuffices(String release) throws SQLException {
        if (!release.isEmpty()) {
            database.createTablesOf(release);
        }
        Set<String> before = structureOf(database);

        InvalidSupervisorSetupException failure = refusalOf(schema(InitializeSchema.NEVER));

        assertThat(failure).hasMessageContaining("initialize-schema is 'never'");
        assertThat(structureOf(database)).isEqualTo(before);
        database.run(onlyScriptIn(failure));
        assertThat(structureOf(database)).isEqualTo(ofTheScript());
    }

    @Test
    void nothingIsCreatedBesideFlywayUnlessThePropertySaysSo() throws SQLException {
        addFlywayFor(database);

        InvalidSupervisorSetupException failure = refusalOf(schema(null));

        assertThat(failure).hasMessageContaining("Flyway manages this database");
        assertThat(onlyScriptIn(failure)).isEqualTo(script());
        assertThat(structureOf(database)).isEmpty();
        schema(InitializeSchema.ALWAYS).prepare();
        assertThat(structureOf(database)).isEqualTo(ofTheScript());
    }

    @Test
    void flywayOfAnotherDatabaseDoesNotCount() throws SQLException {
        addFlywayFor(ScratchDatabase.h2());

        schema(null).prepare();

        assertThat(structureOf(database)).isEqualTo(ofTheScript());
    }

    @Test
    void refusalNamesTheSchemaThatHasTheTables() {
        String table = ScratchDatabase.newName();
        String other = ScratchDatabase.newName();
        database.sql().execute("CREATE SCHEMA " + other);
        new StoreSchema(database.dataSource(), new Tables(other + "." + table), null, beans, false).prepare();
        addFlywayFor(database);

        StoreSchema schema = new StoreSchema(database.dataSource(), new Tables(table), null, beans, false);

        assertThat(refusalOf(schema).action()).containsIgnoringCase("store.table=" + other + "." + table);
    }

    @Test
    void emptySchemaIsLeftToAFlywayWithoutABean() throws SQLException {
        InvalidSupervisorSetupException failure = refusalOf(besideFlywayWithoutBean(false));

        assertThat(onlyScriptIn(failure)).isEqualTo(script());
        assertThat(failure.action()).contains("initialize-schema=always");
        assertThat(structureOf(database)).isEmpty();
        database.sql().execute("CREATE TABLE flyway_schema_history (version INT)");
        assertThatCode(besideFlywayWithoutBean(false)::prepare).doesNotThrowAnyException();
    }

    /** An application that runs Flyway itself has this property too. */
    @Test
    void flywayThatIsSwitchedOffCountsExceptInTestsAndEmbeddedDatabases() {
        beans.registerSingleton("environment", new MockEnvironment().withProperty("spring.flyway.enabled", "false"));
        boolean embedded = EmbeddedDatabaseConnection.isEmbedded(database.dataSource());
        if (!embedded) {
            refusalOf(besideFlywayWithoutBean(false));
        }

        assertThatCode(besideFlywayWithoutBean(!embedded)::prepare).doesNotThrowAnyException();
    }

    private StoreSchema besideFlywayWithoutBean(boolean test) {
        SpringProperties.setProperty(UNUSED_FLYWAY, "false");
        Store settings = new Store(TABLES.child(), null, 5);
        try (StoreDatabase store = new StoreDatabase(database.dataSource(), false, settings)) {
            return new StoreSchema(database.dataSource(), store.tables(), null, beans, test);
        }
    }

    @AfterEach
    void ignoreFlywayAgain() {
        SpringProperties.setFlag(UNUSED_FLYWAY);
    }

    private void addFlywayFor(ScratchDatabase migrated) {
        beans.registerSingleton(
                "flyway", Flyway.configure().dataSource(migrated.dataSource()).load());
    }

    @Test
    void userWhoMayNotCreateTablesIsToldTheScript() {
        StoreSchema ofGuest = new StoreSchema(asGuest().dataSource(), TABLES, null, beans, false);

        InvalidSupervisorSetupException failure = refusalOf(ofGuest);

        assertThat(failure).hasMessageContaining("neither read nor create");
        assertThat(onlyScriptIn(failure)).isEqualTo(script());
    }

    /** The first has no table for messages, and the others lack optional indexes. */
    @ParameterizedTest
    @ValueSource(strings = {"bf1dc271", "129bf865", "ee0d7997", "96f325e4"})
    void tablesOnWhichTheLastReleaseRanNeedOnlyTheUpgrade(String release) throws SQLException {
        database.createTablesOf(release);
        addFlywayFor(database);
        String upgrade = SchemaScript.FOLDER + "upgrade-0.7-" + database.platform() + ".sql";
        assertThat(onlyScriptIn(refusalOf(schema(null)))).isEqualTo(upgrade);
        database.run(upgrade);
        Set<String> before = structureOf(database);

        assertThatCode(schema(null)::prepare).doesNotThrowAnyException();

        assertThat(structureOf(database)).isEqualTo(before);
    }

    @Test
    void largeTableOfMessagesGetsNoOptionalIndex() throws SQLException {
        database.createTablesOf(database.platform().equals("h2") ? "129bf865" : "ee0d7997");
        String insert = "INSERT INTO supervised_message (cluster_name, supervisor_name, receiver, due_at, due_since,"
                + " content) ";
        database.sql().update(insert + "VALUES ('shop', 'default', 'ann', 0, 0, ?)", (Object) new byte[1]);
        for (int doubling = 0; doubling < 14; doubling++) {
            database.sql()
                    .update(insert + "SELECT cluster_name, supervisor_name, receiver, due_at, due_since, content"
                            + " FROM supervised_message");
        }

        schema(null).prepare();

        Set<String> missing = ofTheScript();
        missing.removeAll(structureOf(database));
        assertThat(missing)
                .isNotEmpty()
                .allMatch(line -> line.matches("(?s).* supervised_message_(awaited|untried|ready|origin) .*"));
    }

    @ParameterizedTest
    @CsvSource({"14, true, , false", "14, true, ALWAYS, true", "14, false, , true", "1, true, , true"})
    void indexOfManyChildrenIsNotBuiltUnaskedBesideRunningNodes(
            int doublings, boolean running, @Nullable InitializeSchema mode, boolean built) throws SQLException {
        database.run(script());
        JdbcTemplate sql = database.sql();
        boolean mysql = database.platform().equals("mysql");
        sql.execute("DROP INDEX supervised_child_due" + (mysql ? " ON supervised_child" : ""));
        OldDataTest.addChild(sql, "shop", "default", "ann");
        for (char next = 'a'; next < 'a' + doublings; next++) {
            sql.update(
                    "INSERT INTO supervised_child SELECT cluster_name, supervisor_name, CONCAT(child_name, '" + next
                            + "'), child_type, phase, removed, incarnation, revision, updated_at, content, 0 FROM supervised_child");
        }
        sql.update(
                "INSERT INTO supervisor_group (cluster_name, supervisor_name, nodes) VALUES ('shop', 'default', '~rows 1@a:1')");
        sql.update("INSERT INTO supervisor_member VALUES ('shop', 'p', 'shop', 'a:1', "
                + (mysql ? "UTC_TIMESTAMP" : "CURRENT_TIMESTAMP") + (running ? ")" : " - INTERVAL '1' HOUR)"));

        schema(mode).prepare();

        assertThat(structureOf(database).equals(ofTheScript())).isEqualTo(built);
    }

    @Test
    void ownNameOfTheTableServesAllTablesAndIndexes() throws SQLException {
        String other = ScratchDatabase.newName();
        database.sql().execute("CREATE SCHEMA " + other);
        Tables own = new Tables(other + ".actors");

        assertThat(refusalOf(new StoreSchema(database.dataSource(), own, InitializeSchema.NEVER, beans, false))
                        .action())
                .contains("actors", other);
        new StoreSchema(database.dataSource(), own, null, beans, false).prepare();

        assertThat(structureOf(database)).isEmpty();
        for (String table : List.of(own.child(), own.group(), own.member(), own.message(), own.receipt())) {
            assertThat(database.sql().queryForList("SELECT * FROM " + table)).isEmpty();
        }
    }

    StoreSchema schema(@Nullable InitializeSchema mode) {
        return new StoreSchema(database.dataSource(), TABLES, mode, beans, false);
    }

    private static InvalidSupervisorSetupException refusalOf(StoreSchema schema) {
        InvalidSupervisorSetupException failure = catchThrowableOfType(InvalidSupervisorSetupException.class, () -> {
            schema.prepare();
            schema.requireMessages("invoice");
        });
        assertThat(failure).isNotNull();
        return failure;
    }

    private static String onlyScriptIn(InvalidSupervisorSetupException failure) {
        List<String> named = Pattern.compile("\\S+\\.sql\\b")
                .matcher(failure.getMessage() + " " + failure.action())
                .results()
                .map(MatchResult::group)
                .toList();
        assertThat(named).hasSize(1);
        return named.get(0);
    }

    private String script() {
        return SchemaScript.FOLDER + "schema-" + database.platform() + ".sql";
    }

    private Set<String> ofTheScript() throws SQLException {
        ScratchDatabase fresh = newDatabase();
        fresh.run(script());
        return structureOf(fresh);
    }

    /** Returns a line for each column of a table or an index. */
    private static Set<String> structureOf(ScratchDatabase database) throws SQLException {
        Set<String> lines = new TreeSet<>();
        try (Connection connection = database.dataSource().getConnection()) {
            DatabaseMetaData about = connection.getMetaData();
            String catalog = connection.getCatalog();
            String schema = connection.getSchema();
            for (String table : linesOf(about.getTables(catalog, schema, "%", new String[] {"TABLE"}), "TABLE_NAME")) {
                lines.addAll(linesOf(
                        about.getColumns(catalog, schema, table, "%"),
                        "TABLE_NAME COLUMN_NAME ORDINAL_POSITION TYPE_NAME COLUMN_SIZE IS_NULLABLE COLUMN_DEF"));
                linesOf(
                                about.getIndexInfo(catalog, schema, table, false, true),
                                "TABLE_NAME INDEX_NAME ORDINAL_POSITION COLUMN_NAME FILTER_CONDITION")
                        .forEach(line -> lines.add(line.toLowerCase(Locale.ROOT).replaceAll("primary_key_\\w+", "")));
            }
        }
        return lines;
    }

    private static List<String> linesOf(ResultSet rows, String columns) throws SQLException {
        try (rows) {
            List<String> lines = new ArrayList<>();
            while (rows.next()) {
                List<String> values = new ArrayList<>();
                for (String column : columns.split(" ", -1)) {
                    values.add(rows.getString(column));
                }
                lines.add(String.join(" ", values));
            }
            return lines;
        }
    }
}
