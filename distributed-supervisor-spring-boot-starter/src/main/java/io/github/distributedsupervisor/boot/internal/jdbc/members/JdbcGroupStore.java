package io.github.distributedsupervisor.boot.internal.jdbc.members;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The row of one supervisor in {@code supervisor_group}. */
public final class JdbcGroupStore implements GroupStore {

    static final String VALUES = "term, beat, nodes, wait_millis, lease_millis, tolerance_millis";
    private static final String SAME_CHANGE = Owner.WHERE + " AND term = ? AND nodes = ?";

    private final Statements statements;
    private final Statements.Runner runner;
    private final Dialect dialect;
    private final Tables tables;
    private final Owner owner;
    private Function<Set<String>, Optional<String>> apartness = addresses -> Optional.empty();

    public JdbcGroupStore(Statements statements, int seconds, Tables tables, Owner owner) {
        this(statements, statements.of(ConnectionPurpose.MEMBERSHIP, seconds), tables, owner);
    }

    public JdbcGroupStore(Statements statements, Statements.Runner runner, Tables tables, Owner owner) {
        this.statements = statements;
        this.runner = runner;
        this.dialect = statements.dialect();
        this.tables = tables;
        this.owner = owner;
    }

    /** Sets who answers {@link #whyApartFrom}, before this store is used. */
    public JdbcGroupStore explaining(Function<Set<String>, Optional<String>> causes) {
        apartness = causes;
        return this;
    }

    @Override
    public Optional<String> whyApartFrom(Set<String> addresses) {
        return apartness.apply(addresses);
    }

    @Override
    public Group read() {
        String sql = "SELECT " + VALUES + " FROM " + tables.group() + Owner.WHERE;
        return runner.query(sql, (row, number) -> groupIn(row, statements), owner.key()).stream()
                .findFirst()
                .orElse(Group.NONE);
    }

    /** Reads a row that begins with the {@link #VALUES}. */
    static Group groupIn(ResultSet row, Statements statements) throws SQLException {
        String list = statements.textIn(row, 3);
        Group group = Group.of(row.getLong(1), row.getLong(2), list, row.getLong(4), row.getLong(5), row.getLong(6));
        if (!group.list().equals(list)) {
            // no change would ever match it
            throw new SQLException(
                    "the column nodes of " + Tables.GROUP + " was edited; it must begin with '" + Group.MARK
                            + "', and then list the ids in their order with one space between them",
                    "22000");
        }
        return group;
    }

    @Override
    public boolean beat(Group expected) {
        String sql = "UPDATE " + tables.group() + " SET beat = beat + 1" + SAME_CHANGE + " AND beat >= ?";
        return runner.touch(sql, owner.key(), expected.term(), expected.list(), expected.beat());
    }

    @Override
    public boolean replace(Group expected, Group next) {
        return runner.write(update(), valuesOf(next, expected.term(), expected.list()));
    }

    @Override
    public boolean replaceIfStill(Group expected, Group next) {
        Object[] values = valuesOf(next, expected.term(), expected.list(), expected.beat());
        return runner.write(update() + " AND beat = ?", values);
    }

    private String update() {
        return "UPDATE " + tables.group() + " SET " + VALUES.replace(",", " = ?,") + " = ?" + SAME_CHANGE;
    }

    @Override
    public boolean insert(Group first) {
        String sql = "INSERT INTO " + tables.group() + " (" + VALUES + ", cluster_name, supervisor_name)"
                + " VALUES (?, ?, ?, ?, ?, ?, ?, ?)" + dialect.unlessPresent("cluster_name, supervisor_name");
        return runner.write(sql, valuesOf(first));
    }

    /** The values of a row, its key, and then the further ones. */
    private Object[] valuesOf(Group row, Object... further) {
        List<Object> values = new ArrayList<>();
        Collections.addAll(values, row.term(), row.beat(), row.list());
        Collections.addAll(values, row.waitMillis(), row.leaseMillis(), row.toleranceMillis());
        Collections.addAll(values, owner.cluster(), owner.supervisor());
        Collections.addAll(values, further);
        return values.toArray();
    }

    @Override
    public boolean hasChildren() {
        String sql = "SELECT 1 FROM " + tables.child() + Owner.WHERE + dialect.limit(1);
        return runner.exists(sql, owner.key());
    }
}
