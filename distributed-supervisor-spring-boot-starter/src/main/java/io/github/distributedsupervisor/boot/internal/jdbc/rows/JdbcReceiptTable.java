package io.github.distributedsupervisor.boot.internal.jdbc.rows;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.records.rows.ReceiptTable;
import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;

/** Reads and deletes the receipts of one supervisor. {@link ReceiptWrites} writes them. */
record JdbcReceiptTable(Statements statements, String table, Owner owner) implements ReceiptTable {

    private static final String SELECT = "SELECT key_hash, expires_at, content";
    private static final String OF_CHILD = Owner.WHERE + " AND child_name = ?";

    /** A query for each key, so that no database chooses another plan than the primary key. */
    @Override
    public List<Optional<StoredReceipt>> find(List<StoredReceipt.Key> keys) {
        StringJoiner sql = new StringJoiner(" UNION ALL ");
        List<Object> values = new ArrayList<>();
        for (StoredReceipt.Key key : keys) {
            sql.add(SELECT + ", " + values.size() + " FROM " + table + OF_CHILD + " AND key_hash = ?");
            values.add(List.of(owner.key(), key.child(), ReceiptWrites.bytesOf(key.hash())));
        }
        List<Optional<StoredReceipt>> found = new ArrayList<>(Collections.nCopies(keys.size(), Optional.empty()));
        statements
                .of(ConnectionPurpose.READ)
                .query(sql.toString(), (row, number) -> Map.entry(row.getInt(4), read(row)), values)
                .forEach(row -> found.set(row.getKey(), Optional.of(row.getValue())));
        return found;
    }

    private static StoredReceipt read(ResultSet row) throws SQLException {
        return new StoredReceipt(hashIn(row), row.getLong(2), row.getBytes(3));
    }

    private static UUID hashIn(ResultSet row) throws SQLException {
        ByteBuffer hash = ByteBuffer.wrap(row.getBytes(1));
        return new UUID(hash.getLong(), hash.getLong());
    }

    /** The order keeps each database on the index, whatever its statistics say. */
    @Override
    public int deleteExpired(long now, int limit) {
        Sql expired = Sql.of(Owner.WHERE + " AND expires_at > 0 AND expires_at <= ?", owner.key(), now);
        return delete(expired, " ORDER BY cluster_name, supervisor_name, expires_at", " SKIP LOCKED", limit);
    }

    @Override
    public int deleteOf(String child, int limit) {
        String order = " ORDER BY cluster_name, supervisor_name, child_name, key_hash";
        return delete(Sql.of(OF_CHILD, owner.key(), child), order, "", limit);
    }

    @Override
    public List<StoredReceipt> of(String child, @Nullable UUID after, int limit) {
        return page(SELECT, (row, number) -> read(row), child, after, limit);
    }

    @Override
    public List<UUID> keysOf(String child, @Nullable UUID after, int limit) {
        return page("SELECT key_hash", (row, number) -> hashIn(row), child, after, limit);
    }

    private <T> List<T> page(String select, RowMapper<T> mapper, String child, @Nullable UUID after, int limit) {
        String sql = select + " FROM " + table + OF_CHILD + (after == null ? "" : " AND key_hash > ?")
                + " ORDER BY cluster_name, supervisor_name, child_name, key_hash"
                + statements.dialect().limit(limit);
        return statements
                .of(ConnectionPurpose.READ)
                .query(sql, mapper, owner.key(), child, after == null ? List.of() : ReceiptWrites.bytesOf(after));
    }

    @Override
    public boolean move(String child, List<UUID> keys, String other) {
        Sql these = these(child, keys);
        return statements
                .of(ConnectionPurpose.WRITE)
                .write("UPDATE " + table + " SET child_name = ?" + these.text(), other, these.values());
    }

    @Override
    public void delete(String child, List<UUID> keys) {
        Sql these = these(child, keys);
        statements.of(ConnectionPurpose.WRITE).write("DELETE FROM " + table + these.text(), these.values());
    }

    private Sql these(String child, List<UUID> keys) {
        return Sql.of(
                OF_CHILD + " AND key_hash IN (" + Sql.repeated("?", keys.size()) + ")",
                owner.key(),
                child,
                keys.stream().map(ReceiptWrites::bytesOf).toList());
    }

    /** Looks first, because a deletion that finds nothing would still lock a gap on MySQL, where turns insert. */
    private int delete(Sql where, String order, String ifLocked, int limit) {
        Dialect dialect = statements.dialect();
        String rows = " FROM " + table + where.text();
        if (!statements
                .of(ConnectionPurpose.SWEEP)
                .exists("SELECT 1" + rows + order + dialect.limit(1), where.values())) {
            return 0;
        }
        String sql = switch (dialect) {
            case POSTGRESQL ->
                "DELETE FROM " + table + " WHERE ctid = ANY (ARRAY(SELECT ctid" + rows + order + dialect.limit(limit)
                        + " FOR UPDATE" + ifLocked + "))";
            case MYSQL -> "DELETE" + rows + order + dialect.limit(limit);
            case H2 -> "DELETE" + rows + dialect.limit(limit);
        };
        return statements.of(ConnectionPurpose.BACKGROUND_WRITE).change(sql, where.values());
    }
}
