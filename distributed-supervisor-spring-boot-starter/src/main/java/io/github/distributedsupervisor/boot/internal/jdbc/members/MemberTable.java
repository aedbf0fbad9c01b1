package io.github.distributedsupervisor.boot.internal.jdbc.members;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TableSearch;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.ProcessRole;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The rows of {@code supervisor_member}, as one member sees them. Ages are measured by the clock of the database. For one
 * thread at a time.
 */
public final class MemberTable {

    private static final int SECONDS = 3;
    private static final String OF_CLUSTER = " WHERE cluster_name = ?";
    private static final String OWN = OF_CLUSTER + " AND process_id = ?";

    /** Follows the id of a client, and its Hazelcast name, which hides the row from earlier releases. */
    static final String OF_CLIENT = "~client";

    /** Follows the id of a process. A client of 0.7.0 does not join nodes without it. */
    private static final String READS_11 = "/11";

    /** Follows that, if the id is the hash of a generated key. */
    private static final String HAS_KEY = "/key";

    /** Follows that, with a hash of the schema that comes before the tables in the search path. */
    private static final String SCHEMA = "/s";

    /** A node renews its row each second. */
    public static final Duration RUNNING = Duration.ofSeconds(10);

    private final Statements.Runner runner;
    private final Statements.Runner frequent;
    private final Dialect dialect;
    private final String table;
    private final String now;
    private final String cluster;
    private final String hazelcastName;
    private final String process;
    private final String ownName;
    private final String schemaMark;

    /**
     * Does not connect yet.
     *
     * @param key the hash of the generated key of this process, if it has one
     * @param schemaBefore see {@link TableSearch#schemaBefore}
     */
    public MemberTable(
            Statements statements,
            Tables tables,
            String cluster,
            String hazelcastName,
            ProcessRole role,
            @Nullable String key,
            @Nullable String schemaBefore) {
        this.schemaMark = schemaBefore == null ? "" : SCHEMA + HexFormat.of().toHexDigits(schemaBefore.hashCode());
        String suffix = role == ProcessRole.CLIENT ? OF_CLIENT : "";
        this.process = (key == null ? UUID.randomUUID() + READS_11 : key + READS_11 + HAS_KEY) + schemaMark + suffix;
        this.ownName = hazelcastName + suffix;
        this.runner = statements.of(ConnectionPurpose.MEMBERSHIP, SECONDS);
        this.frequent = statements.frequent(SECONDS);
        this.dialect = statements.dialect();
        this.table = tables.member();
        this.now = dialect.now();
        this.cluster = cluster;
        this.hazelcastName = hazelcastName;
    }

    /** Renews the row of this member. Returns false if it had to be inserted. */
    public boolean announce(String address) {
        if (runner.touch(renewal(), cluster, process)) {
            return true;
        }
        String sql = "INSERT INTO " + table + " (cluster_name, process_id, hazelcast_name, address, seen_at)"
                + " VALUES (?, ?, ?, ?, " + now + ")"
                + dialect.unlessPresent("cluster_name, process_id");
        runner.write(sql, cluster, process, ownName, address);
        return false;
    }

    private String renewal() {
        return "UPDATE " + table + " SET seen_at = " + now + OWN;
    }

    /**
     * Deletes rows that are older than a day, and those of earlier processes at this address. Hazelcast would stop
     * searching at an address where it has met another cluster name.
     */
    public void removeOutdated(String address) {
        String sql = "DELETE FROM " + table + OF_CLUSTER + " AND process_id <> ? AND (address = ? OR seen_at < " + now
                + " - INTERVAL '1' DAY)";
        runner.touch(sql, cluster, process, address);
    }

    /** The row of a member, and its age by the clock of the database. */
    public record Row(String process, String address, Instant seenAt, Duration age) {

        public boolean isClient() {
            return process.endsWith(OF_CLIENT);
        }

