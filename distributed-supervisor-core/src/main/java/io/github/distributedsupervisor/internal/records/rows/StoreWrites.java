package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.rows.UnsavedRecords.Attempt;
import io.github.distributedsupervisor.internal.records.rows.UnsavedRecords.Taken;
import io.github.distributedsupervisor.internal.records.rows.UnsavedRecords.Waiter;
import io.github.distributedsupervisor.internal.support.BackOff;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.operations.NodeReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Saves records in their rows, and reports a result for each. Only the newest record of each name waits here.
 * While the store does not answer, a small request is repeated, and afterwards all waiting records are saved.
 *
 * <p>If the store answers but refuses a record, only this record is tried again later. The others are not affected: when
 * a batch fails, each of its records is saved alone.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the probe also tells its listener
public final class StoreWrites {

    private static final Logger LOG = LogText.logger(StoreWrites.class);

    /** The time of {@link Wait#BRIEFLY}. After it, a small request checks whether the store answers at all. */
    private static final long BRIEF_MILLIS = 1_500;

    /** After this time, other records do not gather behind a call any longer. */
    private static final long SLOW_MILLIS = 50;

    private static final long ATTEMPT_MILLIS = 10_000;
    private static final BackOff RETRIES = BackOff.doubling(250, 4_000);
    private static final long BEHIND_MILLIS = 3_000;

    /** A node that leaves waits for the end of a shorter outage, because released children start again sooner. */
    private static final long SHORT_OUTAGE_MILLIS = 2_000;

    private final RowTable table;
    private final Function<List<StoredChild>, List<WriteResult>> saves;
    private final String node;
    private final Time time;
    private final Timer timer;
    public final StoreCalls calls;
    public final StoreProbe probe;
    private final UnsavedRecords unsaved;
    private final LostChanges losses;

    /**
     * Calls nothing yet.
     *
     * @param saves writes rows with different names, and returns their results in the same order; blocks
     * @param node this node, for log and error messages
     */
    public StoreWrites(
            StoreSetup setup, Function<List<StoredChild>, List<WriteResult>> saves, LostChanges losses, String node) {
        this.table = setup.table();
        this.saves = saves;
        this.node = node;
        this.time = setup.time();
        this.timer = setup.timer();
        this.calls = new StoreCalls(setup.threads(), timer);
        this.losses = losses;
        this.unsaved = new UnsavedRecords(time, table.savesTogether(), table.concurrentWrites());
        this.probe = new StoreProbe(node, table, calls, time, new StoreProbe.Listener() {
            @Override
            public void failed() {
                endWaits(unsaved.cancelAttempts());
            }

            @Override
            public void checked() {
                saveReady();
            }
        });
    }

    public StoreReader reader() {
        return new StoreReader(node, calls, probe::ask);
    }

    public LostChanges losses() {
        return losses;
    }

    /** Saves a record now or, if the store does not answer, later. An older record never replaces a newer one. */
    public CompletableFuture<WriteResult> save(ChildRecord record, Wait wait) {
        return save(record, wait, false);
    }

    /** With {@code onlyStatus}, {@link #giveUpStatuses} may drop the change. */
    public CompletableFuture<WriteResult> save(ChildRecord record, Wait wait, boolean onlyStatus) {
        Waiter waiter = new Waiter(record.incarnation(), wait, new CompletableFuture<>());
        synchronized (unsaved) { // so that an outage which begins now finds the waiter
            if (wait == Wait.NOT_AT_ALL || (wait == Wait.BRIEFLY && isUnavailable())) {
                waiter.result().complete(WriteResult.UNKNOWN);
            }
            unsaved.add(record, waiter, onlyStatus);
        }
        saveReady();
        if (wait == Wait.BRIEFLY) {
            timer.unlessDone(
                    waiter.result(), BRIEF_MILLIS, () -> waiter.result().complete(WriteResult.UNKNOWN));
        }
        return waiter.result();
    }

    /** Like {@link #save}, until it is decided. A caller that gives up completes the future. */
    public CompletableFuture<Boolean> isSaved(ChildRecord record) {
        CompletableFuture<WriteResult> result = save(record, Wait.UNTIL_DECIDED);
        CompletableFuture<Boolean> saved = result.thenApplyAsync(WriteResult.SAVED::equals, Runnable::run);
        saved.thenRunAsync(() -> result.complete(WriteResult.UNKNOWN), Runnable::run);
        return saved;
    }

    public boolean isWaiting(String name) {
        return unsaved.has(name);
    }

    /** During an outage, gives up the records of which the store lacks only the status. */
    public void giveUpStatuses() {
        StoreProbe.Outage outage = probe.outage();
        if (outage != null && time.millis() - outage.sinceMillis() >= SHORT_OUTAGE_MILLIS) {
            endWaits(unsaved.dropStatuses());
        }
    }

    private void saveReady() {
        for (Attempt attempt = next(); attempt != null; attempt = next()) {
            begin(attempt);
        }
    }

    private @Nullable Attempt next() {
        synchronized (unsaved) { // so that an outage which begins now finds the attempt
            return isUnavailable() ? null : unsaved.begin();
        }
    }

