package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A sweep needs only the first due message of each receiver, and must not read the backlog behind it. Finds one page of these. */
record HeadFinder(DueMessages due) {

    /** See {@link MessageTable#heads}. */
    List<MessageTable.Head> heads(String after, int limit) {
        return readyHeads(Long.MAX_VALUE, after, limit);
    }

    /** See {@link MessageTable#readyHeads}. Only PostgreSQL leaves out the receivers that have to wait. */
    List<MessageTable.Head> readyHeads(long now, String after, int limit) {
        return due.statements().dialect() == Dialect.POSTGRESQL ? bySkipping(now, after, limit) : byPages(after, limit);
    }

    /**
     * Each page begins behind the last receiver, and so skips its backlog. The pages grow
     * while they bring many receivers.
     */
    private List<MessageTable.Head> byPages(String after, int limit) {
        int rowsForEachHead = 8;
        Map<String, MessageTable.Head> heads = new LinkedHashMap<>();
        String last = after;
        int rows = Math.min(limit, rowsForEachHead);
        while (heads.size() < limit) {
            int known = heads.size();
            List<MessageTable.Head> page = due.rowsBehind(last, rows);
            page.forEach(head -> heads.putIfAbsent(head.receiver(), head));
            if (page.size() < rows) {
                break;
            }
            last = page.get(rows - 1).receiver();
            rows = Math.min(limit, rowsForEachHead * (heads.size() - known));
        }
        return heads.values().stream().limit(limit).toList();
    }

    /** Skips through the index from one receiver to the next, so a long backlog of one costs nothing. */
    private List<MessageTable.Head> bySkipping(long now, String after, int limit) {
        int maxSkipped = 50_000; // then waiting receivers fill the page, which bounds the time of the statement
        return due.heads(
                "WITH RECURSIVE h AS ((" + firstBehind("?") + ") UNION ALL SELECT n.* FROM h, LATERAL ("
                        + firstBehind("h.receiver")
                        + ") n) SELECT * FROM (SELECT *, row_number() OVER () AS step FROM h) s"
                        + " WHERE retry_at <= ? OR receiver" + ReadyHeads.OF_LISTENER + " OR step > " + maxSkipped,
                limit,
                after,
                due.owner().key(),
                now);
    }

    private String firstBehind(String receiver) {
        return "SELECT receiver, retry_at" + due.behind(receiver) + " LIMIT 1";
    }
}
