package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.spi.ChildStore;
import io.github.distributedsupervisor.spi.StoredChild;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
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
 * <p>If the store answers but refuses a record, only this record is tried again later. The others are not affected.
 */
final class StoreClient {

    private static final Logger LOG = LoggerFactory.getLogger(StoreClient.class);
    // fewer than the connections of a typical pool, because the application uses them too
    private static final int AT_ONCE = 8;
    /** Saving an outline makes several copies of a large state, and nobody is in a hurry for it. */
    private static final int OUTLINES_AT_ONCE = 2;

    /**
     * After this time a change continues without the store, and a small request checks whether the store answers at
     * all.
     */
    private static final long PATIENCE_MILLIS = 1_500;

    /** If a small request has no answer after this time, the store counts as unavailable. */
    private static final long ANSWER_MILLIS = 2_000;

    private static final long SAVE_MILLIS = 10_000;
    private static final long ASK_AGAIN_MILLIS = 500;
    private static final long FIRST_RETRY_MILLIS = 250;
    private static final int MOST_DOUBLINGS = 4;
    private static final int ENOUGH_REFUSALS = 3;
    private static final long BEHIND_MILLIS = 3_000;
    /** Longer than the longest time between two checks of a store that does not answer. */
    private static final long RECENTLY_MILLIS = 150_000;
    /** A name that no child has. Loading it is the small request that checks whether the store answers. */
    private static final List<String> NO_CHILD = List.of("distributed-supervisor-nobody");

    private final String node;
    private final Time time;
    private final StoreCalls calls;
    private final Function<String, @Nullable ChildRecord> grid;
    /** By name, oldest first. */
    private final Map<String, Unsaved> unsaved = new LinkedHashMap<>();

    private final Deque<Unsaved> ready = new ArrayDeque<>();
    /** The ready records that are outlines, so that they do not hold up the others. */
    private final Set<Unsaved> postponed = new LinkedHashSet<>();

    private final Set<Attempt> attempts = new LinkedHashSet<>();
    private final List<CompletableFuture<@Nullable Throwable>> questions = new ArrayList<>();
    private boolean asksAgain;
    /** Why the store does not answer; null while it answers. */
    private @Nullable Throwable unavailable;

    private long unavailableSinceMillis;
    private long heardMillis;
    /** When the last check ended. */
    private long checkedMillis;
    /** When the store last began to answer again. */
    private long backMillis;

    /** The newest record of a name that is not saved yet, and the callers that wait for it. */
    private final class Unsaved {
        final String name;
        long sinceMillis = time.millis();
        /** Null when the name must be deleted from the store. */
        @Nullable
        ChildRecord record;

        List<Waiter> waiters = new ArrayList<>();
        int refusals;
        /** Why the store has refused the last attempt; null when it has not. */
        @Nullable
        String problem;

        boolean waitsForRetry;

        Unsaved(String name, @Nullable ChildRecord record) {
            this.name = name;
            this.record = record;
        }
    }

    /** A record that is being saved. */
    private static final class Attempt {
        final Unsaved unsaved;
        final @Nullable ChildRecord record;
        final List<Waiter> waiters;

        Attempt(Unsaved unsaved) {
            this.unsaved = unsaved;
            this.record = unsaved.record;
            this.waiters = unsaved.waiters;
            unsaved.waiters = new ArrayList<>();
        }
    }

    /**
     * @param insists whether the future fails when the store does not save the record now; otherwise it completes with
     *     false
     */
    private record Waiter(String name, CompletableFuture<Boolean> saved, boolean insists) {}

    /**
     * @param grid reads the whole record of a name when an outline is to be saved; blocks
     * @param node this node, for log and error messages
     * @param threads run the calls of the store
     * @param scheduler schedules retries
     */
    StoreClient(
            ChildStore store,
            Function<String, @Nullable ChildRecord> grid,
            String node,
            Executor threads,
            ScheduledExecutorService scheduler,
            Time time) {
        this.grid = grid;
        this.node = node;
        this.time = time;
        this.heardMillis = time.millis();
        this.checkedMillis = heardMillis;
        this.backMillis = heardMillis - RECENTLY_MILLIS;
        this.calls = new StoreCalls(store, threads, scheduler);
    }

