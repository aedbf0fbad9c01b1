package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.cluster.GroupRecords;
import io.github.distributedsupervisor.internal.records.BetweenRuns;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.records.RecordsInMap;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.SleepingChildren;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.operations.NodeReport;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the row of each child decide who owns it. The map has only the children that are awake, as hints, and it keeps the
 * changes of their hosts while the database is down. {@code docs/design/rows.md} has the rules.
 */
@SuppressWarnings("FutureReturnValueIgnored") // saves are repeated, and the map is repaired
public class RowRecords extends RecordsInMap implements GroupRecords {

    /** A take can commit after its node has given it up, so the map is repaired regularly. */
    private static final int REPAIR_SWEEPS = 15;

    private static final long ROW_MILLIS = 1_500;

    /** Counting takes at most a twentieth of the time. */
    private static final int COUNT_PAUSES = 19;
    /** An estimate for the objects of a child that is awake, and for the copies of its state. */
    private static final long CHILD_BYTES = 4_000;

    private static final int COPIES = 5;

    private final RowParts parts;
    private final StoreWrites writes;
    private final Timer timer;
    private final RowRepair repair;
    private final RowAcquirer acquirer;
    private final HostChanges ofHosts;
    private final DueRows due;
    private final SleepingRows sleeping;
    private final ReceiptRows receipts;
    private final Chore repairOwn;
    private final Chore writeBack;
    private final List<Chore> frequent;
    private final List<Chore> rare;

    private long sweeps;

    /** A client, or a standby that no list has named yet, changes no row but those of entities with short leases. */
    private volatile boolean wasListed;

    /**
     * What the rows need beside their table.
     *
     * @param chores runs work that waits for the store and the map
     */
    public record Setup(RowRules rules, Executor chores, long sweepMillis, RowNode node) {}

    public RowRecords(Registry map, StoreSetup store, Setup setup) {
        super(map);
        map.mergesHints();
        this.timer = store.timer();
        Rows rows = new Rows(store, map.localMember().getAddress().toString(), this::writesBack);
        this.writes = rows.writes;
        this.parts = new RowParts(
                map,
                new Hints(map, setup.rules(), timer),
                rows,
                setup.rules(),
                setup.node(),
                store.time(),
                setup.sweepMillis());
        this.repair = new RowRepair(parts);
        this.acquirer = new RowAcquirer(parts, repair, timer);
        this.sleeping = new SleepingRows(parts);
        this.receipts = new ReceiptRows(parts, store);
        DueTimes times = new DueTimes(parts, sleeping);
        this.due = new DueRows(parts, times, receipts);
        MarkedRows waiting = new MarkedRows(parts, times, RowTable.WAITING);
        MarkedRows unreadable = new MarkedRows(parts, times, RowTable.UNREADABLE);
        this.ofHosts = new HostChanges(writes, parts, repair, sleeping, timer);
        Chore.Setup chores =
                new Chore.Setup(setup.chores(), timer, store.time(), () -> parts.isActive() && !writes.isUnavailable());
        this.repairOwn = new Chore("compare its records with the database", chores, 0, () -> {
            repair.repairPartitions(List.copyOf(parts.ownPartitions()));
            return false;
        });
        this.writeBack = new Chore("write back what the database has lost", chores, 0, () -> {
            long losses = writes.losses().count();
            compare(List.copyOf(parts.allPartitions()));
            writes.losses().writtenBack(losses);
            return false;
        });
        this.frequent = List.of(
                new Chore("take sleeping children out of its memory", chores, 0, () -> {
                    repair.repairNoted();
                    return false;
                }),
                new Chore("load the children that are due", chores, 1, due::loadDue),
                new Chore("set the due times of rows", chores, 0, () -> due.fill(Phase.PASSIVE)),
                new Chore("look for nodes for the children that wait", chores, 1, waiting::lookAtNext),
                new Chore("look at the rows that cannot be read", chores, 1, () -> {
                    times.markUnreadable();
                    return unreadable.lookAtNext();
                }),
                new Chore("compare sleeping children with their templates", chores, 2, sleeping::showNext),
                new Chore("count the sleeping children", chores, COUNT_PAUSES, sleeping::countNext));
        this.rare = List.of(
                repairOwn,
                new Chore("delete the receipts that have expired", chores, 1, receipts::deleteExpired),
                new Chore(
                        "delete the rows of removed children",
                        chores,
                        1,
                        () -> due.fill(Phase.REMOVED) || due.purge()));
    }

