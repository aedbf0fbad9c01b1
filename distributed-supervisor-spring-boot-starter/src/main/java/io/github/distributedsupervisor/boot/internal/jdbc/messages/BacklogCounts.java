package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import static io.github.distributedsupervisor.boot.internal.jdbc.messages.DueMessages.DUE;
import static io.github.distributedsupervisor.boot.internal.jdbc.messages.DueMessages.TYPE;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.IndexHints;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TransactionDialect;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Head;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Types;
import io.github.distributedsupervisor.internal.bridge.RetryRules;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Counts the messages by type. For the meters, it reuses the count of those that stand still: the due messages of a
 * halted type, and those of a receiver that its first message holds back. It counts them again when one of them moves,
 * when more have come, and after five minutes, because it does not see all that an operator does on another node.
 * Each other part of the table that can be large has a {@link PacedCount}, so that many delayed messages keep no dead letter from the meters.
 */
final class BacklogCounts {

    /** The retries and delays that end within this time are counted apart from the later ones. */
    private static final long SOON_MILLIS = PacedCount.LONGEST_MILLIS;

    /** With so many receivers, all due messages are counted together. */
    private static final int MOST_RECEIVERS = 200;

    private static final int MOST_HELD = 20;
    private static final int MOST_NEW_ROWS = 100;
    private static final long LONGEST_MILLIS = 300_000;

    /** A growing backlog is counted after a pause that grows with it, up to a minute. */
    private static final long MILLIS_PER_MESSAGE = 2;

    private static final long LONGEST_PAUSE_MILLIS = 60_000;

    private final DueMessages rows;
    private final ReceiverWalk walk;
    private final PacedCount soon = new PacedCount();
    private final PacedCount later = new PacedCount();
    private final PacedCount deadEvents = new PacedCount();
    private final PacedCount refused = new PacedCount();
    private final PacedCount allDue = new PacedCount();
    private final Map<String, PacedCount> ofListeners = new ConcurrentHashMap<>();

    /** The due time at which the later messages begin. */
    private volatile long laterFrom;

    private volatile Map<String, MessageBacklog> last = Map.of();
    private volatile @Nullable Count reused;

    /** The messages that stand still. It equals an earlier value while none of their first messages has moved. */
    private record Standing(Set<String> types, List<Head> firstOfTypes, Map<String, Holder> receivers) {

        boolean has(String receiver) {
            return types.contains(MessageTable.typeOf(receiver)) || receivers.containsKey(receiver);
        }

        boolean concerns(String type) {
            return types.contains(type) || receivers.keySet().stream().anyMatch(name -> name.startsWith(type + ":"));
        }
    }

    private record Holder(long id, boolean isDeadLetter) {}

    /** @param notDue how many rows of their types were not due. These can join them without a new id */
    private record Count(Standing of, long at, long highestId, long notDue, Map<String, MessageBacklog> byType) {}

    BacklogCounts(DueMessages rows, ReceiverWalk walk) {
        this.rows = rows;
        this.walk = walk;
    }

    /** See {@link MessageTable#backlog}. */
    Map<String, MessageBacklog> all(long now) {
        return count(now, new Sql(rows.table() + Owner.WHERE, rows.owner().key()));
    }

    MessageBacklog of(String receiver, long now) {
        String which = " AND " + JdbcMessageTable.TO_RECEIVER;
        Sql source = Sql.of(rows.table() + Owner.WHERE + which, rows.owner().key(), receiver);
        return MessageTable.sum(count(now, source).values());
    }

    /** See {@link MessageTable#recentBacklog}. Use it inside {@link IndexHints#run}. */
    Map<String, MessageBacklog> recent(long now, Types types) {
        if (PacedCount.rowsIn(last) < PacedCount.MANY) {
            forget();
            later.forget();
            last = all(now);
        } else {
            Map<String, MessageBacklog> total = countNotDue(now);
            addDue(total, now, types);
            last = total;
        }
        return last;
    }

    /** An operator has changed messages. */
    void forget() {
        forgetDue();
        List.of(soon, deadEvents, refused, allDue).forEach(PacedCount::forget);
        ofListeners.clear();
    }

    /** For a change of the messages that stand still, which the next count would not notice. */
    void forgetDue() {
        reused = null;
    }

