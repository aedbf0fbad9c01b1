package io.github.distributedsupervisor.boot.internal.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The databases that can decide which nodes run children. */
public enum Dialect {
    POSTGRESQL("CURRENT_TIMESTAMP"),
    /** Also MariaDB. Its column has no time zone, and the sessions of two nodes may have different ones. */
    MYSQL("UTC_TIMESTAMP(3)"),
    H2("CURRENT_TIMESTAMP");

    /** The folder of the scripts on the class path. */
    public static final String SCRIPTS = "io/github/distributedsupervisor/boot/store/";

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

    /** The script on the class path that creates the tables of the mode. */
    public String script() {
        return SCRIPTS + "cluster-" + name().toLowerCase(Locale.ROOT) + ".sql";
    }

    /** The script that lets the rows own the children. */
    public String recordsScript() {
        return script().replace("cluster-", "records-");
    }

    /** The script that creates the table of durable messages.  */
    public String messagesScript() {
        return script().replace("cluster-", "messages-");
    }

    /** That script, and what has been added to the table since. Messages work without the additions. */
    List<String> messagesScripts() {
        return switch (this) {
            case POSTGRESQL -> List.of(messagesScript(), messagesAddition(2), messagesAddition(3));
            case MYSQL -> List.of(messagesScript(), messagesAddition(3));
            case H2 -> List.of(messagesScript(), messagesAddition(2));
        };
    }

    /** Returns the script with the index for the delayed messages of a receiver. */
    String awaitedIndexScript() {
        return this == MYSQL ? messagesScript() : messagesAddition(2);
    }

    private String messagesAddition(int number) {
        return script().replace("cluster-", "messages-" + number + "-");
    }

    TransactionDialect transactions() {
        return switch (this) {
            case POSTGRESQL -> new PostgresDialect();
            case MYSQL -> new MysqlDialect(Map.of());
            case H2 -> new H2Dialect();
        };
    }

    static Optional<Dialect> of(Connection connection) throws SQLException {
        return ofProduct(connection.getMetaData().getDatabaseProductName());
    }

    /** The expression for the clock of the database. */
    String now() {
        return now;
    }

    /** Ends a query. H2 knows {@code LIMIT} only in some of its modes. */
    String limit(int rows) {
        return this == H2 ? " FETCH FIRST " + rows + " ROWS ONLY" : " LIMIT " + rows;
    }

    /**
     * Ends an INSERT. On PostgreSQL, the statement then fails while a dump is loaded, which creates the key last. A row of
     * this node beside that of the dump would make the restore fail.
     */
    String unlessPresent(String key) {
        return this == POSTGRESQL ? " ON CONFLICT (" + key + ") DO NOTHING" : "";
    }
}
