package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.internal.transactions.MessageTable.Head;
import java.util.List;
import java.util.Optional;

/**
 * Finds the receivers whose first message may be tried. While few messages may be tried, it looks only at their
 * receivers, so those that wait for a retry or an operator cost nothing. Otherwise it walks through all receivers.
 */
record ReadyHeads(DueMessages due, long now) {

    /** Matches the name of each listener. Its first event holds back no other, even after a clock has gone back. */
    static final String OF_LISTENER = " LIKE '%:events'";

    private static final int MAX_READY = 1_000;
    private static final String LIMIT = " LIMIT " + MAX_READY;

    /** See {@link MessageTable#readyHeads}. */
    List<Head> after(String receiver, int limit) {
        if (isPostgres() && !due.hints().hasUntried()) {
            return due.statements().transactions().heads(due, receiver, limit);
        }
        Sql ready = readyRows().orElse(null);
        int count = ready == null ? MAX_READY : count(ready);
        if (ready == null || count == MAX_READY) {
            return due.statements().transactions().readyHeads(due, now, receiver, limit);
        }
        return count == 0 ? List.of() : among(ready, receiver, limit);
    }

    /** Selects the receiver of each message that may be tried, up to a limit. Empty if no index can do that. */
    private Optional<Sql> readyRows() {
        List<?> owner = due.owner().key();
        if (isPostgres()) {
            String select = "(SELECT receiver FROM " + due.table();
            return Optional.of(Sql.of(
                    select + Owner.WHERE + " AND failure IS NOT NULL AND retry_at BETWEEN 0 AND ? ORDER BY retry_at"
                            + LIMIT + ") UNION ALL " + select + DueMessages.DUE
                            + " AND failure IS NULL ORDER BY receiver, id" + LIMIT + ")" + LIMIT,
                    owner,
                    now,
                    owner));
        }
        return due.hints()
                .tableWith(IndexHints.READY)
                .filter(table -> due.hints().tableWith(IndexHints.DUE).isPresent())
                .map(table -> Sql.of(
                        "SELECT receiver FROM " + table + DueMessages.DUE + " AND retry_at <= ?" + LIMIT, owner, now));
    }

    private int count(Sql rows) {
        return due.statements()
                .of(Purpose.BACKGROUND_READ)
                .query("SELECT COUNT(*) FROM (" + rows.text() + ") r", (row, number) -> row.getInt(1), rows.values())
                .get(0);
    }

    /** Looks up the first message of each receiver. PostgreSQL needs a range to use the index, MySQL an equality. */
    private List<Head> among(Sql ready, String after, int limit) {
        String first = "SELECT retry_at FROM " + due.byDueTime() + DueMessages.DUE
                + (isPostgres() ? " AND receiver BETWEEN c.name AND c.name" : " AND receiver = c.name")
                + " ORDER BY receiver, id LIMIT 1";
        String names = "SELECT DISTINCT receiver AS name FROM (" + ready.text() + ") r WHERE receiver > ?";
        // the inner limit keeps the server from running the lookup again for the condition
        return due.heads(
                "SELECT * FROM (SELECT name, (" + first + ") AS retry_at FROM (" + names + ") c" + LIMIT
                        + ") h WHERE retry_at <= ? OR name" + OF_LISTENER + " ORDER BY name",
                limit,
                ready.values(),
                after,
                now);
    }

    private boolean isPostgres() {
        return due.statements().dialect() == Dialect.POSTGRESQL;
    }
}