    /** Creates a reader for the same store. */
    StoreReader reader() {
        return new StoreReader(node, calls, this::ask);
    }

    // ---- save records

    /**
     * Saves a record now or, if the store does not answer, later. An older record never replaces a newer one.
     *
     * @return completes after a short time: true when the record is saved, false when it will be saved later
     */
    CompletableFuture<Boolean> save(ChildRecord record) {
        CompletableFuture<Boolean> saved = add(record, false);
        calls.unlessDone(saved, PATIENCE_MILLIS, () -> saved.complete(false));
        return saved;
    }

    /**
     * Saves a record now. If this is not possible, the future fails with a {@link RecordStoreException}, and the record
     * is still saved later.
     */
    CompletableFuture<Boolean> saveNow(ChildRecord record) {
        CompletableFuture<Boolean> saved = add(record, true);
        if (isUnavailable()) { // perhaps it answers again
            ask().whenCompleteAsync((noAnswer, never) -> refuse(record, saved, noAnswer), Runnable::run);
        }
        calls.unlessDone(saved, SAVE_MILLIS, () -> refuse(record, saved, new TimeoutException("not saved in time")));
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
        synchronized (this) {
            Unsaved entry = unsaved.get(record.name());
            if (entry == null) {
                entry = new Unsaved(record.name(), record);
                unsaved.put(record.name(), entry);
                ready.add(entry);
            } else if (replaces(record, entry.record)) {
                entry.record = record;
            }
            if (entry.waitsForRetry || postponed.remove(entry)) {
                entry.waitsForRetry = false;
                ready.add(entry);
            }
            waits = insists || unavailable == null;
            if (waits) {
                entry.waiters.add(new Waiter(record.name(), saved, insists));
            }
        }
        if (!waits) {
            saved.complete(false);
        }
        saveReady();
        return saved;
    }

    private static boolean replaces(ChildRecord record, @Nullable ChildRecord waiting) {
        return waiting == null || (record.isOutline() ? isNewer(record, waiting) : !isNewer(waiting, record));
    }

    private static boolean isNewer(@Nullable ChildRecord one, ChildRecord other) {
        return one != null
                && (one.incarnation() > other.incarnation()
                        || (one.incarnation() == other.incarnation() && one.revision() > other.revision()));
    }

    /**
     * Deletes a tombstone from the store. Does nothing if a record of this name is waiting to be saved, because that
     * one is newer.
     */
    void forget(String name) {
        synchronized (this) {
            if (unsaved.containsKey(name)) {
                return;
            }
            Unsaved entry = new Unsaved(name, null);
            unsaved.put(name, entry);
            ready.add(entry);
        }
        saveReady();
    }

    /** Gives up all records that are not saved yet. */
    void dropAll() {
        List<Waiter> waiters = new ArrayList<>();
        synchronized (this) {
            attempts.forEach(attempt -> waiters.addAll(attempt.waiters));
            for (Unsaved entry : unsaved.values()) {
                waiters.addAll(entry.waiters);
                entry.waitsForRetry = false;
            }
            attempts.clear();
            unsaved.clear();
            ready.clear();
            postponed.clear();
        }
        answer(waiters, new IllegalStateException("the database does not list this node as active"));
    }

    private void saveReady() {
        for (Attempt attempt = begin(); attempt != null; attempt = begin()) {
            Attempt begun = attempt;
            Future<?> check = calls.later(PATIENCE_MILLIS, () -> {
                if (isUnderWay(begun)) {
                    ask();
                }
            });
            calls.<Boolean>call(SAVE_MILLIS, store -> write(store, begun), (written, failure) -> {
                check.cancel(false);
                ended(begun, Boolean.TRUE.equals(written), failure);
            });
        }
    }

    /** Returns false for an outline whose record the grid has lost. */
    private boolean write(ChildStore store, Attempt attempt) {
        ChildRecord wanted = attempt.record;
        if (wanted == null) {
            store.forget(attempt.unsaved.name);
            return true;
        }
        ChildRecord whole = wanted.isOutline() ? grid.apply(wanted.name()) : wanted;
        if (whole == null || whole.unreadable()) {
            return false;
        }
        store.save(describe(whole.requireWhole()));
        return !isNewer(wanted, whole);
    }

