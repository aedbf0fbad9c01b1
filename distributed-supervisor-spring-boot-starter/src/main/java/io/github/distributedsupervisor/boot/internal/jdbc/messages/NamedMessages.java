package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TransactionDialect;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.NameRules;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The statements that {@linkplain NameRules settle} names. Each commits alone, and any node may repeat it.
 *
 * @param markers owns the markers, so that no other statement and no earlier release sees them
 * @param deleted runs when rows have left the backlog
 */
record NamedMessages(DueMessages due, Owner markers, Runnable deleted) {

    private static final int NAMES_AT_ONCE = 400;
    private static final int ROWS_AT_ONCE = 5_000;

    /** Bounds the wait of an attempt whose name has very many rows. */
    private static final int MOST_PAGES = 20;

    /** Ends the name of a row that was spared. */
    private static final String SPARED = "+";

    /** No supervisor can have this name. */
    static Owner markersOf(Owner owner) {
        return new Owner(owner.cluster(), "~named " + owner.supervisor());
    }

    /** The order keeps PostgreSQL from reading the whole table when its statistics remember a burst of markers. */
    boolean settleSome(long now) {
        List<String> names = due.hints()
                .run(() -> due.statements()
                        .of(ConnectionPurpose.BACKGROUND_READ)
                        .query(
                                "SELECT message_name FROM " + due.byDueTime() + DueMessages.DELAYED + " ORDER BY due_at"
                                        + limit(NAMES_AT_ONCE),
                                (row, number) -> row.getString(1),
                                markers.key()));
        if (names.isEmpty()) {
            return false;
        }
        List<NameRules.Row> rows = rowsOf(Set.copyOf(names));
        var unused = settle(rows, now);
        return names.size() == NAMES_AT_ONCE || rows.size() == ROWS_AT_ONCE;
    }

    boolean isWithdrawn(StoredMessage message, String name, long now) {
        for (int page = 0; page < MOST_PAGES; page++) {
            List<NameRules.Row> rows = rowsOf(Set.of(name));
            List<Long> outdated = settle(rows, now);
            if (rows.size() < ROWS_AT_ONCE) {
                return outdated.contains(message.id())
                        || (rows.stream().noneMatch(row -> row.id() == message.id()) && !wasSpared(message, name));
            }
        }
        throw new SupervisorException("its name was published so often that the earlier rows are still being removed");
    }

    private boolean wasSpared(StoredMessage message, String name) {
        return due.statements()
                .of(ConnectionPurpose.BACKGROUND_READ)
                .exists(
                        "SELECT 1 FROM " + due.table() + " WHERE id = ? AND CONCAT(message_name, '') = ?",
                        message.id(),
                        name + SPARED);
    }

    /** {@code CONCAT} keeps the planner from the indexes that begin with the cluster. */
    private List<NameRules.Row> rowsOf(Set<String> names) {
        // H2 must sort; see anyOf
        String id = due.statements().dialect() == Dialect.H2 ? "id + 0" : "id";
        Sql named = dialect().anyOf("message_name", new Sql.ArrayOf("varchar", names.toArray(String[]::new)));
        return due.statements()
                .of(ConnectionPurpose.BACKGROUND_READ)
                .query(
                        "SELECT id, message_name, receiver, supervisor_name, due_at, failure, due_since FROM "
                                + due.table() + " WHERE message_name IS NOT NULL AND " + named.text()
                                + " AND CONCAT(cluster_name, '') = ? AND CONCAT(supervisor_name, '') IN (?, ?)"
                                + " ORDER BY message_name, " + id + limit(ROWS_AT_ONCE),
                        (row, number) -> new NameRules.Row(
                                row.getLong(1),
                                row.getString(2),
                                row.getString(3),
                                row.getLong(7),
                                row.getString(4).equals(markers.supervisor()),
                                row.getLong(5) > 0 && row.getString(6) == null),
                        named.values(),
                        due.owner().key(),
                        markers.supervisor());
    }

    /** Returns the outdated rows. The markers go last, so that a failure in between loses nothing. */
    private List<Long> settle(List<NameRules.Row> rows, long now) {
        NameRules.Verdict verdict = NameRules.judge(rows);
        withdraw(verdict.outdated(), now);
        withdrawSpared(rows, now);
        if (!verdict.spared().isEmpty()) { // another node may have renamed or withdrawn them meanwhile
            rename(
                    "CASE WHEN message_name IS NOT NULL THEN CONCAT(REPLACE(message_name, '" + SPARED + "', ''), '"
                            + SPARED + "') END",
                    verdict.spared());
        }
        List<Long> done = new ArrayList<>(rows.stream()
                .filter(NameRules.Row::isMarker)
                .map(NameRules.Row::id)
                .toList());
        if (rows.size() == ROWS_AT_ONCE && !done.isEmpty()) {
            done.remove(done.size() - 1); // it brings the next call back to the rest of its name
        }
        if (!done.isEmpty()) {
            change(Sql.of(dialect().deleteByIds(due.table()) + dialect().whereAnyMessage()), done);
        }
        return verdict.outdated();
    }

    /** Withdraws the rows that were spared before a marker that spares nothing. */
    private void withdrawSpared(List<NameRules.Row> rows, long now) {
        Map<String, Long> lastMarkers = rows.stream()
                .filter(row -> row.isMarker() && row.dueSince() == NameRules.SPARES_NOTHING)
                .collect(Collectors.toMap(row -> row.name() + SPARED, NameRules.Row::id, Math::max));
        for (boolean more = !lastMarkers.isEmpty(); more; ) {
            List<NameRules.Row> spared = rowsOf(lastMarkers.keySet());
            List<Long> outdated = spared.stream()
                    .filter(row -> row.id() < lastMarkers.getOrDefault(row.name(), 0L))
                    .map(NameRules.Row::id)
                    .toList();
            withdraw(outdated, now);
            more = spared.size() == ROWS_AT_ONCE && !outdated.isEmpty();
        }
    }

    private void withdraw(List<Long> ids, long now) {
        if (!ids.isEmpty() && deleteWaiting(ids, now) < ids.size()) {
            rename("NULL", ids);
            deleteWaiting(ids, now); // an attempt may have failed meanwhile, and still seen its name
        }
    }

    private void rename(String expression, List<Long> ids) {
        change(Sql.of(dialect().updateByIds(due.table()) + " SET message_name = " + expression + " WHERE 1 = 1"), ids);
    }

    /** Deletes those that cannot be in an attempt. The sums keep the planner to the ids. */
    private int deleteWaiting(List<Long> ids, long now) {
        Sql deletion = Sql.of(dialect().deleteByIds(due.table()) + " WHERE (due_at + 0 <> 0 OR retry_at + 0 > ?)", now);
        int count = due.notes().around(ids, () -> change(deletion, ids));
        if (count > 0) {
            deleted.run();
        }
        return count;
    }

    private int change(Sql change, List<Long> ids) {
        return due.statements()
                .of(ConnectionPurpose.BACKGROUND_WRITE)
                .change(change.and(dialect().hasId(ids)));
    }

    private TransactionDialect dialect() {
        return due.statements().transactions();
    }

    private String limit(int rows) {
        return due.statements().dialect().limit(rows);
    }
}
