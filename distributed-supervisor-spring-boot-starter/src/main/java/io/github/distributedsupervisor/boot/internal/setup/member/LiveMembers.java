package io.github.distributedsupervisor.boot.internal.setup.member;

import io.github.distributedsupervisor.boot.internal.jdbc.members.MemberTable.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Knows which members use the same database as this one. A copy of a database has the addresses of the original, but nobody
 * renews them there. So a row counts only after it was seen to change. That needs no identity of the server, and holds for
 * a promoted replica too. Not thread-safe.
 */
final class LiveMembers {

    /** Each member renews its row within this time.  */
    static final Duration RENEWED_WITHIN = Duration.ofSeconds(7);

    static final Duration EXPIRES_AFTER = Duration.ofSeconds(20);

    /** A member that runs renews its row each second. */
    private static final Duration FRESH_FOR = Duration.ofSeconds(2);

    /** A member reads the rows between two renewals. */
    private static final int TO_KNOW_A_KEY = 2;

    private static final String LOOPBACK = "127.";

    private enum Status {
        UNPROVEN,
        LIVE,
        NOT_RENEWED
    }

    private record Seen(Row row, Status status, int renewals) {}

    /** By process, youngest first. */
    private Map<String, Seen> seen = Map.of();

    private boolean hasRead;

    /** Called when the table was replaced. The rows of two dumps differ without anybody renewing them. */
    void forget() {
        seen = Map.of();
    }

    /** Notes the current rows. Returns the addresses that have just turned out not to be renewed. */
    List<String> see(List<Row> rows) {
        Map<String, Seen> now = new LinkedHashMap<>();
        List<String> notRenewed = new ArrayList<>();
        for (Row row : rows) {
            Seen before = seen.get(row.process());
            boolean renewed =
                    before != null && row.seenAt().isAfter(before.row().seenAt());
            Status status = before == null ? Status.UNPROVEN : renewed ? Status.LIVE : before.status();
            int renewals = before == null ? 0 : Math.min(before.renewals() + (renewed ? 1 : 0), TO_KNOW_A_KEY);
            if (status == Status.UNPROVEN && !isYounger(row, RENEWED_WITHIN)) {
                status = Status.NOT_RENEWED;
                if (hasRead) {
                    notRenewed.add(row.address());
                }
            }
            now.put(row.process(), new Seen(row, status, renewals));
        }
        seen = now;
        hasRead = true;
        return notRenewed;
    }

    boolean anyUnproven() {
        return seen.values().stream().anyMatch(each -> each.status() == Status.UNPROVEN);
    }

    /** Whether a member with a generated key may be running, and may not have read since this one first did. */
    boolean anyUnaware() {
        return seen.values().stream()
                .anyMatch(each -> each.row().key() != null
                        && each.renewals() < TO_KNOW_A_KEY
                        && isYounger(each.row(), RENEWED_WITHIN));
    }

    /** The addresses to join, youngest first. */
    List<String> joinable() {
        return live(EXPIRES_AFTER);
    }

    /**
     * The addresses at which to look for the other side of a partition. That search goes on for ever, so it must give up
     * the address of a dead member before a process with the same cluster name and another database listens there.
     */
    List<String> mergeable() {
        return live(FRESH_FOR);
    }

    /** The addresses whose members are on time. */
    List<String> running() {
        return live(RENEWED_WITHIN);
    }

    /**
     * The ids of the processes that are on time. Several can have the same address, each on its own machine.
     *
     * @param ownHost beyond loopback, this member cannot expect to join one on loopback. Otherwise it would wait for that
     *     one for ever, and an update that gives the nodes their addresses would never end
     */
    List<String> runningIds(String ownHost) {
        return seen.values().stream()
                .filter(each -> each.status() == Status.LIVE && isYounger(each.row(), RENEWED_WITHIN))
                .filter(each ->
                        ownHost.startsWith(LOOPBACK) || !each.row().address().startsWith(LOOPBACK))
                .map(each -> each.row().process())
                .toList();
    }

    private List<String> live(Duration age) {
        return seen.values().stream()
                .filter(each -> each.status() == Status.LIVE && isYounger(each.row(), age))
                .map(each -> each.row().address())
                .distinct()
                .toList();
    }

    private static boolean isYounger(Row row, Duration age) {
        return row.age().compareTo(age) < 0;
    }
}
