package io.github.distributedsupervisor.boot.internal.jdbc.rows;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.SleepingChildren;
import io.github.distributedsupervisor.internal.records.rows.ReceiptTable;
import io.github.distributedsupervisor.internal.records.rows.RowTable;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Take;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;

/** The rows of one supervisor as the owners of its children. */
public final class JdbcRowTable implements RowTable {

    /** A search of an operator may have to read all names. */
    private static final int SEARCH_SECONDS = 5;

    /** Comes after each character of a name. */
    private static final String LAST_CHARACTER = "\u007f";

    private static final String HEADS = "SELECT child_name, incarnation, revision, due_at FROM ";
    private static final RowMapper<Head> HEAD =
            (row, number) -> new Head(row.getString(1), row.getLong(2), row.getLong(3), row.getLong(4));

    private static final RowMapper<Count> COUNT =
            (row, number) -> new Count(Map.of(row.getString(1), row.getLong(2)), row.getString(3));

    private final OwnedRowWrites writes;
    private final Transactions transactions;
    private final Statements statements;
    private final Owner owner;
    private final String table;
    private final Dialect dialect;
    private final boolean postgres;
    private final ConnectionPurpose reads;

    public JdbcRowTable(OwnedRowWrites writes, Transactions transactions) {
        this(writes, transactions, ConnectionPurpose.READ);
    }

    private JdbcRowTable(OwnedRowWrites writes, Transactions transactions, ConnectionPurpose reads) {
        this.reads = reads;
        this.transactions = transactions;
        this.writes = writes;
        this.statements = writes.statements();
        this.owner = writes.owner();
        this.table = writes.tables().child();
        this.dialect = statements.dialect();
        this.postgres = dialect == Dialect.POSTGRESQL;
    }

    @Override
    public RowTable inBackground() {
        return new JdbcRowTable(writes, transactions, ConnectionPurpose.SWEEP);
    }

    @Override
    public Map<String, byte[]> load(Collection<String> names) {
        return named(
                "SELECT child_name, content FROM " + table,
                names,
                (row, number) -> Map.entry(row.getString(1), Objects.requireNonNullElse(row.getBytes(2), new byte[0])));
    }

    @Override
    public Map<String, Preview> preview(Collection<String> names, int mostBytes) {
        return named(
                "SELECT phase, OCTET_LENGTH(content), child_name, CASE WHEN OCTET_LENGTH(content) <= " + mostBytes
                        + " THEN content END FROM " + table,
                names,
                (row, number) -> Map.entry(
                        row.getString(3),
                        new Preview(
                                row.getBytes(4),
                                row.getInt(2),
                                Phase.PASSIVE.name().equals(row.getString(1)))));
    }

    @Override
    public Map<String, Version> versions(Collection<String> names) {
        return named(
                "SELECT child_name, incarnation, revision, removed FROM " + table,
                names,
                (row, number) ->
                        Map.entry(row.getString(1), new Version(row.getLong(2), row.getLong(3), row.getBoolean(4))));
    }

    private <T> Map<String, T> named(String select, Collection<String> names, RowMapper<Map.Entry<String, T>> mapper) {

        if (names.isEmpty()) {
            return Map.of();
        }
        Statements.Runner runner = statements.of(reads);
        if (postgres && names.size() > 1) {
            // with IN, it reads all rows of a supervisor that its statistics do not know yet; OFFSET keeps one lookup
            // for each name
            String sql = "SELECT c.* FROM unnest(?::text[]) AS n (wanted), LATERAL (" + select + Owner.WHERE
                    + " AND child_name = wanted OFFSET 0) c";
            return toMap(runner.query(sql, mapper, new Sql.ArrayOf("text", names.toArray(String[]::new)), owner.key()));
        }
        String sql = select + Owner.WHERE + " AND child_name IN (?" + ", ?".repeat(names.size() - 1) + ")";
        return toMap(runner.query(sql, mapper, owner.key(), List.copyOf(names)));
    }

    private static <T> Map<String, T> toMap(List<Map.Entry<String, T>> rows) {
        Map<String, T> byName = new HashMap<>();
        rows.forEach(row -> byName.put(row.getKey(), row.getValue()));
        return byName;
    }

    @Override
    public boolean savesTogether() {
        return writes.batches();
    }

    @Override
    public int concurrentWrites() {
        return statements.concurrentWrites();
    }

    @Override
    public List<Boolean> save(List<Row> rows) {
        return writes.save(rows);
    }

    @Override
    public List<Taken> take(List<Take> takes) {
        return writes.take(takes);
    }

    @Override
    public boolean rename(String name, Version read, Row renamed) {
        String sql = "UPDATE " + table + " SET child_name = ?, due_at = ?, updated_at = ?, "
                + ChildColumns.assignments() + Owner.WHERE + " AND child_name = ? AND incarnation = ? AND revision = ?";
        return statements
                .of(ConnectionPurpose.WRITE)
                .write(
                        sql,
                        List.of(renamed.child().name(), renamed.dueAt(), ChildColumns.now()),
                        ChildColumns.valuesOf(renamed.child()),
                        owner.key(),
                        List.of(name, read.incarnation(), read.revision()));
    }