    private boolean writesBack(StoredChild withoutRow) {
        boolean hosted = parts.node().hosted(withoutRow.name()) != null;
        if (hosted) {
            repair.note(withoutRow.name());
        }
        return hosted;
    }

    // ---- reads

    @Override
    public CompletableFuture<@Nullable ChildRecord> read(String name) {
        return read(name, Room.ENDLESS);
    }

    @Override
    public CompletableFuture<@Nullable ChildRecord> read(String name, Room room) {
        return map.read(name)
                .thenComposeAsync(
                        entry -> entry == null ? acquirer.readWithoutEntry(name, room) : readBeside(name, entry),
                        Runnable::run);
    }

    /** The entry is enough for a child of this node. For a child of another member, it must do when the database is silent. */
    private CompletableFuture<@Nullable ChildRecord> readBeside(String name, ChildRecord entry) {
        ChildRecord own = parts.node().hosted(name);
        if (own != null && own.incarnation() == entry.incarnation() && parts.isActive()) {
            return CompletableFuture.completedFuture(entry);
        }
        CompletableFuture<@Nullable ChildRecord> valid = acquirer.confirm(name, entry);
        return entry.established() && parts.hasMemberAsHost(entry)
                ? timer.limit(valid, ROW_MILLIS)
                        .exceptionallyComposeAsync(silence -> ifItsHostAgrees(entry, silence), Runnable::run)
                : valid;
    }

    /** A merge can bring back the entry of a child that has ended. */
    private CompletableFuture<@Nullable ChildRecord> ifItsHostAgrees(ChildRecord entry, Throwable silence) {
        return parts.node()
                .hasChild(Objects.requireNonNull(entry.host()), entry.name(), ROW_MILLIS)
                .thenComposeAsync(
                        has -> has
                                ? CompletableFuture.<@Nullable ChildRecord>completedFuture(entry)
                                : CompletableFuture.<@Nullable ChildRecord>failedFuture(silence),
                        Runnable::run);
    }

    @Override
    public CompletableFuture<@Nullable ChildRecord> hint(String name) {
        return map.read(name)
                .thenComposeAsync(
                        entry -> {
                            if (entry == null || RowRules.rests(entry)) {
                                return CompletableFuture.completedFuture(null);
                            }
                            boolean refuses = entry.host() == null
                                    && (entry.phase() != Phase.RELEASED
                                            || entry.spec().notes().suspended());
                            return refuses && !writes.isUnavailable()
                                    ? acquirer.confirm(name, entry)
                                    : CompletableFuture.completedFuture(entry);
                        },
                        Runnable::run);
    }

    @Override
    public CompletableFuture<@Nullable ChildRecord> readRow(String name) {
        return parts.rows().read(name).thenApplyAsync(row -> row.orElse(null), Runnable::run);
    }

    @Override
    public CompletableFuture<@Nullable ChildRecord> readUntilAnswered(String name) {
        return RepeatedRead.of(() -> read(name), timer);
    }

    @Override
    public List<ChildRecord> inPartitions(Set<Object> partitionKeys) {
        return repair.noteResting(map.inPartitions(partitionKeys));
    }

    @Override
    public List<ChildRecord> named(Set<String> names) {
        return repair.noteResting(map.named(names));
    }

    @Override
    public Search searchWithoutHint(boolean hasCoordinator) {
        return parts.isActive() ? Search.AT_ONCE : Search.IN_WHOLE_CLUSTER;
    }

    @Override
    public CompletableFuture<Boolean> isKnownAwake(String name) {
        return hint(name).thenApplyAsync(Objects::nonNull, Runnable::run);
    }

    @Override
    public boolean isOutage(ChildFailure failure) {
        return failure.type().equals(RecordStoreException.class.getName())
                || failure.type().equals(NotCommittedException.class.getName());
    }

    @Override
    public @Nullable String whyStoppedHere(ChildRecord record) {
        return record.hostedBy(parts.self()) && parts.node().hosted(record.name()) == null ? whyNothingStarts() : null;
    }

    @Override
    public long waitMillis(ChildRecord record) {
        return parts.waitMillis(record);
    }

    @Override
    public SleepingChildren sleeping() {
        return sleeping;
    }

