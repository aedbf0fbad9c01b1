package io.github.distributedsupervisor.boot.internal.jdbc.schema;

import io.github.distributedsupervisor.boot.internal.jdbc.checks.SupportedDatabases;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties.InitializeSchema;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.util.function.SingletonSupplier;

/**
 * Checks the tables at the start, and creates what is missing, unless the application manages its tables itself. It
 * sends no DDL about a table that is complete, because even {@code IF NOT EXISTS} takes a lock.
 */
public final class StoreSchema {

    private static final Logger LOGGER = LogText.logger(StoreSchema.class);

    private static final String PROPERTY = "distributed-supervisor.store.initialize-schema";

    /** Even {@code CREATE TABLE IF NOT EXISTS} can fail while another node runs it. */
    private static final int ATTEMPTS = 10;

    private static final long PAUSE_MILLIS = 200;

    private static final String OF_MEMBERS = "cluster_name, process_id, hazelcast_name, address, seen_at";

    private static final String OF_MESSAGES = "id, event_key, message_name";
    private static final Pattern ADDS_KEYS = Pattern.compile("(?s)(?!CREATE TABLE).*(event_key|message_name).*");

    private static final Set<String> NO_TABLE = Set.of("42P01", "42S02", "42S03", "42S04");
    private static final Set<String> NO_COLUMN = Set.of("42703", "42S22");

    private final DataSource dataSource;
    private final Tables tables;
    private final Dialect dialect;
    private final Schemas schemas;
    private final boolean always;

    /** Why the node must not create anything. It is asked only when something is missing. */
    private final SingletonSupplier<Optional<Prohibition>> prohibition;

    /** @param beforeFlyway whether tables from anybody but Flyway would do harm */
    private record Prohibition(String reason, boolean beforeFlyway) {}

    /**
     * Connects, and refuses a database that is not supported.
     *
     * @param mode null if the property is not set
     * @param beans those of the application, whose migrations must have run
     * @param test whether this is the context of a test
     */
    public StoreSchema(
            DataSource dataSource,
            Tables tables,
            @Nullable InitializeSchema mode,
            ListableBeanFactory beans,
            boolean test) {
        this.dataSource = dataSource;
        this.tables = tables;
        this.always = mode == InitializeSchema.ALWAYS;
        this.dialect = SupportedDatabases.requireForMode(dataSource);
        this.schemas = new Schemas(Pools.queries(dataSource), dialect);
        this.prohibition = SingletonSupplier.of(() -> mode == null ? prohibitionBy(beans, test) : prohibitionBy(mode));
    }

    private Optional<Prohibition> prohibitionBy(InitializeSchema mode) {
        return always || (mode == InitializeSchema.EMBEDDED && EmbeddedDatabaseConnection.isEmbedded(dataSource))
                ? Optional.empty()
                : Optional.of(new Prohibition(PROPERTY + " is '" + mode.name().toLowerCase(Locale.ROOT) + "'", false));
    }

    private Optional<Prohibition> prohibitionBy(ListableBeanFactory beans, boolean test) {
        Optional<String> tool = MigrationTools.managing(dataSource, beans);
        if (tool.isPresent()) {
            return Optional.of(new Prohibition(tool.get() + " manages this database", false));
        }
        String reason = "Flyway is on the class path and the schema is empty. If Flyway found tables there, it would"
                + " fail or skip its first migration";
        return MigrationTools.flywayMayRunLater(dataSource, beans, test) && schemas.isEmptyAround(tables.child())
                ? Optional.of(new Prohibition(reason, true))
                : Optional.empty();
    }

    /**
     * Fails the start if a table that each node needs is incomplete in the end. An application that sends no durable
     * message runs without their table. Any number of nodes may call this at once, and each may call it again.
     */
    public void prepare() {
        require(tables.child(), "child_name, content, due_at");
        require(
                tables.group(),
                "cluster_name, supervisor_name, term, beat, nodes, wait_millis, lease_millis, tolerance_millis");
        require(tables.member(), OF_MEMBERS);
        checkCase();
        require(tables.receipt(), "key_hash, expires_at, recent_until, content");
        Indexes indexes = new Indexes(dataSource, dialect, tables, this::mayCreate, always);
        indexes.check();
        if (complete(tables.message(), "id") == null) {
            require(tables.message(), OF_MESSAGES);
            indexes.completeMessages();
        }
    }

