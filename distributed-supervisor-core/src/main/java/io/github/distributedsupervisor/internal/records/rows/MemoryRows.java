package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.LeaseRow;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.SleepingChildren;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import io.github.distributedsupervisor.internal.support.NamePart;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The statements of one node on a table in memory, with the conditions of the SQL. The test kit and the tests use it,
 * and make each statement atomic.
 */
public class MemoryRows implements RowTable {

    private static final Comparator<Head> BY_DUE_TIME =
            Comparator.comparingLong(Head::dueAt).thenComparing(Head::name);

    private final String node;
    private final Access access;

    /** The tables of one supervisor. */
    public static class Tables {

        public final NavigableMap<String, StoredChild> children = new ConcurrentSkipListMap<>();

        /** A row that is missing here has no due time. */
        public final Map<String, Long> dueAt = new ConcurrentHashMap<>();

        public final NavigableMap<StoredReceipt.Key, StoredReceipt> receipts = new ConcurrentSkipListMap<>(
                Comparator.comparing(StoredReceipt.Key::child).thenComparing(StoredReceipt.Key::hash));

        public volatile Group list = Group.NONE;

        /** The short leases, by their ids. */
        public final NavigableMap<String, LeaseRow> leases = new ConcurrentSkipListMap<>();

        /** Writes the row of a child, and those of its receipts. */
        public void put(StoredChild child) {
            children.put(child.name(), child);
            for (StoredReceipt receipt : child.receipts()) {
                receipts.merge(
                        new StoredReceipt.Key(child.name(), receipt.key()),
                        receipt,
                        BinaryOperator.maxBy(Comparator.comparingLong(StoredReceipt::expiresAt)));
            }
        }

        /** See {@link ClusterDatabase#names}. */
        public Set<String> names() {
            Set<String> names = new HashSet<>(children.keySet());
            receipts.keySet().forEach(key -> names.add(key.child()));
            return names;
        }
    }

    /** Runs a statement, or fails. */
    public interface Access {
        <T> T run(Function<Tables, T> statement);
    }

    public MemoryRows(String node, Access access) {
        this.node = node;
        this.access = access;
    }

    @Override
    public Map<String, byte[]> load(Collection<String> names) {
        return named(names, child -> child.content().clone());
    }

    @Override
    public Map<String, Version> versions(Collection<String> names) {
        return named(names, Version::of);
    }

    private <T> Map<String, T> named(Collection<String> names, Function<StoredChild, T> part) {
        return access.run(tables -> {
            Map<String, T> found = new HashMap<>();
            names.stream()
                    .map(tables.children::get)
                    .filter(Objects::nonNull)
                    .forEach(child -> found.put(child.name(), part.apply(child)));
            return found;
        });
    }

    @Override
    public boolean savesTogether() {
        return false;
    }

    @Override
    public List<Boolean> save(List<Row> rows) {
        return access.run(tables -> rows.stream()
                .map(row -> maySave(row, versionOf(tables, row.child().name())) && write(tables, row))
                .toList());
    }

    protected boolean maySave(Row row, @Nullable Version present) {
        return present != null && RowRules.maySave(row, present);
    }

    @Override
    public List<Taken> take(List<Take> takes) {
        return access.run(tables -> takes.stream()
                .map(take -> allows(tables.list, take)
                        && isAsRead(take, versionOf(tables, take.row().child().name()))
                        && write(tables, take.row()))
                .map(written -> written ? Taken.WRITTEN : Taken.REFUSED)
                .toList());
    }

    protected boolean allows(Group list, Take take) {
        boolean listed = list.lists(node) && (take.term() == ANY_TERM || take.term() == list.term());
        return list.marked() && (listed || take.term() == UNLISTED);
    }

    protected boolean isAsRead(Take take, @Nullable Version present) {
        return Objects.equals(take.read(), present);
    }

    private static @Nullable Version versionOf(Tables tables, String name) {
        StoredChild child = tables.children.get(name);
        return child == null ? null : Version.of(child);
    }

    protected boolean write(Tables tables, Row row) {
        tables.put(row.child());
        tables.dueAt.put(row.child().name(), row.dueAt());
        return true;
    }

    @Override
    public ReceiptTable receipts() {
        return new MemoryReceipts(access);
    }

    @Override
    public boolean takesTogether() {
        return true;
    }

    @Override
    public List<Head> heads(Phase phase, Head after, long dueBy, int limit) {
        return access.run(tables -> tables.children.values().stream()
                .filter(child -> child.phase().equals(phase.name()))
                .map(child -> headOf(tables, child))
                .filter(head -> BY_DUE_TIME.compare(head, after) > 0 && head.dueAt() <= dueBy)
                .sorted(BY_DUE_TIME)
                .limit(limit)
                .toList());
    }

    @Override
    public List<Head> sleepingHeads(List<String> names) {
        return access.run(tables -> names.stream()
                .distinct()
                .flatMap(name -> Stream.ofNullable(tables.children.get(name)))
                .filter(child -> child.phase().equals(Phase.PASSIVE.name()))
                .map(child -> headOf(tables, child))
                .toList());
    }

    private static Head headOf(Tables tables, StoredChild child) {
        return new Head(
                child.name(),
                child.incarnation(),
                child.revision(),
                tables.dueAt.getOrDefault(child.name(), RowRules.NOT_SET));
    }

    @Override
    public void setDue(List<Head> heads) {
        ifUnchanged(heads, (tables, head) -> tables.dueAt.put(head.name(), head.dueAt()));
    }

    @Override
    public void delete(List<Head> heads) {
        ifUnchanged(heads, (tables, head) -> {
            tables.children.remove(head.name());
            tables.dueAt.remove(head.name());
        });
    }

    private void ifUnchanged(List<Head> heads, BiConsumer<Tables, Head> change) {
        access.run(tables -> {
            for (Head head : heads) {
                Version row = versionOf(tables, head.name());
                if (row != null && row.incarnation() == head.incarnation() && row.revision() == head.revision()) {
                    change.accept(tables, head);
                }
            }
            return heads;
        });
    }

    @Override
    public boolean continues(Group list) {
        return access.run(tables -> tables.list.continues(list));
    }

    @Override
    public List<String> sleeping(SleepingChildren.Filter filter, String after, int limit) {
        return select(filter, after, limit).stream().map(StoredChild::name).toList();
    }

    @Override
    public Count count(SleepingChildren.Filter filter, String after, int limit) {
        List<StoredChild> found = select(filter, after, limit);
        return new Count(
                found.stream().collect(Collectors.groupingBy(StoredChild::type, Collectors.counting())),
                found.isEmpty() ? "" : found.get(found.size() - 1).name());
    }

    private List<StoredChild> select(SleepingChildren.Filter filter, String after, int limit) {
        String first = after.compareTo(filter.prefix()) > 0 ? after : filter.prefix();
        return access.run(tables -> tables.children.tailMap(first).values().stream()
                .takeWhile(child -> child.name().startsWith(filter.prefix()))
                .filter(child ->
                        filter.alsoAwake() ? !child.removed() : child.phase().equals(Phase.PASSIVE.name()))
                .filter(child -> child.name().compareTo(after) > 0 && NamePart.isIn(child.name(), filter.contains()))
                .filter(child -> filter.type() == null || filter.type().equals(child.type()))
                .filter(child -> filter.status() == null
                        || filter.status()
                                == RowTable.statusOf(headOf(tables, child).dueAt()))
                .limit(limit)
                .toList());
    }
}
