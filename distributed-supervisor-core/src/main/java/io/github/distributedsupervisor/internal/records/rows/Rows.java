package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import io.github.distributedsupervisor.internal.support.BackOff;
import io.github.distributedsupervisor.internal.support.Batches;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Portions;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reaches the rows with time limits, and fails at once while the database is known to be down. Any thread. */
@SuppressWarnings("FutureReturnValueIgnored") // each step completes the result
final class Rows {

    static final int PAGE = 1_000;

    private static final int READ_TOGETHER = 32;
    static final int TOGETHER = 100;
    private static final long BRIEF_MILLIS = 1_500;
    private static final long CALL_MILLIS = 10_000;

    /** The pauses of a take whose row is locked double, and add up to half a second. A caller then still waits for the cause. */
    private static final BackOff PAUSES = BackOff.doubling(15, 250);

    final StoreWrites writes;

    private final RowTable table;
    private final Timer timer;
    private final String node;
    private final Set<String> unreadable;
    private final Batches<String, FirstRead> reads;
    private final Batches<String, Optional<ChildRecord>> largeReads;
    private final Batches<RowTable.Take, RowTable.Taken> takes;

    /** What the blocking methods read. */
    private final RowTable scannedTable;

    /** @param large null unless the row must be read again, alone */
    private record FirstRead(Optional<ChildRecord> small, RowTable.@Nullable Preview large) {}

    /** @param writeBack see {@link HostSaves} */
    Rows(StoreSetup setup, String node, Predicate<StoredChild> writeBack) {
        this.table = setup.table();
        this.timer = setup.timer();
        this.node = node;
        this.unreadable = ConcurrentHashMap.newKeySet();
        this.scannedTable = table.inBackground();
        LostChanges losses = new LostChanges(node, setup.time(), setup.onWentBack());
        this.writes = new StoreWrites(setup, new HostSaves(table, losses, writeBack)::saveAll, losses, node);
        this.reads = new Batches<>(timer, name -> Batches.FULL / READ_TOGETHER, names -> call(() -> readAll(names)));
        this.largeReads =
                new Batches<>(timer, 1, name -> Batches.FULL, one -> call(() -> List.of(readLarge(one.get(0)))));
        int lightest = table.takesTogether() ? Batches.FULL / TOGETHER : Batches.FULL;
        this.takes = new Batches<>(
                timer,
                take -> Math.max(lightest, take.row().child().content().length),
                all -> call(() -> table.take(all)));
    }

    private Rows(Rows shared) {

        this.table = shared.table;
        this.timer = shared.timer;
        this.node = shared.node;
        this.unreadable = shared.unreadable;
        this.writes = shared.writes;
        this.reads = shared.reads;
        this.largeReads = shared.largeReads;
        this.takes = shared.takes;

        this.scannedTable = table;
    }

    /** The same rows for reads that claims wait for. The blocking methods are otherwise background work. */
    Rows inForeground() {
        return new Rows(this);
    }

    /** An unreadable row gives a placeholder. */
    CompletableFuture<Optional<ChildRecord>> read(String name) {
        return read(name, RecordLookup.Room.ENDLESS);
    }

    /** The same, but the content of a large sleeping child is read only when there is room for it. */
    CompletableFuture<Optional<ChildRecord>> read(String name, RecordLookup.Room room) {
        String what = "cannot read child '" + name + "' from the database";
        return explained(reads.add(name), what)
                .thenComposeAsync(
                        first -> {
                            RowTable.Preview large = first.large();
                            return large == null
                                    ? CompletableFuture.completedFuture(first.small())
                                    : (large.sleeps() ? room : RecordLookup.Room.ENDLESS)
                                            .reserve(large.bytes())
                                            .thenComposeAsync(
                                                    reserved -> explained(largeReads.add(name), what), Runnable::run);
                        },
                        Runnable::run);
    }

    /** Nobody knows the sizes before, so the large rows are read one by one later. */
    private List<FirstRead> readAll(List<String> names) {
        Map<String, RowTable.Preview> previews = table.preview(names, Portions.LARGE_BYTES);
        List<FirstRead> records = new ArrayList<>();
        for (String name : names) {
            RowTable.Preview row = previews.get(name);
            byte[] content = row == null ? null : row.content();
            records.add(new FirstRead(parse(name, Optional.ofNullable(content)), content == null ? row : null));
        }
        return records;
    }

    private Optional<ChildRecord> readLarge(String name) {
        return parse(name, Optional.ofNullable(table.load(List.of(name)).get(name)));
    }

    private Optional<ChildRecord> parse(String name, Optional<byte[]> content) {
        return content.map(bytes -> noted(StoreReader.parse(name, bytes)));
    }

    private ChildRecord noted(ChildRecord read) {
        if (read.unreadable() && unreadable.size() < PAGE) {
            unreadable.add(read.name());
        }
        return read;
    }