    /** A durable listener is known at the start, so a deployment without the table fails before it takes a request. */
    public void requireMessages(String listener) {
        SQLException why = complete(tables.message(), "id");
        if (why != null) {
            throw refusal("The durable listener " + listener + " needs the table '" + tables.message() + "'", why);
        }
    }

    private void require(String table, String columns) {
        SQLException why = complete(table, columns);
        if (why != null) {
            throw refusal("The supervisor needs the table '" + table + "' with all its columns", why);
        }
    }

    private boolean mayCreate() {
        return prohibition.obtain().isEmpty();
    }

    /** Returns what is wrong with the table in the end. */
    private @Nullable SQLException complete(String table, String columns) {
        SQLException gap = whyUnreadable(table, columns);
        for (int attempt = 1; gap != null && isMissing(gap); attempt++) {
            if (!mayCreate()) {
                return whyUnreadable(table, columns); // a tool that Spring Boot does not order has run only now
            }
            SQLException failure = create(table, isColumn(gap));
            gap = whyUnreadable(table, columns);
            if (gap == null) {
                LOGGER.info("The table '{}' was missing or incomplete, and is ready now", table);
            } else if (attempt == ATTEMPTS) {
                return failure == null ? gap : failure;
            } else {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
            }
        }
        return gap;
    }

    /** On PostgreSQL, a second {@code CREATE TABLE} could hide a table that lies later in the search path. */
    private @Nullable SQLException create(String table, boolean exists) {
        if (dialect == Dialect.H2 && !exists && H2Upgrade.isUnderWay(dataSource, table)) {
            return null;
        }
        try {
            List<String> statements = statementsFor(table, exists);
            if (dialect == Dialect.POSTGRESQL && exists && table.equals(tables.message())) {
                addKeysOnPostgres(statements.get(0), statements.subList(1, statements.size()));
                return null;
            }
            // on PostgreSQL, they share a transaction, so that a node that dies leaves nothing without its indexes
            for (String statement :
                    dialect == Dialect.POSTGRESQL ? List.of(String.join("; ", statements)) : statements) {
                if (dialect == Dialect.H2 && exists) {
                    require(tables.member(), OF_MEMBERS);
                    H2Upgrade.runAlone(dataSource, tables, statement);
                } else if (statement.startsWith("CREATE INDEX")) {
                    createIndex(statement);
                } else {
                    Ddl.run(dataSource, dialect, statement);
                }
            }
            return null;
        } catch (SQLException e) {
            return e;
        }
    }

    /** On H2, it fails while another node creates the same index. The later ones must still follow. */
    private void createIndex(String statement) {
        try {
            Ddl.run(dataSource, dialect, statement);
        } catch (SQLException e) {
            LOGGER.debug("This node has not created an index: {}", statement, e);
        }
    }

    /** All senders wait meanwhile. So an index that takes long is left to an administrator, whom {@link Indexes} tells. */
    private void addKeysOnPostgres(String columns, List<String> indexes) throws SQLException {
        String limit = "SET LOCAL statement_timeout = '" + Sql.LOCK_SECONDS + "s'";
        try {
            Ddl.run(dataSource, dialect, columns + "; " + limit + "; " + String.join("; ", indexes));
        } catch (SQLException e) {
            if (SqlFailure.of(e) != SqlFailure.TIMED_OUT) {
                throw e;
            }
            Ddl.run(dataSource, dialect, columns);
        }
    }

    private List<String> statementsFor(String table, boolean exists) {
        boolean addsKeys = exists && table.equals(tables.message());
        SchemaScript script = addsKeys ? SchemaScript.upgrading(dialect) : SchemaScript.of(dialect, exists);
        return script.statementsAbout(table, tables).stream()
                .filter(addsKeys ? ADDS_KEYS.asMatchPredicate() : sql -> sql.startsWith(exists ? "ALTER" : "CREATE"))
                .toList();
    }

