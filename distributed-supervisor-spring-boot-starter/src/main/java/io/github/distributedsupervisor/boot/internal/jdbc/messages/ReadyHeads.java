package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.IndexHints;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Head;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Types;
import java.util.List;
import java.util.Optional;

/**
 * Finds the receivers whose first message may be tried. While few receivers have messages, it reads the first of each,
 * so the later ones cost nothing. While few messages may be tried, it looks only at their receivers, so those that wait
 * for a retry or an operator cost nothing. Otherwise it walks through all receivers.
 */
record ReadyHeads(DueMessages due, ReceiverWalk walk, long now, Types types) {

    /** Matches the name of each listener. Its first event holds back no other, even after a clock has gone back. */
    static final String OF_LISTENER = " LIKE '%:events'";

    private static final int FEW_RECEIVERS = 20;
    private static final int MAX_READY = 1_000;
    private static final String LIMIT = " LIMIT " + MAX_READY;

    /** See {@link MessageTable#readyHeads}. */
    List<Head> after(String receiver, int limit) {
        if (isPostgres() && !due.hints().hasUntried()) {
            return walk.heads(receiver, limit, types);
        }
        Sql ready = readyRows().orElse(null);
        if (ready != null) {
            // the messages of a halted type look ready, so a longer walk is cheaper than their count
            int few = Math.min(limit, types.halted().isEmpty() ? FEW_RECEIVERS : 10 * FEW_RECEIVERS);
            List<Head> first = walk.heads(receiver, few, types);
            if (first.size() < few) {
                return first.stream()
                        .filter(head -> head.retryAt() <= now || isListener(head.receiver()))
                        .toList();
            }
            int count = count(ready);
            if (count < MAX_READY) {
                return count == 0 ? List.of() : among(ready, receiver, limit);
            }
        }
        return walk.readyHeads(now, receiver, limit, types);
    }

    static boolean isListener(String receiver) {
        return receiver.endsWith(":" + DurableListener.ID);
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
                .of(ConnectionPurpose.BACKGROUND_READ)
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