    /** @param total has the messages that are not due */
    private void addDue(Map<String, MessageBacklog> total, long now, Types types) {
        List<Head> heads = walk.heads("", MOST_RECEIVERS, types);
        Sql due = new Sql(rows.byDueTime() + DUE, rows.owner().key());
        if (heads.size() == MOST_RECEIVERS) {
            add(total, now, paced(allDue, now, due, "id", rows.inOrder()));
            return;
        }
        allDue.forget();
        Standing standing = standingAmong(heads, types);
        List<String> moving = heads.stream()
                .map(Head::receiver)
                .filter(receiver -> !standing.has(receiver))
                .collect(Collectors.toCollection(ArrayList::new));
        if (moving.size() < heads.size()) {
            Count still = countOf(standing, now, rowsOf(standing, total));
            still.byType().forEach((type, backlog) -> add(total, type, olderBy(now - still.at(), backlog)));
        }
        List<String> busy = moving.stream().filter(this::isBusyListener).toList();
        ofListeners.keySet().retainAll(busy);
        for (String listener : busy) {
            PacedCount count = ofListeners.computeIfAbsent(listener, name -> new PacedCount());
            Sql own = due.and(Sql.of(DueMessages.OF_RECEIVER, listener, listener));
            add(total, now, paced(count, now, own, "id", rows.inOrder()));
        }
        moving.removeAll(busy);
        if (!moving.isEmpty()) {
            countDue(now, dialect().hasReceiver(moving)).forEach((type, backlog) -> add(total, type, backlog));
        }
    }

    private boolean isBusyListener(String receiver) {
        return ReadyHeads.isListener(receiver)
                && last.getOrDefault(MessageTable.typeOf(receiver), MessageBacklog.NONE)
                                .due()
                        >= PacedCount.MANY;
    }

    /** @param order that of the part's index, in which the column tells its first and its last row */
    private PacedCount.Count paced(PacedCount count, long now, Sql part, String column, String order) {
        String end = "(SELECT " + column + " FROM " + part.text() + "#"
                + rows.statements().dialect().limit(1) + ")";
        String ends =
                end.replace("#", order) + " UNION ALL " + end.replace("#", order.replace(",", " DESC,") + " DESC");
        return count.get(
                now,
                () -> reads().query(ends, (row, number) -> row.getLong(1), part.values(), part.values()),
                () -> count(now, part));
    }

    private static void add(Map<String, MessageBacklog> total, long now, PacedCount.Count count) {
        count.byType().forEach((type, backlog) -> add(total, type, olderBy(now - count.at(), backlog)));
    }

    private Standing standingAmong(List<Head> heads, Types types) {
        List<Head> firstOfTypes = new ArrayList<>();
        Map<String, Holder> receivers = new TreeMap<>();
        int asked = 0;
        for (Head head : heads) {
            if (types.halted().contains(MessageTable.typeOf(head.receiver()))) {
                firstOfTypes.add(head);
            } else if (head.retryAt() > 0 && asked++ < MOST_HELD) {
                rows.lowest(head.receiver(), 1).stream()
                        .filter(BacklogCounts::holdsBackOthers)
                        .forEach(first -> receivers.put(
                                head.receiver(), new Holder(first.id(), head.retryAt() == MessageFailure.NEVER)));
            }
        }
        return new Standing(types.halted(), firstOfTypes, receivers);
    }

    /** The other events of a listener wait only if the listener itself is unavailable. */
    private static boolean holdsBackOthers(StoredMessage first) {
        MessageFailure failure = first.failure();
        return failure != null
                && (!ReadyHeads.isListener(first.receiver()) || failure.cause().contains(RetryRules.UNREACHED));
    }

    private static long rowsOf(Standing standing, Map<String, MessageBacklog> counted) {
        return counted.entrySet().stream()
                .filter(each -> standing.concerns(each.getKey()))
                .map(Map.Entry::getValue)
                .mapToLong(each -> each.due() + each.delayed() + each.deadLetters() + each.refused())
                .sum();
    }

    private Count countOf(Standing standing, long now, long notDue) {
        Count last = reused;
        if (last != null && last.of().equals(standing) && isRecent(last, now, notDue)) {
            return last;
        }
        long highestId = reads().query("SELECT MAX(id) FROM " + rows.table(), (row, number) -> row.getLong(1))
                .get(0);
        Sql ofTypes = dialect()
                .anyOf(TYPE, new Sql.ArrayOf("varchar", standing.types().toArray(String[]::new)));
        Sql ofReceivers = dialect().hasReceiver(standing.receivers().keySet());
        Sql which = Sql.of(
                "(" + ofTypes.text() + " OR " + ofReceivers.text() + ")", ofTypes.values(), ofReceivers.values());
        Count count = new Count(standing, now, highestId, notDue, countDue(now, which));
        reused = count;
        return count;
    }