    /** The one script that adds all that is missing. */
    private SchemaScript neededScript() {
        if (lacksColumn(tables.child(), "due_at")) {
            return SchemaScript.of(dialect, true);
        }
        boolean hasCluster = Stream.of(tables.child(), tables.group(), tables.member())
                .allMatch(table -> whyUnreadable(table, "cluster_name") == null);
        boolean isEarlier =
                lacksColumn(tables.message(), OF_MESSAGES) || whyUnreadable(tables.receipt(), "key_hash") != null;
        // on MySQL, the upgrade fails where the columns exist
        return hasCluster && isEarlier && whyUnreadable(tables.message(), OF_MESSAGES) != null
                ? SchemaScript.upgrading(dialect)
                : SchemaScript.of(dialect);
    }

    private boolean lacksColumn(String table, String columns) {
        SQLException gap = whyUnreadable(table, columns);
        return gap != null && isColumn(gap);
    }

    private InvalidSupervisorSetupException refusal(String need, SQLException why) {
        SchemaScript script = neededScript();
        String run = script.howToRun(tables.property());
        String reason = NestedExceptionUtils.getMostSpecificCause(why).getMessage();
        if (isMissing(why) && !mayCreate()) {
            Prohibition rule = prohibition.obtain().orElseThrow();
            String action = rule.beforeFlyway()
                    ? "Add the script " + script.path() + " from the starter's jar to your migrations, and run them"
                            + " before the supervisor starts, as Spring Boot or a FlywayMigrationInitializer bean"
                            + " does. If Flyway never migrates this schema, set "
                    : run + ". Or set ";
            return new InvalidSupervisorSetupException(
                    need + ", and this node creates nothing, because " + rule.reason() + ": " + reason,
                    hintAtOtherSchemas() + action + PROPERTY + "=always.",
                    why);
        }
        return new InvalidSupervisorSetupException(
                need + ", and this node can neither read nor create it: " + reason,
                hintAtOtherSchemas() + run + ", as a user who may create tables. Let the user of the application"
                        + " select, insert, update and delete their rows.",
                why);
    }

    /** A migration tool may have another default schema than the application. */
    private String hintAtOtherSchemas() {
        SQLException gap = whyUnreadable(tables.child(), "child_name");
        List<String> others = gap != null && NO_TABLE.contains(String.valueOf(gap.getSQLState()))
                ? schemas.having(tables.childWithoutSchema())
                : List.of();
        return others.isEmpty()
                ? ""
                : "The table " + tables.childWithoutSchema() + " exists in the schemas " + others + ". If it is that"
                        + " of this application, name its schema, as in distributed-supervisor.store.table="
                        + others.get(0) + "." + tables.childWithoutSchema() + ". Otherwise: ";
    }

    private static boolean isMissing(SQLException failure) {
        return NO_TABLE.contains(String.valueOf(failure.getSQLState())) || isColumn(failure);
    }

    private static boolean isColumn(SQLException failure) {
        return NO_COLUMN.contains(String.valueOf(failure.getSQLState()));
    }

    private @Nullable SQLException whyUnreadable(String table, String columns) {
        try {
            Pools.queries(dataSource).execute("SELECT " + columns + " FROM " + table + " WHERE 1 = 0");
            return null;
        } catch (DataAccessException e) {
            if (e.getCause() instanceof SQLException cause) {
                return cause;
            }
            throw e;
        }
    }

    private void checkCase() {
        if (ignoresCase()) {
            throw new InvalidSupervisorSetupException(
                    "The column child_name of the table '" + tables.child()
                            + "' ignores case, so the children 'cart:a' and 'cart:A' would share one row.",
                    "Give the column a case-sensitive type or collation, such as utf8mb4_bin.");
        }
    }

    /** Compares two letters by the rules of the column, without reading or writing a row. */
    private boolean ignoresCase() {
        String sql = "SELECT CASE WHEN COALESCE(MAX(child_name), 'a') = 'A' THEN 1 ELSE 0 END FROM " + tables.child()
                + " WHERE 1 = 0";
        try {
            return Pools.queries(dataSource).queryForList(sql, Integer.class).contains(1);
        } catch (DataAccessException e) {
            LOGGER.debug("The database does not tell whether names are case-sensitive", e);
            return false;
        }
    }
}
