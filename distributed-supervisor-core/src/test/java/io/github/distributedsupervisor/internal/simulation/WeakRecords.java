package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.map.MapRecords;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Records that can change records without comparing their revisions, or although the host is a member. */
final class WeakRecords extends MapRecords {

    private final SimulatedNode node;
    private final Simulation simulation;

    WeakRecords(SimulatedNode node, Registry map, Simulation simulation) {
        super(map);
        this.node = node;
        this.simulation = simulation;
    }

    @Override
    public CompletableFuture<Outcome> compareAndSet(
            @Nullable ChildRecord expected, ChildRecord update, Condition condition) {
        simulation.faults.writes(node, update);
        Condition used =
                simulation.uses(Mitigation.HOST_ALIVE) ? condition : new Condition(condition.present(), Set.of());
        return held(
                simulation.uses(Mitigation.COMPARE_AND_SET)
                        ? super.compareAndSet(expected, update, used)
                        : readUntilAnswered(update.name())
                                .thenComposeAsync(found -> super.compareAndSet(found, update, used), Runnable::run));
    }

    @Override
    public CompletableFuture<Outcome> create(@Nullable ChildRecord previous, ChildRecord created, Condition condition) {
        simulation.faults.writes(node, created);
        return held(super.create(previous, created, condition));
    }

    private CompletableFuture<Outcome> held(CompletableFuture<Outcome> written) {
        return written.thenCombine(node.takesAnswered, (outcome, now) -> outcome);
    }
}
