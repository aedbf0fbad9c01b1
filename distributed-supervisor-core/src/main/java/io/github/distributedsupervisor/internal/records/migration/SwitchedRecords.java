package io.github.distributedsupervisor.internal.records.migration;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.database.GroupGuard;
import io.github.distributedsupervisor.internal.database.ListMark;
import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.FastFailover;
import io.github.distributedsupervisor.internal.records.Hosts;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.records.RecordsInMap;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.SleepingChildren;
import io.github.distributedsupervisor.internal.records.memory.MapRecords;
import io.github.distributedsupervisor.internal.records.memory.StoreSync;
import io.github.distributedsupervisor.internal.records.rows.RowRecords;
import io.github.distributedsupervisor.internal.store.GroupRecords;
import io.github.distributedsupervisor.internal.store.RepeatedRead;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transactions.Transactions;
import io.github.distributedsupervisor.operations.NodeReport;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The records of a node with {@code cluster.records: database}. They are in the map until the list of nodes has its mark. */
public final class SwitchedRecords extends RecordsInMap implements GroupRecords, ListMark.Factory {

    private enum Stage {
        MAP,
        /** The mark may be set at any moment, so only hosts change records. */
        PAUSED,
        /** The list has the mark, but has not named this node since. What its children still write does not count. */
        READS_ROWS,
        ROWS
    }

    private final MapRecords inMap;
    final StoreSync sync;
    final RowRecords rows;
    private final Timer timer;
    private final AtomicInteger takesInMap = new AtomicInteger();
    private volatile Stage stage = Stage.MAP;

    public SwitchedRecords(Registry map, MapRecords inMap, StoreSync sync, RowRecords rows, Timer timer) {
        super(map);
        this.sync = sync;
        this.inMap = inMap;
        this.rows = rows;
        this.timer = timer;
    }

    @Override
    public ListMark create(NodeContext context, GroupGuard guard, Runnable onProgress) {
        return new RowSwitch(this, context, guard, onProgress);
    }

    @Override
    public void follow(Group list, String self) {
        map.mergesHints(list.marked());
        if (!list.marked()) {
            stage = Stage.MAP;
        } else if (stage != Stage.ROWS) {
            stage = list.lists(self) ? Stage.ROWS : Stage.READS_ROWS;
        }
    }

