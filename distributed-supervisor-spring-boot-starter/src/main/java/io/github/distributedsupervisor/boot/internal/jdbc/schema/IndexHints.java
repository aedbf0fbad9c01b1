package io.github.distributedsupervisor.boot.internal.jdbc.schema;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.StoreConnections;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.dao.DataAccessException;

/**
 * Tells MySQL which index of the messages to use, because the statistics of a queue are always out of date. A hint
 * with an unknown name is an error, so the names come from the server. Other databases get no hints. Any thread.
 */
public final class IndexHints {

    public static final TableIndex DUE = TableIndex.needed(
            "supervised_message_due", "", "cluster_name", "supervisor_name", "due_at", "receiver", "id");

    /** An optional index on MySQL. */
    public static final TableIndex READY = TableIndex.needed(
            "supervised_message_ready", "", "cluster_name", "supervisor_name", "due_at", "retry_at", "receiver", "id");

    /** The due events by their keys, on MySQL and H2. */
    public static final TableIndex KEYED =
            TableIndex.needed("supervised_message_keyed", "", "receiver", "due_at", "event_key", "id");

    /** The failed events of a key, on MySQL and H2. */
    public static final TableIndex HOLDING =
            TableIndex.needed("supervised_message_holding", "", "event_key", "retry_at");

    /** All failed messages, on MySQL. */
    public static final TableIndex FAILED = TableIndex.needed("supervised_message_failed", "", "failure");

    /** An optional index on PostgreSQL. */
    static final TableIndex UNTRIED = TableIndex.needed(
            "supervised_message_untried",
            "due_at = 0 AND failure IS NULL",
            "cluster_name",
            "supervisor_name",
            "receiver",
            "id");

    /** How many bytes of a row {@link #ORIGIN} has. */
    public static final int ORIGIN_BYTES = 80;

    /**
     * The bytes of a row from its header {@code !publisher} or {@code !sender} on, which comes before anything of the application. Empty
     * for an event with neither.
     */
    public static final String ORIGIN = "(COALESCE(SUBSTRING(content FROM LEAST("
            + "NULLIF(POSITION(decode('0000000a217075626c6973686572', 'hex') IN content), 0),"
            + " NULLIF(POSITION(decode('000000072173656e646572', 'hex') IN content), 0)) FOR " + ORIGIN_BYTES + "),"
            + " CASE WHEN receiver LIKE '%:events' THEN decode('', 'hex') END))";

    /** An optional index on PostgreSQL. */
    static final TableIndex BY_ORIGIN = TableIndex.needed("supervised_message_origin", "", ORIGIN);

    private static final Logger LOGGER = LogText.logger(IndexHints.class);

    /** The error for an index that is missing, invisible or ignored. */
    private static final int NO_SUCH_INDEX = 1176;

    /** A new index is used after this time. */
    private static final long REFRESH_MILLIS = 60_000;

    private final Statements statements;
    private final String table;
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile @Nullable Catalog catalog;

    private record Catalog(List<TableIndex> indexes, long readNanos) {}

    public IndexHints(Statements statements, String table) {
        this.statements = statements;
        this.table = table;
    }

    /** Runs code that builds and sends queries with hints, and repeats it if one of their indexes is gone. */
    public <T> T run(Supplier<T> queries) {
        try {
            return queries.get();
        } catch (DataAccessException e) {
            if (!(e.getCause() instanceof SQLException cause) || cause.getErrorCode() != NO_SUCH_INDEX) {
                throw e;
            }
            refresh();
            return queries.get();
        }
    }

    /** Returns the table with a hint for such an index, if it has one. Use it inside {@link #run}. */
    public Optional<String> tableWith(TableIndex needed) {
        if (statements.dialect() != Dialect.MYSQL) {
            return Optional.empty();
        }
        return find(current(), needed)
                .map(index ->
                        table + " FORCE INDEX (" + statements.transactions().quoted(index.name()) + ")");
    }

    /** Whether the table has its optional index. Only for PostgreSQL. */
    public boolean hasUntried() {
        return current().stream().anyMatch(index -> !index.condition().isEmpty() && index.serves(UNTRIED));
    }

    /** Whether the table has the optional index on {@link #ORIGIN}. The catalog does not tell its expression. */
    public boolean hasOrigins() {
        return statements.dialect() == Dialect.POSTGRESQL
                && current().stream()
                        .anyMatch(index -> index.usable() && index.name().equals(BY_ORIGIN.name()));
    }

    private List<TableIndex> current() {
        Catalog known = catalog;
        boolean stale = known == null || StoreConnections.millisSince(known.readNanos()) > REFRESH_MILLIS;
        return stale ? refresh() : Objects.requireNonNull(known).indexes();
    }

    /** Also accepts an index without the last column, the id, because InnoDB appends that to each index. */
    private static Optional<TableIndex> find(List<TableIndex> present, TableIndex needed) {
        TableIndex id = TableIndex.needed("", "", "id");
        return present.stream()
                .filter(index -> index.followedBy(id).serves(needed))
                .findFirst();
    }

    private List<TableIndex> refresh() {
        Statements.Runner reads = statements.of(ConnectionPurpose.BACKGROUND_READ);
        boolean mysql = statements.dialect() == Dialect.MYSQL;
        List<TableIndex> present = mysql ? TableIndex.allOfMysql(reads, table) : TableIndex.allOfPostgres(reads, table);
        catalog = new Catalog(present, System.nanoTime());
        boolean missing = mysql && find(present, DUE).isEmpty();
        if (!warned.getAndSet(missing) && missing) {
            LOGGER.warn(
                    "The index {} of the table '{}' is missing or switched off, so delivery gets slower with each"
                            + " waiting message. Switch it on, or run: ALTER TABLE {} ADD INDEX{}",
                    DUE.name(),
                    table,
                    table,
                    DUE.definition());
        }
        return present;
    }
}
