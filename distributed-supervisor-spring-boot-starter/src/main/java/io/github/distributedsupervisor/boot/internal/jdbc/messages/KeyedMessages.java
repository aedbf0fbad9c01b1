package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import static io.github.distributedsupervisor.boot.internal.jdbc.messages.DueMessages.DUE;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.IndexHints;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.TableIndex;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TransactionDialect;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.KeyVariants;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Scope;

/**
 * Finds the first events of each key. It jumps through an index from key to key, so the backlog of a key costs nothing.
 * PostgreSQL does that within one statement. The other databases read a few rows behind the last key, again and again.
 */
record KeyedMessages(DueMessages due) implements KeyRows {

    static final String DETAILS = "message_name, CASE WHEN failure IS NULL THEN 0 ELSE 1 END AS failed";

    private static final int ADOPTED_AT_ONCE = 1_000;
    private static final int MOST_STATEMENTS = 8;
    private static final int KEYS_IN_UNION = 25;

    @Override
    public Page after(Scope scope, long key, int keys) {
        Page page = isPostgres() ? jump(scope, key, keys) : due.hints().run(() -> scan(scope, key, keys));
        return new Page(new SharedHashes(this, scope).split(page.rows()), page.last());
    }

    private Page jump(Scope scope, long after, int keys) {
        List<?> listener = listener(scope);
        List<First> rows = firstOf(
                scope,
                Sql.of(
                        "(WITH RECURSIVE w AS ((SELECT event_key" + from(">", "?", 1)
                                + ") UNION ALL SELECT n.* FROM w, LATERAL (SELECT event_key"
                                + from(">", "w.event_key", 1) + ") n) SELECT * FROM w LIMIT " + keys + ") k",
                        listener,
                        after,
                        Collections.nCopies(3, listener)));
        boolean isFull = rows.stream().map(First::key).distinct().count() == keys;
        return new Page(rows, isFull ? rows.get(rows.size() - 1).key() : HIGHEST);
    }

    private List<First> firstOf(Scope scope, Sql keys) {
        return describe(
                scope,
                Sql.of(
                        "SELECT f.* FROM " + keys.text() + ", LATERAL (SELECT event_key, id, message_name, failed"
                                + from(">=", "k.event_key", scope.perKey()) + " AND event_key = k.event_key) f",
                        keys.values(),
                        Collections.nCopies(2, listener(scope))));
    }

    /**
     * Continues a query of the listener's rows among the next ones in PostgreSQL's index. Only that index has the sum in its
     * condition. Without statistics, the planner might otherwise take another one, and sort all events for each key.
     */
    private String from(String comparison, String key, int rows) {
        String columns = "cluster_name, supervisor_name, receiver, event_key";
        return " FROM (SELECT " + columns + ", id, " + DETAILS + " FROM " + due.table()
                + " WHERE due_at + 0 = 0 AND event_key IS NOT NULL AND (" + columns + ") " + comparison + " (?, ?, ?, "
                + key
                + ") ORDER BY " + columns + ", id LIMIT " + rows + ") x" + Owner.WHERE + " AND receiver = ?";
    }

    private Page scan(Scope scope, long after, int keys) {
        Map<Long, List<First>> byKey = new TreeMap<>();
        long last = after;
        int expected = Math.min(keys, 2);
        for (int i = 0; i < MOST_STATEMENTS && last < HIGHEST && byKey.size() < keys; i++) {
            int limit = (2 * expected + 1) * scope.perKey();
            List<First> rows = describe(scope, Sql.of(lowest("event_key >= ?", limit), listener(scope), last + 1));
            Map<Long, List<First>> found = rows.stream().collect(Collectors.groupingBy(First::key));
            last = rows.size() < limit ? HIGHEST : rows.get(limit - 1).key();
            if (last < HIGHEST && Objects.requireNonNull(found.get(last)).size() < scope.perKey()) {
                found.remove(last--); // the limit may have cut it
            }
            byKey.putAll(found);
            expected = Math.min(keys, 4 * found.size());
        }
        return new Page(
                byKey.values().stream()
                        .flatMap(rows -> rows.stream().limit(scope.perKey()))
                        .toList(),
                last);
    }

    @Override
    public List<First> of(Scope scope, List<Long> keys) {
        return new SharedHashes(this, scope).split(lookUp(scope, keys));
    }

    private List<First> lookUp(Scope scope, List<Long> keys) {
        if (isPostgres()) {
            Sql.ArrayOf array = new Sql.ArrayOf("bigint", keys.toArray(Long[]::new));
            return firstOf(scope, Sql.of("UNNEST(CAST(? AS BIGINT ARRAY)) AS k (event_key)", array));
        }
        return IntStream.iterate(0, from -> from < keys.size(), from -> from + KEYS_IN_UNION)
                .mapToObj(from -> keys.subList(from, Math.min(keys.size(), from + KEYS_IN_UNION)))
                .flatMap(some -> due.hints().run(() -> describe(scope, union(scope, some))).stream())
                .toList();
    }

