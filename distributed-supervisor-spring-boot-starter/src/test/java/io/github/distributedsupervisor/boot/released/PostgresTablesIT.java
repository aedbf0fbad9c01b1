package io.github.distributedsupervisor.boot.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.internal.jdbc.StoreDatabase;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.SchemaScript;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.StoreSchema;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties.Store;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.io.ClassPathResource;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
@ExtendWith(OutputCaptureExtension.class)
class PostgresTablesIT extends TablesTest {

    @Override
    ScratchDatabase newDatabase() {
        return ScratchDatabase.postgresql();
    }

    @Override
    ScratchDatabase asGuest() {
        String guest = ScratchDatabase.newName();
        String schema = database.sql().queryForObject("SELECT current_schema()", String.class);
        database.sql().execute("CREATE USER " + guest + "; GRANT USAGE ON SCHEMA " + schema + " TO " + guest);
        return new ScratchDatabase(database.platform(), database.url(), guest, "");
    }

    /** Any DDL about the children would wait for the open transaction, and fail. */
    @Test
    void missingTableIsCreatedWithoutALockOnTheOthers(CapturedOutput output) throws SQLException {
        database.createTablesOf("bf1dc271");
        try (Connection saving = database.dataSource().getConnection();
                Statement statement = saving.createStatement()) {
            saving.setAutoCommit(false);
            statement.execute("LOCK supervised_child, supervisor_group, supervisor_member IN ROW EXCLUSIVE MODE");

            schema(null).prepare();
        }

        assertThat(database.sql().queryForList("SELECT id FROM supervised_message"))
                .isEmpty();
        assertThat(output).doesNotContain("WARN");
    }

    /** The trigger makes each index as slow as it is on a large table. */
    @Test
    void slowIndexesOfTheUpgradeAreLeftToAnAdministrator(CapturedOutput output) {
        database.createTablesOf("96f325e4");
        String own = database.sql().queryForObject("SELECT current_schema()", String.class);
        database.sql().execute("""
                INSERT INTO supervised_message (cluster_name, supervisor_name, receiver, due_at, due_since, content)
                  SELECT 'shop', 'default', 'ann', 0, 0, '' FROM generate_series(1, 10000);
                CREATE FUNCTION slowly() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN
                  PERFORM pg_sleep(3) WHERE current_schema() = '#' AND current_query() LIKE '%ON %supervised_message%';
                END $$;
                CREATE EVENT TRIGGER # ON ddl_command_end WHEN TAG IN ('CREATE INDEX') EXECUTE FUNCTION slowly()
                """.replace("#", own));
        try {
            schema(null).prepare();
        } finally {
            database.sql().execute("DROP EVENT TRIGGER " + own);
        }

        List<String> advice = Pattern.compile("CREATE INDEX CONCURRENTLY .*?IS NOT NULL")
                .matcher(output)
                .results()
                .map(MatchResult::group)
                .toList();
        assertThat(advice).hasSize(3).allSatisfy(database.sql()::execute);
        schema(null).prepare();
        assertThat(output).containsOnlyOnce("lacks indexes");
    }

    /** With a weaker lock from an earlier statement, the script would keep the transaction from writing. */
    @Test
    void upgradeScriptWaitsForATransactionThatReadsAndThenWrites() throws Exception {
        String script = new ClassPathResource(SchemaScript.FOLDER + "upgrade-0.7-postgresql.sql")
                .getContentAsString(StandardCharsets.UTF_8);
        database.createTablesOf("96f325e4");
        try (Connection turn = database.dataSource().getConnection();
                Statement statement = turn.createStatement()) {
            turn.setAutoCommit(false);
            statement.execute("SELECT id FROM supervised_message");
            // the driver runs the statements of one text in one transaction, as Flyway does with a script
            CompletableFuture<Void> migration =
                    CompletableFuture.runAsync(() -> database.sql().execute(script));
            String waiting = "SELECT 1 FROM pg_locks WHERE relation = 'supervised_message'::regclass AND NOT granted";
            await().until(() -> !database.sql().queryForList(waiting).isEmpty());

            statement.execute("DELETE FROM supervised_message");
            turn.commit();

            migration.join();
        }
        assertThat(database.sql().queryForList("SELECT event_key FROM supervised_message"))
                .isEmpty();
    }

    /** An index is invalid while an administrator builds it concurrently. */
    @Test
    void invalidIndexIsNotDroppedUnasked() {
        schema(null).prepare();
        String due = " WHERE indexrelid = 'supervised_child_due'::regclass";
        database.sql().update("UPDATE pg_index SET indisvalid = FALSE" + due);

        schema(null).prepare();

        assertThat(database.sql().queryForObject("SELECT indisvalid FROM pg_index" + due, Boolean.class))
                .isFalse();
    }

    @Test
    void tableLaterInTheSearchPathIsUpgradedAndNotHidden() {
        database.createTablesOf("3d7459f");
        OldDataTest.addChild(database.sql(), "shop", "default", "ann");
        String first = ScratchDatabase.newName();
        database.sql().execute("CREATE SCHEMA " + first);
        ScratchDatabase both = new ScratchDatabase(
                database.platform(),
                database.url().replace("currentSchema=", "currentSchema=" + first + ","),
                database.user(),
                database.password());

        Store settings = new Store("supervised_child", null, 5);
        try (StoreDatabase store = new StoreDatabase(both.dataSource(), false, settings)) {
            new StoreSchema(both.dataSource(), store.tables(), null, new DefaultListableBeanFactory(), false).prepare();
        }

        assertThat(both.sql().queryForList("SELECT due_at FROM supervised_child"))
                .hasSize(1);
    }
}