    /** A process that was never listed must not confirm a record by saving it, so it reads the row. */
    @Override
    public CompletableFuture<Boolean> whenFinal(
            ChildRecord tombstone, Supplier<CompletableFuture<@Nullable Void>> leaseRound) {
        return wasListed
                ? whenStored(tombstone)
                : parts.rows()
                        .read(tombstone.name())
                        .thenApplyAsync(row -> ChildRecord.same(row.orElse(null), tombstone), Runnable::run);
    }

    @Override
    public ReceiptStore receipts() {
        return receipts;
    }

    // ---- changes of hosts

    @Override
    public CompletableFuture<Outcome> save(@Nullable ChildRecord expected, ChildRecord update) {
        return write(expected, update, () -> ofHosts.save(Objects.requireNonNullElse(expected, update), update));
    }

    /** Each way to end a child passes here. */
    private CompletableFuture<Outcome> write(
            @Nullable ChildRecord before, ChildRecord after, Supplier<CompletableFuture<Outcome>> write) {
        return !after.live() && before != null && before.live() && before.established() && before.followsRow()
                ? parts.node().end(before, write)
                : write.get();
    }

    @Override
    public CompletableFuture<Boolean> whenStored(ChildRecord record) {
        return writes.isSaved(record);
    }

    @Override
    public CompletableFuture<@Nullable Void> whenConfirmed(
            boolean stored, Supplier<CompletableFuture<@Nullable Void>> leaseRound) {
        return stored ? CompletableFuture.completedFuture(null) : leaseRound.get();
    }

    /** A row accepts the last change of a dropped host. Not through the map, so that the host learns whether it has. */
    @Override
    public CompletableFuture<Boolean> releaseAfterFencing(ChildRecord released) {
        return whenStored(released);
    }

    /** A caller may repeat what a durable child has not confirmed, so its state must not be merged. */
    @Override
    public byte @Nullable [] stateToMerge(byte @Nullable [] last, boolean durable) {
        return durable ? null : last;
    }

    @Override
    public ChildRecord betweenRuns(ChildRecord record) {
        return BetweenRuns.begin(record);
    }

    @Override
    public long passingBytes() {
        return COPIES * parts.hints().passingBytes();
    }

    @Override
    public long freedBySleep(int recordBytes) {
        return CHILD_BYTES + (long) COPIES * recordBytes;
    }

    /** A difference in the map is only a reason to ask the row. Also corrects the entry. */
    @Override
    public void verifyOwnership(ChildRecord own, Runnable followEntry, Runnable replaced) {
        map.read(own.name())
                .thenComposeAsync(entry -> acquirer.confirm(own.name(), entry), Runnable::run)
                .thenAcceptAsync(
                        valid -> {
                            if (valid == null || valid.revision() < own.revision()) {
                                parts.hints().publish(valid, own);
                                repair.note(own.name());
                            }
                            if (valid != null
                                    && (valid.revision() - own.revision() >= RowRules.LEAP / 2
                                            || (own.followsRow() && !Objects.equals(valid.host(), own.host())))) {
                                replaced.run();
                            }
                        },
                        Runnable::run);
    }

    // ---- children that follow their rows

    @Override
    public Transactions transactions() {
        return parts.rows().transactions();
    }

    @Override
    public CompletableFuture<Outcome> committed(ChildRecord before, ChildRecord after) {
        writes.losses().saved(after);
        return ofHosts.afterSave(before, after);
    }

    /** Through the map, because this node may not reach the database. */
    @Override
    public void letGo(ChildRecord last) {
        if (last.host() != null) {
            parts.publish(null, last.letGo(last.revision() + RowRules.LET_GO))
                    .thenRunAsync(() -> parts.node().check(List.of(last.name())), Runnable::run);
        }
        repair.note(last.name());
    }

    @Override
    public CompletableFuture<?> erase(ChildRecord tombstone) {
        return parts.rows()
                .delete(tombstone)
                .thenComposeAsync(
                        deleted -> parts.awaitMap(
                                tombstone, RowAcquirer.MAP_MILLIS, parts.hints().drop(tombstone)),
                        Runnable::run);
    }

    // ---- takes

    @Override
    public CompletableFuture<Outcome> compareAndSet(
            @Nullable ChildRecord expected, ChildRecord update, Condition condition) {
        return create(expected, update, condition)
                .exceptionallyAsync(unknown -> Outcome.of(false, expected), Runnable::run);
    }