    @Override
    public ReceiptTable receipts() {
        return new JdbcReceiptTable(statements, writes.tables().receipt(), owner);
    }

    @Override
    public Transactions transactions() {
        return transactions;
    }

    @Override
    public boolean takesTogether() {
        return writes.hasArrays();
    }

    @Override
    public List<Head> heads(Phase phase, Head after, long dueBy, int limit) {
        return heads(phase, Sql.of("due_at <= ?", dueBy), after, limit);
    }

    /** Follows the index on the phase, which has the names too, so that no living child is read. */
    @Override
    public List<Head> plainTombstones(String type, Head after, int limit) {
        Sql plain = Sql.of(
                "POSITION(? IN child_name) = 1 AND POSITION(? IN child_name) <> 1",
                type + ":",
                TenantNames.prefixOf(type));
        return heads(Phase.REMOVED, plain, after, limit);
    }

    private List<Head> heads(Phase phase, Sql condition, Head after, int limit) {
        String sql = HEADS + table + Owner.WHERE
                + " AND phase = ? AND " + condition.text() + " AND "
                + (postgres
                        ? "due_at >= 0 AND (due_at, child_name) > (?, ?)"
                        : "due_at >= ? AND (due_at > ? OR child_name > ?)")
                + " ORDER BY phase, cluster_name, supervisor_name, due_at, child_name" + dialect.limit(limit);
        return statements
                .of(reads)
                .query(
                        sql,
                        HEAD,
                        owner.key(),
                        phase.name(),
                        condition.values(),
                        Collections.nCopies(postgres ? 1 : 2, after.dueAt()),
                        after.name());
    }

    @Override
    public List<Head> sleepingHeads(List<String> names) {
        // with a condition on the phase, the database might use the index that has all sleeping children
        Map<String, Optional<Head>> found = named(
                "SELECT child_name, incarnation, revision, due_at, phase FROM " + table,
                names,
                (row, number) -> Map.entry(
                        row.getString(1),
                        Phase.PASSIVE.name().equals(row.getString(5))
                                ? Optional.of(HEAD.mapRow(row, number))
                                : Optional.empty()));
        return found.values().stream().flatMap(Optional::stream).toList();
    }

    @Override
    public void setDue(List<Head> heads) {
        ifUnchanged("UPDATE " + table + " SET due_at = " + byName(heads), pairs(heads, Head::dueAt), heads);
    }

    @Override
    public void delete(List<Head> heads) {
        ifUnchanged("DELETE FROM " + table, List.of(), heads);
    }

    private void ifUnchanged(String change, List<?> values, List<Head> heads) {
        String sql = change + Owner.WHERE + " AND child_name IN (?" + ", ?".repeat(heads.size() - 1)
                + ") AND incarnation = " + byName(heads) + " AND revision = " + byName(heads);
        statements
                .of(ConnectionPurpose.WRITE)
                .write(
                        sql,
                        values,
                        owner.key(),
                        heads.stream().map(Head::name).toList(),
                        pairs(heads, Head::incarnation),
                        pairs(heads, Head::revision));
    }

    /** An expression with another number for each row. */
    private String byName(List<Head> heads) {
        return "CASE child_name"
                + (statements.dialect() == Dialect.H2 ? " WHEN ? THEN CAST(? AS BIGINT)" : " WHEN ? THEN ?")
                        .repeat(heads.size())
                + " END";
    }

    private static List<?> pairs(List<Head> heads, Function<Head, Long> number) {
        return heads.stream()
                .map(head -> List.of(head.name(), number.apply(head)))
                .toList();
    }

    @Override
    public boolean continues(Group list) {
        String sql =
                "SELECT 1 FROM " + writes.tables().group() + Owner.WHERE + " AND term = ? AND nodes = ? AND beat >= ?";
        return statements.of(reads).exists(sql, owner.key(), list.term(), list.list(), list.beat());
    }

    @Override
    public List<String> sleeping(SleepingChildren.Filter filter, String after, int limit) {
        return search("#", (row, number) -> row.getString(1), filter, after, limit);
    }

    @Override
    public Count count(SleepingChildren.Filter filter, String after, int limit) {
        List<Count> types = postgres
                        && isMarked(filter.status())
                        && filter.equals(new SleepingChildren.Filter("", "", null, filter.status()))
                ? countMarked(markOf(filter.status()), after, limit)
                : search(
                        "SELECT child_type, COUNT(*), MAX(child_name) FROM (#) s GROUP BY child_type",
                        COUNT,
                        filter,
                        after,
                        limit);
        Map<String, Long> byType = new HashMap<>();
        types.forEach(type -> byType.putAll(type.byType()));
        return new Count(
                byType, types.stream().map(Count::last).max(String::compareTo).orElse(""));
    }

