package io.github.distributedsupervisor.boot.internal.jdbc.rows;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql.ArrayOf;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.rows.RowTable;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Row;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Take;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Taken;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The SQL of saves and takes. See {@link RowTable} for the conditions.
 *
 * @param batches whether the table can take several rows in one statement
 */
public record OwnedRowWrites(
        Statements statements, Tables tables, Owner owner, String node, boolean batches, Compression compression) {

    private static final List<String> COLUMNS =
            List.of("child_type", "phase", "removed", "content", "revision", "incarnation", "due_at");
    private static final String ASSIGNED = each("# = ?");
    private static final String ASSIGNED_FROM_BATCH = each("# = new_#");

    /**
     * Each row brings its whole key. With the owner as a constant, PostgreSQL may read all its rows for the join, if the statistics do
     * not know it yet. The order keeps two batches from locking rows crosswise.
     */
    private static final String BATCH = "(SELECT * FROM unnest(?::text[], ?::text[], " + ChildColumns.ARRAYS
            + ", ?::int8[], ?::int8[], ?::int8[], ?::int8[]) WITH ORDINALITY AS n (new_cluster, new_supervisor, new_name, "
            + each("new_#")
            + ", old_incarnation, old_revision, old_term, place) ORDER BY new_name) b";

    private static final String COVERS = " AND incarnation <= new_incarnation AND revision <= new_revision";

    private static final String SAME_ROW =
            " WHERE cluster_name = new_cluster AND supervisor_name = new_supervisor AND child_name = new_name";
    private static final String AS_READ = " AND incarnation = old_incarnation AND revision = old_revision";
    private static final String UNLESS_LOCKED = " FOR NO KEY UPDATE SKIP LOCKED";

    private static final int RECEIPTS_TOGETHER = 100;

    /** Stands for the version of a row that must not exist. */
    private static final Version NO_ROW = new Version(-1, -1, false);

    /**
     * A table of the application's own making may have another key. This is decided once: while a dump is loaded, the key is
     * missing, and saves must then fail instead of inserting rows that the dump has too.
     */
    public static boolean takesBatches(Statements statements, String table) {
        String key =
                "SELECT 1 FROM pg_index WHERE indrelid = to_regclass(?) AND indisunique AND indimmediate AND indpred IS NULL"
                        + " AND ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = indrelid AND attnum = ANY (indkey) ORDER BY 1)"
                        + " = ARRAY['child_name', 'cluster_name', 'supervisor_name']";
        return statements.dialect() == Dialect.MYSQL
                || (statements.dialect() == Dialect.POSTGRESQL
                        && statements.of(ConnectionPurpose.READ).exists(key, table));
    }

    boolean hasArrays() {
        return batches && statements.dialect() == Dialect.POSTGRESQL;
    }

    private Statements.Runner writes() {
        return statements.of(ConnectionPurpose.WRITE);
    }

    List<Boolean> save(List<Row> rows) {
        if (hasArrays() && (rows.size() > 1 || !rows.get(0).child().receipts().isEmpty())) {
            return saveOnPostgres(rows);
        }
        List<Boolean> saved = saveWithoutReceipts(rows);
        writeReceipts(rows, saved::get);
        return saved;
    }

    private List<Boolean> saveOnPostgres(List<Row> rows) {
        List<Take> all = rows.stream()
                .map(row -> new Take(row, new Version(0, row.lowestRevision(), false), RowTable.ANY_TERM))
                .toList();
        String sql = updateFrom(BATCH, all) + COVERS + " AND revision >= old_revision RETURNING place";
        List<ReceiptWrites.Row> receipts =
                ReceiptWrites.rowsOf(rows.stream().map(Row::child).toList());
        List<?> ofReceipts = List.of();
        if (!receipts.isEmpty()) {
            Sql insertion = receiptsIn(tables.receipt()).within(receipts, "SELECT child_name FROM u");
            sql = "WITH u AS (" + sql + ", child_name), i AS (" + insertion.text() + ") SELECT place FROM u";
            ofReceipts = insertion.values();
        }
        Set<Integer> written = places(sql, ChildColumns.now(), arraysOf(all), ofReceipts);
        return IntStream.rangeClosed(1, rows.size()).mapToObj(written::contains).toList();
    }

    public ReceiptWrites receiptsIn(String table) {
        return new ReceiptWrites(statements.dialect(), table, owner);
    }

    /** If this fails, the write of the rows counts as unknown. Their records keep the receipts until one is confirmed. */
    private void writeReceipts(List<Row> rows, IntPredicate written) {
        List<ReceiptWrites.Row> receipts = ReceiptWrites.rowsOf(IntStream.range(0, rows.size())
                .filter(written)
                .mapToObj(place -> rows.get(place).child())
                .toList());
        for (int from = 0; from < receipts.size(); from += RECEIPTS_TOGETHER) {
            List<ReceiptWrites.Row> some = receipts.subList(from, Math.min(receipts.size(), from + RECEIPTS_TOGETHER));
            writes().change(receiptsIn(tables.receipt()).after(some, tables.child()));
        }
    }

    private List<Boolean> saveWithoutReceipts(List<Row> rows) {
        if (rows.size() > 1 && statements.dialect() == Dialect.MYSQL && savesAllOnMysql(rows)) {
            return Collections.nCopies(rows.size(), true);
        }
        return rows.stream()
                .map(row -> run(update(
                        row,
                        " AND incarnation <= ? AND revision <= ? AND revision >= ?",
                        row.child().incarnation(),
                        row.child().revision(),
                        row.lowestRevision())))
                .toList();
    }

    /** MySQL tells only how many rows it has changed. If one is missing, all are saved once more, each alone. */
    private boolean savesAllOnMysql(List<Row> rows) {
        String row = "SELECT ? AS new_name, ? AS old_revision, "
                + each("? AS new_#").replace("? AS new_content", "CAST(? AS BINARY) AS new_content");
        String sql = "UPDATE (" + String.join(" UNION ALL ", Collections.nCopies(rows.size(), row))
                + ") n STRAIGHT_JOIN " + tables.child() + " ON child_name = new_name SET updated_at = ?, "
                + ASSIGNED_FROM_BATCH + Owner.WHERE + COVERS + " AND revision >= old_revision";
        List<?> values = rows.stream()
                .sorted(Comparator.comparing(each -> each.child().name()))
                .map(each -> List.of(each.child().name(), each.lowestRevision(), valuesOf(each)))
                .toList();
        return writes().count(sql, values, ChildColumns.now(), owner.key()) == rows.size();
    }

    private boolean run(Sql update) {
        return writes().write(update.text(), update.values());
    }

    private Sql update(Row row, String condition, Object... values) {
        return new Sql(
                updateIn(tables.child()) + compression.conditionFor(row.child()) + condition,
                valuesOfUpdate(row, values));
    }

    /** Returns the update of one row, to which further conditions can be appended. */
    public static String updateIn(String table) {
        return "UPDATE " + table + " SET updated_at = ?, " + ASSIGNED + Owner.WHERE + " AND child_name = ?";
    }

    public List<?> valuesOfUpdate(Row row, Object... ofConditions) {
        return List.of(
                ChildColumns.now(), valuesOf(row), owner.key(), row.child().name(), List.of(ofConditions));
    }

    List<Taken> take(List<Take> takes) {
        List<Taken> taken = takeWithoutReceipts(takes);
        writeReceipts(takes.stream().map(Take::row).toList(), place -> taken.get(place) == Taken.WRITTEN);
        return taken;
    }

    private List<Taken> takeWithoutReceipts(List<Take> takes) {
        if (!hasArrays()) {
            return takes.stream().map(this::takeAlone).toList();
        }
        // the statement for one row is cheaper, but does not tell why it has changed nothing
        return takes.size() == 1 && take(takes.get(0)) ? List.of(Taken.WRITTEN) : takeOnPostgres(takes);
    }

    /** On MySQL, a take that waits for the row would hold a lock on the list of active nodes, and so delay all heartbeats. */
    private Taken takeAlone(Take take) {
        Version read = take.read();
        if (statements.dialect() == Dialect.MYSQL && read != null) {
            Statements.Runner reads = statements.of(ConnectionPurpose.READ);
            String row = "SELECT 1 FROM " + tables.child() + Owner.WHERE + " AND child_name = ?";
            List<?> key = List.of(owner.key(), take.row().child().name());
            if (!reads.exists(row + statements.transactions().lockOrSkip(), key)) {
                return reads.exists(
                                row + " AND incarnation = ? AND revision = ?", key, read.incarnation(), read.revision())
                        ? Taken.LOCKED
                        : Taken.REFUSED;
            }
        }
        return take(take) ? Taken.WRITTEN : Taken.REFUSED;
    }

    private Fence fenceOf(Take take) {
        Fence marked = Fence.marked(tables, owner);
        if (take.term() == RowTable.UNLISTED) {
            return marked;
        }
        Fence listed = marked.listing(node);
        return take.term() == RowTable.ANY_TERM ? listed : listed.and("g.term = ?", take.term());
    }

    private boolean take(Take take) {
        Fence fence = fenceOf(take);
        Version read = take.read();
        if (read != null) {
            if (hasArrays()) {
                fence = fence.and(
                        "EXISTS (SELECT 1 FROM " + tables.child() + Owner.WHERE + " AND child_name = ?" + UNLESS_LOCKED
                                + ")",
                        List.of(owner.key(), take.row().child().name()));
            }
            return run(update(
                    take.row(),
                    " AND incarnation = ? AND revision = ? AND " + fence.condition(),
                    read.incarnation(),
                    read.revision(),
                    fence.values()));
        }
        return writes().write(
                        insert("?, " + each("?") + fence.from()),
                        owner.key(),
                        ChildColumns.now(),
                        take.row().child().name(),
                        valuesOf(take.row()),
                        fence.values());
    }

    /** The statement returns the place of each row that it has written, and the negative place of each locked one. */
    private List<Taken> takeOnPostgres(List<Take> takes) {
        String asRead = "SELECT 1 FROM " + tables.child() + SAME_ROW + AS_READ;
        Fence fence = Fence.marked(tables, owner);
        String sql = "WITH f AS (SELECT g.term, " + Fence.LISTS + " AS listed" + fence.from() + "),"
                + " a AS (SELECT * FROM " + BATCH + " WHERE (SELECT old_term = " + RowTable.UNLISTED
                + " OR (listed AND old_term IN (" + RowTable.ANY_TERM + ", term)) FROM f)),"
                + " l AS (SELECT a.* FROM a, LATERAL (" + asRead + UNLESS_LOCKED + ") c),"
                + " u AS (" + updateFrom("l", takes) + AS_READ + " RETURNING place),"
                + " i AS (" + insert("new_name, " + each("new_#") + " FROM a WHERE old_revision < 0 ORDER BY new_name")
                + " RETURNING child_name)"
                + " SELECT place FROM u UNION ALL SELECT place FROM a WHERE new_name IN (SELECT child_name FROM i)"
                + " UNION ALL SELECT -place FROM a WHERE place NOT IN (SELECT place FROM l) AND EXISTS (" + asRead
                + " OFFSET 0)";
        Set<Integer> places = places(
                sql,
                Fence.wordOf(node),
                fence.values(),
                arraysOf(takes),
                ChildColumns.now(),
                owner.key(),
                ChildColumns.now());
        return IntStream.rangeClosed(1, takes.size())
                .mapToObj(place ->
                        places.contains(place) ? Taken.WRITTEN : places.contains(-place) ? Taken.LOCKED : Taken.REFUSED)
                .toList();
    }

    private String updateFrom(String source, List<Take> rows) {
        StoredChild largest = rows.stream()
                .map(take -> take.row().child())
                .max(Comparator.comparingInt(child -> child.content().length))
                .orElseThrow();
        return "UPDATE " + tables.child() + " SET updated_at = ?, " + ASSIGNED_FROM_BATCH + " FROM " + source + SAME_ROW
                + compression.conditionFor(largest);
    }

    private String insert(String selection) {
        return "INSERT INTO " + tables.child() + " (cluster_name, supervisor_name, updated_at, child_name, " + each("#")
                + ") SELECT ?, ?, ?, " + selection
                + (hasArrays() ? Dialect.POSTGRESQL.unlessPresent(ChildColumns.KEY) : "");
    }

    private Set<Integer> places(String sql, Object... values) {
        return new HashSet<>(writes().query(sql, (row, number) -> row.getInt(1), values));
    }

    private List<Object> arraysOf(List<Take> takes) {
        List<Version> read = takes.stream()
                .map(take -> Objects.requireNonNullElse(take.read(), NO_ROW))
                .toList();
        return List.of(
                owner.key().stream()
                        .map(part -> new ArrayOf(
                                "text", Collections.nCopies(takes.size(), part).toArray(String[]::new)))
                        .toList(),
                ChildColumns.arraysOf(
                        takes.stream().map(take -> take.row().child()).toList()),
                numbers(takes, take -> take.row().dueAt()),
                numbers(read, Version::incarnation),
                numbers(read, Version::revision),
                numbers(takes, Take::term));
    }

    private static <T> ArrayOf numbers(List<T> all, Function<T, Long> number) {
        return new ArrayOf("int8", all.stream().map(number).toArray(Long[]::new));
    }

    private static List<Object> valuesOf(Row row) {
        return List.of(ChildColumns.valuesOf(row.child()), row.dueAt());
    }

    private static String each(String text) {
        return Sql.each(COLUMNS, text);
    }
}
