package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import io.github.distributedsupervisor.internal.transactions.StoredMessage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;

/** The durable messages of one supervisor, in PostgreSQL or H2. */
public final class JdbcMessageTable implements MessageTable {

    private static final int BATCH = 50;
    private static final int RELEASED_AT_ONCE = 1_000;
    private static final int DELETED_AT_ONCE = 5_000;

    /** A larger message is read alone. */
    private static final int SMALL_BYTES = 16_384;

    private static final String COLUMNS = "id, receiver, due_since, attempts, retry_at, failure, ";
    private static final String INSERTED = " (cluster_name, supervisor_name, receiver, due_at, due_since, content)";
    private static final String BEGINNING = "SUBSTRING(content FROM 1 FOR " + SMALL_BYTES + ")";

    /** An id can be used again after a restore. */
    private static final String THIS_ONE = " WHERE id = ? AND receiver = ? AND due_since = ? AND due_at = 0";

    private final Statements statements;
    private final Tables tables;
    private final TablePlace place;
    private final String table;
    private final Owner owner;
    private final Dialect dialect;
    private final MessageFailure.Retries retries;
    private final Sender sender;

    /** The transaction of the thread that sends a message. */
    public interface Sender {

        /** Null when there is none. Throws an exception when a message could not commit with it. */
        @Nullable
        Connection connection(String receiver);

        void afterCommit(Runnable action);
    }

    public JdbcMessageTable(
            Statements statements,
            Tables tables,
            TablePlace place,
            Owner owner,
            MessageFailure.Retries retries,
            Sender sender) {
        this.statements = statements;
        this.tables = tables;
        this.place = place;
        this.table = tables.message();
        this.owner = owner;
        this.dialect = Objects.requireNonNull(statements.dialect());
        this.retries = retries;
        this.sender = sender;
    }

    public static boolean isSupported(Statements statements) {
        return statements.dialect() == Dialect.POSTGRESQL || statements.dialect() == Dialect.H2;
    }

    @Override
    public MessageFailure.Retries retries() {
        return retries;
    }

    // ---- senders

    @Override
    public boolean insertInTransaction(NewMessage message, Runnable committed) {
        Connection connection = sender.connection(message.receiver());
        if (connection == null) {
            return false;
        }
        try {
            boolean sent =
                    insertOn(connection, message) || (place.isReachedBy(connection) && insertOn(connection, message));
            if (!sent) {
                throw TablePlace.otherDatabase(nothingSent(message), null);
            }
        } catch (SQLException e) {
            if (place.hasFailedElsewhere(e, place.message)) {
                throw TablePlace.otherDatabase(nothingSent(message), e);
            }
            throw notSent(
                    message,
                    e,
                    new UncategorizedSQLException("send a message to child '" + message.receiver() + "'", null, e));
        }
        sender.afterCommit(committed);
        return true;
    }

