package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The statements on the list of active nodes that belongs to {@link MemoryRows}, with the conditions of the SQL. */
public record MemoryList(MemoryRows.Access access) implements GroupStore {

    @Override
    public Group read() {
        return access.run(tables -> tables.list);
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
        return access.run(tables -> !tables.children.isEmpty());
    }

    private static Predicate<Group> is(Group expected) {
        return row -> !row.equals(Group.NONE) && row.isSameChange(expected);
    }

    private boolean change(Predicate<Group> condition, UnaryOperator<Group> change) {
        return access.run(tables -> {
            boolean matches = condition.test(tables.list);
            if (matches) {
                tables.list = change.apply(tables.list);
            }
            return matches;
        });
    }
}
