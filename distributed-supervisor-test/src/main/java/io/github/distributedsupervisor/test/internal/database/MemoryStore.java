package io.github.distributedsupervisor.test.internal.database;

import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.group.GroupStore;
import io.github.distributedsupervisor.internal.store.ClusterDatabase;
import io.github.distributedsupervisor.internal.store.FencedStore;
import io.github.distributedsupervisor.internal.store.RowTable;
import io.github.distributedsupervisor.internal.store.WriteResult;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import io.github.distributedsupervisor.spi.StoredChild;
import io.github.distributedsupervisor.test.internal.database.MemoryDatabase.Rows;
import io.github.distributedsupervisor.test.internal.transactions.MemoryMessages;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The statements of one supervisor on one node, with the same conditions as the SQL of the starter. */
record MemoryStore(
        MemoryDatabase database,
        DatabaseAccess access,
        String supervisor,
        long toleranceMillis,
        Path lockDirectory,
        boolean rowsOwn)
        implements ClusterDatabase {

    private static final String ONLY_FENCED = "in the database mode, only a listed node may change the store";

    <T> T run(Function<Rows, T> statement) {
        return database.run(access, supervisor, statement);
    }

    @Override
    public GroupStore openGroup() {
        return new GroupRow();
    }

    @Override
    public FencedStore fencedFor(String node) {
        return new Fenced(node);
    }

    @Override
    public Optional<RowTable> rowsFor(String node) {
        return rowsOwn ? Optional.of(new LockedRows(node, this)) : Optional.empty();
    }

    @Override
    public @Nullable MessageTable messages() {
        return rowsOwn ? table() : null;
    }

    MemoryMessages table() {
        return new MemoryMessages(
                () -> run(rows -> rows.messages),
                access::transactions,
                access.policies(),
                name -> run(rows -> Optional.ofNullable(rows.children.get(name))));
    }

    @Override
    public Set<String> names() {
        return run(rows -> Set.copyOf(rows.children.keySet()));
    }

    @Override
    public Map<String, byte[]> load(Collection<String> names) {
        return run(rows -> {
            Map<String, byte[]> contents = new HashMap<>();
            for (String name : names) {
                StoredChild child = rows.children.get(name);
                if (child != null) {
                    contents.put(name, child.content().clone());
                }
            }
            return contents;
        });
    }

    @Override
    public void save(StoredChild child) {
        throw new UnsupportedOperationException(ONLY_FENCED);
    }

    @Override
    public void forget(String name) {
        throw new UnsupportedOperationException(ONLY_FENCED);
    }

    private final class GroupRow implements GroupStore {

        private boolean change(Predicate<Group> condition, UnaryOperator<Group> change) {
            return run(rows -> {
                boolean matches = condition.test(rows.group);
                if (matches) {
                    rows.group = change.apply(rows.group);
                }
                return matches;
            });
        }

        private Predicate<Group> is(Group expected) {
            return row -> !row.equals(Group.NONE) && row.isSameChange(expected);
        }

        @Override
        public Group read() {
            return run(rows -> rows.group);
        }

        @Override
        public boolean beat(Group expected) {
            return change(is(expected).and(row -> row.continues(expected)), row -> row.withBeat(row.beat() + 1));
        }

        @Override
        public boolean replace(Group expected, Group next) {
            return change(is(expected), row -> next);
        }

        @Override
        public boolean replaceIfStill(Group expected, Group next) {
            return change(is(expected).and(row -> row.beat() == expected.beat()), row -> next);
        }

        @Override
        public boolean insert(Group first) {
            return change(Group.NONE::equals, row -> first);
        }

        @Override
        public boolean hasChildren() {
            return run(rows -> !rows.children.isEmpty());
        }
    }

    private final class Fenced implements FencedStore {

        private final String node;

        Fenced(String node) {
            this.node = node;
        }

        @Override
        public Map<String, byte[]> load(Collection<String> names) {
            return MemoryStore.this.load(names);
        }

        @Override
        public Map<String, Version> versions() {
            return run(rows -> {
                Map<String, Version> versions = new HashMap<>();
                rows.children.forEach((name, child) -> versions.put(name, Version.of(child)));
                return versions;
            });
        }

        @Override
        public List<WriteResult> saveAll(List<StoredChild> children) {
            return run(
                    rows -> children.stream().map(child -> saveIn(rows, child)).toList());
        }

        private WriteResult saveIn(Rows rows, StoredChild child) {
            if (!rows.group.lists(node)) {
                return WriteResult.REFUSED;
            }
            StoredChild old = rows.children.get(child.name());
            if (old != null && Version.of(old).isAfter(Version.of(child))) {
                return WriteResult.SUPERSEDED;
            }
            rows.children.put(child.name(), child);
            return WriteResult.SAVED;
        }

        @Override
        public WriteResult delete(String name) {
            return run(rows -> {
                if (!rows.group.lists(node)) {
                    return WriteResult.REFUSED;
                }
                return rows.children.computeIfPresent(name, (same, child) -> child.removed() ? null : child) == null
                        ? WriteResult.SAVED
                        : WriteResult.SUPERSEDED;
            });
        }
    }
}
