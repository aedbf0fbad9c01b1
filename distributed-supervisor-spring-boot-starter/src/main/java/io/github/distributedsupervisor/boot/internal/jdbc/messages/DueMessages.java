package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.IndexHints;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TransactionDialect;
import io.github.distributedsupervisor.internal.bridge.EventRows;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the due messages of one receiver, and has the statements of a listener. */
record DueMessages(
        Statements statements,
        String table,
        Owner owner,
        Owner pauses,
        IndexHints hints,
        EventBookmarks bookmarks,
        KeyNotes notes)
        implements EventRows {

    /** A larger message is read alone. */
    static final int SMALL_BYTES = 16_384;

    static final String DUE = Owner.WHERE + " AND due_at = 0";

    /** With "above 0", H2 would pass all due messages. */
    static final String DELAYED = Owner.WHERE + " AND due_at >= 1";

    static final String TYPE = "LEFT(receiver, GREATEST(POSITION(':' IN receiver) - 1, 0))";

    /** An id can be used again after a restore. */
    static final String IN_ANY_STATE = " WHERE id = ? AND receiver = ? AND due_since = ?";

    /** The sum keeps the planner from a partial index that it takes for empty. */
    static final String THIS_ONE = IN_ANY_STATE + " AND due_at + 0 = 0";

    static final String BEGINNING = "SUBSTRING(content FROM 1 FOR " + SMALL_BYTES + ")";
    private static final String COLUMNS = "SELECT id, receiver, due_since, attempts, retry_at, failure, ";

    /** The range leaves the planner only one index. With an equality, it may prefer to read all messages by their ids. */
    static final String OF_RECEIVER = "receiver >= ? AND receiver <= ?";

    @Override
    public List<StoredMessage> due(String receiver, Set<Long> except, boolean withRetries, int limit) {
        return bookmarks.read(receiver, except, withRetries, from -> due(receiver, from, except, withRetries, limit));
    }

    /** Always reads from the start. None while the type is paused. */
    List<StoredMessage> lowest(String receiver, int limit) {
        return due(receiver, 0, Set.of(), true, limit);
    }

    private List<StoredMessage> due(String receiver, long from, Set<Long> except, boolean withRetries, int limit) {
        Sql range = range(receiver, from);
        Sql excepted = dialect().hasId(except);
        return hints.run(() -> {
            Sql which = range.and(unpaused(receiver));
            return query(
                    BEGINNING,
                    (withRetries ? byDueTime() + DUE : untried()) + " AND " + which.text()
                            + (except.isEmpty() ? "" : " AND NOT (" + excepted.text() + ")")
                            + inOrder()
                            + limit(limit),
                    owner.key(),
                    which.values(),
                    except.isEmpty() ? List.of() : excepted.values());
        });
    }

    /** The condition that the type of a receiver is not paused. Use it inside {@link IndexHints#run}. */
    Sql unpaused(String receiver) {
        return Sql.of(
                "(SELECT MIN(receiver) FROM " + byDueTime() + DUE + " AND " + OF_RECEIVER + ") IS NULL",
                pauses.key(),
                Collections.nCopies(2, MessageTable.typeOf(receiver)));
    }

    @Override
    public KeyRows keys() {
        return new KeyedMessages(this);
    }

    /** See {@link KeyRows#newest}. */
    List<Long> newestKeys(String receiver, int limit) {
        List<Long> keys = hints.run(() -> statements
                .of(ConnectionPurpose.BACKGROUND_READ)
                .query(
                        "SELECT event_key FROM " + byDueTime() + DUE + " AND " + OF_RECEIVER + backwards()
                                + limit(limit),
                        (row, number) -> row.getLong(1),
                        owner.key(),
                        receiver,
                        receiver));
        return keys.stream().filter(key -> key != KeyRows.NONE).toList();
    }

    /** See {@link KeyRows#changesAfter}. */
    List<KeyRows.Change> changesAfter(String receiver, long id, int limit) {
        Sql range = range(receiver, id == 0 ? 0 : id + 1);
        return hints.run(() -> {
            // backwards, PostgreSQL would not stop at the id
            String order = id == 0 ? backwards() : inOrder();
            String rest = " FROM " + byDueTime() + DUE + " AND " + range.text() + order + limit(limit) + ")";
            return statements
                    .of(ConnectionPurpose.BACKGROUND_READ)
                    .query(
                            "(SELECT id, event_key, 0" + rest + " UNION ALL (SELECT id, event_key, 1" + rest,
                            (row, number) -> new KeyRows.Change(row.getLong(1), row.getLong(2), row.getInt(3) == 1),
                            List.of(owner.key(), range.values(), notes.owner.key(), range.values()));
        });
    }

    private String backwards() {
        return inOrder().replace(",", " DESC,") + " DESC";
    }

    /** Only a comparison of rows lets PostgreSQL begin at an id within the range. */
    private Sql range(String receiver, long from) {
        if (from == 0) {
            return Sql.of(OF_RECEIVER, receiver, receiver);
        }
        return statements.dialect() == Dialect.POSTGRESQL
                ? Sql.of("(receiver, id) >= (?, ?) AND receiver <= ?", receiver, from, receiver)
                : Sql.of(OF_RECEIVER + " AND id >= ?", receiver, receiver, from);
    }

    /** Selects what has not failed. MySQL has no partial index for that, but such a row has no time for a retry. */
    private String untried() {
        return hints.tableWith(IndexHints.READY)
                        .map(hinted -> hinted + DUE + " AND retry_at = 0")
                        .orElseGet(() -> byDueTime() + DUE)
                + " AND failure IS NULL";
    }

    private TransactionDialect dialect() {
        return statements.transactions();
    }

    private String limit(int rows) {
        return statements.dialect().limit(rows);
    }

    /** Returns the table for a query that must follow the index on the due time. See {@link IndexHints#run}. */
    String byDueTime() {
        return hints.tableWith(IndexHints.DUE).orElse(table);
    }

    /** Continues a query of the due messages whose receivers come after this expression. */
    String behind(String receiver) {
        return " FROM " + byDueTime() + DUE + " AND receiver > " + receiver + inOrder();
    }

    /** H2 follows an index only if the order names all its columns. */
    String inOrder() {
        return " ORDER BY " + (isH2() ? "cluster_name, supervisor_name, due_at, " : "") + "receiver, id";
    }

    /** Has one entry for each message. H2 would pass all messages of the receiver itself, so it gets a higher bound too. */
    List<MessageTable.Head> rowsBehind(String receiver, int rows) {
        String select = "SELECT receiver, retry_at";
        return isH2()
                ? heads(select + behind("? AND receiver >= ?"), rows, receiver, receiver + "\1")
                : heads(select + behind("?"), rows, receiver);
    }

    private boolean isH2() {
        return statements.dialect() == Dialect.H2;
    }

    /** Runs such a query. The values follow those of the owner. */
    List<MessageTable.Head> heads(String sql, int rows, Object... values) {
        return statements
                .of(ConnectionPurpose.BACKGROUND_READ)
                .query(
                        sql + limit(rows),
                        (row, number) -> new MessageTable.Head(row.getString(1), row.getLong(2)),
                        owner.key(),
                        List.of(values));
    }

    List<StoredMessage> beginnings(String which, Object... values) {
        return query(BEGINNING, table + which, values);
    }

    @Override
    public @Nullable StoredMessage whole(StoredMessage message) {
        return whole(message, THIS_ONE);
    }

    @Nullable
    StoredMessage whole(StoredMessage message, String where) {
        return message.content().length < SMALL_BYTES
                ? message
                : query("content", table + where, keyOf(message)).stream()
                        .findFirst()
                        .orElse(null);
    }

    private List<StoredMessage> query(String content, String source, Object... values) {
        return statements
                .of(ConnectionPurpose.BACKGROUND_READ)
                .query(COLUMNS + content + " FROM " + source, DueMessages::messageIn, values);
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

    @Override
    public boolean putOff(StoredMessage event, MessageFailure failure, long now) {
        return note(event, failure, failure.dueAt(now), "", List.of());
    }

    boolean note(StoredMessage message, MessageFailure failure, long dueAt, String condition, List<?> ofCondition) {
        return StorableText.write(
                failure.cause(),
                cause -> write(
                        message, List.of(dueAt, failure.attempts(), failure.retryAt(), cause), condition, ofCondition));
    }

    private boolean write(StoredMessage message, List<?> note, String condition, List<?> ofCondition) {
        String noted = "due_at = ?, attempts = ?, retry_at = ?, failure = ?";
        List<?> which = List.of(keyOf(message), ofCondition);
        return statements
                        .tryingText()
                        .write(dialect().updateByIds(table) + " SET " + noted + THIS_ONE + condition, note, which)
                || (!dialect().countsUnchangedRows()
                        && statements
                                .of(ConnectionPurpose.BACKGROUND_READ)
                                .exists(
                                        "SELECT 1 FROM " + table + THIS_ONE + condition + " AND "
                                                + noted.replace(",", " AND"),
                                        which,
                                        note));
    }

    @Override
    public void delete(List<StoredMessage> events) {
        Sql these = dialect()
                .hasId(events.stream().map(StoredMessage::id).toList())
                .and(dialect().isOneOf(events));
        statements
                .of(ConnectionPurpose.BACKGROUND_WRITE)
                .change(dialect().deleteByIds(table) + " WHERE " + these.text(), these.values());
    }

    @Override
    public boolean rename(String former, String receiver) {
        Sql ids = Sql.of(
                "SELECT id FROM " + table + Owner.WHERE + " AND receiver = ?" + limit(1_000), owner.key(), former);
        Sql change = Sql.of(dialect().updateByIds(table) + " SET receiver = ? WHERE receiver = ?", receiver, former);
        return changeSelected(change, ids) > 0;
    }

    /**
     * Changes the rows whose ids a query selects, and returns their number. Only PostgreSQL gets it as a subquery: H2 would run it
     * again for each row, and MySQL would wait for open senders.
     *
     * @param change ends with a condition
     */
    int changeSelected(Sql change, Sql ids) {
        Statements.Runner writes = statements.of(ConnectionPurpose.BACKGROUND_WRITE);
        if (statements.dialect() == Dialect.POSTGRESQL) {
            return writes.change(change.and(Sql.of("id = ANY (ARRAY(" + ids.text() + "))", ids.values())));
        }
        List<Long> found = statements
                .of(ConnectionPurpose.BACKGROUND_READ)
                .query(ids.text(), (row, number) -> row.getLong(1), ids.values());
        return found.isEmpty() ? 0 : writes.change(change.and(dialect().hasId(found)));
    }

    /** Like {@link #changeSelected}, and returns the ids of the rows that it may have changed. */
    List<Long> changeAndList(Sql change, Sql ids) {
        Statements.Runner writes = statements.of(ConnectionPurpose.BACKGROUND_WRITE);
        if (statements.dialect() == Dialect.POSTGRESQL) {
            Sql both = change.and(Sql.of("id = ANY (ARRAY(" + ids.text() + "))", ids.values()));
            return writes.query(both.text() + " RETURNING id", (row, number) -> row.getLong(1), both.values());
        }
        List<Long> found = statements
                .of(ConnectionPurpose.BACKGROUND_READ)
                .query(ids.text(), (row, number) -> row.getLong(1), ids.values());
        return found.isEmpty() || writes.change(change.and(dialect().hasId(found))) == 0 ? List.of() : found;
    }

    static List<?> keyOf(StoredMessage message) {
        return List.of(message.id(), message.receiver(), message.dueSince());
    }
}
