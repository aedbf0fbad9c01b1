package io.github.distributedsupervisor.boot.internal.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** A statement or a part of one, with its parameters. A list among them stands for its elements. */
record Sql(String text, List<?> values) {

    static Sql of(String text, Object... values) {
        return new Sql(text, List.of(values));
    }

    Sql and(Sql condition) {
        return new Sql(
                text + " AND " + condition.text,
                Stream.<Object>concat(values.stream(), condition.values.stream())
                        .toList());
    }

    /** Returns how many rows it has changed. */
    int runOn(Connection connection, Statements statements) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(text)) {
            statements.bind(statement, 1, values);
            return statement.executeUpdate();
        }
    }

    static void execute(Connection connection, String text) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(text);
        }
    }

    /** A list that has the same element several times. */
    static String repeated(String element, int times) {
        return String.join(", ", Collections.nCopies(times, element));
    }
}