    /** Follows the index on the due time, in its own order of names, so that a page reads only its rows. */
    private List<Count> countMarked(long mark, String after, int limit) {
        String sql =
                "SELECT child_type, COUNT(*), MAX(MAX(child_name)) OVER () FROM (SELECT child_name, child_type FROM "
                        + table + Owner.WHERE
                        + " AND phase = 'PASSIVE' AND due_at BETWEEN 0 AND " + mark + " AND (due_at, child_name) > ("
                        + mark + ", ?) ORDER BY due_at, child_name"
                        + dialect.limit(limit) + ") s GROUP BY child_type";
        return statements.of(ConnectionPurpose.BACKGROUND_READ, SEARCH_SECONDS).query(sql, COUNT, owner.key(), after);
    }

    private static boolean isMarked(@Nullable ChildStatus status) {
        return status == ChildStatus.WAITING || status == ChildStatus.UNREADABLE;
    }

    private static long markOf(@Nullable ChildStatus status) {
        return status == ChildStatus.WAITING ? WAITING : UNREADABLE;
    }

    /** Runs a query in which {@code #} stands for the names and types of the sleeping children. */
    private <T> List<T> search(
            String query, RowMapper<T> mapper, SleepingChildren.Filter filter, String after, int limit) {
        if ((filter.prefix() + filter.contains()).chars().anyMatch(each -> each <= ' ' || each > '~')
                || String.valueOf(filter.type()).contains("\0")) {
            return List.of(); // no name has these characters, and a database may refuse or ignore them
        }
        String name = postgres ? "child_name COLLATE \"C\"" : "child_name";
        Map<String, String> conditions = new LinkedHashMap<>(Map.of(name + " > ?", after));
        if (!filter.prefix().isEmpty()) {
            conditions.put(name + " >= ?", filter.prefix());
            conditions.put(name + " < ?", filter.prefix() + LAST_CHARACTER);
        }
        if (!filter.contains().isEmpty()) {
            conditions.put(
                    "POSITION(? IN LOWER(" + name + ")) > 0", filter.contains().toLowerCase(Locale.ROOT));
        }
        if (filter.type() != null) {
            conditions.put("child_type = ?", filter.type());
        }
        List<String> sources = !filter.alsoAwake()
                ? List.of(sleepers(filter.status()))
                : postgres ? List.of(sleepers(null), awake()) : List.of(table + Owner.WHERE + " AND NOT removed");
        List<String> selects = sources.stream()
                .map(source -> "SELECT " + name + " AS child_name, child_type FROM " + source + " AND "
                        + String.join(" AND ", conditions.keySet()) + " ORDER BY cluster_name, supervisor_name, " + name
                        + dialect.limit(limit))
                .toList();
        String rows = selects.size() == 1
                ? selects.get(0)
                : "(" + String.join(") UNION ALL (", selects) + ") ORDER BY child_name" + dialect.limit(limit);
        List<?> values = List.of(owner.key(), List.copyOf(conditions.values()));
        return statements
                .of(ConnectionPurpose.BACKGROUND_READ, SEARCH_SECONDS)
                .query(query.replace("#", rows), mapper, Collections.nCopies(selects.size(), values));
    }

    /** PostgreSQL has only the sleeping children in the order of their names. The index on the phase finds the others. */
    private String awake() {
        String phases = Stream.of(Phase.values())
                .filter(phase -> phase != Phase.PASSIVE && phase != Phase.REMOVED)
                .map(phase -> "'" + phase + "'")
                .collect(Collectors.joining(", "));
        return table + Owner.WHERE + " AND phase IN (" + phases + ") AND due_at >= 0";
    }

    /** A table with the beginning of a condition. Its parameters are the key of the owner. */
    private String sleepers(@Nullable ChildStatus status) {
        if (isMarked(status)) {
            String marked = table + Owner.WHERE + " AND phase = 'PASSIVE' AND due_at = " + markOf(status);
            // OFFSET keeps the index on the due time, whatever the statistics say
            return postgres
                    ? "(SELECT cluster_name, supervisor_name, child_name, child_type FROM " + marked
                            + " OFFSET 0) c WHERE TRUE"
                    : marked;
        }
        // the other databases must follow their primary key, and not the index on the phase
        String all = table + " c" + Owner.WHERE + (postgres ? " AND phase" : " AND UPPER(phase)") + " = 'PASSIVE'";
        // a condition on the row itself would keep PostgreSQL from searching the names in the index alone
        return status == null
                ? all
                : all + " AND NOT EXISTS (SELECT 1 FROM " + table
                        + " m WHERE m.cluster_name = c.cluster_name AND m.supervisor_name = c.supervisor_name AND m.child_name = c.child_name"
                        + " AND m.phase = 'PASSIVE' AND m.due_at BETWEEN " + WAITING + " AND " + UNREADABLE + ")";
    }
}
