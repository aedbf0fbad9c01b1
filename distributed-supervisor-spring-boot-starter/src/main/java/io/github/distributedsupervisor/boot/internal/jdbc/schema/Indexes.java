package io.github.distributedsupervisor.boot.internal.jdbc.schema;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;

/**
 * Checks the indexes at each start, because a script or a restore can fail after it has made the columns. Creates the
 * missing ones if that is allowed, and warns of the rest. Only a missing primary key fails the start. An index of any
 * name counts if it begins with the same columns and covers the same rows, unless it is invalid or invisible.
 */
final class Indexes {

    private static final int LOOKS_FOR_KEYS = 6;
    private static final Logger LOGGER = LogText.logger(Indexes.class);

    /** An index of so few rows is built before a writer notices the lock. */
    private static final int FEW_ROWS = 10_000;

    private static final int FEW_BYTES = 8 << 20;

    /** Those for the keys of events and the names of messages on PostgreSQL. */
    private static final List<TableIndex> OF_KEYS = List.of(
            TableIndex.needed(
                    "supervised_message_keyed",
                    "due_at + 0 = 0 AND event_key IS NOT NULL",
                    "cluster_name",
                    "supervisor_name",
                    "receiver",
                    "event_key",
                    "id"),
            TableIndex.needed(
                    "supervised_message_holding", "retry_at > 0 AND event_key IS NOT NULL", "event_key", "id"),
            TableIndex.needed("supervised_message_named", "message_name IS NOT NULL", "message_name", "id"));

    private final DataSource dataSource;
    private final Dialect dialect;
    private final Tables tables;
    private final BooleanSupplier mayCreate;
    private final boolean always;

    /** @param always whether the user has asked for indexes even where their creation holds up running nodes */
    Indexes(DataSource dataSource, Dialect dialect, Tables tables, BooleanSupplier mayCreate, boolean always) {
        this.always = always;
        this.dataSource = dataSource;
        this.dialect = dialect;
        this.tables = tables;
        this.mayCreate = mayCreate;
    }

    /** The tables must exist, except that of the messages. */
    void check() {
        try {
            requireKeys();
            needed().forEach(this::checkIndex);
        } catch (DataAccessException e) {
            LOGGER.warn(
                    "The indexes of the supervisor's tables cannot be checked: {}",
                    NestedExceptionUtils.getMostSpecificCause(e).getMessage());
        }
    }

    /** Messages work without these indexes, so no sender has to wait while one is built on a large table. */
    void completeMessages() {
        try {
            List<TableIndex> present = indexesOf(tables.message());
            List<TableIndex> ofKeys = dialect == Dialect.POSTGRESQL ? OF_KEYS : List.of();
            List<TableIndex> missing = Stream.concat(ofMessages().stream(), ofKeys.stream())
                    // on H2, the index of the keys would pass for that of the awaited messages
                    .filter(index -> dialect == Dialect.H2 || !anyServes(present, index))
                    .filter(index -> namesakeIn(present, index).isEmpty())
                    .toList();
            if (!missing.isEmpty() && mayCreate.getAsBoolean() && hasFewRows(tables.message())) {
                for (TableIndex index : missing) {
                    if (!index.equals(IndexHints.BY_ORIGIN) || hasFewBytes(tables.message())) {
                        run(creationOf(index, tables.message(), ""));
                    }
                }
            } else {
                warnOfKeys(missing.stream().filter(ofKeys::contains).toList());
            }
        } catch (DataAccessException | SQLException e) {
            LOGGER.debug("Cannot complete the indexes of the table '{}'", tables.message(), e);
        }
    }

    private void warnOfKeys(List<TableIndex> missing) {
        if (!missing.isEmpty()) {
            LOGGER.warn(
                    "The table '{}' lacks indexes, so events with keys and messages with names get slower with each"
                            + " row. Run these statements one by one, which holds up no sender: {}",
                    tables.message(),
                    missing.stream()
                            .map(index -> creationOf(index, tables.message(), "CONCURRENTLY "))
                            .collect(Collectors.joining("; ")));
        }
    }

