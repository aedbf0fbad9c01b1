package io.github.distributedsupervisor.boot.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.internal.jdbc.StoreSchema;
import io.github.distributedsupervisor.boot.internal.jdbc.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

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

        new StoreSchema(both.dataSource(), new Tables("supervised_child"), null, new DefaultListableBeanFactory())
                .prepare();

        assertThat(both.sql().queryForList("SELECT due_at FROM supervised_child"))
                .hasSize(1);
    }
}