    private synchronized @Nullable Attempt begin() {
        Unsaved next = unavailable != null || attempts.size() >= AT_ONCE ? null : takeNext();
        if (next == null) {
            return null;
        }
        Attempt attempt = new Attempt(next);
        attempts.add(attempt);
        return attempt;
    }

    private @Nullable Unsaved takeNext() {
        while (!ready.isEmpty() && isOutline(ready.element().record)) {
            postponed.add(ready.remove());
        }
        if (postponed.isEmpty()
                || attempts.stream().filter(each -> isOutline(each.record)).count() >= OUTLINES_AT_ONCE) {
            return ready.poll();
        }
        Unsaved oldest = postponed.iterator().next();
        postponed.remove(oldest);
        return oldest;
    }

    private static boolean isOutline(@Nullable ChildRecord record) {
        return record != null && record.isOutline();
    }

    private synchronized boolean isUnderWay(Attempt attempt) {
        return attempts.contains(attempt);
    }

    private void ended(Attempt attempt, boolean written, @Nullable Throwable failure) {
        if (failure == null) {
            saved(attempt, written);
        } else {
            ask().whenCompleteAsync(
                            (noAnswer, never) -> {
                                if (noAnswer == null) {
                                    refused(attempt, failure);
                                } // otherwise the store does not answer, and all records are saved again later
                            },
                            Runnable::run);
        }
    }

    private void saved(Attempt attempt, boolean written) {
        synchronized (this) {
            heardMillis = time.millis();
            if (!attempts.remove(attempt)) {
                return; // cancelled before, so it is saved a second time, which is harmless
            }
            Unsaved entry = attempt.unsaved;
            entry.refusals = 0;
            entry.problem = null;
            unsaved.remove(entry.name);
            if (entry.record == attempt.record) {
                attempt.waiters.addAll(entry.waiters);
            } else {
                entry.sinceMillis = heardMillis;
                unsaved.put(entry.name, entry); // at the end, because it is the newest now
                ready.add(entry);
            }
        }
        attempt.waiters.forEach(waiter -> waiter.saved().complete(written));
        saveReady();
    }

    /** The store answers, but refused this record. */
    private void refused(Attempt attempt, Throwable failure) {
        Unsaved entry = attempt.unsaved;
        String problem = failure(entry.name, failure).getMessage();
        int refusals;
        synchronized (this) {
            if (!attempts.remove(attempt)) {
                return;
            }
            refusals = entry.refusals++;
            entry.problem = problem;
            if (entry.record == attempt.record) {
                attempt.waiters.addAll(entry.waiters);
                entry.waiters = new ArrayList<>();
                if (refusals >= ENOUGH_REFUSALS && canBeDropped(entry.record)) {
                    unsaved.remove(entry.name); // the store has no record of a child that never started
                } else {
                    entry.waitsForRetry = true;
                }
            } else {
                ready.add(entry);
            }
        }
        if (refusals == 0) {
            LOG.warn("{}; this is repeated until the record is saved", problem);
        }
        answer(attempt.waiters, failure);
        calls.later(FIRST_RETRY_MILLIS << Math.min(refusals, MOST_DOUBLINGS), () -> retry(entry));
        saveReady();
    }

    private static boolean canBeDropped(@Nullable ChildRecord record) {
        return record == null || record.failedToStart();
    }

