package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.internal.transactions.EventRows;
import io.github.distributedsupervisor.internal.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import io.github.distributedsupervisor.internal.transactions.StoredMessage;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the due messages of one receiver, and has the statements of a listener. */
record DueMessages(Statements statements, String table, Owner owner, Owner pauses, IndexHints hints)
        implements EventRows {

    /** A larger message is read alone. */
    static final int SMALL_BYTES = 16_384;

    static final String DUE = Owner.WHERE + " AND due_at = 0";

    /** An id can be used again after a restore. The sum keeps the planner from a partial index that it takes for empty. */
    static final String THIS_ONE = " WHERE id = ? AND receiver = ? AND due_since = ? AND due_at + 0 = 0";

    static final String BEGINNING = "SUBSTRING(content FROM 1 FOR " + SMALL_BYTES + ")";
    private static final String COLUMNS = "SELECT id, receiver, due_since, attempts, retry_at, failure, ";

    /** The range leaves the planner only one index. With an equality, it may prefer to read all messages by their ids. */
    private static final String OF_RECEIVER = DUE + " AND receiver >= ? AND receiver <= ?";

    @Override
    public List<StoredMessage> due(String receiver, Set<Long> except, boolean withRetries, int limit) {
        Sql excepted = dialect().hasId(except);
        return hints.run(() -> query(
                BEGINNING,
                (withRetries ? byDueTime() + OF_RECEIVER : untriedOfReceiver()) + " AND (SELECT MIN(receiver) FROM "
                        + byDueTime() + OF_RECEIVER + ") IS NULL"
                        + (except.isEmpty() ? "" : " AND NOT (" + excepted.text() + ")")
                        + " ORDER BY receiver, id"
                        + limit(limit),
                owner.key(),
                receiver,
                receiver,
                pauses.key(),
                Collections.nCopies(2, MessageTable.typeOf(receiver)),
                except.isEmpty() ? List.of() : excepted.values()));
    }

    /** Selects what has not failed. MySQL has no partial index for that, but such a row has no time for a retry. */
    private String untriedOfReceiver() {
        return hints.tableWith(IndexHints.READY)
                        .map(hinted -> hinted + OF_RECEIVER + " AND retry_at = 0")
                        .orElseGet(() -> byDueTime() + OF_RECEIVER)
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
        return " FROM " + byDueTime() + DUE + " AND receiver > " + receiver + " ORDER BY receiver, id";
    }

    /** Runs such a query. The values follow those of the owner. */
    List<MessageTable.Head> heads(String sql, int rows, Object... values) {
        return statements
                .of(Purpose.BACKGROUND_READ)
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
        return message.content().length < SMALL_BYTES
                ? message
                : query("content", table + THIS_ONE, keyOf(message)).stream()
                        .findFirst()
                        .orElse(null);
    }

    private List<StoredMessage> query(String content, String source, Object... values) {
        return statements
                .of(Purpose.BACKGROUND_READ)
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
                                .of(Purpose.BACKGROUND_READ)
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
                .of(Purpose.BACKGROUND_WRITE)
                .change(dialect().deleteByIds(table) + " WHERE " + these.text(), these.values());
    }

    @Override
    public boolean rename(String former, String receiver) {
        Sql ids = Sql.of(
                "SELECT id FROM " + table + Owner.WHERE + " AND receiver = ?" + limit(1_000), owner.key(), former);
        Sql change = Sql.of(dialect().updateByIds(table) + " SET receiver = ? WHERE receiver = ?", receiver, former);
        return dialect().changeSelected(statements, change, ids) > 0;
    }

    static List<?> keyOf(StoredMessage message) {
        return List.of(message.id(), message.receiver(), message.dueSince());
    }
}
