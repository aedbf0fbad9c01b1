package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import static io.github.distributedsupervisor.boot.internal.jdbc.messages.DueMessages.DUE;
import static io.github.distributedsupervisor.boot.internal.jdbc.messages.DueMessages.IN_ANY_STATE;
import static io.github.distributedsupervisor.boot.internal.jdbc.messages.DueMessages.SMALL_BYTES;
import static io.github.distributedsupervisor.boot.internal.jdbc.messages.DueMessages.THIS_ONE;
import static io.github.distributedsupervisor.boot.internal.jdbc.messages.DueMessages.TYPE;
import static io.github.distributedsupervisor.boot.internal.jdbc.messages.DueMessages.keyOf;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.StoreConnections;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.TablePlace;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.IndexHints;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.SchemaScript;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TransactionDialect;
import io.github.distributedsupervisor.internal.bridge.EventRows;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.dao.DataAccessException;

/** The durable messages of one supervisor. */
public final class JdbcMessageTable implements MessageTable {

    private static final Logger LOGGER = LogText.logger(JdbcMessageTable.class);

    private static final int BATCH = 50;
    private static final int RELEASED_AT_ONCE = 1_000;
    private static final int DELETED_AT_ONCE = 5_000;
    private static final long SLOW_LOOKUP_MILLIS = 250;

    private static final String RANK = "CASE retry_at WHEN " + MessageFailure.NEVER + " THEN 0 WHEN "
            + MessageFailure.REFUSED + " THEN 2 ELSE 1 END";
    private static final String FAILED = Owner.WHERE + " AND failure IS NOT NULL";
    private static final String RETRYING = FAILED + " AND retry_at >= 0 AND retry_at < " + MessageFailure.NEVER;

    /** The last condition is true for each message. It lets PostgreSQL use its three partial indexes. */
    static final String TO_RECEIVER =
            "receiver = ? AND (due_at = 0 OR due_at > 0 OR (failure IS NOT NULL AND retry_at < 0))";

    private final Statements statements;
    private final Tables tables;
    private final MessageInserts inserts;
    private final DueMessages rows;
    private final ReceiverWalk walk;
    private final BacklogCounts counts;
    private final NamedMessages names;
    private final KeyNotes notes;
    private final TableGrowth growth;
    private final String table;
    private final Owner owner;
    private final Dialect dialect;
    private final TransactionDialect forms;
    private final MessagePolicies policies;
    private final Sender sender;
    private final AtomicBoolean advisedIndex = new AtomicBoolean();

    /** Has one row for each paused type, so that a pause needs no other table. No supervisor can have this name. */
    private final Owner pauses;

    /** Lies in the future when a test has released the retries of events early, which a sweep must then find. */
    private final AtomicLong releasedUntil = new AtomicLong();

    private volatile boolean exists;

    /** The transaction of the thread that sends a message. */
    public interface Sender {

        /** Null when there is none. Throws an exception when a message could not commit with it. */
        @Nullable
        Connection connection(String receiver);

        void afterCommit(Runnable action);

        /** See {@link MessageTable#inBulk}. */
        default void inBulk(Runnable sends) {
            sends.run();
        }

        /** See {@link MessageTable#insertInTransaction}. */
        boolean insert(MessageInserts inserts, NewMessage message, Runnable committed);
    }

    public JdbcMessageTable(
            Statements statements,
            Tables tables,
            TablePlace place,
            Owner owner,
            MessagePolicies policies,
            Sender sender) {
        this.statements = statements;
        this.tables = tables;
        this.inserts = new MessageInserts(statements, tables, place, owner);
        this.pauses = new Owner(owner.cluster(), "~paused " + owner.supervisor());
        this.table = tables.message();
        this.owner = owner;
        this.dialect = statements.dialect();
        this.forms = place.dialect;
        this.policies = policies;
        IndexHints hints = new IndexHints(statements, table);
        this.notes = new KeyNotes(statements, table, owner, hints);
        this.rows = new DueMessages(statements, table, owner, pauses, hints, new EventBookmarks(), notes);
        this.growth = new TableGrowth();
        this.walk = new ReceiverWalk(rows);
        this.counts = new BacklogCounts(rows, walk);
        this.names = new NamedMessages(rows, NamedMessages.markersOf(owner), counts::forgetDue);
        this.sender = sender;
    }