    private void retry(Unsaved entry) {
        synchronized (this) {
            if (entry.waitsForRetry) {
                entry.waitsForRetry = false;
                ready.add(entry);
            }
        }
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

    /**
     * Checks whether the store answers, by loading a name that no child has. Only one check runs at a time. Completes
     * with the failure, or with null when the store answers. While the store hangs, most calls get the last failure at
     * once, so that not each of them blocks a thread.
     */
    private CompletableFuture<@Nullable Throwable> ask() {
        CompletableFuture<@Nullable Throwable> answer = new CompletableFuture<>();
        synchronized (this) {
            if (questions.isEmpty() && isTooEarly()) {
                return CompletableFuture.completedFuture(unavailable);
            }
            questions.add(answer);
            if (questions.size() > 1) {
                return answer;
            }
        }
        calls.call(ANSWER_MILLIS, store -> store.load(NO_CHILD), (found, failure) -> answered(failure));
        return answer;
    }

    private void answered(@Nullable Throwable failure) {
        List<Waiter> waiters = new ArrayList<>();
        List<CompletableFuture<@Nullable Throwable>> asked;
        boolean again = false;
        synchronized (this) {
            checkedMillis = time.millis();
            asked = List.copyOf(questions);
            questions.clear();
            if (failure == null) {
                setAvailable();
            } else {
                setUnavailable(failure, waiters);
                again = !asksAgain;
                asksAgain = true;
            }
        }
        if (failure != null) {
            answer(waiters, failure);
        }
        asked.forEach(each -> each.complete(failure));
        if (again) {
            calls.later(ASK_AGAIN_MILLIS, this::askAgain);
        }
        saveReady();
    }

    /**
     * Returns the time until the next check. A call that hangs blocks its thread, so the time grows with the number of
     * calls that have not returned.
     */
    static long askAgainMillis(int callsUnderWay) {
        return ASK_AGAIN_MILLIS << callsUnderWay / AT_ONCE;
    }

    /** Whether the store did not answer and must not be asked again yet. */
    private boolean isTooEarly() {
        long since = time.millis() - checkedMillis;
        return unavailable != null && since < askAgainMillis(calls.underWay()) - ASK_AGAIN_MILLIS;
    }

    private void askAgain() {
        synchronized (this) {
            if (isTooEarly()) {
                calls.later(ASK_AGAIN_MILLIS, this::askAgain);
                return;
            }
            asksAgain = false;
        }
        if (isUnavailable()) {
            ask();
        }
    }

    private void setAvailable() {
        heardMillis = time.millis();
        if (unavailable != null) {
            LOG.info("the store answers again; {} records are saved now", unsaved.size());
            unavailable = null;
            backMillis = heardMillis;
        }
    }

    /**
     * Stops waiting for the records that are being saved, and saves them again when the store answers. Adds everyone
     * who waits for a record to the given list.
     */
    private void setUnavailable(Throwable failure, List<Waiter> waiters) {
        if (unavailable == null) {
            unavailableSinceMillis = time.millis();
            LOG.warn(
                    "the store of node {} does not answer; children keep running, and changes are saved"
                            + " when it answers again: {}",
                    node,
                    StoreCalls.explain(failure));
        }
        unavailable = failure;
        for (Attempt attempt : attempts) {
            waiters.addAll(attempt.waiters);
            ready.add(attempt.unsaved);
        }
        attempts.clear();
        for (Unsaved entry : unsaved.values()) {
            waiters.addAll(entry.waiters);
            entry.waiters = new ArrayList<>();
        }
    }

    synchronized boolean isUnavailable() {
        return unavailable != null;
    }

    /**
     * Whether the store does not answer, or did not answer recently. Nodes that left in this time may not have saved
     * all records.
     */
    synchronized boolean wasUnavailableRecently() {
        return unavailable != null || time.millis() - backMillis < RECENTLY_MILLIS;
    }

    /** Checks whether the store answers, if nothing was saved recently. Called every few seconds. */
    void checkIfSilent() {
        boolean silent;
        synchronized (this) {
            silent = unavailable == null && time.millis() - heardMillis > PATIENCE_MILLIS;
        }
        if (silent) {
            ask();
        }
    }

    synchronized NodeReport.Store report() {
        long now = time.millis();
        long since = unsaved.isEmpty() ? now : unsaved.values().iterator().next().sinceMillis;
        if (unavailable != null) {
            since = unavailableSinceMillis;
        }
        boolean behind = unavailable != null || now - since > BEHIND_MILLIS;
        return new NodeReport.Store(
                unsaved.size(),
                behind ? Instant.now().minusMillis(now - since) : null,
                unavailable == null ? oldestRefusal() : StoreCalls.explain(unavailable));
    }

    private @Nullable String oldestRefusal() {
        for (Unsaved entry : unsaved.values()) {
            if (entry.problem != null) {
                return entry.problem;
            }
        }
        return null;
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
