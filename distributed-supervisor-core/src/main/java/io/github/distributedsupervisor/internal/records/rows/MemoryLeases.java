package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.LeaseRow;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import java.util.List;

/** The statements on the short leases that belong to {@link MemoryRows}, with the conditions of the SQL. */
public record MemoryLeases(MemoryRows.Access access) implements LeaseStore {

    @Override
    public Reading begin(LeaseRow first) {
        return access.run(tables -> {
            tables.leases.putIfAbsent(first.id(), first);
            return readingOf(tables);
        });
    }

    @Override
    public Reading renew(LeaseRow next) {
        return access.run(tables -> {
            tables.leases.computeIfPresent(next.id(), (id, row) -> row.beat() < next.beat() ? next : row);
            return readingOf(tables);
        });
    }

    private static Reading readingOf(MemoryRows.Tables tables) {
        return new Reading(List.copyOf(tables.leases.values()), tables.list);
    }

    @Override
    public boolean end(LeaseRow still) {
        return access.run(tables -> {
            LeaseRow row = tables.leases.get(still.id());
            return row != null && row.beat() == still.beat() && tables.leases.remove(still.id(), row);
        });
    }

    @Override
    public void withdraw(String id) {
        access.run(tables -> tables.leases.keySet().remove(id));
    }
}