    private boolean isRecent(Count count, long now, long notDue) {
        long age = now - count.at();
        long pause =
                MILLIS_PER_MESSAGE * MessageTable.sum(count.byType().values()).due();
        if (age < 0 || age >= LONGEST_MILLIS) {
            return false;
        }
        return age < Math.min(pause, LONGEST_PAUSE_MILLIS) || (notDue == count.notDue() && !mayHaveNewRows(count));
    }

    /** Has no other condition, so that each server reads the end of the primary key. */
    private boolean mayHaveNewRows(Count count) {
        String sql = "SELECT receiver FROM " + rows.table() + " WHERE id > ? ORDER BY id"
                + rows.statements().dialect().limit(MOST_NEW_ROWS);
        List<String> receivers = reads().query(sql, (row, number) -> row.getString(1), count.highestId());
        return receivers.size() == MOST_NEW_ROWS || receivers.stream().anyMatch(count.of()::has);
    }

    private static MessageBacklog olderBy(long millis, MessageBacklog backlog) {
        return new MessageBacklog(
                backlog.due(),
                backlog.delayed(),
                backlog.deadLetters(),
                backlog.refused(),
                backlog.oldestDue().plusMillis(backlog.due() + backlog.deadLetters() > 0 ? millis : 0));
    }

    private static void add(Map<String, MessageBacklog> total, String type, MessageBacklog part) {
        total.merge(type, part, (one, other) -> MessageTable.sum(List.of(one, other)));
    }

    private Map<String, MessageBacklog> countDue(long now, Sql which) {
        return count(now, new Sql(rows.byDueTime() + DUE, rows.owner().key()).and(which));
    }

    /** Each part fits one of PostgreSQL's partial indexes. */
    private Map<String, MessageBacklog> countNotDue(long now) {
        if (laterFrom - now < SOON_MILLIS || laterFrom - now > 2 * SOON_MILLIS) {
            laterFrom = now + 2 * SOON_MILLIS;
            soon.forget();
            later.forget();
        }
        Map<String, MessageBacklog> total = new HashMap<>(count(now, dueBetween(1, now)));
        String byTime = " ORDER BY due_at";
        add(total, now, paced(soon, now, dueBetween(now + 1, laterFrom - 1), "due_at", byTime));
        add(total, now, paced(later, now, dueBetween(laterFrom, MessageFailure.NEVER - 1), "due_at", byTime));
        add(
                total,
                now,
                paced(deadEvents, now, dueBetween(MessageFailure.NEVER, MessageFailure.NEVER), "due_at", byTime));
        Sql ofRefused = new Sql(
                rows.byDueTime() + Owner.WHERE + " AND due_at <= -1 AND failure IS NOT NULL AND retry_at < 0",
                rows.owner().key());
        boolean postgres = rows.statements().dialect() == Dialect.POSTGRESQL;
        add(total, now, paced(refused, now, ofRefused, "due_at", postgres ? " ORDER BY retry_at" : byTime));
        return total;
    }

    private Sql dueBetween(long from, long to) {
        return Sql.of(
                rows.byDueTime() + DueMessages.DELAYED + " AND due_at BETWEEN ? AND ?",
                rows.owner().key(),
                from,
                to);
    }

    private Map<String, MessageBacklog> count(long now, Sql source) {
        String due = "(retry_at > 0 OR due_at BETWEEN 0 AND " + now + ")";
        String dead = "retry_at = " + MessageFailure.NEVER;
        List<String> kinds =
                List.of(due + " AND NOT (" + dead + ")", "retry_at = 0 AND due_at > " + now, dead, "due_at < 0");
        String sql = "SELECT " + Sql.each(kinds, "COUNT(CASE WHEN # THEN 1 END)")
                + ", COALESCE(MIN(CASE WHEN " + due + " THEN due_since END), " + now + "), " + TYPE
                + " AS receiver_type FROM " + source.text() + " GROUP BY receiver_type";
        return reads()
                .query(
                        sql,
                        (row, number) -> Map.entry(
                                row.getString(6),
                                new MessageBacklog(
                                        row.getLong(1),
                                        row.getLong(2),
                                        row.getLong(3),
                                        row.getLong(4),
                                        Duration.ofMillis(Math.max(0, now - row.getLong(5))))),
                        source.values())
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private Statements.Runner reads() {
        return rows.statements().of(ConnectionPurpose.BACKGROUND_READ);
    }

    private TransactionDialect dialect() {
        return rows.statements().transactions();
    }
}
