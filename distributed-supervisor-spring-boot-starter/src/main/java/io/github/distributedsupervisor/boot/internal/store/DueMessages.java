package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.internal.transactions.EventRows;
import io.github.distributedsupervisor.internal.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import io.github.distributedsupervisor.internal.transactions.StoredMessage;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the due messages of one receiver, and has the statements of a listener. */
record DueMessages(Statements statements, String table, Owner owner, Owner pauses) implements EventRows {

    /** A larger message is read alone. */
    static final int SMALL_BYTES = 16_384;

    static final String DUE = Owner.WHERE + " AND due_at = 0";

    /** An id can be used again after a restore. */
    static final String THIS_ONE = " WHERE id = ? AND receiver = ? AND due_since = ? AND due_at = 0";

    private static final String COLUMNS = "SELECT id, receiver, due_since, attempts, retry_at, failure, ";

    /** The range leaves the planner only one index. With an equality, it may prefer to read all messages by their ids. */
    private static final String OF_RECEIVER = DUE + " AND receiver >= ? AND receiver <= ?";

    @Override
    public List<StoredMessage> due(String receiver, Set<Long> except, boolean withRetries, int limit) {
        return beginnings(
                OF_RECEIVER + " AND (SELECT MIN(receiver) FROM " + table + OF_RECEIVER + ") IS NULL"
                        + (withRetries ? "" : " AND failure IS NULL") + (except.isEmpty() ? "" : " AND id <> ALL (?)")
                        + " ORDER BY receiver, id"
                        + Objects.requireNonNull(statements.dialect()).limit(limit),
                owner.key(),
                receiver,
                receiver,
                pauses.key(),
                Collections.nCopies(2, MessageTable.typeOf(receiver)),
                except.isEmpty() ? List.of() : arrayOf(except));
    }

    List<StoredMessage> beginnings(String which, Object... values) {
        return query("SUBSTRING(content FROM 1 FOR " + SMALL_BYTES + ")", which, values);
    }

    @Override
    public @Nullable StoredMessage whole(StoredMessage message) {
        return message.content().length < SMALL_BYTES
                ? message
                : query("content", THIS_ONE, keyOf(message)).stream()
                        .findFirst()
                        .orElse(null);
    }

    private List<StoredMessage> query(String content, String which, Object... values) {
        return statements
                .of(Purpose.READ)
                .query(COLUMNS + content + " FROM " + table + which, DueMessages::messageIn, values);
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
        return statements
                .of(Purpose.WRITE)
                .write(
                        "UPDATE " + table + " SET due_at = ?, attempts = ?, retry_at = ?, failure = ?" + THIS_ONE
                                + condition,
                        dueAt,
                        failure.attempts(),
                        failure.retryAt(),
                        failure.cause(),
                        keyOf(message),
                        ofCondition);
    }

    @Override
    public void delete(List<StoredMessage> events) {
        Statements.ArrayOf ids = arrayOf(events.stream().map(StoredMessage::id).toList());
        statements
                .of(Purpose.WRITE)
                .change(
                        "DELETE FROM " + table
                                + " WHERE id = ANY (?) AND (id, due_since) IN (SELECT * FROM UNNEST(CAST(? AS BIGINT ARRAY), CAST(? AS BIGINT ARRAY)))",
                        ids,
                        ids,
                        arrayOf(events.stream().map(StoredMessage::dueSince).toList()));
    }

    @Override
    public boolean rename(String former, String receiver) {
        List<Long> ids = statements
                .of(Purpose.READ)
                .query(
                        "SELECT id FROM " + table + Owner.WHERE + " AND receiver = ? FETCH FIRST 1000 ROWS ONLY",
                        (row, number) -> row.getLong(1),
                        owner.key(),
                        former);
        return statements
                .of(Purpose.WRITE)
                .touch(
                        "UPDATE " + table + " SET receiver = ? WHERE receiver = ? AND id = ANY (?)",
                        receiver,
                        former,
                        arrayOf(ids));
    }

    static List<?> keyOf(StoredMessage message) {
        return List.of(message.id(), message.receiver(), message.dueSince());
    }

    static Statements.ArrayOf arrayOf(Collection<Long> numbers) {
        return new Statements.ArrayOf("bigint", numbers.toArray(Long[]::new));
    }
}