    @Override
    public CompletableFuture<Outcome> create(@Nullable ChildRecord previous, ChildRecord created, Condition condition) {
        if (!wasListed && !RowAcquirer.isByLease(previous, created)) {
            return CompletableFuture.completedFuture(Outcome.of(false, previous));
        }
        CompletableFuture<Outcome> taken = write(previous, created, () -> acquirer.take(previous, created));
        if (previous != null && previous.phase() == Phase.PASSIVE) {
            taken.whenCompleteAsync((outcome, unknown) -> sleeping.changed(1), Runnable::run);
        }
        return taken;
    }

    @Override
    public boolean mayTakeAtOnce(@Nullable ChildRecord record) {
        return !parts.mayRunElsewhere(record) && parts.isActive();
    }

    /** A suspicion takes the row, and its host could then not release the child any more. */
    @Override
    public boolean maySuspect(ChildRecord record, BooleanSupplier lostNodesHaveStopped) {
        return lostNodesHaveStopped.getAsBoolean();
    }

    /** A host writes itself into the record. */
    @Override
    public @Nullable String firstHost(String chosen) {
        return chosen.equals(parts.self()) ? chosen : null;
    }

    /** Only a node's own take starts a child. */
    @Override
    public boolean mayBegin(ChildRecord created) {
        return parts.node().hosted(created.name()) != null;
    }

    @Override
    public boolean isLateClaim(ChildRecord record) {
        return record.phase() == Phase.STARTING && record.established() && record.hostedBy(parts.self());
    }

    /** A removal through the row raises the incarnation. */
    @Override
    public boolean mayHaveEnded(ChildRecord tombstone, long incarnation) {
        return true;
    }

    @Override
    public @Nullable String outage() {
        StoreProbe.Outage outage = writes.probe.outage();
        return outage == null ? null : LogText.explain(outage.cause());
    }

    @Override
    public CompletableFuture<OptionalLong> outageMillis() {
        return writes.probe.outageMillis();
    }

    @Override
    public void purge(ChildRecord tombstone) {
        repair.note(tombstone.name()); // its row is deleted when it is due
    }

    // ---- the store

    @Override
    public boolean isStored() {
        return true;
    }

    @Override
    public void giveUpStatusWrites() {
        writes.giveUpStatuses();
    }

    @Override
    public void checkStore() {
        writes.check();
        if (writes.losses().needsWriteBack()) {
            writeBack.begin();
        }
        frequent.forEach(Chore::begin);
        if (++sweeps % REPAIR_SWEEPS == 0) {
            rare.forEach(Chore::begin);
        }
    }

    @Override
    public NodeReport.Store storeReport() {
        return writes.report();
    }

    @Override
    public void reloadUnreadable(List<ChildRecord> placeholders) {
        placeholders.forEach(placeholder -> repair.note(placeholder.name()));
    }

    // ---- the list of active nodes

    @Override
    public void listed() {
        wasListed = true;
    }

    @Override
    public int compare(List<Object> partitionKeys) {
        return repair.inForeground().repairPartitions(partitionKeys);
    }

    @Override
    public void lookForReleased() {
        repairOwn.begin();
    }

    @Override
    public void wentBack(String evidence) {
        writes.losses().found(evidence);
    }

    // ---- for operators

    @Override
    public CompletableFuture<@Nullable ChildRecord> readWithState(String name) {
        return RepeatedRead.of(
                () -> map.read(name).thenComposeAsync(entry -> acquirer.confirm(name, entry), Runnable::run), timer);
    }

    @Override
    public void expectRenaming(Predicate<String> names) {
        writes.losses().expectRenaming(names);
    }

    /** No tombstone stays. A late save changes no row, and an entry without a row is dropped. */
    @Override
    public boolean rename(ChildRecord child, ChildRecord update) {
        ChildRecord renamed = parts.rules().taken(child, update.requireWhole(), 0);
        RowTable.Row row = RowRules.rowOf(renamed);
        if (!parts.rows().inForeground().query(table -> table.rename(child.name(), RowTable.Version.of(child), row))) {
            return false;
        }
        parts.hints().drop(child);
        repair.note(child.name());
        repair.note(renamed.name());
        sleeping.changed(1);
        return true;
    }

    @Override
    public boolean purgeUnreadable(String name, BooleanSupplier runsNowhere) {
        new UnreadablePurge(parts, timer, name).attempt(runsNowhere);
        repair.note(name);
        sleeping.changed(1);
        return true;
    }
}