    /** The names of the rows that were found to be unreadable since the last call. */
    List<String> takeUnreadable() {
        List<String> names = List.copyOf(unreadable);
        names.forEach(unreadable::remove);
        return names;
    }

    CompletableFuture<Boolean> take(@Nullable ChildRecord read, ChildRecord next, long term) {
        return explained(
                take(
                        new RowTable.Take(RowRules.rowOf(next), read == null ? null : Version.of(read), term),
                        PAUSES.firstMillis()),
                "has no confirmation that the database has saved child '" + next.name()
                        + "', so look it up before you try again");
    }

    /** Waits for the lock of a row here, and not in the database, where it would occupy a connection. */
    private CompletableFuture<Boolean> take(RowTable.Take take, long pauseMillis) {
        return takes.add(take)
                .thenComposeAsync(
                        taken -> {
                            if (taken != RowTable.Taken.LOCKED) {
                                return CompletableFuture.completedFuture(taken == RowTable.Taken.WRITTEN);
                            }
                            if (pauseMillis == PAUSES.longestMillis()) {
                                throw locked();
                            }
                            return timer.within(pauseMillis, new CompletableFuture<>())
                                    .thenComposeAsync(over -> take(take, PAUSES.after(pauseMillis)), Runnable::run);
                        },
                        Runnable::run);
    }

    static StoreBusyException locked() {
        return new StoreBusyException("another session holds a lock on its row", null);
    }

    CompletableFuture<?> delete(ChildRecord record) {
        return call(() -> {
            table.delete(List.of(new RowTable.Head(record.name(), record.incarnation(), record.revision(), 0)));
            return true;
        });
    }

    Transactions transactions() {
        return table.transactions();
    }

    private <T> CompletableFuture<T> explained(CompletableFuture<T> result, String what) {
        return result.exceptionallyComposeAsync(
                failure -> {
                    Throwable cause = FailureText.unwrapped(failure);
                    return CompletableFuture.failedFuture(new RecordStoreException(
                            "node " + node + " " + what + ": " + LogText.explain(cause), cause));
                },
                Runnable::run);
    }

    <T> CompletableFuture<T> call(Supplier<T> statement) {
        StoreProbe.Outage outage = writes.probe.outage();
        if (outage != null) {
            return CompletableFuture.failedFuture(outage.cause());
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        writes.calls.<T>call(CALL_MILLIS, statement, (value, failure) -> {
            if (value == null) {
                writes.probe.ask();
                result.completeExceptionally(Objects.requireNonNull(failure));
            } else {
                writes.probe.heard();
                result.complete(value);
            }
        });
        timer.unlessDone(result, BRIEF_MILLIS, () -> failIfSilent(result));
        return result;
    }

    private void failIfSilent(CompletableFuture<?> result) {
        writes.probe
                .ask()
                .thenAcceptAsync(
                        noAnswer -> {
                            if (noAnswer != null) {
                                result.completeExceptionally(noAnswer);
                            }
                        },
                        Runnable::run);
    }

    // ---- these block, and fail with a RecordStoreException

    <T> T query(Function<RowTable, T> statement) {
        return writes.reader().await(call(() -> statement.apply(scannedTable)));
    }

    void change(List<RowTable.Head> heads, BiConsumer<RowTable, List<RowTable.Head>> statement) {
        for (List<RowTable.Head> some : Portions.split(heads, TOGETHER)) {
            query(same -> {
                statement.accept(table, some);
                return true;
            });
        }
    }

    Map<String, Version> versions(Collection<String> names) {
        return names.isEmpty() ? Map.of() : query(scanned -> scanned.versions(names));
    }

    /** Passes on the rows of a phase that are due in this period, page by page, while the receiver returns true. */
    void pages(Phase phase, long dueFrom, long dueBy, Predicate<List<RowTable.Head>> receiver) {
        List<RowTable.Head> page = List.of(RowTable.Head.before(dueFrom));
        do {
            RowTable.Head after = page.get(page.size() - 1);
            page = query(scanned -> scanned.heads(phase, after, dueBy, PAGE));
        } while (receiver.test(page) && page.size() == PAGE);
    }

    /** Passes on the records that exist, a few megabytes at a time, while the receiver returns true. */
    void load(Collection<String> names, Predicate<List<ChildRecord>> receiver) {
        StoreReader reader = writes.reader();
        Portions<String> portions = new Portions<>(names, TOGETHER);
        for (boolean wanted = true; wanted && portions.hasNext(); ) {
            List<ChildRecord> records =
                    List.copyOf(reader.load(portions.next(), scannedTable).values());
            records.forEach(record -> portions.count(noted(record).bytes()));
            wanted = receiver.test(records);
        }
    }
}
