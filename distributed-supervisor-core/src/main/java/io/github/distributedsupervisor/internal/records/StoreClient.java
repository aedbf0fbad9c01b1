package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.internal.group.BatchStore;
import io.github.distributedsupervisor.internal.records.UnsavedRecords.Attempt;
import io.github.distributedsupervisor.internal.records.UnsavedRecords.Taken;
import io.github.distributedsupervisor.internal.records.UnsavedRecords.Waiter;
import io.github.distributedsupervisor.internal.store.StoreCalls;
import io.github.distributedsupervisor.internal.store.StoreProbe;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.spi.ChildStore;
import io.github.distributedsupervisor.spi.StoredChild;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves records in a {@link ChildStore}. The grid always has the current records, and the store follows. Records that
 * are not saved yet are kept here, only the newest one of each name. While the store answers, a change waits for it,
 * but only for a short time. While the store does not answer, changes do not wait for it. A small request is then
 * repeated until the store answers again. After that, all waiting records are saved.
 *
 * <p>If the store answers but refuses a record, only this record is tried again later. The others are not affected:
 * when a call for several records fails, each is saved alone.
 */
final class StoreClient {

    private static final Logger LOG = LoggerFactory.getLogger(StoreClient.class);

    /**
     * After this time a change continues without the store, and a small request checks whether the store answers at
     * all.
     */
    private static final long PATIENCE_MILLIS = 1_500;

    /** After this time, other records do not gather behind a call any longer. */
    private static final long SLOW_MILLIS = 50;

    private static final long SAVE_MILLIS = 10_000;
    private static final long FIRST_RETRY_MILLIS = 250;
    private static final int MOST_DOUBLINGS = 4;
    private static final long BEHIND_MILLIS = 3_000;

    private final String node;
    private final Time time;
    private final StoreCalls calls;
    private final StoreProbe probe;
    private final UnsavedRecords unsaved;
    private final Function<String, @Nullable ChildRecord> grid;

    /**
     * @param grid reads the whole record of a name when an outline is to be saved; blocks
     * @param node this node, for log and error messages
     * @param threads run the calls of the store
     * @param timer schedules retries
     */
    StoreClient(
            ChildStore store,
            Function<String, @Nullable ChildRecord> grid,
            String node,
            Executor threads,
            Timer timer,
            Time time) {
        this.grid = grid;
        this.node = node;
        this.time = time;
        this.calls = new StoreCalls(store, threads, timer);
        this.unsaved = new UnsavedRecords(time, store instanceof BatchStore batches && batches.savesTogether());
        this.probe = new StoreProbe(node, calls, time, new StoreProbe.Listener() {
            @Override
            public void failed(Throwable failure) {
                answer(unsaved.cancelAttempts(), failure); // they are saved again when the store answers
            }

            @Override
            public void checked() {
                saveReady();
            }
        });
    }

    /** Creates a reader for the same store. */
    StoreReader reader() {
        return new StoreReader(node, calls, probe::ask);
    }

    // ---- save records

    /**
     * Saves a record now or, if the store does not answer, later. An older record never replaces a newer one.
     *
     * @return completes after a short time: true when the record is saved, false when it will be saved later
     */
    CompletableFuture<Boolean> save(ChildRecord record) {
        CompletableFuture<Boolean> saved = add(record, false);
        calls.timer().unlessDone(saved, PATIENCE_MILLIS, () -> saved.complete(false));
        return saved;
    }

    /**
     * Saves a record now. If this is not possible, the future fails with a {@link RecordStoreException}, and the record
     * is still saved later.
     */
    CompletableFuture<Boolean> saveNow(ChildRecord record) {
        CompletableFuture<Boolean> saved = add(record, true);
        if (isUnavailable()) { // perhaps it answers again
            probe.ask().whenCompleteAsync((noAnswer, never) -> refuse(record, saved, noAnswer), Runnable::run);
        }
        calls.timer()
                .unlessDone(saved, SAVE_MILLIS, () -> refuse(record, saved, new TimeoutException("not saved in time")));
        return saved;
    }

    private void refuse(ChildRecord record, CompletableFuture<Boolean> saved, @Nullable Throwable why) {
        if (why != null && !saved.isDone()) {
            saved.completeExceptionally(failure(record.name(), why));
        }
    }

    private CompletableFuture<Boolean> add(ChildRecord record, boolean insists) {
        CompletableFuture<Boolean> saved = new CompletableFuture<>();
        boolean waits;
        synchronized (unsaved) { // so that an outage which begins now finds the waiter
            waits = insists || !isUnavailable();
            unsaved.add(record, waits ? new Waiter(record.name(), saved, insists) : null);
        }
        if (!waits) {
            saved.complete(false);
        }
        saveReady();
        return saved;
    }

    /**
     * Deletes a tombstone from the store. Does nothing if a record of this name is waiting to be saved, because that
     * one is newer.
     */
    void forget(String name) {
        if (unsaved.addDeletion(name)) {
            saveReady();
        }
    }

    /** Gives up all records that are not saved yet. */
    void dropAll() {
        answer(unsaved.dropAll(), new IllegalStateException("the database does not list this node as active"));
    }

