package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.records.rows.RowTable;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes and reads rows with the statements of a node, for tests of the connections below them. */
final class ChildRows {

    private static final String NODE = "0123456789abcdef@127.0.0.1:5701";

    private final ClusterDatabase database;
    final RowTable table;

    ChildRows(ClusterDatabase database) {
        this.database = database;
        this.table = database.rowsFor(NODE);
    }

    /** Saves the row as its host does, or creates it. */
    void save(StoredChild child) {
        RowTable.Row row = new RowTable.Row(child, 0);
        if (!table.save(List.of(row)).get(0)) {
            listNode();
            assertThat(table.take(List.of(new RowTable.Take(row, null, RowTable.ANY_TERM))))
                    .containsExactly(RowTable.Taken.WRITTEN);
        }
    }

    private void listNode() {
        GroupStore group = database.openGroup();
        Group old = group.read();
        Group next = new Group(old.term() + 2, 0, Set.of(NODE), 0, 3_000, 9_000, true);
        if (!old.lists(NODE)) {
            assertThat(old.equals(Group.NONE) ? group.insert(next) : group.replace(old, next))
                    .isTrue();
        }
    }

    Map<String, byte[]> load(Collection<String> names) {
        return table.load(names);
    }

    Set<String> names() {
        return database.names();
    }
}
