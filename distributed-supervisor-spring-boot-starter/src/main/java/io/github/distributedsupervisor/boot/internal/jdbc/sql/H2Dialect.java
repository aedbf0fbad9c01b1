package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Turns and messages on H2. */
final class H2Dialect extends TransactionDialect {

    @Override
    public String identity() {
        return "CONCAT(DATABASE(), ' ', DATABASE_PATH())";
    }

    @Override
    Sql schemaOf(String table) {
        return Sql.of("SELECT CURRENT_SCHEMA");
    }

    @Override
    public Sql existenceOf(String table) {
        return Sql.of(
                "SELECT 1 FROM INFORMATION_SCHEMA.TABLES WHERE UPPER(REPLACE(?, '\"', '')) IN (UPPER(TABLE_SCHEMA || '.' || TABLE_NAME),"
                        + " CASE WHEN TABLE_SCHEMA = CURRENT_SCHEMA THEN UPPER(TABLE_NAME) END)",
                table);
    }

    @Override
    public boolean hasWritten(Connection connection, @Nullable Long writesBefore) throws SQLException {
        return Sql.ask(connection, "TRANSACTION_ID()") != null;
    }
}
