package io.github.distributedsupervisor.internal.records.map;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.RecordsInMap;
import io.github.distributedsupervisor.internal.records.Registry;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps the only record of each child in the map. */
public class MapRecords extends RecordsInMap {

    private final HeapWarning heap = new HeapWarning(Runtime.getRuntime().maxMemory());

    public MapRecords(Registry map) {
        super(map);
    }

    @Override
    public CompletableFuture<@Nullable ChildRecord> read(String name) {
        return map.read(name);
    }

    @Override
    public CompletableFuture<@Nullable ChildRecord> readUntilAnswered(String name) {
        return map.readUntilAnswered(name);
    }

    @Override
    public CompletableFuture<Boolean> whenFinal(
            ChildRecord tombstone, Supplier<CompletableFuture<@Nullable Void>> leaseRound) {
        return leaseRound.get().thenApplyAsync(confirmed -> true, Runnable::run);
    }

    @Override
    public List<ChildRecord> inPartitions(Set<Object> partitionKeys) {
        return map.inPartitions(partitionKeys);
    }

    @Override
    public List<ChildRecord> named(Set<String> names) {
        return map.named(names);
    }

    @Override
    public CompletableFuture<Outcome> compareAndSet(
            @Nullable ChildRecord expected, ChildRecord update, Condition condition) {
        return map.compareAndSet(expected, update, condition);
    }

    @Override
    public CompletableFuture<Outcome> create(@Nullable ChildRecord previous, ChildRecord created, Condition condition) {
        return map.create(previous, created, condition);
    }

    @Override
    public void purge(ChildRecord tombstone) {
        map.purge(tombstone);
    }

    @Override
    public void checkHeap() {
        heap.check(map);
    }
}