    /** Inserts nothing in another database. The commit must be durable, because the receiver may act on another system. */
    private boolean insertOn(Connection connection, NewMessage message) throws SQLException {
        String sql = "INSERT INTO " + place.message + INSERTED + " SELECT ?, ?, ?, ?, ?, ? WHERE " + place.condition()
                + (dialect == Dialect.POSTGRESQL
                        ? " AND concat(" + PostgresSettings.SYNCHRONOUS + ") IS NOT NULL"
                        : "");
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statements.bind(statement, 1, List.of(valuesOf(message), place.database()));
            return statement.executeUpdate() == 1;
        }
    }

    @Override
    public boolean hasTransaction(String receiver) {
        return sender.connection(receiver) != null;
    }

    @Override
    public void insert(NewMessage message) {
        try {
            statements
                    .once(Purpose.WRITE)
                    .writeOrFail("INSERT INTO " + table + INSERTED + " VALUES (?, ?, ?, ?, ?, ?)", valuesOf(message));
        } catch (DataAccessException e) {
            throw notSent(message, e.getCause(), e);
        }
    }

    private static String nothingSent(NewMessage message) {
        return "nothing was sent to child '" + message.receiver() + "'";
    }

    private List<?> valuesOf(NewMessage message) {
        return List.of(
                owner.key(),
                message.receiver(),
                message.delayed() ? message.dueSince() : 0L,
                message.dueSince(),
                message.content());
    }

    private RuntimeException notSent(NewMessage message, @Nullable Throwable cause, DataAccessException otherwise) {
        if (cause instanceof SQLException failure && SqlFailure.of(failure) == SqlFailure.DUPLICATE_KEY) {
            return new SupervisorException(
                    nothingSent(message) + ", because the sequence of the table '" + table
                            + "' is behind its rows, as after logical replication. Run ALTER TABLE " + table
                            + " ALTER COLUMN id RESTART WITH n, where n is above the highest id",
                    cause);
        }
        if (cause instanceof SQLException failure && RowInTransaction.lacksRights(failure)) {
            return new SupervisorException(
                    nothingSent(message) + ", because the table '" + table + "' may not be written. Grant INSERT"
                            + " on it to the user, and to each role that a transaction sets",
                    cause);
        }
        return isDenied(cause)
                ? new SupervisorException(
                        nothingSent(message) + ", because the table '" + table
                                + "' is missing, or may not be written. Create it"
                                + ClusterSchema.howToRun(dialect.messagesScript(), false),
                        cause)
                : otherwise;
    }

    private static boolean isDenied(@Nullable Throwable cause) {
        return cause instanceof SQLException failure && SqlFailure.of(failure) == SqlFailure.DENIED;
    }

    // ---- receivers

    /** The range leaves the planner only one index. With an equality, it may prefer to read all messages by their ids. */
    @Override
    public Batch next(String receiver) {
        List<StoredMessage> read = statements
                .of(Purpose.READ)
                .query(
                        "SELECT " + COLUMNS + BEGINNING + " FROM " + table + Owner.WHERE
                                + " AND due_at = 0 AND receiver >= ? AND receiver <= ? ORDER BY receiver, id"
                                + dialect.limit(BATCH),
                        JdbcMessageTable::messageIn,
                        owner.key(),
                        receiver,
                        receiver);
        List<StoredMessage> small = new ArrayList<>();
        int bytes = 0;
        for (StoredMessage message : read) {
            bytes += message.content().length;
            if (message.content().length >= SMALL_BYTES || bytes > BATCH_BYTES) {
                break;
            }
            small.add(message);
        }
        if (small.isEmpty() && !read.isEmpty()) {
            String sql = "SELECT " + COLUMNS + "content FROM " + table + THIS_ONE;
            return new Batch(
                    statements.of(Purpose.READ).query(sql, JdbcMessageTable::messageIn, keyOf(read.get(0))), true);
        }
        return new Batch(small, small.size() < read.size() || read.size() == BATCH);
    }

    private static StoredMessage messageIn(ResultSet row, int number) throws SQLException {
        String failure = row.getString(6);
        return new StoredMessage(
                row.getLong(1),
                row.getString(2),
                row.getLong(3),
                row.getBytes(7),
                failure == null ? null : new MessageFailure(row.getInt(4), row.getLong(5), failure));
    }

    private static List<?> keyOf(StoredMessage message) {
        return List.of(message.id(), message.receiver(), message.dueSince());
    }

    /** In the transaction of the turn that has handled it. */
    static OwnedRowWrites.Update deletion(TablePlace place, StoredMessage message) {
        return new OwnedRowWrites.Update("DELETE FROM " + place.message + THIS_ONE, List.copyOf(keyOf(message)));
    }

    @Override
    public boolean fail(StoredMessage message, MessageFailure failure, long incarnation) {
        boolean owned = incarnation != ANY_INCARNATION;
        return statements
                .of(Purpose.WRITE)
                .write(
                        "UPDATE " + table + " SET due_at = ?, attempts = ?, retry_at = ?, failure = ?" + THIS_ONE
                                + (owned
                                        ? " AND EXISTS (SELECT 1 FROM " + tables.child()
                                                + " c WHERE c.cluster_name = ? AND c.supervisor_name = ? AND c.child_name = ? AND c.incarnation = ?)"
                                        : ""),
                        failure.retryAt() == MessageFailure.REFUSED ? -1L : 0L,
                        failure.attempts(),
                        failure.retryAt(),
                        failure.cause(),
                        keyOf(message),
                        owned ? List.of(owner.key(), message.receiver(), incarnation) : List.of());
    }

    // ---- sweeps

    @Override
    public boolean hasAny() {
        Statements.Runner reads = statements.of(Purpose.READ);
        if (dialect == Dialect.POSTGRESQL && !reads.exists("SELECT 1 WHERE to_regclass(?) IS NOT NULL", table)) {
            return false; // without an error in the server's log
        }
        try {
            return reads.exists("SELECT 1 FROM " + table + Owner.WHERE + dialect.limit(1), owner.key());
        } catch (DataAccessException e) {
            if (dialect == Dialect.H2 && isDenied(e.getCause())) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public boolean releaseDelayed(long now) {
        String due = "SELECT id FROM " + table + Owner.WHERE + " AND due_at > 0 AND due_at <= ? ORDER BY due_at"
                + dialect.limit(RELEASED_AT_ONCE);
        String which = dialect == Dialect.POSTGRESQL
                ? "id = ANY (ARRAY(" + due + " FOR UPDATE SKIP LOCKED))"
                : "id IN (" + due + ")";
        return statements
                        .of(Purpose.WRITE)
                        .count("UPDATE " + table + " SET due_at = 0 WHERE due_at > 0 AND " + which, owner.key(), now)
                == RELEASED_AT_ONCE;
    }

    /** PostgreSQL skips through the index from one receiver to the next, so a long backlog of one costs nothing. */
    @Override
    public List<Head> heads(String after, int limit) {
        String due = " FROM " + table + Owner.WHERE + " AND due_at = 0 AND receiver > ";
        String first = "SELECT receiver, retry_at" + due + "# ORDER BY receiver, id LIMIT 1";
        boolean postgres = dialect == Dialect.POSTGRESQL;
        String sql = postgres
                ? "WITH RECURSIVE h AS ((" + first.replace("#", "?") + ") UNION ALL SELECT n.* FROM h, LATERAL ("
                        + first.replace("#", "h.receiver") + ") n) SELECT * FROM h"
                : "SELECT receiver, retry_at FROM " + table + " WHERE id IN (SELECT MIN(id)" + due
                        + "? GROUP BY receiver) ORDER BY receiver";
        return statements
                .of(Purpose.READ)
                .query(
                        sql + dialect.limit(limit),
                        (row, number) -> new Head(row.getString(1), row.getLong(2)),
                        owner.key(),
                        after,
                        postgres ? owner.key() : List.of());
    }

    // ---- operators

    @Override
    public MessageBacklog backlog(long now) {
        String due = "due_at BETWEEN 0 AND " + now;
        String dead = "retry_at = " + MessageFailure.NEVER;
        return statements
                .of(Purpose.READ)
                .query(
                        "SELECT COUNT(*) FILTER (WHERE " + due + " AND NOT " + dead
                                + "), COUNT(*) FILTER (WHERE due_at > " + now
                                + "), COUNT(*) FILTER (WHERE " + dead + "), COUNT(*) FILTER (WHERE due_at < 0),"
                                + " COALESCE(MIN(due_since) FILTER (WHERE " + due + "), " + now + ") FROM " + table
                                + Owner.WHERE,
                        (row, number) -> new MessageBacklog(
                                row.getLong(1),
                                row.getLong(2),
                                row.getLong(3),
                                row.getLong(4),
                                Duration.ofMillis(Math.max(0, now - row.getLong(5)))),
                        owner.key())
                .get(0);
    }

    @Override
    public List<StoredMessage> failed(int limit) {
        return statements
                .of(Purpose.READ)
                .query(
                        "SELECT " + COLUMNS + BEGINNING + " FROM " + table + Owner.WHERE
                                + " AND failure IS NOT NULL ORDER BY CASE retry_at WHEN " + MessageFailure.NEVER
                                + " THEN 0 WHEN " + MessageFailure.REFUSED + " THEN 2 ELSE 1 END, id"
                                + dialect.limit(limit),
                        JdbcMessageTable::messageIn,
                        owner.key());
    }

    @Override
    public boolean repeat(long id) {
        return changeFailed("UPDATE " + table + " SET due_at = 0, attempts = 0, retry_at = 0, failure = NULL", id);
    }

    @Override
    public boolean discard(long id) {
        return changeFailed("DELETE FROM " + table, id);
    }

    /** The last condition is true for each message. It lets PostgreSQL use its three partial indexes. */
    @Override
    public boolean deleteAll(String receiver) {
        String sql = "DELETE FROM " + table + " WHERE id IN (SELECT id FROM " + table + Owner.WHERE
                + " AND receiver = ? AND (due_at = 0 OR due_at > 0 OR failure IS NOT NULL)"
                + dialect.limit(DELETED_AT_ONCE) + ")";
        long all = 0;
        long deleted;
        do {
            deleted = statements.of(Purpose.WRITE).count(sql, owner.key(), receiver);
            all += deleted;
        } while (deleted > DELETED_AT_ONCE / 2); // the receiver may have deleted some of a full batch
        return all > 0;
    }

    private boolean changeFailed(String change, long id) {
        return statements
                .once(Purpose.WRITE)
                .write(change + Owner.WHERE + " AND id = ? AND failure IS NOT NULL", owner.key(), id);
    }
}