    @Override
    public MessagePolicies policies() {
        return policies;
    }

    @Override
    public EventRows events() {
        return rows;
    }

    // ---- senders

    @Override
    public boolean insertInTransaction(NewMessage message, Runnable committed) {
        return sender.insert(
                inserts,
                message,
                message.key() == KeyRows.NONE || message.delayed()
                        ? committed
                        : notes.afterCommit(message.receiver(), committed));
    }

    @Override
    public void inBulk(Runnable sends) {
        sender.inBulk(sends);
    }

    @Override
    public boolean hasTransaction(String receiver) {
        return sender.connection(receiver) != null;
    }

    @Override
    public void insert(NewMessage message) {
        inserts.alone(List.of(message));
    }

    @Override
    public void insertAll(List<NewMessage> messages) {
        inserts.alone(messages);
    }

    @Override
    public boolean settleNames(long now) {
        return names.settleSome(now);
    }

    @Override
    public boolean isWithdrawn(StoredMessage message, String name, long now) {
        return names.isWithdrawn(message, name, now);
    }

    // ---- receivers

    @Override
    public Batch next(String receiver) {
        List<StoredMessage> read = rows.lowest(receiver, BATCH);
        List<StoredMessage> small = read.stream()
                .takeWhile(message -> message.content().length < SMALL_BYTES)
                .toList();
        if (small.isEmpty() && !read.isEmpty()) {
            return new Batch(Stream.ofNullable(rows.whole(read.get(0))).toList(), true);
        }
        return Batch.limited(small, small.size() < read.size() || read.size() == BATCH);
    }

    @Override
    public Optional<StoredMessage> first(String receiver) {
        return rows.lowest(receiver, 1).stream().findFirst().map(rows::whole);
    }

    @Override
    public List<StoredMessage> failedOf(String receiver) {
        return rows.beginnings(
                DUE + " AND receiver = ? AND retry_at > 0" + dialect.limit(BATCH), owner.key(), receiver);
    }

    private Set<String> names(ConnectionPurpose purpose, String sql, Object... values) {
        return Set.copyOf(statements.of(purpose).query(sql, (row, number) -> row.getString(1), values));
    }

    /** In the transaction that has handled them. They have one receiver. */
    public static Sql deletion(Statements statements, TablePlace place, List<StoredMessage> messages) {
        String delete = place.dialect.deleteByIds(place.message) + statements.planMark();
        if (messages.size() == 1) {
            return new Sql(delete + THIS_ONE, keyOf(messages.get(0)));
        }
        return Sql.of(
                        delete + " WHERE receiver = ? AND due_at + 0 = 0",
                        messages.get(0).receiver())
                .and(place.dialect.hasId(
                        messages.stream().map(StoredMessage::id).toList()))
                .and(place.dialect.isOneOf(messages));
    }

    @Override
    public boolean fail(StoredMessage message, MessageFailure failure, long incarnation) {
        boolean owned = incarnation != ANY_INCARNATION;
        return rows.note(
                message,
                failure,
                failure.retryAt() == MessageFailure.REFUSED ? -1L : 0L,
                owned ? " AND " + hasChild("c.incarnation = ?") : "",
                owned ? List.of(owner.key(), message.receiver(), incarnation) : List.of());
    }

    private String hasChild(String condition) {
        return "EXISTS (SELECT 1 FROM " + tables.child()
                + " c WHERE c.cluster_name = ? AND c.supervisor_name = ? AND c.child_name = ? AND " + condition + ")";
    }

    @Override
    public boolean drop(StoredMessage message) {
        String sql = forms.deleteByIds(table) + THIS_ONE + " AND NOT " + hasChild("NOT c.removed");
        return statements
                .of(ConnectionPurpose.BACKGROUND_WRITE)
                .write(sql, keyOf(message), owner.key(), message.receiver());
    }

