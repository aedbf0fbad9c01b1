package io.github.distributedsupervisor.test.internal.database;

import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.records.rows.MemoryLeases;
import io.github.distributedsupervisor.internal.records.rows.MemoryList;
import io.github.distributedsupervisor.internal.records.rows.MemoryRows;
import io.github.distributedsupervisor.internal.records.rows.RowTable;
import io.github.distributedsupervisor.test.internal.database.MemoryDatabase.Rows;
import io.github.distributedsupervisor.test.internal.transactions.MemoryMessages;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The statements of one supervisor on one node, with the same conditions as the SQL of the starter. */
record MemoryStore(
        MemoryDatabase database, DatabaseAccess access, String supervisor, long toleranceMillis, Path lockDirectory)
        implements ClusterDatabase, MemoryRows.Access {

    @Override
    public <T> T run(Function<MemoryRows.Tables, T> statement) {
        return onRows(statement::apply);
    }

    <T> T onRows(Function<Rows, T> statement) {
        return database.run(access, supervisor, statement);
    }

    @Override
    public GroupStore openGroup() {
        return new MemoryList(this);
    }

    @Override
    public LeaseStore openLeases() {
        return new MemoryLeases(this);
    }

    @Override
    public RowTable rowsFor(String node) {
        return new LockedRows(node, this);
    }

    @Override
    public MemoryMessages messages() {
        return new MemoryMessages(
                () -> onRows(rows -> rows.messages),
                access::transactions,
                access.policies(),
                name -> run(rows -> Optional.ofNullable(rows.children.get(name))));
    }

    @Override
    public Set<String> names() {
        return run(MemoryRows.Tables::names);
    }
}
