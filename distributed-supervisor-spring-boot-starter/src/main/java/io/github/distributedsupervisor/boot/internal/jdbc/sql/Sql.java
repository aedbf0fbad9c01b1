package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A statement or a part of one, with its parameters. A list among them stands for its elements. */
public record Sql(String text, List<?> values) {

    /** How long a statement of the store waits for a lock. */
    public static final int LOCK_SECONDS = 1;

    /** A parameter that is an array of this SQL type. */
    public record ArrayOf(String type, Object elements) {}

    public static Sql of(String text, Object... values) {
        return new Sql(text, List.of(values));
    }

    public Sql and(Sql condition) {
        return new Sql(
                text + " AND " + condition.text,
                Stream.<Object>concat(values.stream(), condition.values.stream())
                        .toList());
    }

    public static void execute(Connection connection, String text) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(text);
        }
    }

    /** A list that has the same element several times. */
    public static String repeated(String element, int times) {
        return String.join(", ", Collections.nCopies(times, element));
    }

    /** Repeats a text for each column, whose name takes the place of {@code #}. */
    public static String each(List<String> columns, String text) {
        return columns.stream().map(column -> text.replace("#", column)).collect(Collectors.joining(", "));
    }

    /** The value of an expression; null if there is none. */
    public static @Nullable String ask(Connection connection, String expression) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet answer = statement.executeQuery("SELECT " + expression)) {
            return answer.next() ? answer.getString(1) : null;
        }
    }
}
