package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TransactionDialect;
import io.github.distributedsupervisor.internal.records.rows.StoreBusyException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.RowMapperResultSetExtractor;

/**
 * Where the supervisor's tables are, for the statements that run on connections of the application. Such a connection may have
 * the schema of a tenant, or lead to the database of one, which may even be a copy with the same tables. Any thread.
 */
public final class TablePlace {

    /** A missing table or schema. */
    private static final Pattern MISSING = Pattern.compile("42P01|3F000|42S0[234]|90079");

    private static final int MYSQL_MISSING_SCHEMA = 1049;

    /** With their schemas. */
    public final String child;

    public final String message;
    public final String receipt;
    public final TransactionDialect dialect;

    private final Statements statements;

    /** It changes when the server restarts or fails over. */
    private volatile String database = "";

    /** Asks the database. */
    public TablePlace(Statements statements, Tables tables) {
        this.statements = statements;
        this.dialect = statements.transactions();
        this.child = tables.child();
        this.message = tables.message();
        this.receipt = tables.receipt();
        readDatabase();
    }

    /** A text that is equal for data sources that lead to the same database now. */
    public static String databaseOf(DataSource dataSource) {
        return String.valueOf(Pools.queries(dataSource).execute((ConnectionCallback<String>) TablePlace::databaseOf));
    }

    private static String databaseOf(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        Dialect dialect = Dialect.ofProduct(product).orElse(null);
        return dialect == null
                ? product
                : String.valueOf(Sql.ask(
                        connection,
                        dialect.transactions().fittedTo(lookupOn(connection)).identity()));
    }

    /** Runs queries without parameters. */
    private static TransactionDialect.Lookup lookupOn(Connection connection) {
        return (sql, mapper, values) -> {
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery(sql)) {
                return new RowMapperResultSetExtractor<>(mapper).extractData(rows);
            } catch (SQLException e) {
                throw new UncategorizedSQLException("identify the server", sql, e);
            }
        };
    }

    /** False when the database does not tell. */
    public static boolean isReplica(Connection connection) throws SQLException {
        Dialect dialect = Dialect.of(connection).orElse(null);
        return dialect != null && dialect.transactions().isReplica(connection);
    }

    private List<String> ask(String sql, Object... values) {
        return statements.of(ConnectionPurpose.READ).query(sql, (row, number) -> row.getString(1), values);
    }

    /** Holds in the supervisor's database. Its one parameter is {@link #database}. */
    public String condition() {
        return dialect.identity() + " = ?";
    }

    public String database() {
        return database;
    }

    private String readDatabase() {
        String read = ask("SELECT " + dialect.identity()).get(0);
        database = read;
        return read;
    }

    /** Whether a connection leads to the supervisor's database. If so, the condition holds for it from now on. */
    public boolean isReachedBy(Connection connection) throws SQLException {
        String reached = databaseOf(connection);
        return reached.equals(database) || reached.equals(readDatabase());
    }

    /** Whether a statement has missed a table that the supervisor's database has. */
    public boolean hasFailedElsewhere(SQLException failure, String table) {
        try {
            return (MISSING.matcher(String.valueOf(failure.getSQLState())).matches()
                            || failure.getErrorCode() == MYSQL_MISSING_SCHEMA)
                    && ask("SELECT 1 FROM " + table + " WHERE 1 = 0").isEmpty();
        } catch (DataAccessException | StoreBusyException e) {
            return false;
        }
    }

    /**
     * The exception for a transaction that cannot reach the tables.
     *
     * @param what has not happened, as the beginning of a sentence
     */
    public static IllegalStateException otherDatabase(String what, @Nullable SQLException cause) {
        return new IllegalStateException(
                what + ", because the transaction runs in another database than the tables of the"
                        + " supervisor, so they cannot commit together. A DataSource that routes by tenant has that effect. Give each tenant"
                        + " a schema in the supervisor's database, or use the supervisor outside that transaction",
                cause);
    }
}