    private Sql union(Scope scope, List<Long> keys) {
        String one = "(" + lowest("event_key = ?", scope.perKey()) + ")";
        return new Sql(
                String.join(" UNION ALL ", Collections.nCopies(keys.size(), one)),
                keys.stream().map(key -> List.of(listener(scope), key)).toList());
    }

    /** H2 follows an index only if the order names all its columns. */
    private String lowest(String keys, int rows) {
        return "SELECT event_key, id, " + DETAILS + " FROM " + ofListener()
                + " AND " + keys + " ORDER BY " + (dialect() == Dialect.H2 ? "receiver, due_at, " : "")
                + "event_key, id" + dialect().limit(rows);
    }

    String ofListener() {
        String isDue = isPostgres() ? "due_at + 0 = 0" : "due_at = 0";
        return tableWith(IndexHints.KEYED) + Owner.WHERE + " AND " + isDue + " AND receiver = ?";
    }

    List<?> listener(Scope scope) {
        return List.of(due.owner().key(), scope.receiver());
    }

    /** Asks in the same statement what is before each row, because a sweep or an operator may change that at any time. */
    private List<First> describe(Scope scope, Sql rows) {
        List<Sql> earlier = holders(scope).stream().map(this::earlier).toList();
        return reads().query(
                        "SELECT m.event_key, m.id, m.failed, CASE WHEN "
                                + earlier.stream().map(Sql::text).collect(Collectors.joining(" OR "))
                                + " THEN 1 ELSE 0 END, m.message_name FROM (" + rows.text()
                                + ") m ORDER BY m.event_key, m.id",
                        (row, number) -> new First(
                                row.getLong(1),
                                row.getLong(2),
                                row.getInt(3) == 1,
                                row.getInt(4) == 1,
                                variantOf(scope.receiver(), row.getLong(1), row.getString(5))),
                        earlier.stream().map(Sql::values).toList(),
                        rows.values());
    }

    private static long variantOf(String receiver, long key, @Nullable String name) {
        return name == null ? KeyVariants.ANY : VariantNames.of(receiver, key).variantIn(name);
    }

    /** Each continues a query of one kind of the events that hold back the later ones of their keys. */
    List<Sql> holders(Scope scope) {
        List<String> receivers = new ArrayList<>(scope.formerReceivers());
        receivers.add(scope.receiver());
        String failed = "retry_at > 0" + (scope.isOrdered() ? "" : " AND retry_at < " + MessageFailure.NEVER);
        List<Sql> holders = new ArrayList<>(List.of(source(IndexHints.HOLDING, failed, receivers)));
        if (scope.isOrdered()) {
            scope.formerReceivers().forEach(name -> holders.add(source(IndexHints.KEYED, "due_at = 0", List.of(name))));
        }
        return holders;
    }

    private Sql source(TableIndex index, String condition, List<String> receivers) {
        return Sql.of(
                " FROM " + tableWith(index) + Owner.WHERE + " AND " + condition + " AND receiver IN ("
                        + Sql.repeated("?", receivers.size()) + ")",
                due.owner().key(),
                receivers);
    }

    /** The condition that such an event comes before the row {@code m} in its key. */
    private Sql earlier(Sql source) {
        return new Sql(
                isPostgres()
                        ? "(SELECT id" + source.text()
                                + " AND event_key BETWEEN m.event_key AND m.event_key ORDER BY event_key, id LIMIT 1) < m.id"
                        : "EXISTS (SELECT 1" + source.text() + " AND event_key = m.event_key AND id < m.id)",
                source.values());
    }

    @Override
    public List<Failed> failed(String receiver, long key, long after, int limit) {
        Map<Long, Long> variants = new HashMap<>();
        due.hints()
                .run(() -> {
                    Sql source = source(IndexHints.HOLDING, "retry_at > 0", List.of(receiver));
                    return reads().query(
                                    "SELECT id, message_name" + source.text() + " AND event_key BETWEEN ? AND ?"
                                            + " AND id + 0 > ? ORDER BY event_key, id"
                                            + dialect().limit(limit),
                                    (row, number) ->
                                            Map.entry(row.getLong(1), variantOf(receiver, key, row.getString(2))),
                                    source.values(),
                                    key,
                                    key,
                                    after);
                })
                .forEach(row -> variants.put(row.getKey(), row.getValue()));
        if (variants.isEmpty()) {
            return List.of();
        }
        Sql these = due.statements().transactions().hasId(variants.keySet());
        return due.beginnings(" WHERE " + these.text() + " ORDER BY id", these.values()).stream()
                .map(event -> new Failed(event, Objects.requireNonNull(variants.get(event.id()))))
                .toList();
    }

    @Override
    public List<Change> changesAfter(String receiver, long id, int limit) {
        return due.changesAfter(receiver, id, limit);
    }