    /** Format 11 has the id of the start behind its number and the key. */
    @Override
    public void deleteOwn(Map<UUID, String> ended) {
        List<byte[]> starts = ended.keySet().stream()
                .map(id -> ByteBuffer.allocate(16)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits())
                        .array())
                .toList();
        deleteWhere(
                owner,
                forms.hasReceiver(ended.values())
                        .and(Sql.of(
                                "(due_at > 0 OR (failure IS NOT NULL AND retry_at < 0))"
                                        + " AND SUBSTRING(content FROM 18 FOR 16) IN ("
                                        + Sql.repeated("?", starts.size()) + ")",
                                starts)));
    }

    @Override
    public Set<String> withMessages(List<String> receivers, boolean alsoDelayed) {
        // an expiry can wait, but a caller waits for an end or a failover
        ConnectionPurpose purpose = alsoDelayed ? ConnectionPurpose.BACKGROUND_READ : ConnectionPurpose.READ;
        if (!exists(purpose)) {
            return Set.of();
        }
        Sql named = forms.hasReceiver(receivers);
        String sql = "SELECT DISTINCT receiver FROM " + table + Owner.WHERE + " AND " + named.text() + " AND due_at ";
        List<?> values = List.of(owner.key(), named.values());
        long began = System.nanoTime();
        Set<String> found = alsoDelayed
                ? names(purpose, sql + "= 0 UNION " + sql + "> 0", values, values)
                : names(purpose, sql + "= 0", values);
        if (alsoDelayed && StoreConnections.millisSince(began) > SLOW_LOOKUP_MILLIS && !advisedIndex.getAndSet(true)) {
            LOGGER.info(
                    "It was slow to look for delayed messages to children that expire. If the table '{}' lacks the index for that, copy supervised_message_awaited from the script {} in the starter's jar",
                    table,
                    SchemaScript.of(dialect).path());
        }
        return found;
    }

    // ---- sweeps

    private boolean exists(ConnectionPurpose purpose) {
        if (!exists) {
            Sql sql = forms.existenceOf(table);
            exists = statements.of(purpose).exists(sql.text(), sql.values());
        }
        return exists;
    }

    @Override
    public boolean hasAny() {
        String sql = "SELECT 1 FROM " + table + " WHERE cluster_name = ? AND supervisor_name IN (?, ?, ?)"
                + dialect.limit(1);
        List<String> others = List.of(pauses.supervisor(), names.markers().supervisor());
        try {
            return exists(ConnectionPurpose.BACKGROUND_READ) && hasRow(Sql.of(sql, owner.key(), others));
        } catch (DataAccessException e) {
            exists = false;
            if (MessageInserts.isDenied(e.getCause()) && !exists(ConnectionPurpose.BACKGROUND_READ)) {
                return false;
            }
            throw e;
        }
    }

    /** Each sweep asks this, so it also watches the size of the table. */
    private boolean hasRow(Sql query) {
        Statements.Runner reads = statements.of(ConnectionPurpose.BACKGROUND_READ);
        if (dialect != Dialect.POSTGRESQL) {
            return reads.exists(query.text(), query.values());
        }
        Map.Entry<Boolean, Long> found = reads.query(
                        "SELECT EXISTS (" + query.text() + "), pg_relation_size(to_regclass(?))",
                        (row, number) -> Map.entry(row.getBoolean(1), row.getLong(2)),
                        query.values(),
                        table)
                .get(0);
        if (growth.outdatesPlans(found.getValue())) {
            statements.planAgain();
        }
        return found.getKey();
    }

    @Override
    public boolean explain(String type, String cause) {
        String some = "SELECT id FROM " + table + DUE + " AND failure IS NULL AND " + TYPE + " = ?"
                + dialect.limit(RELEASED_AT_ONCE) + forms.unlessLocked();
        String change = forms.updateByIds(table) + " SET failure = ? WHERE failure IS NULL";
        return StorableText.write(
                cause,
                text -> rows.changeSelected(Sql.of(change, text), Sql.of(some, owner.key(), type)) == RELEASED_AT_ONCE);
    }

    @Override
    public boolean releaseDelayed(long now) {
        releasedUntil.accumulateAndGet(now, Math::max);
        return rows.hints().run(() -> releaseBatch(now));
    }

    private boolean releaseBatch(long now) {
        // MySQL locks all that such a query reads, so it needs the index
        String unlessLocked = rows.hints().tableWith(IndexHints.DUE).isPresent()
                ? statements.transactions().lockOrSkip()
                : forms.unlessLocked();
        String due = "SELECT id FROM " + rows.byDueTime() + DueMessages.DELAYED + " AND due_at <= ? ORDER BY due_at"
                + dialect.limit(RELEASED_AT_ONCE) + unlessLocked;
        List<Long> released = rows.changeAndList(
                Sql.of(forms.updateByIds(table) + " SET due_at = 0 WHERE due_at + 0 BETWEEN 1 AND ?", now),
                Sql.of(due, owner.key(), now));
        notes.released(released);
        return released.size() == RELEASED_AT_ONCE;
    }

    @Override
    public void updateNotes() {
        notes.update();
    }

    @Override
    public List<Head> heads(String after, int limit) {
        return rows.bookmarks().found(rows.hints().run(() -> new HeadFinder(rows).heads(after, limit)));
    }

    @Override
    public List<Head> readyHeads(long now, String after, int limit, Types types) {
        ReadyHeads ready = new ReadyHeads(rows, walk, Math.max(now, releasedUntil.get()), types);
        return rows.bookmarks().found(rows.hints().run(() -> ready.after(after, limit)));
    }

    // ---- operators

    @Override
    public Set<String> pausedTypes() {
        return exists(ConnectionPurpose.BACKGROUND_READ)
                ? names(ConnectionPurpose.BACKGROUND_READ, "SELECT receiver FROM " + table + DUE, pauses.key())
                : Set.of();
    }

    @Override
    public void setPaused(String type, boolean paused) {
        if (paused == pausedTypes().contains(type)) {
            return;
        }
        if (paused) {
            statements
                    .of(ConnectionPurpose.WRITE)
                    .writeOrFail(
                            "INSERT INTO " + table + MessageInserts.INSERTED + " VALUES (?, ?, ?, 0, 0, ?)",
                            pauses.key(),
                            type,
                            new byte[0]);
        } else {
            deleteWhere(pauses, Sql.of("due_at = 0 AND receiver = ?", type));
        }
    }

    @Override
    public Map<String, MessageBacklog> backlog(long now) {
        return counts.all(now);
    }

    @Override
    public MessageBacklog backlogOf(String receiver, long now) {
        return counts.of(receiver, now);
    }

    @Override
    public Map<String, MessageBacklog> recentBacklog(long now, Types types) {
        return rows.hints().run(() -> counts.recent(now, types));
    }

    @Override
    public Map<String, Long> retrying() {
        String sql =
                "SELECT " + TYPE + " AS receiver_type, COUNT(*) FROM " + table + RETRYING + " GROUP BY receiver_type";
        return numbers(String.class, new Sql(sql, owner.key()));
    }

    /** Takes the due time of the message for a retry without a delay, which has no time of its own. */
    @Override
    public Map<Long, Long> nextAttempts(List<Long> ids) {
        String sql = "SELECT id, GREATEST(retry_at, due_since) FROM " + table + RETRYING;
        return numbers(Long.class, new Sql(sql, owner.key()).and(forms.hasId(ids)));
    }

    private <K> Map<K, Long> numbers(Class<K> key, Sql sql) {
        return statements
                .of(ConnectionPurpose.BACKGROUND_READ)
                .query(sql.text(), (row, number) -> Map.entry(row.getObject(1, key), row.getLong(2)), sql.values())
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public List<StoredMessage> failed(@Nullable String type, Position after, int limit) {
        return rows.beginnings(
                FAILED + " AND (" + RANK + ", id) > (?, ?)" + (type == null ? "" : " AND " + TYPE + " = ?")
                        + " ORDER BY " + RANK + ", id" + dialect.limit(limit),
                owner.key(),
                after.rank(),
                after.id(),
                type == null ? List.of() : type);
    }

    @Override
    public List<Long> failedIds(String type, boolean alsoNoted, long after, int limit) {
        String sql = "SELECT id FROM " + table + FAILED + (alsoNoted ? "" : " AND retry_at <> 0") + " AND " + TYPE
                + " = ? AND id > ? ORDER BY id" + dialect.limit(limit);
        return statements
                .of(ConnectionPurpose.BACKGROUND_READ)
                .query(sql, (row, number) -> row.getLong(1), owner.key(), type, after);
    }

    @Override
    public int repeat(List<Long> ids) {
        return change(
                forms.updateByIds(table) + " SET due_at = 0, attempts = 0, retry_at = 0, failure = NULL" + FAILED, ids);
    }

    @Override
    public int discard(List<Long> ids) {
        return change(forms.deleteByIds(table) + FAILED, ids);
    }

    @Override
    public int deleteByIds(List<Long> ids) {
        return change(forms.deleteByIds(table) + Owner.WHERE, ids);
    }

    @Override
    public List<StoredMessage> search(byte[] text, byte[] markOfEvents, long after, int limit) {
        return new OriginSearch(rows).after(after, text, markOfEvents, limit);
    }

    /** The sum keeps the planner from reading all messages by their ids. */
    @Override
    public List<StoredMessage> addressedTo(String receiver, long after, int limit) {
        return exists(ConnectionPurpose.READ)
                ? rows.beginnings(
                        Owner.WHERE + " AND " + TO_RECEIVER + " AND id + 0 > ? ORDER BY id + 0" + dialect.limit(limit),
                        owner.key(),
                        receiver,
                        after)
                : List.of();
    }

    @Override
    public void forward(List<StoredMessage> messages, String receiver) {
        Sql change = Sql.of(
                forms.updateByIds(table) + " SET receiver = ?" + Owner.WHERE + " AND receiver = ?",
                receiver,
                owner.key(),
                messages.get(0).receiver());
        statements
                .of(ConnectionPurpose.WRITE)
                .change(change.and(
                        forms.hasId(messages.stream().map(StoredMessage::id).toList())));
    }

    @Override
    public void rewrite(StoredMessage message, byte[] content) {
        statements
                .of(ConnectionPurpose.WRITE)
                .write(forms.updateByIds(table) + " SET content = ?" + IN_ANY_STATE, content, keyOf(message));
    }

    @Override
    public Optional<StoredMessage> complete(StoredMessage beginning) {
        return Optional.ofNullable(rows.whole(beginning, IN_ANY_STATE));
    }

    @Override
    public boolean deleteAll(String receiver) {
        return deleteWhere(owner, Sql.of(TO_RECEIVER, receiver));
    }

    /** Returns whether there was a row. */
    private boolean deleteWhere(Owner whose, Sql condition) {
        Sql ids = Sql.of(
                "SELECT id FROM " + table + Owner.WHERE + " AND " + condition.text() + dialect.limit(DELETED_AT_ONCE),
                whose.key(),
                condition.values());
        Sql deletion = Sql.of(forms.deleteByIds(table) + forms.whereAnyMessage());
        long all = 0;
        long deleted;
        do {
            deleted = rows.changeSelected(deletion, ids);
            all += deleted;
        } while (deleted > DELETED_AT_ONCE / 2); // the receiver may have deleted some of a full batch
        if (all > 0) {
            counts.forget();
        }
        return all > 0;
    }

    @Override
    public void clear() {
        List.of(owner, pauses, names.markers(), notes.owner).forEach(whose -> deleteWhere(whose, Sql.of("1 = 1")));
    }

    private int change(String change, List<Long> ids) {
        Sql statement = new Sql(change, owner.key()).and(forms.hasId(ids));
        int changed = notes.around(
                ids, () -> statements.once(ConnectionPurpose.BACKGROUND_WRITE).change(statement));
        counts.forget();
        return changed;
    }
}
