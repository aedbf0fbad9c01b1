package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.records.LeaseRow;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import io.github.distributedsupervisor.internal.records.rows.MemoryLeases;
import java.util.Map;
import java.util.function.Supplier;

/** The statements of one process on the short leases. They fail, commit late, and lose or delay their answers. */
final class SimulatedLeases implements LeaseStore {

    private final SimulatedNode node;
    private final Simulation simulation;
    private final SimulatedDatabase database;
    private final LeaseStore rows;

    SimulatedLeases(SimulatedNode node, Simulation simulation, SimulatedDatabase.Client client) {
        this.node = node;
        this.simulation = simulation;
        this.database = simulation.database;
        this.rows = new MemoryLeases(client);
    }

    @Override
    public Reading begin(LeaseRow first) {
        simulation.trace(node, "begins the lease", first.id());
        return execute(() -> rows.begin(first));
    }

    @Override
    public Reading renew(LeaseRow next) {
        return execute(() -> {
            if (!simulation.uses(Mitigation.RENEWAL_NEVER_INSERTS)) {
                rows.begin(next);
            }
            Reading reading = rows.renew(next);
            return simulation.uses(Mitigation.WISHES)
                    ? reading
                    : new Reading(
                            reading.leases().stream()
                                    .map(SimulatedLeases::withoutWishes)
                                    .toList(),
                            reading.list());
        });
    }

    private static LeaseRow withoutWishes(LeaseRow row) {
        return new LeaseRow(row.id(), row.beat(), row.endMillis(), row.node(), row.member(), Map.of());
    }

    @Override
    public boolean end(LeaseRow still) {
        database.beforeEnd.accept(still);
        return execute(() -> {
            boolean deleted = rows.end(
                    simulation.uses(Mitigation.END_AS_SEEN) ? still : database.leases.getOrDefault(still.id(), still));
            simulation.trace(node, deleted ? "ENDS THE LEASE" : "does not end the lease", still.id());
            return deleted;
        });
    }

    @Override
    public void withdraw(String id) {
        simulation.trace(node, "withdraws the lease", id);
        execute(() -> {
            rows.withdraw(id);
            return true;
        });
    }

    static LeaseRow renewed(LeaseRow row) {
        return new LeaseRow(row.id(), row.beat() + 1, row.endMillis(), row.node(), row.member(), row.wishes());
    }

    private <T> T execute(Supplier<T> statement) {
        if (database.withoutRenewals.contains(node)) {
            throw SimulatedTransport.NO_ANSWER;
        }
        int luck = simulation.calm() || !database.isReachedBy(node) ? 100 : simulation.random.nextInt(100);
        if (luck == 0) {
            simulation.after(simulation.between(0, 6_000), () -> database.onServer(statement));
            throw SimulatedTransport.NO_ANSWER;
        }
        T result = statement.get();
        if (luck == 1) {
            throw SimulatedTransport.NO_ANSWER;
        }
        node.threads().of("lease").delayNextTask(simulation.network.hop());
        return result;
    }
}