    private boolean hasFewRows(String table) {
        String sql = "SELECT 1 FROM " + table + dialect.limit(FEW_ROWS);
        return Pools.queries(dataSource).queryForList(sql, Integer.class).size() < FEW_ROWS;
    }

    /** An index on the contents reads each of them. Only for PostgreSQL. */
    private boolean hasFewBytes(String table) {
        String sql = "SELECT pg_table_size(CAST(? AS regclass)) < " + FEW_BYTES;
        return Boolean.TRUE.equals(Pools.queries(dataSource).queryForObject(sql, Boolean.class, table));
    }

    /** Whether any cluster has a list that names a node, and a member that has renewed its row lately. */
    private boolean nodesRun() {
        String sql = "SELECT 1 FROM " + tables.group() + " g JOIN " + tables.member()
                + " m ON m.cluster_name = g.cluster_name WHERE g.nodes LIKE '%@%' AND m.seen_at > " + dialect.now()
                + " - INTERVAL '30' SECOND" + dialect.limit(1);
        return !Pools.queries(dataSource).queryForList(sql).isEmpty();
    }

    /** Those that the scripts create apart from the table, or that the table of an earlier release lacks. */
    private List<TableIndex> ofMessages() {
        String due = "supervised_message_due";
        String awaited = "supervised_message_awaited";
        return switch (dialect) {
            case POSTGRESQL ->
                List.of(
                        TableIndex.needed(due, "due_at = 0", "cluster_name", "supervisor_name", "receiver", "id"),
                        TableIndex.needed(
                                "supervised_message_delayed",
                                "due_at > 0",
                                "cluster_name",
                                "supervisor_name",
                                "due_at"),
                        TableIndex.needed(
                                "supervised_message_failed",
                                "failure IS NOT NULL",
                                "cluster_name",
                                "supervisor_name",
                                "retry_at"),
                        TableIndex.needed(awaited, "due_at > 0", "receiver"),
                        IndexHints.UNTRIED,
                        IndexHints.BY_ORIGIN);
            case MYSQL -> List.of(IndexHints.READY);
            case H2 -> List.of(IndexHints.DUE, TableIndex.needed(awaited, "", "receiver", "due_at"));
        };
    }

    /** Those of the children's table in the scripts. */
    private List<TableIndex> needed() {
        String due = tables.childWithoutSchema() + "_due";
        if (dialect != Dialect.POSTGRESQL) {
            return List.of(
                    TableIndex.needed(due, "", "phase", "cluster_name", "supervisor_name", "due_at", "child_name"));
        }
        return List.of(
                TableIndex.needed(
                        due, "due_at >= 0", "cluster_name", "supervisor_name", "phase", "due_at", "child_name"),
                TableIndex.needed(
                        tables.childWithoutSchema() + "_sleeping",
                        "phase = 'PASSIVE'",
                        "cluster_name",
                        "supervisor_name",
                        "child_name" + TableIndex.BYTEWISE,
                        "child_type"));
    }

    private List<TableIndex> indexesOf(String table) {
        return TableIndex.allOf(Pools.queries(dataSource), dialect, table);
    }

