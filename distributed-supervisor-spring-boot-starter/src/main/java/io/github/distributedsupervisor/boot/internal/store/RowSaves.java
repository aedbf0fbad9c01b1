package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.boot.internal.store.Statements.ArrayOf;
import io.github.distributedsupervisor.internal.store.BatchStore.Version;
import io.github.distributedsupervisor.internal.store.WriteResult;
import io.github.distributedsupervisor.spi.StoredChild;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The SQL that inserts rows of children, or replaces them unless they are newer. A newer row is locked or touched all the
 * same, because only a transaction that writes waits for a synchronous replica. All nodes lock rows in the order of their
 * names, so two batches do not deadlock.
 *
 * @param upserts whether the table can take a batch in one statement
 */
record RowSaves(Statements statements, String table, Owner owner, Fence fence, boolean upserts) {

    static final String KEY = "cluster_name, supervisor_name, child_name";
    private static final List<String> COLUMNS =
            List.of("child_type", "phase", "removed", "content", "revision", "incarnation");

    /** The parameters for {@link #arraysOf}. With {@code preferQueryMode=simple}, the driver sends no types. */
    static final String ARRAYS = "?::text[], ?::text[], ?::text[], ?::bool[], ?::bytea[], ?::int8[], ?::int8[]";

    private static final int ATTEMPTS = 3;

    /**
     * A table of the application's own making may have another key. This is decided once: while a dump is loaded, the key is
     * missing, and saves must then fail instead of inserting rows that the dump has too.
     */
    static boolean canUpsert(Statements statements, String table) {
        String key =
                "SELECT 1 FROM pg_index WHERE indrelid = to_regclass(?) AND indisunique AND indimmediate AND indpred IS NULL"
                        + " AND ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = indrelid AND attnum = ANY (indkey) ORDER BY 1)"
                        + " = ARRAY['child_name', 'cluster_name', 'supervisor_name']";
        return statements.dialect() == Dialect.MYSQL
                || (statements.dialect() == Dialect.POSTGRESQL
                        && statements.of(Purpose.READ).exists(key, table));
    }

    List<WriteResult> save(List<StoredChild> children) {
        if (upserts && statements.dialect() == Dialect.POSTGRESQL) {
            return onPostgres(children);
        }
        // MySQL needs a second statement for the results of an upsert, which only a batch makes up for
        return upserts && children.size() > 1
                ? onMysql(children)
                : children.stream().map(this::portably).toList();
    }

    private Statements.Runner writes() {
        return statements.of(Purpose.WRITE);
    }

    /** One array for each column, so that the statement is the same for any number of rows. */
    private List<WriteResult> onPostgres(List<StoredChild> children) {
        String sql = "WITH n AS (SELECT * FROM unnest(" + ARRAYS + ") WITH ORDINALITY AS n (new_name, "
                + each("new_#") + ", place)),"
                + " f AS (SELECT " + fence.condition() + " AS holds),"
                + " w AS (INSERT INTO " + table + " AS c" + selection()
                + "n, f WHERE holds ORDER BY new_name COLLATE \"C\""
                + " ON CONFLICT (" + KEY + ") DO UPDATE SET updated_at = excluded.updated_at, " + each("# = excluded.#")
                + " WHERE (c.incarnation, c.revision) <= (excluded.incarnation, excluded.revision) RETURNING child_name)"
                + " SELECT holds, new_name IN (SELECT child_name FROM w) FROM n, f ORDER BY place";
        List<ArrayOf> columns = arraysOf(children);
        return writes().query(
                        sql,
                        (row, number) -> !row.getBoolean(1)
                                ? WriteResult.REFUSED
                                : row.getBoolean(2) ? WriteResult.SAVED : WriteResult.SUPERSEDED,
                        columns,
                        fence.values(),
                        owner.key(),
                        now());
    }

