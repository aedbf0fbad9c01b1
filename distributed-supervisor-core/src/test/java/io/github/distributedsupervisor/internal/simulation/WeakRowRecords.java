package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.node.RowLinks;
import io.github.distributedsupervisor.internal.records.BetweenRuns;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.rows.RowRecords;
import io.github.distributedsupervisor.internal.records.rows.RowRules;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import io.github.distributedsupervisor.internal.records.rows.StoreSetup;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Rows that own their children, by rules that can be switched off. */
final class WeakRowRecords extends RowRecords {

    private final SimulatedNode node;
    private final Simulation simulation;
    private final Registry entries;

    WeakRowRecords(SimulatedNode node, Registry map, StoreSetup store, Simulation simulation) {
        super(
                map,
                store,
                new Setup(new Rules(simulation), node.threads().store(), Simulation.SWEEP, new RowLinks(node.links)));

        this.node = node;
        this.simulation = simulation;
        this.entries = map;
    }

    @Override
    public CompletableFuture<Outcome> create(@Nullable ChildRecord previous, ChildRecord created, Condition condition) {
        simulation.faults.writes(node, created);
        return super.create(previous, created, condition).thenCombine(node.takesAnswered, (outcome, now) -> outcome);
    }

    @Override
    public CompletableFuture<ChildRecord> read(String name, Room room) {
        return simulation.uses(Mitigation.MAP_IS_A_HINT) ? super.read(name, room) : entries.read(name);
    }

    @Override
    public CompletableFuture<Outcome> save(@Nullable ChildRecord expected, ChildRecord update) {
        simulation.faults.writes(node, update);
        if (!simulation.uses(Mitigation.RUN_ANNOUNCED)
                && BetweenRuns.is(expected)
                && !BetweenRuns.is(update)
                && update.continuesRunOf(expected)) {
            return CompletableFuture.completedFuture(Outcome.of(true, update).stored(true));
        }
        return super.save(expected, update);
    }

    private static final class Rules extends RowRules {

        private final Simulation simulation;

        Rules(Simulation simulation) {
            this.simulation = simulation;
        }

        @Override
        public boolean isAhead(ChildRecord entry, ChildRecord record) {
            return super.isAhead(entry, record)
                    ? simulation.uses(Mitigation.ENTRY_AHEAD)
                    : !simulation.uses(Mitigation.ENTRY_COVERS)
                            && entry.incarnation() == record.incarnation()
                            && simulation.nodeOf(entry.host()) == null
                            && entry.host() != null;
        }

        @Override
        public ChildRecord taken(@Nullable ChildRecord before, ChildRecord update, long lowestIncarnation) {
            ChildRecord taken = super.taken(before, update, lowestIncarnation);
            return simulation.uses(Mitigation.TAKE_LEAPS) ? taken : taken.withRevision(taken.revision() - LEAP + 1);
        }

        @Override
        public boolean mayRunElsewhere(@Nullable ChildRecord record, String self) {
            return super.mayRunElsewhere(record, self) && simulation.uses(Mitigation.WAIT_FOR_HOST);
        }

        @Override
        public long holdMillis(ChildRecord record) {
            return simulation.uses(Mitigation.EARLY_IF_PROMISED)
                    ? super.holdMillis(record)
                    : Authority.holdOf(Simulation.LONGEST_LEASE).toMillis();
        }

        @Override
        public boolean mayEvict(ChildRecord entry, @Nullable Version row) {
            return super.mayEvict(entry, row) || !simulation.uses(Mitigation.EVICT_SAVED);
        }
    }
}
