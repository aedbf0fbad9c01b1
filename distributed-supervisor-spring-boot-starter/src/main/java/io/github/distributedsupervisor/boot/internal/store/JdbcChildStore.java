package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.internal.store.BatchStore;
import io.github.distributedsupervisor.internal.store.BatchStore.Version;
import io.github.distributedsupervisor.internal.store.FencedStore;
import io.github.distributedsupervisor.internal.store.WriteResult;
import io.github.distributedsupervisor.spi.StoredChild;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.jdbc.core.RowMapper;

/** Stores each child of one supervisor in a row. A database without a {@link Dialect} gets only portable SQL. */
public class JdbcChildStore implements BatchStore {

    private static final int PAGE = 10_000;
    private static final String VERSIONS = "SELECT child_name, incarnation, revision, removed FROM ";

    private final Statements statements;
    private final String table;
    private final Owner owner;
    private final Fence fence;
    private final RowSaves saves;
    private final Purpose reads;

    JdbcChildStore(Statements statements, String table, Owner owner, Fence fence, boolean upserts) {
        this(statements, table, owner, fence, upserts, Purpose.READ);
    }

    private JdbcChildStore(
            Statements statements, String table, Owner owner, Fence fence, boolean upserts, Purpose reads) {
        this.reads = reads;
        this.statements = statements;
        this.table = table;
        this.owner = owner;
        this.fence = fence;
        this.saves = new RowSaves(statements, table, owner, fence, upserts);
    }

    /** The same rows, which change only while the database lists this node. */
    FencedStore fencedFor(String node) {
        return new Fenced(this, Fence.listing(new Tables(table), owner, node));
    }

    private static final class Fenced extends JdbcChildStore implements FencedStore {
        Fenced(JdbcChildStore rows, Fence fence) {
            super(rows.statements, rows.table, rows.owner, fence, rows.savesTogether());
        }
    }

    @Override
    public BatchStore inBackground() {
        return new JdbcChildStore(statements, table, owner, fence, savesTogether(), Purpose.SWEEP);
    }

    @Override
    public Optional<String> refusal() {
        return statements.refusals.latest();
    }

    @Override
    public boolean savesTogether() {
        return saves.upserts();
    }

    @Override
    public Optional<Instant> readClock() {
        return DatabaseClock.read(statements);
    }

    @Override
    public int concurrentWrites() {
        return statements.concurrentWrites();
    }

    /** Reads page by page, so that each statement is short. Portable SQL has no limit, and reads all at once. */
    @Override
    public Map<String, Version> versions() {
        Dialect dialect = statements.dialect();
        String limit =
                dialect == null ? "" : " ORDER BY cluster_name, supervisor_name, child_name" + dialect.limit(PAGE);
        Map<String, Version> versions = new HashMap<>();
        List<String> last = List.of();
        while (true) {
            String sql = VERSIONS + table + Owner.WHERE + (last.isEmpty() ? "" : " AND child_name > ?") + limit;
            List<Map.Entry<String, Version>> page =
                    statements.of(reads).query(sql, (row, number) -> versionIn(row), owner.key(), last);
            versions.putAll(toMap(page));
            if (dialect == null || page.size() < PAGE) {
                return versions;
            }
            last = List.of(page.get(PAGE - 1).getKey());
        }
    }

    @Override
    public Map<String, Version> versions(Collection<String> names) {
        return versions(statements.of(reads), table, owner, names);
    }

    static Map<String, Version> versions(
            Statements.Runner runner, String table, Owner owner, Collection<String> names) {
        return named(runner, VERSIONS + table, owner, names, (row, number) -> versionIn(row));
    }

    private static Map.Entry<String, Version> versionIn(ResultSet row) throws SQLException {
        return Map.entry(row.getString(1), new Version(row.getLong(2), row.getLong(3), row.getBoolean(4)));
    }

    @Override
    public Map<String, byte[]> load(Collection<String> names) {
        return named(
                statements.of(reads),
                "SELECT child_name, content FROM " + table,
                owner,
                names,
                (row, number) -> Map.entry(row.getString(1), Objects.requireNonNullElse(row.getBytes(2), new byte[0])));
    }

    static <T> Map<String, T> named(
            Statements.Runner runner,
            String select,
            Owner owner,
            Collection<String> names,
            RowMapper<Map.Entry<String, T>> mapper) {
        if (names.isEmpty()) {
            return Map.of();
        }
        if (runner.dialect() == Dialect.POSTGRESQL && names.size() > 1) {
            // with IN, it reads all rows of a supervisor that its statistics do not know yet; OFFSET keeps one lookup
            // for each name
            String sql = "SELECT c.* FROM unnest(?::text[]) AS n (wanted), LATERAL (" + select + Owner.WHERE
                    + " AND child_name = wanted OFFSET 0) c";
            return toMap(runner.query(
                    sql, mapper, new Statements.ArrayOf("text", names.toArray(String[]::new)), owner.key()));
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
    public List<WriteResult> saveAll(List<StoredChild> children) {
        return saves.save(children);
    }

    @Override
    public WriteResult delete(String name) {
        Statements.Runner writes = statements.of(Purpose.WRITE);
        String sql =
                "DELETE FROM " + table + Owner.WHERE + " AND child_name = ? AND removed = ? AND " + fence.condition();
        if (writes.write(sql, owner.key(), name, true, fence.values())) {
            return WriteResult.SAVED;
        }
        return fence.holds(writes) ? WriteResult.SUPERSEDED : WriteResult.REFUSED;
    }
}