    private @Nullable Attempt begin() {
        synchronized (unsaved) { // so that an outage which begins now finds the attempt
            return isUnavailable() ? null : unsaved.begin();
        }
    }

    private void saveReady() {
        for (Attempt attempt = begin(); attempt != null; attempt = begin()) {
            Attempt begun = attempt;
            Timer.Task check = calls.timer().after(PATIENCE_MILLIS, () -> {
                if (unsaved.isUnderWay(begun)) {
                    probe.ask();
                }
            });
            Timer.Task slow = unsaved.sharesCalls() ? calls.timer().after(SLOW_MILLIS, () -> overtake(begun)) : check;
            calls.<Boolean>call(SAVE_MILLIS, store -> write(store, begun.records), (written, failure) -> {
                check.cancel();
                slow.cancel();
                ended(begun, Boolean.TRUE.equals(written), failure);
            });
        }
    }

    private void overtake(Attempt slow) {
        unsaved.markSlow(slow);
        saveReady();
    }

    private boolean write(ChildStore store, List<Taken> records) {
        if (records.size() == 1) {
            return write(store, records.get(0));
        }
        return ((BatchStore) store)
                .saveAll(records.stream()
                        .map(taken ->
                                describe(Objects.requireNonNull(taken.record).requireWhole()))
                        .toList());
    }

    /** Returns false for an outline whose record the grid has lost. */
    private boolean write(ChildStore store, Taken taken) {
        ChildRecord wanted = taken.record;
        if (wanted == null) {
            store.forget(taken.name);
            return true;
        }
        ChildRecord whole = wanted.isOutline() ? grid.apply(wanted.name()) : wanted;
        if (whole == null || whole.unreadable()) {
            return false;
        }
        store.save(describe(whole.requireWhole()));
        return !UnsavedRecords.isNewer(wanted, whole);
    }

    private void ended(Attempt attempt, boolean written, @Nullable Throwable failure) {
        if (attempt.records.size() > 1 && !written) {
            unsaved.separate(attempt);
            saveReady();
        } else if (failure == null) {
            probe.heard();
            unsaved.saved(attempt).forEach(waiter -> waiter.saved().complete(written));
            saveReady();
        } else {
            probe.ask()
                    .whenCompleteAsync(
                            (noAnswer, never) -> {
                                if (noAnswer == null) {
                                    refused(attempt, failure);
                                } // otherwise the store does not answer, and all records are saved again later
                            },
                            Runnable::run);
        }
    }

    /** The store answers, but refused this record. */
    private void refused(Attempt attempt, Throwable failure) {
        Taken taken = attempt.records.get(0);
        String problem = failure(taken.name, failure).getMessage();
        UnsavedRecords.Refusal refusal = unsaved.refused(attempt, problem);
        if (refusal == null) {
            return;
        }
        if (refusal.earlier() == 0) {
            LOG.warn("{}; this is repeated until the record is saved", problem);
        }
        answer(refusal.waiters(), failure);
        calls.timer().after(FIRST_RETRY_MILLIS << Math.min(refusal.earlier(), MOST_DOUBLINGS), () -> {
            unsaved.retry(taken);
            saveReady();
        });
        saveReady();
    }

    private void answer(List<Waiter> waiters, Throwable failure) {
        for (Waiter waiter : waiters) {
            if (waiter.insists()) {
                waiter.saved().completeExceptionally(failure(waiter.name(), failure));
            } else {
                waiter.saved().complete(false);
            }
        }
    }

    private RecordStoreException failure(String name, Throwable cause) {
        return new RecordStoreException(
                "the store of node " + node + " did not save the record of child '" + name + "': "
                        + StoreCalls.explain(cause),
                cause);
    }

    // ---- check whether the store answers

    boolean isUnavailable() {
        return probe.isUnavailable();
    }

    /**
     * Whether the store does not answer, or did not answer recently. Nodes that left in this time may not have saved
     * all records.
     */
    boolean wasUnavailableRecently() {
        return probe.wasUnavailableRecently();
    }

    /** Checks whether the store answers, if nothing was saved recently. Called every few seconds. */
    void checkIfSilent() {
        if (probe.isSilentFor(PATIENCE_MILLIS)) {
            probe.ask();
        }
    }

    NodeReport.Store report() {
        long now = time.millis();
        StoreProbe.Outage outage = probe.outage();
        long since = outage == null ? unsaved.oldestMillis(now) : outage.sinceMillis();
        boolean behind = outage != null || now - since > BEHIND_MILLIS;
        return new NodeReport.Store(
                unsaved.size(),
                behind ? Instant.now().minusMillis(now - since) : null,
                outage == null ? unsaved.oldestRefusal() : StoreCalls.explain(outage.cause()));
    }

    // ---- helpers

    private static StoredChild describe(ChildRecord record) {
        return new StoredChild(
                record.name(),
                record.spec().type(),
                record.phase().name(),
                !record.live(),
                record.incarnation(),
                record.revision(),
                RecordFormat.toBytes(record));
    }
}