    /** Never adds one, because a dump that is being loaded does that last, and would fail. */
    private void requireKeys() {
        Map<String, List<String>> lacking = new TreeMap<>(Map.of(
                tables.child(), List.of("cluster_name", "supervisor_name", "child_name"),
                tables.group(), List.of("cluster_name", "supervisor_name"),
                tables.member(), List.of("cluster_name", "process_id"),
                tables.receipt(), List.of("cluster_name", "supervisor_name", "child_name", "key_hash")));
        // H2 shows the table that another node is creating before it has its key
        for (int look = 0; look < LOOKS_FOR_KEYS && !lacking.isEmpty(); look++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(look == 0 ? 0 : 200));
            lacking.entrySet()
                    .removeIf(key ->
                            indexesOf(key.getKey()).stream().anyMatch(index -> index.makesUnique(key.getValue())));
        }
        if (!lacking.isEmpty()) {
            throw new InvalidSupervisorSetupException(
                    "The tables " + lacking.keySet()
                            + " lack their primary keys, so two nodes could insert the same row.",
                    "If a backup is being restored, wait for its end. Otherwise run: "
                            + lacking.entrySet().stream()
                                    .map(key -> "ALTER TABLE " + key.getKey() + " ADD PRIMARY KEY ("
                                            + String.join(", ", key.getValue()) + ")")
                                    .collect(Collectors.joining("; ")));
        }
    }

    private void checkIndex(TableIndex needed) {
        List<TableIndex> present = indexesOf(tables.child());
        if (anyServes(present, needed)) {
            return;
        }
        Optional<TableIndex> namesake = namesakeIn(present, needed);
        // an administrator has made or switched off any other; an invalid one on PostgreSQL has failed, or is being
        // built
        boolean replaceable = namesake.isEmpty()
                || (always && dialect == Dialect.POSTGRESQL && !namesake.get().usable());
        if (!replaceable || !mayCreate.getAsBoolean() || !(always || hasFewRows(tables.child()) || !nodesRun())) {
            warn(needed, namesake, "");
            return;
        }
        LOGGER.info("Creating the missing index {} of the table '{}'", needed.name(), tables.child());
        try {
            for (String statement : statementsFor(needed, namesake.isPresent(), "")) {
                run(statement);
            }
        } catch (SQLException e) {
            List<TableIndex> now = indexesOf(tables.child()); // another node may have been faster
            if (!anyServes(now, needed)) {
                warn(needed, namesakeIn(now, needed), " This node could not create it: " + e.getMessage() + ".");
            }
        }
    }

    /** While H2 adds a column, the indexes have other names, and so seem to be missing. */
    private void run(String statement) throws SQLException {
        if (dialect == Dialect.H2) {
            H2Upgrade.runAlone(dataSource, tables, statement);
        } else {
            Ddl.run(dataSource, dialect, statement);
        }
    }

    private static boolean anyServes(List<TableIndex> present, TableIndex needed) {
        return present.stream().anyMatch(index -> index.serves(needed));
    }

    private static Optional<TableIndex> namesakeIn(List<TableIndex> present, TableIndex needed) {
        return present.stream()
                .filter(index -> index.name().equalsIgnoreCase(needed.name()))
                .findAny();
    }

    private void warn(TableIndex needed, Optional<TableIndex> namesake, String failure) {
        LOGGER.warn(
                "The index {} of the table '{}' {}, so finding due and sleeping children gets slower with each row.{}"
                        + " Unless it is being built, run: {}",
                needed.name(),
                tables.child(),
                namesake.map(index -> index.usable() ? "has another definition" : "is invalid or switched off")
                        .orElse("is missing"),
                failure,
                String.join(
                        "; ",
                        statementsFor(
                                needed, namesake.isPresent(), dialect == Dialect.POSTGRESQL ? "CONCURRENTLY " : "")));
    }

    private List<String> statementsFor(TableIndex needed, boolean dropFirst, String manner) {
        List<String> all = new ArrayList<>();
        if (dropFirst) {
            all.add(
                    dialect == Dialect.MYSQL
                            ? "ALTER TABLE " + tables.child() + " DROP INDEX " + needed.name()
                            : "DROP INDEX " + manner + tables.prefix() + needed.name());
        }
        all.add(creationOf(needed, tables.child(), manner));
        return all;
    }

    /** On MySQL, {@code CREATE INDEX} needs another right than the script does. */
    private String creationOf(TableIndex index, String table, String manner) {
        return (dialect == Dialect.MYSQL
                        ? "ALTER TABLE " + table + " ADD INDEX " + index.name()
                        : "CREATE INDEX " + manner + index.name() + " ON " + table)
                + index.definition();
    }
}