    private List<WriteResult> onMysql(List<StoredChild> children) {
        String row = "SELECT ? AS new_name, "
                + each("? AS new_#").replace("? AS new_content", "CAST(? AS BINARY) AS new_content");
        // An assignment sees the earlier ones. The condition stays true after them, as the incarnation comes last.
        String sql = "INSERT INTO " + table + selection() + "("
                + String.join(" UNION ALL ", Collections.nCopies(children.size(), row)) + ") n WHERE "
                + fence.condition() + " ON DUPLICATE KEY UPDATE updated_at = ?, "
                + each("# = IF((incarnation, revision) <= (new_incarnation, new_revision), new_#, #)");
        List<?> rows = children.stream()
                .sorted(Comparator.comparing(StoredChild::name))
                .map(child -> List.of(child.name(), valuesOf(child)))
                .toList();
        if (!writes().write(sql, owner.key(), now(), rows, fence.values(), now()) && !fence.holds(writes())) {
            return Collections.nCopies(children.size(), WriteResult.REFUSED);
        }
        Map<String, Version> found = JdbcChildStore.versions(
                writes(), table, owner, children.stream().map(StoredChild::name).toList());
        return children.stream()
                .map(child -> resultOf(child, found.get(child.name())))
                .toList();
    }

    private WriteResult resultOf(StoredChild child, @Nullable Version row) {
        if (row == null || Version.of(child).isAfter(row)) {
            return portably(child); // tells what is wrong
        }
        return row.isAfter(Version.of(child)) ? WriteResult.SUPERSEDED : WriteResult.SAVED;
    }

    /** Each statement commits by itself, so the gap locks of a failed UPDATE cannot deadlock with an INSERT. */
    private WriteResult portably(StoredChild child) {
        String where = Owner.WHERE + " AND child_name = ? AND " + fence.condition();
        String newer = "(incarnation > ? OR (incarnation = ? AND revision > ?))";
        List<Object> whereValues = List.of(
                owner.key(), child.name(), fence.values(), child.incarnation(), child.incarnation(), child.revision());
        String update = "UPDATE " + table + " SET updated_at = ?";
        String insert = "INSERT INTO " + table + columns()
                + (fence.from().isEmpty() ? " VALUES (" + marks() + ")" : " SELECT " + marks() + fence.from());
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) { // another save may insert the row in between
            if (writes().write(
                            update + ", " + each("# = ?") + where + " AND NOT " + newer,
                            now(),
                            valuesOf(child),
                            whereValues)) {
                return WriteResult.SAVED;
            }
            if (writes().write(update + where + " AND " + newer, now(), whereValues)) {
                return WriteResult.SUPERSEDED;
            }
            if (writes().write(insert, owner.key(), child.name(), now(), valuesOf(child), fence.values())) {
                return WriteResult.SAVED;
            }
            if (!fence.holds(writes())) {
                return WriteResult.REFUSED;
            }
        }
        throw new IllegalStateException(
                "the table " + table + " has a duplicate key for this row, but does not update it");
    }

    /** The parameters for {@link #columns}. */
    static String marks() {
        return "?, ?, ?, ?, " + each("?");
    }

    static String columns() {
        return " (" + KEY + ", updated_at, " + each("#") + ")";
    }

    private static String selection() {
        return columns() + " SELECT ?, ?, new_name, ?, " + each("new_#") + " FROM ";
    }

    /** The names, and then the values of each column. */
    static List<ArrayOf> arraysOf(List<StoredChild> children) {
        return List.of(
                new ArrayOf("text", children.stream().map(StoredChild::name).toArray(String[]::new)),
                new ArrayOf("text", children.stream().map(StoredChild::type).toArray(String[]::new)),
                new ArrayOf("text", children.stream().map(StoredChild::phase).toArray(String[]::new)),
                new ArrayOf("bool", children.stream().map(StoredChild::removed).toArray(Boolean[]::new)),
                new ArrayOf("bytea", children.stream().map(StoredChild::content).toArray(byte[][]::new)),
                new ArrayOf("int8", children.stream().map(StoredChild::revision).toArray(Long[]::new)),
                new ArrayOf(
                        "int8", children.stream().map(StoredChild::incarnation).toArray(Long[]::new)));
    }

    static List<Object> valuesOf(StoredChild child) {
        return List.of(
                child.type(), child.phase(), child.removed(), child.content(), child.revision(), child.incarnation());
    }

    static Timestamp now() {
        return Timestamp.from(Instant.now());
    }

    /** Repeats a text for each column, whose name takes the place of {@code #}. */
    private static String each(String text) {
        return each(COLUMNS, text);
    }

    static String each(List<String> columns, String text) {
        return columns.stream().map(column -> text.replace("#", column)).collect(Collectors.joining(", "));
    }
}
