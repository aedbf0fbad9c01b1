package io.github.distributedsupervisor.internal.store;

import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.records.SleepingChildren;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.operations.NodeReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The records of a node with {@code cluster.records: database}. They are in the map until the list of nodes has its mark. */
public final class SwitchedRecords extends RecordsInMap {

    private enum Stage {
        MAP,
        /** The mark may be set at any moment, so only hosts change records. */
        PAUSED,
        /** The list has the mark, but has not named this node since. What its children still write does not count. */
        READS_ROWS,
        ROWS
    }

    private final MapRecords inMap;
    private final RowRecords rows;
    private final Timer timer;
    private final AtomicInteger takesInMap = new AtomicInteger();
    private volatile Stage stage = Stage.MAP;

    public SwitchedRecords(MapRecords inMap, RowRecords rows, Timer timer) {
        super(inMap.map);
        this.inMap = inMap;
        this.rows = rows;
        this.timer = timer;
    }

    public RowRecords rows() {
        return rows;
    }

    /** Follows a new list of nodes. One thread at a time calls this and {@link #pause}. */
    public void follow(Group list, String self) {
        map.mergesHints(list.marked());
        if (!list.marked()) {
            stage = Stage.MAP;
        } else if (stage != Stage.ROWS) {
            stage = list.lists(self) ? Stage.ROWS : Stage.READS_ROWS;
        }
    }

    /** Refuses takes until the next list. Returns whether the earlier ones have ended. */
    public boolean pause() {
        stage = Stage.PAUSED;
        return takesInMap.get() == 0;
    }

    private Records forReads() {
        Stage now = stage;
        return now == Stage.MAP || now == Stage.PAUSED ? inMap : rows;
    }

    private Records forChanges() {
        return stage == Stage.ROWS ? rows : inMap;
    }

    @Override
    public CompletableFuture<@Nullable ChildRecord> read(String name) {
        Records used = forReads();
        return used.read(name)
                .thenApplyAsync(
                        record -> {
                            if (record == null && !used.rowsDecide() && stage != Stage.MAP) {
                                throw new IllegalStateException(
                                        "a node that knows the mark may have evicted the entry");
                            }
                            return record;
                        },
                        Runnable::run);
    }

    @Override
    public CompletableFuture<@Nullable ChildRecord> readUntilAnswered(String name) {
        return RepeatedRead.of(() -> read(name), timer);
    }

    @Override
    public CompletableFuture<Outcome> compareAndSet(
            @Nullable ChildRecord expected, ChildRecord update, Condition condition) {
        return take(expected, records -> records.compareAndSet(expected, update, condition));
    }

    @Override
    public CompletableFuture<Outcome> create(@Nullable ChildRecord previous, ChildRecord created, Condition condition) {
        return take(previous, records -> records.create(previous, created, condition));
    }

    private CompletableFuture<Outcome> take(
            @Nullable ChildRecord expected, Function<Records, CompletableFuture<Outcome>> change) {
        if (stage == Stage.ROWS) {
            return change.apply(rows);
        }
        takesInMap.incrementAndGet(); // first, so that a pause sees it
        return CompletableFuture.completedFuture(stage)
                .thenComposeAsync(
                        now -> now == Stage.MAP
                                ? change.apply(inMap)
                                : CompletableFuture.completedFuture(Outcome.of(false, expected)),
                        Runnable::run)
                .whenCompleteAsync((outcome, failure) -> takesInMap.decrementAndGet(), Runnable::run);
    }

    @Override
    public boolean isStored() {
        return true;
    }

    @Override
    public CompletableFuture<@Nullable ChildRecord> hint(String name) {
        return forReads().hint(name);
    }

    @Override
    public Optional<SleepingChildren> sleeping() {
        return forReads().sleeping();
    }

    @Override
    public int restore(Set<Object> partitionKeys) throws Exception {
        return forReads().restore(partitionKeys);
    }

    @Override
    public void reloadUnreadable(List<ChildRecord> placeholders) throws Exception {
        forReads().reloadUnreadable(placeholders);
    }

    @Override
    public boolean needsWriteBack() {
        return forReads().needsWriteBack();
    }

    @Override
    public void writeBack(Set<Object> partitionKeys) throws Exception {
        forReads().writeBack(partitionKeys);
    }

    @Override
    public List<ChildRecord> inPartitions(Set<Object> partitionKeys) {
        return forChanges().inPartitions(partitionKeys);
    }

    @Override
    public List<ChildRecord> named(Set<String> names) {
        return forChanges().named(names);
    }

    @Override
    public CompletableFuture<Outcome> save(@Nullable ChildRecord expected, ChildRecord update) {
        return forChanges().save(expected, update);
    }

    @Override
    public CompletableFuture<Boolean> saveLast(ChildRecord last) {
        return forChanges().saveLast(last);
    }

    @Override
    public CompletableFuture<Boolean> whenStored(ChildRecord record) {
        return forChanges().whenStored(record);
    }

    @Override
    public CompletableFuture<Boolean> isReplaced(ChildRecord own) {
        return forChanges().isReplaced(own);
    }

    @Override
    public void saveState(ChildRecord record, byte[] state, long now) {
        forChanges().saveState(record, state, now);
    }

    @Override
    public void purge(ChildRecord tombstone) {
        forChanges().purge(tombstone);
    }

    @Override
    public boolean rowsDecide() {
        return forChanges().rowsDecide();
    }

    @Override
    public boolean mayTakeAtOnce(@Nullable ChildRecord record) {
        return forChanges().mayTakeAtOnce(record);
    }

    @Override
    public @Nullable String whyNothingStarts() {
        return forChanges().whyNothingStarts();
    }

    @Override
    public void checkStore() {
        forChanges().checkStore();
    }

    @Override
    public NodeReport.Store storeReport() {
        return forChanges().storeReport();
    }
}
