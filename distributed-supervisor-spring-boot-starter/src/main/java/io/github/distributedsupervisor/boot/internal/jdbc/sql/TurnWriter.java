package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a dialect needs from a turn, to add its statements to the transaction of the application. */
public interface TurnWriter {

    /** Whether code of the application runs in that transaction. */
    boolean hasMethod();

    Duration lease();

    /** The id of the short lease that holds the child, for a {@link LeaseLabel}; null if none does. */
    @Nullable
    String shortLease();

    /** The statements that were built so far. */
    Map<Object, String> texts();

    /**
     * Builds a statement once. The driver then finds it in its cache without hashing and comparing the text.
     *
     * @param variant what tells it from the other statements; must have only a few values
     */
    default String text(Object variant, Supplier<String> build) {
        return texts().computeIfAbsent(variant, missing -> build.get());
    }

    /** The identity of the database that has the tables. */
    String database();

    /** Holds on a connection to that database. Its parameter is {@link #database}. */
    String reachesDatabase();

    /** Throws an exception unless the connection leads to the tables, which a failover may have moved. */
    void requireDatabase(Connection connection, String child) throws SQLException;

    void bind(PreparedStatement statement, List<?> values) throws SQLException;

    /** Sends the changes one by one, and returns how many rows each has changed. */
    List<Integer> runEach(Connection connection, List<Sql> changes, String child) throws SQLException;
}
