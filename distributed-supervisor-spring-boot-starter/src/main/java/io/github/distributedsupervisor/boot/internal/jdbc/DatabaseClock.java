package io.github.distributedsupervisor.boot.internal.jdbc;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import java.time.Instant;

/** Reads the clock of the database as a number, so that no time zone of a session or driver affects it. */
final class DatabaseClock {

    private DatabaseClock() {}

    static Instant read(Statements statements) {
        return statements
                .of(ConnectionPurpose.READ)
                .query(epochMillisIn(statements.dialect()), (row, number) -> Instant.ofEpochMilli(row.getLong(1)))
                .get(0);
    }

    private static String epochMillisIn(Dialect dialect) {
        return switch (dialect) {
            case POSTGRESQL, H2 -> "SELECT CAST(FLOOR(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000) AS BIGINT)";
            case MYSQL -> "SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(3)) DIV 1000";
        };
    }
}