        /** Returns the hash of the generated key of the process, if it has one. */
        public @Nullable String key() {
            return process.contains(HAS_KEY) ? process.substring(0, process.indexOf('/')) : null;
        }
    }

    /** The rows of the other members that this one could join, youngest first. None when its own row is gone, because
     * the table was replaced then. */
    public List<Row> others() {
        return withoutOwn(runner.query(selecting(""), (row, number) -> rowOf(row), namesOfMembers()))
                .orElse(List.of());
    }

    /**
     * Renews the row of this member, and reads the {@link #others} as of just before. Empty if the database has no statement for both,
     * or if the row is gone.
     */
    public Optional<List<Row>> renewAndRead() {
        if (dialect != Dialect.POSTGRESQL) {
            return Optional.empty();
        }
        String sql = "WITH u AS (" + renewal() + " RETURNING 1) " + selecting(" AND EXISTS (SELECT 1 FROM u)");
        return withoutOwn(frequent.query(sql, (row, number) -> rowOf(row), cluster, process, namesOfMembers()));
    }

    private String selecting(String condition) {
        return "SELECT process_id, address, seen_at, " + now + " FROM " + table + OF_CLUSTER
                + " AND hazelcast_name IN (?, ?)" + condition + " ORDER BY seen_at DESC";
    }

    private List<String> namesOfMembers() {
        return List.of(cluster, hazelcastName, hazelcastName + OF_CLIENT);
    }

    private Optional<List<Row>> withoutOwn(List<Row> all) {
        List<Row> rows = new ArrayList<>(all);
        return rows.removeIf(row -> row.process().equals(process)) ? Optional.of(rows) : Optional.empty();
    }

    /** A process that is no client. */
    public record Node(String address, String hazelcastName) {}

    /** Includes the nodes with another version of Hazelcast. */
    public List<Node> nodesSeenWithin(Duration age) {
        String sql = "SELECT address, hazelcast_name FROM " + table + OF_CLUSTER + " AND seen_at > " + now
                + " - INTERVAL '" + age.toSeconds() + "' SECOND";
        return runner.query(sql, (row, number) -> new Node(row.getString(1), row.getString(2)), cluster).stream()
                .filter(node -> !node.hazelcastName().endsWith(OF_CLIENT))
                .toList();
    }

    /**
     * Refuses to join nodes that have found the same tables through a search path with another first schema. Children
     * and events would run on both, and so write into both schemas.
     */
    public void requireSameSchema() {
        if (schemaMark.isEmpty()) {
            return;
        }
        String sql = "SELECT address FROM " + table + OF_CLUSTER + " AND process_id LIKE ? AND process_id NOT LIKE ?"
                + " AND seen_at > " + now + " - INTERVAL '" + RUNNING.toSeconds() + "' SECOND";
        List<String> others = runner.query(
                sql, (row, number) -> row.getString(1), cluster, "%" + SCHEMA + "________", "%" + schemaMark);
        if (!others.isEmpty()) {
            throw new InvalidSupervisorSetupException(
                    "The cluster '" + cluster + "' in the table '" + table + "' has the running nodes " + others
                            + ", whose search path begins with another schema than that of this node. Their"
                            + " children and events would write into this node's schema, and the other way round.",
                    "Give a separate deployment, such as a canary, another distributed-supervisor.cluster.name. If"
                            + " the nodes belong together, name the schema of the tables in"
                            + " distributed-supervisor.store.table.");
        }
    }

    private static Row rowOf(ResultSet row) throws SQLException {
        Calendar utc = Calendar.getInstance(TimeZone.getTimeZone(ZoneOffset.UTC), Locale.ROOT);
        Instant seenAt = row.getTimestamp(3, utc).toInstant();
        return new Row(
                row.getString(1),
                row.getString(2),
                seenAt,
                Duration.between(seenAt, row.getTimestamp(4, utc).toInstant()));
    }

    /** Deletes the row of this member. */
    public void withdraw() {
        runner.touch("DELETE FROM " + table + OWN, cluster, process);
    }
}
