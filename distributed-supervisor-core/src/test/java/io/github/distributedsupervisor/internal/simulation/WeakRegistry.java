package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.PlainMapAccess;
import io.github.distributedsupervisor.internal.records.Registry;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A registry that can change records without comparing their revisions, or although the host is a member. */
final class WeakRegistry extends Registry {

    private final SimulatedNode node;
    private final Simulation simulation;

    WeakRegistry(SimulatedNode node, SimulatedThreads threads, Simulation simulation) {
        super(
                new Place(
                        node.hazelcast().instance(),
                        new PlainMapAccess(),
                        simulation.store == null ? "plain" : "stored",
                        2,
                        node.childStore(),
                        node.storeCalls(),
                        node.time()),
                threads.control(),
                threads.timer(),
                node::over);
        this.node = node;
        this.simulation = simulation;
    }

    @Override
    public CompletableFuture<Outcome> compareAndSet(
            @Nullable ChildRecord expected, ChildRecord update, Condition condition) {
        simulation.faults.writes(node, update);
        Condition used =
                simulation.uses(Mitigation.HOST_ALIVE) ? condition : new Condition(condition.present(), Set.of());
        return simulation.uses(Mitigation.COMPARE_AND_SET)
                ? super.compareAndSet(expected, update, used)
                : readUntilAnswered(update.name())
                        .thenComposeAsync(found -> super.compareAndSet(found, update, used), Runnable::run);
    }

    @Override
    public int compareWithStore(List<Object> partitionKeys) throws Exception {
        return simulation.uses(Mitigation.COMPARISON) ? super.compareWithStore(partitionKeys) : 0;
    }

    @Override
    public CompletableFuture<Outcome> create(@Nullable ChildRecord previous, ChildRecord created, Condition condition) {
        simulation.faults.writes(node, created);
        return super.create(previous, created, condition);
    }
}