    private void begin(Attempt attempt) {
        Timer.Task check = timer.after(BRIEF_MILLIS, () -> {
            if (unsaved.isUnderWay(attempt)) {
                probe.ask();
            }
        });
        Timer.Task slow = unsaved.sharesCalls() ? timer.after(SLOW_MILLIS, () -> overtake(attempt)) : check;
        calls.<List<WriteResult>>call(ATTEMPT_MILLIS, () -> write(attempt.records), (results, failure) -> {
            check.cancel();
            slow.cancel();
            if (results == null) {
                failed(attempt, Objects.requireNonNull(failure));
            } else {
                ended(attempt, results);
            }
            saveReady();
        });
    }

    private void overtake(Attempt slow) {
        unsaved.markSlow(slow);
        saveReady();
    }

    /** Blocks. */
    private List<WriteResult> write(List<Taken> records) {
        List<StoredChild> children = new ArrayList<>(records.size());
        records.forEach(taken -> children.add(RecordFormat.toStored(taken.record)));
        List<WriteResult> results = saves.apply(children);
        for (int i = 0; i < records.size(); i++) {
            if (results.get(i) == WriteResult.SAVED) {
                losses.saved(records.get(i).record);
            }
        }
        return results;
    }

    private void ended(Attempt attempt, List<WriteResult> results) {
        probe.heard();
        List<Runnable> answers = new ArrayList<>();
        synchronized (unsaved) {
            boolean cancelled = !unsaved.end(attempt); // then it is saved a second time, which is harmless

            for (int i = 0; i < results.size(); i++) {
                Taken taken = attempt.records.get(i);
                WriteResult result = results.get(i);

                List<Waiter> waiters = cancelled ? unsaved.waitingFor(taken) : unsaved.decided(taken);
                answers.add(() -> tell(waiters, taken, result));
            }
        }
        answers.forEach(Runnable::run);
    }

    private static void tell(List<Waiter> waiters, Taken taken, WriteResult result) {
        long incarnation = taken.record.incarnation();
        waiters.forEach(waiter -> waiter.result()
                .complete(
                        result == WriteResult.SAVED && incarnation > waiter.incarnation()
                                ? WriteResult.SUPERSEDED
                                : result));
    }

    private void failed(Attempt attempt, Throwable failure) {
        if (attempt.records.size() > 1) {
            unsaved.separate(attempt);
            return;
        }
        probe.ask()
                .thenAcceptAsync(
                        noAnswer -> {
                            Runnable answer = () -> {};
                            synchronized (unsaved) {
                                if (noAnswer == null
                                        && unsaved.end(attempt)) { // after an outage, all records are saved again
                                    answer = retryLater(attempt.records.get(0), failure);
                                }
                            }
                            answer.run();
                            saveReady();
                        },
                        Runnable::run);
    }

    /** The store answers, but has not taken this record. Returns what is left to do, to be run without the lock. */
    private Runnable retryLater(Taken taken, Throwable failure) {
        String problem = "the store of node " + node + " did not save the record of child '" + taken.name + "': "
                + LogText.explain(failure);
        UnsavedRecords.Refusal refusal = unsaved.refused(taken, problem, failure instanceof StoreBusyException);
        return () -> {
            if (refusal.earlier() == 0) {
                LOG.warn("{}; this is repeated until the record is saved", problem);
            }
            endWaits(refusal.waiters());
            timer.after(RETRIES.millis(refusal.earlier()), () -> {
                unsaved.retry(taken);
                saveReady();
            });
        };
    }

    private static void endWaits(List<Waiter> waiters) {
        waiters.forEach(waiter -> waiter.result().complete(WriteResult.UNKNOWN));
    }

    public boolean isUnavailable() {
        return probe.isUnavailable();
    }

    /** Checks that the store answers, and still has what it has confirmed. Called every few seconds. */
    public void check() {
        List<LostChanges.Confirmed> sample = new ArrayList<>(losses.sample());
        if (!sample.isEmpty() && !isUnavailable()) {
            calls.<Map<String, RowTable.Version>>call(BRIEF_MILLIS, () -> versionsOf(sample), (versions, failure) -> {
                if (versions == null) {
                    probe.ask();
                } else {
                    losses.check(sample, versions);
                }
            });
        } else if (probe.isSilentFor(BRIEF_MILLIS)) {
            probe.ask();
        }
    }

    /** Takes the rows that may have been renamed out of the sample. Blocks. */
    private Map<String, RowTable.Version> versionsOf(List<LostChanges.Confirmed> sample) {
        Map<String, RowTable.Version> versions =
                table.versions(sample.stream().map(LostChanges.Confirmed::name).toList());
        sample.removeIf(row -> !versions.containsKey(row.name()) && losses.forgetIfRenamed(row.name()));
        return versions;
    }

    public NodeReport.Store report() {
        long now = time.millis();
        StoreProbe.Outage outage = probe.outage();
        long since = outage == null ? unsaved.oldestMillis(now) : outage.sinceMillis();
        boolean behind = outage != null || now - since > BEHIND_MILLIS;
        return losses.addTo(new NodeReport.Store(
                unsaved.size(),
                behind ? Instant.now().minusMillis(now - since) : null,
                outage == null ? unsaved.latestRefusal() : LogText.explain(outage.cause())));
    }
}
