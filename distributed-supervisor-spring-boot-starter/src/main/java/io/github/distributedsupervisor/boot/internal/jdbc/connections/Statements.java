package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.StoreConnections.Place;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.PostgresSettings;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TransactionDialect;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.records.rows.RowTable;
import io.github.distributedsupervisor.internal.records.rows.StoreBusyException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.RowMapper;

/**
 * Runs each statement of the database set-up, with its time limits and its durability. Any thread.
 *
 * <ul>
 *   <li>A statement and its commit are sent together, so a paused process holds no lock.
 *   <li>The server ends a wait for a lock. No statement is cancelled, because PostgreSQL would then report a commit as
 *       successful that its synchronous replica does not have.
 *   <li>On PostgreSQL, all settings end with the transaction, because a pooler gives the session to the application next.
 *       Only a session that is this node's alone keeps those for the reads and writes of children, which saves each three statements.
 * </ul>
 */
public final class Statements {

    /** Lets the database report its own time limit first. */
    private static final int MARGIN_MILLIS = 500;

    private static final long CHECK_MILLIS = 250;
    private static final int PLAN_MARKS = 16;

    /** Of MySQL and MariaDB. */
    private static final int SYNTAX_ERROR = 1064;

    public final WriteRefusalTracker refusals =
            new WriteRefusalTracker(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));

    /** Counts the connections that were given up without an answer. */
    final AtomicLong lostConnections = new AtomicLong();

    private final StoreConnections connections;
    private final Dialect dialect;
    private final @Nullable String flush;
    private final String emptyText;
    private volatile @Nullable TransactionDialect fitted;

    /** False once a connection has refused several statements in one text. */
    private volatile boolean joinsStatements;

    /** Begins the comment by which this node, and an administrator, find its statements on the server. */
    private final String mark =
            "/* distributed-supervisor " + UUID.randomUUID().toString().substring(0, 8) + " ";

    private final AtomicLong replans = new AtomicLong();
    private volatile String planMark = "";

    private final AtomicLong checkedNanos = new AtomicLong(System.nanoTime() - TimeUnit.SECONDS.toNanos(1));

    private interface Result<T> {
        T of(PreparedStatement executed) throws SQLException;
    }

    public Statements(StoreConnections connections, Dialect dialect, @Nullable String flush, String emptyText) {
        this.emptyText = emptyText;
        this.connections = connections;
        this.dialect = dialect;
        this.flush = flush;
        this.joinsStatements = connections.asksForSeveralStatements();
    }

    public Dialect dialect() {
        return dialect;
    }

    /**  The first call may ask the server. */
    public TransactionDialect transactions() {
        TransactionDialect known = fitted;
        if (known == null) {
            known = dialect.transactions().fittedTo(of(ConnectionPurpose.READ)::query);
            fitted = known;
        }
        return known;
    }

    /**
     * Changes the text of each statement, so that the server plans it again. A text may come back, because a table that has shrunk and
     * grown that often was analyzed meanwhile, which drops all plans.
     */
    public void planAgain() {
        planMark = " /* plan " + replans.incrementAndGet() % PLAN_MARKS + " */ ";
    }

    /** The part of a statement that {@link #planAgain} changes. It is a comment, or empty. */
    public String planMark() {
        return planMark;
    }

    /** What stands for an empty text in the database. Parameters are converted to it. */
    public String emptyText() {
        return emptyText;
    }

    /** Reads a column that may hold {@link #emptyText}. */
    public String textIn(ResultSet row, int column) throws SQLException {
        String text = row.getString(column);
        return emptyText.equals(text) ? "" : text;
    }

    public int concurrentWrites() {
        return Math.min(RowTable.CONCURRENT_WRITES, ConnectionPurpose.WRITE.shareOf(connections.limit()));
    }

    public Runner of(ConnectionPurpose purpose) {
        return of(purpose, purpose.seconds);
    }

    public Runner of(ConnectionPurpose purpose, int seconds) {
        return new Runner(purpose, seconds, purpose.isForChildren(), false);
    }

    /** For a statement that must not be sent again after its connection has broken, because it may have committed. */
    public Runner once(ConnectionPurpose purpose) {
        return new Runner(purpose, purpose.seconds, false, false);
    }

    /**
     * For a statement about the cluster that comes each second. It is sent alone if its session has the settings for
     * writes, so the server may go on with it for longer than this node waits.
     */
    public Runner frequent(int seconds) {
        return new Runner(ConnectionPurpose.MEMBERSHIP, seconds, false, false, true);
    }

    /** Writes a {@code StorableText}, whose refusal is not reported as a failure of the database. */
    public Runner tryingText() {
        return new Runner(ConnectionPurpose.BACKGROUND_WRITE, ConnectionPurpose.BACKGROUND_WRITE.seconds, true, true);
    }

    /** Runs the statements of one purpose. All values are parameters, and a list among them stands for its elements. */
    public final class Runner {
        private final ConnectionPurpose purpose;
        private final int seconds;
        private final boolean repeats;
        private final boolean triesText;

        /** Whether the settings for writes will do. */
        private final boolean usesSession;

        private Runner(ConnectionPurpose purpose, int seconds, boolean repeats, boolean triesText) {
            this(
                    purpose,
                    seconds,
                    repeats,
                    triesText,
                    purpose.isForChildren() && seconds == ConnectionPurpose.WRITE.seconds);
        }

        private Runner(
                ConnectionPurpose purpose, int seconds, boolean repeats, boolean triesText, boolean usesSession) {
            this.usesSession = usesSession;
            this.triesText = triesText;
            this.repeats = repeats;
            this.purpose = purpose;
            this.seconds = seconds;
        }

        Dialect dialect() {
            return dialect;
        }

        public <T> List<T> query(String sql, RowMapper<T> mapper, Object... values) {
            return run(sql, values, executed -> rowsOf(executed, mapper));
        }

        /** For PostgreSQL, and a purpose whose statements each have a transaction. A query that changes its settings comes first. */
        public <T> List<T> queryWith(String settings, Sql query, RowMapper<T> mapper) {
            return run(settings + "; " + query.text(), query.values().toArray(), executed -> {
                executed.getMoreResults();
                return rowsOf(executed, mapper);
            });
        }

        /** Commits a {@link #touch}, and then runs a query. That is one round trip where the driver and the server allow it. */
        public <T> List<T> queryAfter(Sql change, Sql query, RowMapper<T> mapper) {
            if (joinsStatements) {
                try {
                    Object[] values = {change.values(), query.values()};
                    return run(change.text() + "; " + query.text(), values, executed -> {
                        if (!executed.getMoreResults()) {
                            throw new SQLException("a proxy has dropped the second statement", "42000", SYNTAX_ERROR);
                        }
                        return rowsOf(executed, mapper);
                    });
                } catch (DataAccessResourceFailureException e) {
                    if (!(e.getCause() instanceof SQLException cause && cause.getErrorCode() == SYNTAX_ERROR)) {
                        throw e;
                    }
                    joinsStatements = false;
                }
            }
            touch(change.text(), change.values());
            return query(query.text(), mapper, query.values());
        }

        public boolean exists(String sql, Object... values) {
            return !query(sql, (row, number) -> true, values).isEmpty();
        }

        /** Returns whether a row was changed, when that is on the disk. A duplicate key changes none. */
        public boolean write(String sql, Object... values) {
            try {
                return writeOrFail(sql, values);
            } catch (DuplicateKeyException e) {
                return false;
            }
        }

        /** Like {@link #write}, but a duplicate key is an error. */
        public boolean writeOrFail(String sql, Object... values) {
            return change(sql, values) > 0;
        }

        /** Like {@link #writeOrFail}, and returns the number of rows. */
        public int change(String sql, Object... values) {
            return run(sql, values, executed -> {
                if (executed.getUpdateCount() > 0) {
                    forceToDisk(executed.getConnection());
                }
                return executed.getUpdateCount();
            });
        }

        public int change(Sql sql) {
            return change(sql.text(), sql.values());
        }

        /** Like {@link #write}, for a sign of life, which H2 need not force to the disk. */
        public boolean touch(String sql, Object... values) {
            return count(sql, values) > 0;
        }

        /** Like {@link #touch}, and returns the number of rows. */
        public int count(String sql, Object... values) {
            return run(sql, values, PreparedStatement::getUpdateCount);
        }

        private <T> T run(String sql, Object[] values, Result<T> result) {
            RuntimeException known = purpose.isWrite() ? refusals.withoutTrying() : null;
            if (known != null) {
                throw new DataAccessResourceFailureException(String.valueOf(known.getMessage()), known.getCause());
            }
            try {
                T value = send(sql, values, result);
                if (purpose.isWrite()) {
                    refusals.succeeded();
                }
                return value;
            } catch (RuntimeException e) {
                note(e);
                throw e;
            }
        }

        private void note(RuntimeException failure) {
            if (triesText && SqlFailure.of(failure.getCause()) == SqlFailure.INVALID_TEXT) {
                return;
            }
            if ((purpose.isWrite() || purpose == ConnectionPurpose.MEMBERSHIP)
                    && !(failure instanceof DuplicateKeyException)) {
                refusals.failed(failure);
            }
            if (purpose.isWrite() && SqlFailure.of(failure.getCause()).refusesAllWrites()) {
                refusals.failedForAll(failure);
            }
        }

        private <T> T send(String sql, Object[] values, Result<T> result) {
            for (boolean mayRepeat = repeats; ; mayRepeat = false) {
                Place place = take();
                boolean replaced = false;
                try {
                    return execute(place, sql, values, result);
                } catch (SQLException e) {
                    SqlFailure failure = SqlFailure.of(e);
                    replaced = replaceAfter(failure, place);
                    if (!mayRepeat || !replaced || failure == SqlFailure.SILENT) {
                        throw translate(e);
                    }
                } finally {
                    if (!replaced) {
                        connections.giveBack(place);
                    }
                }
            }
        }

        private Place take() {
            if (purpose != ConnectionPurpose.CHECK) {
                freeEndedPlaces(seconds);
            }
            try {
                return connections.take(purpose, seconds);
            } catch (SQLException e) {
                throw translate(e);
            }
        }

        private <T> T execute(Place place, String sql, Object[] values, Result<T> result) throws SQLException {
            Link link = place.link();
            link.limitAnswers(seconds * 1_000 + MARGIN_MILLIS);
            String comment = canListStatements() ? commentOf(place) + planMark : "";
            boolean postgres = dialect == Dialect.POSTGRESQL;
            boolean bringsSettings = postgres && !(link.isSetForWrites && usesSession);
            String text = bringsSettings
                    ? PostgresSettings.begin(seconds) + comment + sql + "; " + comment + "COMMIT"
                    : comment + sql;
            try (PreparedStatement statement = link.connection.prepareStatement(text)) {
                bind(statement, 1, Arrays.asList(values));
                statement.execute();
                if (postgres) {
                    SqlFailure.requireReplicated(statement.getWarnings());
                }
                if (bringsSettings) {
                    statement.getMoreResults(); // skips the two results of BEGIN
                    statement.getMoreResults();
                }
                return result.of(statement);
            }
        }
    }

    private static <T> List<T> rowsOf(PreparedStatement executed, RowMapper<T> mapper) throws SQLException {
        List<T> found = new ArrayList<>();
        try (ResultSet rows = executed.getResultSet()) {
            while (rows.next()) {
                found.add(mapper.mapRow(rows, found.size()));
            }
        }
        return found;
    }

    /** Follows a commit. */
    public void forceToDisk(Connection connection) throws SQLException {
        if (flush != null) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(flush);
            }
        }
    }

    /** Runs a change on a connection of the application, and returns how many rows it has changed. */
    public int runOn(Connection connection, Sql change) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(change.text())) {
            bind(statement, 1, change.values());
            return statement.executeUpdate();
        }
    }

    /** Returns the index of the next parameter. */
    public int bind(PreparedStatement statement, int first, List<?> values) throws SQLException {
        int index = first;
        for (Object value : values) {
            if (value instanceof List<?> several) {
                index = bind(statement, index, several);
            } else if (value instanceof Sql.ArrayOf array) {
                statement.setArray(
                        index++, statement.getConnection().createArrayOf(array.type(), (Object[]) array.elements()));
            } else if (value instanceof byte[] bytes) {
                statement.setBytes(index++, bytes);
            } else {
                statement.setObject(index++, "".equals(value) ? emptyText : value);
            }
        }
        return index;
    }

    /** Returns whether the connection was given up. */
    private boolean replaceAfter(SqlFailure failure, Place place) {
        Link link = place.link();
        boolean useless = !rollBack(link)
                || (failure.mayBeReadOnly() && refusals.logsInAgain())
                || (failure.isDenied() && connections.isWorthReplacing(link));
        if (!useless && failure.isAnswer()) {
            return false;
        }
        if (!failure.isAnswer()) {
            lostConnections.incrementAndGet();
        }
        if (useless && link.borrowed) {
            link.abort(); // its pool would keep one that still answers
        }
        connections.discard(
                place, !failure.isAnswer() && place.purpose != ConnectionPurpose.CHECK && canListStatements());
        return true;
    }

    private boolean rollBack(Link link) {
        try {
            if (dialect == Dialect.POSTGRESQL) {
                link.execute("ROLLBACK");
            }
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private boolean canListStatements() {
        return dialect == Dialect.POSTGRESQL || dialect == Dialect.MYSQL;
    }

    private String commentOf(Place place) {
        return mark + place.number + " */ ";
    }

    private void freeEndedPlaces(int seconds) {
        List<Place> abandoned = connections.abandoned();
        if (!abandoned.isEmpty() && isDue(checkedNanos, CHECK_MILLIS)) {
            String running = String.join("\n", runningStatements(seconds));
            abandoned.stream()
                    .filter(place -> !running.contains(commentOf(place)))
                    .forEach(connections::ended);
        }
    }

    /** A session that waits for its client is dead, and holds no place. */
    private List<String> runningStatements(int seconds) {
        String sql = dialect == Dialect.POSTGRESQL
                ? "SELECT left(query, 60) FROM pg_stat_activity WHERE state = 'active' AND wait_event_type IS DISTINCT FROM 'Client' AND POSITION(? IN query) > 0"
                : "SELECT LEFT(info, 60) FROM information_schema.processlist WHERE POSITION(? IN info) > 0";
        try {
            return of(ConnectionPurpose.CHECK, seconds).query(sql, (row, number) -> row.getString(1), mark);
        } catch (DataAccessResourceFailureException e) {
            if (e.getCause() instanceof SQLException cause
                    && String.valueOf(cause.getSQLState()).matches("(0A|42|HY)...")) {
                return List.of(); // if the server or a proxy refuses the question, no place would ever become free
            }
            throw e;
        }
    }

    private static boolean isDue(AtomicLong lastNanos, long everyMillis) {
        long last = lastNanos.get();
        return StoreConnections.millisSince(last) >= everyMillis && lastNanos.compareAndSet(last, System.nanoTime());
    }

    private RuntimeException translate(SQLException e) {
        if ("08P01".equals(e.getSQLState()) && "PortalSetResultFormat".equals(SqlFailure.routineOf(e))) {
            return new InvalidSupervisorSetupException(
                    "With prepareThreshold=-1, PostgreSQL's driver cannot send several statements together, as the"
                            + " store of the supervisor does: " + e.getMessage(),
                    "Remove prepareThreshold=-1 from the URL or the properties of the driver, or give the store a"
                            + " DataSource without it: @Bean(name = \"" + Pools.STORE_BEAN
                            + "\", defaultCandidate = false).",
                    e);
        }
        return switch (SqlFailure.of(e)) {
            case DUPLICATE_KEY -> new DuplicateKeyException(e.getMessage(), e);
            case LOCKED, TIMED_OUT ->
                new StoreBusyException(
                        "another session may hold a lock on the table or the row: " + e.getMessage()
                                + connections.hintAtUnanswered(),
                        e);
            case SILENT -> new DataAccessResourceFailureException(e.getMessage() + connections.hintAtUnanswered(), e);
            case SERVER_FULL ->
                new DataAccessResourceFailureException(e.getMessage() + ". " + FirstConnection.WHEN_FULL, e);
            default -> new DataAccessResourceFailureException(e.getMessage(), e);
        };
    }
}
