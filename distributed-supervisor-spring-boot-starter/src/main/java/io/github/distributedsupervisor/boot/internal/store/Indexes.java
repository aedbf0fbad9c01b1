package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties.InitializeSchema;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Checks the indexes of the database mode at each start, because a script or a restore can fail after it has made the
 * columns. Creates the missing ones if the properties allow it, and warns of the rest. The start never fails here.
 */
public final class Indexes {

    private static final Logger LOGGER = LogText.logger(Indexes.class);

    private final DataSource dataSource;
    private final Dialect dialect;
    private final Tables tables;

    public Indexes(DataSource dataSource, Statements statements, Tables tables) {
        this.dataSource = dataSource;
        this.dialect = Objects.requireNonNull(statements.dialect());
        this.tables = tables;
    }

    /** The tables must exist. */
    public void check(InitializeSchema mode) {
        try {
            checkKey(tables.child(), RowSaves.KEY);
            checkKey(tables.group(), "cluster_name, supervisor_name");
            checkKey(tables.member(), "cluster_name, process_id");

            boolean create = ClusterSchema.mayCreate(dataSource, mode);
            needed().forEach(index -> checkIndex(index, create));
        } catch (DataAccessException e) {
            LOGGER.warn(
                    "The indexes of the supervisor's tables cannot be checked: {}",
                    NestedExceptionUtils.getMostSpecificCause(e).getMessage());
        }
    }

    /** Those of the scripts {@code records-*.sql}. */
    private List<Index> needed() {
        String due = tables.childWithoutSchema() + "_due";
        if (dialect != Dialect.POSTGRESQL) {
            return List.of(Index.needed(due, "", "phase", "cluster_name", "supervisor_name", "due_at", "child_name"));
        }
        return List.of(
                Index.needed(due, "due_at >= 0", "cluster_name", "supervisor_name", "phase", "due_at", "child_name"),
                Index.needed(
                        tables.childWithoutSchema() + "_sleeping",
                        "phase = 'PASSIVE'",
                        "cluster_name",
                        "supervisor_name",
                        "child_name" + Index.BYTEWISE,
                        "child_type"));
    }

    private List<Index> indexesOf(String table) {
        return Index.allOf(new JdbcTemplate(dataSource), dialect, table);
    }

    /** Never adds it, because a dump that is being loaded does that last, and would fail. */
    private void checkKey(String table, String key) {
        if (indexesOf(table).stream().noneMatch(index -> index.unique() && index.usable())) {
            LOGGER.warn(
                    "The table '{}' has no primary key, so two nodes can insert the same row. Unless a backup is being"
                            + " restored, run: ALTER TABLE {} ADD PRIMARY KEY ({})",
                    table,
                    table,
                    key);
        }
    }

    private void checkIndex(Index needed, boolean create) {
        List<Index> present = indexesOf(tables.child());
        if (anyServes(present, needed)) {
            return;
        }
        Optional<Index> namesake = namesakeIn(present, needed);
        // an administrator has made or switched off any other; only a failed build on PostgreSQL leaves rubbish
        boolean replaceable = namesake.isEmpty()
                || (dialect == Dialect.POSTGRESQL && !namesake.get().usable());
        if (!create || !replaceable) {
            warn(needed, namesake, "");
            return;
        }
        LOGGER.info("Creating the missing index {} of the table '{}'", needed.name(), tables.child());
        try {
            run(statementsFor(needed, namesake.isPresent(), ""));
        } catch (SQLException e) {
            List<Index> now = indexesOf(tables.child()); // another node may have been faster
            if (!anyServes(now, needed)) {
                warn(needed, namesakeIn(now, needed), " This node could not create it: " + e.getMessage() + ".");
            }
        }
    }

    private static boolean anyServes(List<Index> present, Index needed) {
        return present.stream().anyMatch(index -> index.serves(needed));
    }

    private static Optional<Index> namesakeIn(List<Index> present, Index needed) {
        return present.stream()
                .filter(index -> index.name().equalsIgnoreCase(needed.name()))
                .findAny();
    }

    private void warn(Index needed, Optional<Index> namesake, String failure) {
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

    /** On MySQL, {@code CREATE INDEX} needs another right than the script does. */
    private List<String> statementsFor(Index needed, boolean dropFirst, String manner) {
        String alter = "ALTER TABLE " + tables.child();
        List<String> all = new ArrayList<>();
        if (dropFirst) {
            all.add(
                    dialect == Dialect.MYSQL
                            ? alter + " DROP INDEX " + needed.name()
                            : "DROP INDEX " + manner + tables.prefix() + needed.name());
        }
        all.add((dialect == Dialect.MYSQL
                        ? alter + " ADD INDEX " + needed.name()
                        : "CREATE INDEX " + manner + needed.name() + " ON " + tables.child())
                + needed.definition());
        return all;
    }

    /** Waits only briefly for locks, because the saves of all nodes would queue behind the statement. */
    private void run(List<String> statements) throws SQLException {
        Link link = new Link(dataSource.getConnection(), true, dialect);
        try {
            link.limitAnswers(0);
            for (String statement : statements) {
                if (dialect == Dialect.POSTGRESQL) {
                    runOnPostgres(link, statement);
                } else {
                    link.execute(statement);
                }
            }
        } finally {
            link.close();
        }
    }

    private static void runOnPostgres(Link link, String statement) throws SQLException {
        try {
            link.execute(
                    "BEGIN; SET LOCAL lock_timeout = '" + Statements.LOCK_SECONDS + "s'; " + statement + "; COMMIT");
        } catch (SQLException e) {
            link.execute("ROLLBACK");
            throw e;
        }
    }
}