    @Override
    public List<Long> newest(String receiver, int limit) {
        return due.newestKeys(receiver, limit);
    }

    /** The sum keeps the planner from all indexes but the primary key. */
    @Override
    public List<StoredMessage> withIds(String receiver, List<Long> ids) {
        Sql these = due.statements().transactions().hasId(ids);
        return due.hints().run(() -> {
            Sql unpaused = due.unpaused(receiver);
            return due.beginnings(
                    " WHERE " + these.text() + " AND due_at + 0 = 0 AND " + unpaused.text(),
                    these.values(),
                    unpaused.values());
        });
    }

    @Override
    public boolean adopt(String receiver) {
        TransactionDialect forms = due.statements().transactions();
        Sql change = Sql.of(forms.updateByIds(due.table()) + " SET event_key = id WHERE event_key IS NULL");
        return due.hints().run(() -> {
            String ids = "SELECT id FROM " + tableWith(IndexHints.KEYED) + DUE + " AND event_key IS NULL AND receiver "
                    + (isPostgres() ? "BETWEEN ? AND ? ORDER BY receiver, id" : "IN (?, ?) ORDER BY id")
                    + dialect().limit(ADOPTED_AT_ONCE) + forms.unlessLocked();
            Sql keyless = Sql.of(ids, due.owner().key(), receiver, receiver);
            return due.changeSelected(change, keyless) > 0;
        });
    }

    @Override
    public List<Keyed> withPlainKeys(String receiver, int limit) {
        Map<Long, Long> keys = new HashMap<>();
        due.hints()
                .run(() -> {
                    Sql both = plainKeys(receiver, limit);
                    return reads().query(
                                    both.text(),
                                    (row, number) -> Map.entry(row.getLong(2), row.getLong(1)),
                                    both.values());
                })
                .forEach(row -> keys.put(row.getKey(), row.getValue()));
        if (keys.isEmpty()) {
            return List.of();
        }
        Sql these = due.statements().transactions().hasId(keys.keySet());
        return due.beginnings(" WHERE " + these.text(), these.values()).stream()
                .map(event -> new Keyed(event, Objects.requireNonNull(keys.get(event.id()))))
                .toList();
    }

    /** One statement has both kinds, because an event can change from one to the other. */
    private Sql plainKeys(String receiver, int limit) {
        List<?> listener = listener(new Scope(receiver, List.of(), 1));
        Sql ready = isPostgres()
                ? Sql.of("SELECT event_key, id, message_name, failed" + from(">", "?", limit), listener, NONE, listener)
                : Sql.of(lowest("event_key > ?", limit), listener, NONE);
        // MySQL's index of the keys has all events, and not only the failed ones
        String failed = dialect() == Dialect.MYSQL ? " AND failure IS NOT NULL" : " ORDER BY event_key";
        return Sql.of(
                "(" + ready.text() + ") UNION ALL (SELECT event_key, id, message_name, 1 FROM "
                        + tableWith(IndexHints.FAILED)
                        + Owner.WHERE + " AND receiver = ? AND retry_at > 0 AND event_key > 0" + failed
                        + dialect().limit(limit) + ")",
                ready.values(),
                listener);
    }

    @Override
    public void replaceKeys(Map<Long, Long> keys) {
        TransactionDialect forms = due.statements().transactions();
        String cases = keys.entrySet().stream()
                .map(each -> " WHEN " + each.getKey() + " THEN " + each.getValue())
                .collect(Collectors.joining());
        Sql change = Sql.of(
                forms.updateByIds(due.table()) + " SET event_key = CASE id" + cases + " END WHERE event_key + 0 > 0");
        due.statements().of(ConnectionPurpose.BACKGROUND_WRITE).change(change.and(forms.hasId(keys.keySet())));
    }

    @Override
    public int behind(String receiver, long id, int limit) {
        return due.hints().run(() -> {
            String first = " FROM " + due.table() + " WHERE id = ?)";
            // the name of a variant is below that of any named event, and an event with neither waits for each variant
            String later = "SELECT id FROM " + ofListener() + " AND event_key = (SELECT event_key" + first
                    + " AND id > ? AND COALESCE(message_name >= 'a' OR (SELECT message_name >= 'a'" + first
                    + " OR message_name = (SELECT message_name" + first + ", TRUE)"
                    + dialect().limit(limit);
            return reads().query(
                            "SELECT COUNT(*) FROM (" + later + ") b",
                            (row, number) -> row.getInt(1),
                            due.owner().key(),
                            receiver,
                            Collections.nCopies(4, id))
                    .get(0);
        });
    }

    private String tableWith(TableIndex index) {
        return due.hints().tableWith(index).orElse(due.table());
    }

    private Statements.Runner reads() {
        return due.statements().of(ConnectionPurpose.BACKGROUND_READ);
    }

    Dialect dialect() {
        return due.statements().dialect();
    }

    private boolean isPostgres() {
        return dialect() == Dialect.POSTGRESQL;
    }
}
