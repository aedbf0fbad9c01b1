package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/** The databases that can decide which nodes run children. */
public enum Dialect {
    POSTGRESQL("CURRENT_TIMESTAMP"),
    /** Also MariaDB. Its column has no time zone, and the sessions of two nodes may have different ones. */
    MYSQL("UTC_TIMESTAMP(3)"),
    H2("CURRENT_TIMESTAMP");

    private final String now;

    Dialect(String now) {
        this.now = now;
    }

    /** Finds the dialect for the name that a driver reports. */
    public static Optional<Dialect> ofProduct(String product) {
        return switch (product) {
            case "PostgreSQL" -> Optional.of(POSTGRESQL);
            case "MariaDB", "MySQL" -> Optional.of(MYSQL);
            case "H2" -> Optional.of(H2);
            default -> Optional.empty();
        };
    }

    public TransactionDialect transactions() {
        return switch (this) {
            case POSTGRESQL -> new PostgresDialect();
            case MYSQL -> new MysqlDialect(Map.of());
            case H2 -> new H2Dialect();
        };
    }

    public static Optional<Dialect> of(Connection connection) throws SQLException {
        return ofProduct(connection.getMetaData().getDatabaseProductName());
    }

    /** The expression for the clock of the database. */
    public String now() {
        return now;
    }

    /** Ends a query. H2 knows {@code LIMIT} only in some of its modes. */
    public String limit(int rows) {
        return this == H2 ? " FETCH FIRST " + rows + " ROWS ONLY" : " LIMIT " + rows;
    }

    /**
     * Ends an INSERT. On PostgreSQL, the statement then fails while a dump is loaded, which creates the key last. A row of
     * this node beside that of the dump would make the restore fail.
     */
    public String unlessPresent(String key) {
        return this == POSTGRESQL ? " ON CONFLICT (" + key + ") DO NOTHING" : "";
    }
}
