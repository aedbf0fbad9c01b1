package io.github.distributedsupervisor.boot.internal.jdbc;

import io.github.distributedsupervisor.internal.records.Group;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long a list of old nodes has stood still, also across restarts, because a platform may end a process
 * whose start takes as long as their tolerance.
 *
 * <p>A row of the members' table notes the time that has been observed so far. Its key has the term and the beat, so it
 * counts only while these are the same. A node adds only the time since it has read the row, so nodes that watch at
 * once count no time twice.
 */
final class Silence {

    private static final String CLUSTER = "~silence";
    private static final String OWN = " WHERE cluster_name = '" + CLUSTER + "' AND process_id = ?";
    private static final long NOTE_EVERY_MILLIS = 5_000;

    private final Statements.Runner runner;
    private final String table;
    private final String now;
    private final String owner;
    private final LongSupplier clock;
    private @Nullable Group last;
    private long earlierMillis;
    private long sinceMillis;
    private long notedMillis;

    /**
     * @param own the time that this process has observed
     * @param total includes the time that earlier ones have observed
     */
    record Millis(long own, long total) {}

    Silence(Statements statements, Tables tables, Owner owner, LongSupplier clock) {
        this.runner = statements.of(Purpose.WRITE);
        this.table = tables.member();
        this.now = Objects.requireNonNull(statements.dialect()).now();
        this.owner = idOf(owner.key());
        this.clock = clock;
    }

    /** Called after each read of the list. */
    Millis see(Group list) {
        String id = idOf(List.of(owner, list.term(), list.beat(), list.list()));
        if (!list.equals(last)) {
            last = list;
            earlierMillis =
                    runner.query("SELECT address FROM " + table + OWN, (row, number) -> row.getLong(1), id).stream()
                            .findFirst()
                            .orElse(0L);
            sinceMillis = clock.getAsLong();
            notedMillis = 0;
            return new Millis(0, earlierMillis);
        }
        long own = clock.getAsLong() - sinceMillis;
        if (own - notedMillis >= NOTE_EVERY_MILLIS) {
            notedMillis = own;
            note(id, String.valueOf(earlierMillis + own));
        }
        return new Millis(own, earlierMillis + own);
    }

    private void note(String id, String millis) {
        if (!runner.write("UPDATE " + table + " SET address = ?" + OWN, millis, id)) {
            runner.write(
                    "INSERT INTO " + table + " (cluster_name, process_id, hazelcast_name, address, seen_at)"
                            + " VALUES (?, ?, ?, ?, " + now + ")",
                    CLUSTER,
                    id,
                    owner,
                    millis);
        }
    }

    /** Deletes the notes about all lists of this supervisor, if this node has watched one. */
    void forget() {
        if (last != null) {
            runner.touch("DELETE FROM " + table + " WHERE cluster_name = ? AND hazelcast_name = ?", CLUSTER, owner);
        }
    }

    private static String idOf(List<?> parts) {
        return UUID.nameUUIDFromBytes(parts.toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
