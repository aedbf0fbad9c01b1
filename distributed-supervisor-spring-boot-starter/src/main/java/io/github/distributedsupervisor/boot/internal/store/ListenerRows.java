package io.github.distributedsupervisor.boot.internal.store;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The durable listeners of the nodes, as further rows of {@code supervisor_member}, which a client can read without
 * joining. Such a row has the id of its process in {@code hazelcast_name}, and the listener's names in {@code address}.
 * It is never renewed, and counts while the row of its process is. Its cluster name hides it from earlier releases.
 */
public final class ListenerRows {

    private static final int SECONDS = 3;
    private static final int MAX_NAMES_LENGTH = 300;
    private static final int MAX_DELETED = 1_000;

    private final Statements.Runner runner;
    private final String table;
    private final Dialect dialect;
    private final String cluster;
    private final String key;
    private final List<List<String>> hosted;

    /** A listener of the node at an address. Its current name comes first, and then the former ones. */
    public record Listener(List<String> names, String node) {}

    /** Takes the names of each listener that this process can run. Does not connect yet. */
    public ListenerRows(Statements statements, Tables tables, Owner owner, List<List<String>> hosted) {
        this.runner = statements.of(Purpose.MEMBERSHIP, SECONDS);
        this.table = tables.member();
        this.dialect = statements.dialect();
        this.cluster = owner.cluster();
        this.key = "~listeners " + owner.supervisor();
        this.hosted = hosted;
    }

    /** Returns the values of the rows that are inserted together with the row of this process. */
    List<List<String>> rowsOf(String process) {
        return IntStream.range(0, hosted.size())
                .mapToObj(i -> {
                    String names = String.join(" ", hosted.get(i));
                    String kept = names.substring(0, Math.min(names.length(), MAX_NAMES_LENGTH));
                    return List.of(key, process + "#" + i, process, kept);
                })
                .toList();
    }

    /** Deletes the listeners of the processes that have no row any more. */
    void removeOrphans() {
        String orphans = "SELECT l.process_id FROM " + table + " l WHERE l.cluster_name = ? AND NOT EXISTS"
                + " (SELECT 1 FROM " + table + " m WHERE m.process_id = l.hazelcast_name)";
        List<String> ids = runner.query(orphans + dialect.limit(MAX_DELETED), (row, number) -> row.getString(1), key);
        delete(ids);
    }

    /** Deletes the listeners of this process. */
    void withdraw(String process) {
        delete(rowsOf(process).stream().map(row -> row.get(1)).toList());
    }

    private void delete(List<String> ids) {
        if (!ids.isEmpty()) {
            String marks = Sql.repeated("?", ids.size());
            runner.touch(
                    "DELETE FROM " + table + " WHERE cluster_name = ? AND process_id IN (" + marks + ")", key, ids);
        }
    }

    /** Returns the listeners of the nodes that have renewed their rows within this time. */
    public List<Listener> seenWithin(Duration age) {
        String sql = "SELECT l.address, m.address FROM " + table + " l JOIN " + table
                + " m ON m.process_id = l.hazelcast_name WHERE l.cluster_name = ? AND m.cluster_name = ?"
                + " AND m.seen_at > " + dialect.now() + " - INTERVAL '" + age.toSeconds() + "' SECOND";
        return runner.query(
                sql,
                (row, number) -> new Listener(List.of(row.getString(1).split(" ", -1)), row.getString(2)),
                key,
                cluster);
    }
}
