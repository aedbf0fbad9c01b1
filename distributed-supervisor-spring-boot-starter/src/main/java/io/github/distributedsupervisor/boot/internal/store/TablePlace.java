package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.internal.store.StoreBusyException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Where the supervisor's tables are, for the statements that run on connections of the application. Such a connection may have
 * the schema of a tenant, or lead to the database of one, which may even be a copy with the same tables. Any thread.
 */
public final class TablePlace {

    private static final String POSTGRESQL_DATABASE =
            "concat(current_database(), ' ', CAST(extract(epoch FROM pg_postmaster_start_time()) * 1000000 AS bigint))";
    private static final String H2_DATABASE = "CONCAT(DATABASE(), ' ', DATABASE_PATH())";

    /** A missing table or schema, in PostgreSQL and in H2. */
    private static final Pattern MISSING = Pattern.compile("42P01|3F000|42S0[234]|90079");

    /** With their schemas. */
    final String child;

    final String message;

    private final Statements statements;
    private final boolean postgres;

    /** It changes when the server restarts or fails over. */
    private volatile String database = "";

    /** Asks the database, if it is one that has transactional children. */
    public TablePlace(Statements statements, Tables tables) {
        this.statements = statements;
        this.postgres = statements.dialect() == Dialect.POSTGRESQL;
        boolean used = JdbcMessageTable.isSupported(statements);
        boolean lacksSchema = used && tables.prefix().isEmpty();
        String schema = lacksSchema ? prefixOf(tables.child()).orElse("") : "";
        this.child = schema + tables.child();
        this.message = (lacksSchema ? prefixOf(tables.message()).orElse(schema) : "") + tables.message();
        if (used) {
            readDatabase();
        }
    }

    /** A text that is equal for data sources that lead to the same database now. */
    public static String databaseOf(DataSource dataSource) {
        return String.valueOf(
                new JdbcTemplate(dataSource).execute((ConnectionCallback<String>) TablePlace::databaseOf));
    }

    private static String databaseOf(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        Dialect dialect = Dialect.ofProduct(product).orElse(null);
        return dialect == Dialect.POSTGRESQL || dialect == Dialect.H2
                ? String.valueOf(Connector.ask(connection, dialect == Dialect.H2 ? H2_DATABASE : POSTGRESQL_DATABASE))
                : product;
    }

    private Optional<String> prefixOf(String table) {
        List<String> schemas = postgres
                ? ask(
                        "SELECT nspname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE c.oid = to_regclass(?)",
                        table)
                : ask("SELECT CURRENT_SCHEMA");
        return schemas.stream().findFirst().map(name -> '"' + name.replace("\"", "\"\"") + "\".");
    }

    private List<String> ask(String sql, Object... values) {
        return statements.of(Purpose.READ).query(sql, (row, number) -> row.getString(1), values);
    }

    /** Holds in the supervisor's database. Its one parameter is {@link #database}. */
    String condition() {
        return (postgres ? POSTGRESQL_DATABASE : H2_DATABASE) + " = ?";
    }

    String database() {
        return database;
    }

    private String readDatabase() {
        String read =
                ask("SELECT " + (postgres ? POSTGRESQL_DATABASE : H2_DATABASE)).get(0);
        database = read;
        return read;
    }

    /** Whether a connection leads to the supervisor's database. If so, the condition holds for it from now on. */
    boolean isReachedBy(Connection connection) throws SQLException {
        String reached = databaseOf(connection);
        return reached.equals(database) || reached.equals(readDatabase());
    }

    /** Whether a statement has missed a table that the supervisor's database has. */
    boolean hasFailedElsewhere(SQLException failure, String table) {
        try {
            return MISSING.matcher(String.valueOf(failure.getSQLState())).matches()
                    && ask("SELECT 1 FROM " + table + " WHERE 1 = 0").isEmpty();
        } catch (DataAccessException | StoreBusyException e) {
            return false;
        }
    }

    /** @param what has not happened, as the beginning of a sentence */
    static IllegalStateException otherDatabase(String what, @Nullable SQLException cause) {
        return new IllegalStateException(
                what + ", because the transaction runs in another database than the tables of the"
                        + " supervisor, so they cannot commit together. A DataSource that routes by tenant has that effect. Give each tenant"
                        + " a schema in the supervisor's database, or use the supervisor outside that transaction",
                cause);
    }
}
