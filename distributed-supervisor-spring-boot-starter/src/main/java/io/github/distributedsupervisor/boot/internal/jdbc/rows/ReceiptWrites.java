package io.github.distributedsupervisor.boot.internal.jdbc.rows;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql.ArrayOf;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Builds the statements that write receipts. None replaces a row by one that expires earlier, so a late one does no harm.
 *
 * @param table that of the receipts
 */
public record ReceiptWrites(Dialect dialect, String table, Owner owner) {

    private static final List<String> CHANGING = List.of("content", "expires_at");
    private static final List<String> KEY = List.of("cluster_name", "supervisor_name", "child_name", "key_hash");

    /** The last column has no default, and only a node of 0.7.0 reads it. */
    private static final String COLUMNS = Sql.each(KEY, "#") + ", " + Sql.each(CHANGING, "#") + ", recent_until";

    private static final String NEW_COLUMNS = Sql.each(KEY, "new_#") + ", " + Sql.each(CHANGING, "new_#");

    /** A receipt with its child. */
    record Row(StoredChild child, StoredReceipt receipt) {}

    /** In the order of their names, so that two statements cannot lock children crosswise. */
    public static List<Row> rowsOf(List<StoredChild> children) {
        return children.stream()
                .filter(child -> !child.receipts().isEmpty())
                .sorted(Comparator.comparing(StoredChild::name))
                .flatMap(child -> child.receipts().stream().map(receipt -> new Row(child, receipt)))
                .toList();
    }

    static byte[] bytesOf(UUID hash) {
        byte[] bytes = new byte[2 * Long.BYTES];
        ByteBuffer.wrap(bytes).putLong(hash.getMostSignificantBits()).putLong(hash.getLeastSignificantBits());
        return bytes;
    }

    /** For one receipt, in the transaction that writes its child's row. It takes {@link #valuesOf(String, StoredReceipt)}. */
    public String ofOne() {
        return upsert(selection());
    }

    /**
     * Like {@link #ofOne}, but inserts nothing or fails if the key has a row. On PostgreSQL, it also fails while the load of a dump has
     * not yet created the primary key.
     */
    public String ofNew() {
        return "INSERT INTO " + table + " (" + COLUMNS + ") VALUES (?, ?, ?, ?, ?, ?, 0)"
                + dialect.unlessPresent(Sql.each(KEY, "#"));
    }

    /** Finds the row of a key. It takes {@link #valuesOf(StoredReceipt.Key)}. */
    public String search() {
        return "SELECT 1 FROM " + table + Owner.WHERE + " AND child_name = ? AND key_hash = ?";
    }

    public List<?> valuesOf(StoredReceipt.Key key) {
        return List.of(owner.key(), key.child(), bytesOf(key.hash()));
    }

    public List<?> valuesOf(String child, StoredReceipt receipt) {
        return List.of(owner.key(), child, bytesOf(receipt.key()), receipt.content(), receipt.expiresAt());
    }

    /**
     * Follows the statement that has written the rows of these children. It leaves out a child with a later incarnation,
     * whose record has the receipts unless it was purged.
     */
    Sql after(List<Row> rows, String childTable) {
        String one = selection() + ", " + number() + " AS new_incarnation";
        String source = "SELECT " + NEW_COLUMNS + " FROM ("
                + String.join(" UNION ALL ", Collections.nCopies(rows.size(), one)) + ") n "
                + (dialect == Dialect.MYSQL ? "STRAIGHT_JOIN " : "JOIN ") + childTable
                + " c ON c.cluster_name = new_cluster_name AND c.supervisor_name = new_supervisor_name"
                + " AND c.child_name = new_child_name AND c.incarnation <= new_incarnation";
        return new Sql(
                upsert(source),
                rows.stream()
                        .map(row -> List.of(
                                valuesOf(row.child().name(), row.receipt()),
                                row.child().incarnation()))
                        .toList());
    }

    /** For PostgreSQL, as part of the statement that writes the children. It leaves out those not among the written names. */
    public Sql within(List<Row> rows, String writtenNames) {
        String source = "SELECT ?::text AS new_cluster_name, ?::text AS new_supervisor_name, * FROM unnest(?::text[],"
                + " ?::bytea[], ?::bytea[], ?::int8[]) AS n (new_child_name, new_key_hash, "
                + Sql.each(CHANGING, "new_#") + ") WHERE new_child_name IN (" + writtenNames + ")";
        return Sql.of(
                upsert(source),
                owner.key(),
                array("text", rows, row -> row.child().name(), String[]::new),
                array("bytea", rows, row -> bytesOf(row.receipt().key()), byte[][]::new),
                array("bytea", rows, row -> row.receipt().content(), byte[][]::new),
                array("int8", rows, row -> row.receipt().expiresAt(), Long[]::new));
    }

    private static <T> ArrayOf array(String type, List<Row> rows, Function<Row, T> value, IntFunction<T[]> creator) {
        return new ArrayOf(type, rows.stream().map(value).toArray(creator));
    }

    private String selection() {
        String text = dialect == Dialect.MYSQL ? "?" : "CAST(? AS VARCHAR)";
        String bytes = switch (dialect) {
            case POSTGRESQL -> "CAST(? AS BYTEA)";
            case MYSQL -> "CAST(? AS BINARY)";
            case H2 -> "CAST(? AS VARBINARY)";
        };
        return "SELECT " + Sql.each(KEY.subList(0, 3), text + " AS new_#") + ", " + bytes
                + " AS new_key_hash, " + bytes + " AS new_content, " + number()
                + " AS new_expires_at";
    }

    private String number() {
        return dialect == Dialect.MYSQL ? "?" : "CAST(? AS BIGINT)";
    }

    /** MySQL assigns from left to right, so the expiry comes last. */
    private String upsert(String source) {
        String insertion = " (" + COLUMNS + ") SELECT " + NEW_COLUMNS + ", 0 FROM (" + source + ") s";
        return switch (dialect) {
            case POSTGRESQL ->
                "INSERT INTO " + table + " AS r" + insertion + " ON CONFLICT (" + Sql.each(KEY, "#")
                        + ") DO UPDATE SET " + Sql.each(CHANGING, "# = EXCLUDED.#")
                        + " WHERE r.expires_at < EXCLUDED.expires_at";
            case MYSQL ->
                "INSERT INTO " + table + insertion + " ON DUPLICATE KEY UPDATE "
                        + Sql.each(CHANGING, "# = IF(expires_at < new_expires_at, new_#, #)");
            case H2 ->
                "MERGE INTO " + table + " r USING (" + source + ") s ON "
                        + Sql.each(KEY, "r.# = s.new_#").replace(",", " AND")
                        + " WHEN MATCHED AND expires_at < new_expires_at THEN UPDATE SET "
                        + Sql.each(CHANGING, "# = new_#") + " WHEN NOT MATCHED THEN INSERT (" + COLUMNS
                        + ") VALUES (" + NEW_COLUMNS + ", 0)";
        };
    }
}