    /** Refuses takes until the next list. Returns whether the earlier ones have ended. Not at the same time as {@link #follow}. */
    boolean pause() {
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
                            if (record == null && !used.evictsEntries() && stage != Stage.MAP) {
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
    public int restore(Set<Object> partitionKeys, Hosts hosts) throws Exception {
        return forReads().restore(partitionKeys, hosts);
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
    public CompletableFuture<Boolean> whenFinal(
            ChildRecord tombstone, Supplier<CompletableFuture<@Nullable Void>> leaseRound) {
        return stage == Stage.READS_ROWS
                ? rows.isInRow(tombstone)
                : forChanges().whenFinal(tombstone, leaseRound);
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
    public boolean mayTakeAtOnce(@Nullable ChildRecord record) {
        return forChanges().mayTakeAtOnce(record);
    }

    @Override
    public @Nullable String outage() {
        return forChanges().outage();
    }

    @Override
    public void giveUpStatusWrites() {
        forChanges().giveUpStatusWrites();
    }

    @Override
    public void checkStore() {
        forChanges().checkStore();
    }

    @Override
    public NodeReport.Store storeReport() {
        return forChanges().storeReport();
    }

    @Override
    public SleepingChildren sleeping() {
        return forReads().sleeping();
    }

    @Override
    public Search searchWithoutHint(boolean hasCoordinator) {
        return forReads().searchWithoutHint(hasCoordinator);
    }

    @Override
    public boolean isOutage(ChildFailure failure) {
        return forReads().isOutage(failure);
    }

    @Override
    public CompletableFuture<Boolean> isKnownAwake(String name) {
        return forChanges().isKnownAwake(name);
    }

    @Override
    public CompletableFuture<@Nullable Void> whenConfirmed(
            boolean stored, Supplier<CompletableFuture<@Nullable Void>> leaseRound) {
        return forChanges().whenConfirmed(stored, leaseRound);
    }

    @Override
    public @Nullable CompletableFuture<Boolean> releaseAfterFencing(ChildRecord released) {
        return forChanges().releaseAfterFencing(released);
    }

    @Override
    public byte @Nullable [] stateToMerge(byte @Nullable [] last, boolean durable) {
        return forChanges().stateToMerge(last, durable);
    }

    @Override
    public void verifyOwnership(ChildRecord own, Runnable followEntry, Runnable replaced) {
        forChanges().verifyOwnership(own, followEntry, replaced);
    }

    @Override
    public ChildRecord betweenRuns(ChildRecord record) {
        return forChanges().betweenRuns(record);
    }

    /** Until the rows own the children, such a child fails over like any other. */
    @Override
    public @Nullable String whyNoFastFailover() {
        return null;
    }

    @Override
    public ChildRecord withFastFailover(ChildRecord record) {
        return stage == Stage.ROWS ? FastFailover.promised(record) : record;
    }

    @Override
    public long freedBySleep(ChildRecord record) {
        return forChanges().freedBySleep(record);
    }

    @Override
    public boolean maySuspect(ChildRecord record, BooleanSupplier lostNodesHaveStopped) {
        return forChanges().maySuspect(record, lostNodesHaveStopped);
    }

    @Override
    public @Nullable String firstHost(String chosen) {
        return forChanges().firstHost(chosen);
    }

    @Override
    public boolean mayBegin(ChildRecord created) {
        return forChanges().mayBegin(created);
    }

    @Override
    public boolean isLateClaim(ChildRecord record) {
        return forChanges().isLateClaim(record);
    }

    @Override
    public boolean mayHaveEnded(ChildRecord tombstone, long incarnation) {
        return forChanges().mayHaveEnded(tombstone, incarnation);
    }

    @Override
    public boolean evictsEntries() {
        return forChanges().evictsEntries();
    }

    @Override
    public void checkHeap() {
        forChanges().checkHeap();
    }

    @Override
    public Transactions transactions() {
        return forChanges().transactions();
    }

    @Override
    public CompletableFuture<Outcome> committed(ChildRecord before, ChildRecord after) {
        return rows.committed(before, after);
    }

    @Override
    public void letGo(ChildRecord last) {
        forChanges().letGo(last);
    }

    @Override
    public CompletableFuture<?> erase(ChildRecord tombstone) {
        return forChanges().erase(tombstone);
    }

    @Override
    public CompletableFuture<@Nullable ChildRecord> readWithState(String name) {
        return forReads().evictsEntries() ? rows.readWithState(name) : readUntilAnswered(name);
    }

    @Override
    public boolean purgeUnreadable(String name, BooleanSupplier runsNowhere) {
        return forChanges().purgeUnreadable(name, runsNowhere);
    }

    // ---- for the database mode

    @Override
    public int compare(Group list, List<Object> partitionKeys, Hosts hosts) throws Exception {
        return list.marked()
                ? rows.restore(new LinkedHashSet<>(partitionKeys), hosts)
                : sync.compare(list, partitionKeys, hosts);
    }

    @Override
    public void lookForReleased(Group list) {
        if (list.marked()) {
            rows.repairSoon();
        }
    }

    @Override
    public void wentBack(Group list, String evidence) {
        if (list.marked()) {
            rows.wentBack(evidence);
        } else {
            sync.wentBack(list, evidence);
        }
    }

    @Override
    public boolean isMapEmpty(Set<Object> partitionKeys) {
        return sync.isMapEmpty(partitionKeys);
    }

    @Override
    public void dropUnsaved(boolean listed) {
        sync.dropUnsaved(listed);
    }

    @Override
    public void clearMap() {
        sync.clearMap();
    }

    @Override
    public void takeOut(List<Object> partitionKeys, Consumer<ChildRecord> receiver) throws Exception {
        sync.takeOut(partitionKeys, receiver);
    }

    @Override
    public void putBack(ChildRecord record) throws Exception {
        sync.putBack(record);
    }
}
