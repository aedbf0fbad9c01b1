package io.github.distributedsupervisor.boot.internal.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Runs single statements. All values are parameters. */
final class Statements {

    /** Leaves the time limit to the connection. */
    static final int NO_CANCEL = 0;

    private Statements() {}

    /** Reads the result of a query. */
    interface Reader<T> {
        T read(ResultSet rows) throws SQLException;
    }

    static <T> T query(Connection connection, int cancelSeconds, String sql, Reader<T> reader, Object... values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            prepare(statement, cancelSeconds, values);
            try (ResultSet rows = statement.executeQuery()) {
                return reader.read(rows);
            }
        }
    }

    /** Returns whether a row was changed. */
    static boolean write(Connection connection, int cancelSeconds, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            prepare(statement, cancelSeconds, values);
            return statement.execute() ? statement.getResultSet().next() : statement.getUpdateCount() > 0;
        }
    }

    static boolean isDuplicateKey(SQLException failure) {
        return "23505".equals(failure.getSQLState())
                || ("23000".equals(failure.getSQLState()) && failure.getErrorCode() == 1062);
    }

    private static void prepare(PreparedStatement statement, int cancelSeconds, Object... values) throws SQLException {
        if (cancelSeconds != NO_CANCEL) {
            statement.setQueryTimeout(cancelSeconds);
        }
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
    }
}
