package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.RecordEncoder;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.Confirmation;
import io.github.distributedsupervisor.internal.turn.hosting.HeldRecord;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Owns the record of one child on this node, and writes its changes one after the other, each on the result of the last.
 * The host's changes run on the control thread. Those of the child run on whichever thread is at hand, and those that wait
 * share one write. The control thread hears of them only if they change runs or the phase, or are refused.
 */
final class ChildWriter {

    private static final Logger LOG = LogText.logger(ChildWriter.class);

    /**
     * What the writers of a node share.
     *
     * @param listener is called on the control thread
     */
    record Services(
            RecordSaves records,
            Confirmations confirmations,
            ChildCatalog catalog,
            Timer control,
            Time time,
            Listener listener) {}

    /** Hears what a write has brought about. */
    interface Listener {

        /** The child has changed its reminders, or the end of its run is written. */
        void runsChanged(RunningChild process, boolean runEnded);

        /** Another node has changed the record, so the child must stop here. Called once. */
        void replaced(RunningChild process);

        /** A change of the child has made its record much larger. */
        default void grown(ChildRecord before, ChildRecord after) {}
    }

    private final Services services;
    private volatile ChildRecord record;

    /** The instance whose changes are accepted; null when the child has left this node. */
    private volatile @Nullable RunningChild instance;

    /** The write that is under way, and those that wait for it; null when there is none. Guarded by this object. */
    private @Nullable Deque<Write> writes;

    /** Whether the store has the record that the host has written last. Control thread only. */
    private boolean stored;

    /** Whether the record is no longer this node's, or it is not known what a write has left in it. */
    private volatile boolean replaced;

    /** The text of the {@link LeasePromise} that the claim has made, and that each write keeps; null without one. */
    private final @Nullable String promise;

    private final boolean heldAlone;

    /** Created by the first transaction, and used only by the one that holds the record. */
    private @Nullable RecordEncoder encoder;

    /** Null until the child asks for them, and again when a write changes or ends. Guarded by this object. */
    private @Nullable Map<String, Long> plannedReminders;

    private sealed interface Write {}

    /** Runs on the control thread, and must end with {@link #next}. */
    private record ByHost(Runnable step) implements Write {}

    /** Lets a transaction write the record. It begins by completing its future. */
    private final class ByTransaction implements Write, HeldRecord {
        final ByChild own;
        final CompletableFuture<HeldRecord> begun = new CompletableFuture<>();
        private @Nullable ChildRecord written;

        ByTransaction(RunningChild process) {
            this.own = new ByChild(process);
        }

        void begin() {
            if (replaced || record.host() == null || !own.process.equals(instance)) {
                begun.completeExceptionally(wasReplaced());
                release();
            } else if (!begun.complete(this)) {
                release(); // the child no longer waits
            }
        }

        @Override
        public boolean write(ChildChange change, Transaction transaction) {
            plan(own, change);
            written = Registry.resultOf(record, promised(RecordChanges.applied(change, record, services.time())));
            encoder = encoder == null ? new RecordEncoder() : encoder;
            return transaction.write(encoder.toStored(written));
        }

        @Override
        public CompletableFuture<Checkpoint> committed() {
            return services.records()
                    .committed(record, Objects.requireNonNull(written))
                    .handleAsync(
                            (outcome, failure) -> {
                                ended(own, Outcome.of(true, written));
                                return Checkpoint.STORED;
                            },
                            Runnable::run)
                    .copy(); // a child that gives up its wait must not keep the hold from ending
        }

        @Override
        public void release() {
            next(false);
        }

        @Override
        public void giveUp() {
            if (ChildWriter.this.giveUp()) {
                onControl(() -> services.listener().replaced(own.process));
            }
            release();
        }
    }

    /** The changes of some turns. It takes further ones until it begins. */
    private static final class ByChild implements Write {
        final RunningChild process;
        final List<Confirmations.Awaited> awaited = new ArrayList<>(1);
        ChildChange change = ChildChange.NONE;

        ByChild(RunningChild process) {
            this.process = process;
        }
    }

    ChildWriter(ChildRecord record, Services services) {
        this.record = record;
        this.services = services;
        this.promise = LeasePromise.leaseOf(record) == null ? null : record.target();
        this.heldAlone = LeasePromise.holdsAlone(record);
    }

    /** As it was written last. Any thread. */
    ChildRecord record() {
        return record;
    }

    /** Only its spec, which has the reminders and the owner. Any thread. */
    synchronized StoredSpec plannedSpec() {
        StoredSpec planned = record.spec();
        for (ChildChange change : unwritten()) {
            planned = RecordChanges.applied(change, planned);
        }
        return planned;
    }

    /** See {@link ProcessOwner#reminders}. Any thread. */
    synchronized Map<String, Long> plannedReminders() {
        if (plannedReminders == null) {
            plannedReminders = RunPlanner.reminders(plannedSpec());
        }
        return plannedReminders;
    }

    private synchronized void plan(ByChild write, ChildChange change) {
        write.change = change;
        plannedReminders = null;
    }

    private synchronized List<ChildChange> unwritten() {
        List<ChildChange> changes = new ArrayList<>(2);
        for (Write write : writes == null ? List.<Write>of() : writes) {
            Write ofChild = write instanceof ByTransaction held ? held.own : write;
            if (ofChild instanceof ByChild own && !own.change.isEmpty()) {
                changes.add(own.change);
            }
        }
        return changes;
    }

    /** @param process null when the child has left */
    void serve(@Nullable RunningChild process) {
        instance = process;
    }

    /** See {@link LeasePromise#holdsAlone}. It stays so after the last change. Any thread. */
    boolean isHeldAlone() {
        return heldAlone;
    }

    /** What the record says once this instance has written it. Any thread. */
    boolean followsRow(RunningChild process) {
        return process.isTransactional()
                || (process.isDurable() && services.records().isStored());
    }

    private ChildRecord promised(ChildRecord changed) {
        return promise == null ? changed : LeasePromise.promised(changed, promise);
    }

    // ---- the changes of the child, on any thread

    /** See {@link ProcessOwner#save}. */
    CompletableFuture<Checkpoint> save(RunningChild process, ChildChange change, Confirmation confirmation) {
        return save(process, change, write -> services.confirmations().join(write.awaited, confirmation));
    }

    private CompletableFuture<Checkpoint> save(
            RunningChild process, ChildChange change, Function<ByChild, CompletableFuture<Checkpoint>> waiter) {
        CompletableFuture<Checkpoint> confirmed;
        ByChild write;
        boolean begins;
        synchronized (this) {
            if (!process.equals(instance)) {
                return CompletableFuture.failedFuture(wasReplaced());
            }
            if (writes != null
                    && writes.size() > 1
                    && writes.getLast() instanceof ByChild last
                    && last.process.equals(process)) {
                write = last;
                begins = false;
            } else {
                write = new ByChild(process);
                begins = add(write);
            }
            plan(write, write.change.then(change));
            confirmed = waiter.apply(write);
        }
        if (begins) {
            begin(write);
        }
        return confirmed;
    }

    /** See {@link ProcessOwner#hold}. */
    CompletableFuture<HeldRecord> hold(RunningChild process) {
        ByTransaction write = new ByTransaction(process);
        if (add(write)) {
            write.begin();
        }
        return write.begun;
    }

    /** Lets no further write begin. Returns true only the first time. */
    synchronized boolean giveUp() {
        boolean first = !replaced;
        replaced = true;
        return first;
    }

    private void begin(ByChild write) {
        if (replaced || record.host() == null) { // without a host, only code that has ignored its stop comes so late
            fail(write, heldAlone);
        } else {
            attempt(
                    record,
                    before -> RecordChanges.applied(write.change, before, services.time())
                            .followsRow(followsRow(write.process)),
                    Runnable::run,
                    outcome -> ended(write, outcome));
        }
    }

    private void ended(ByChild write, @Nullable Outcome outcome) {
        if (outcome == null || !outcome.applied()) {
            fail(write, outcome != null && outcome.wasNeverSent());
            return;
        }
        ChildChange change = write.change;
        ChildRecord written;
        ChildRecord before = record;
        synchronized (this) { // together, or the change would count as written and as unwritten
            record = Objects.requireNonNullElse(outcome.current(), record);
            written = record;
            write.change = ChildChange.NONE;
        }
        if (written.bytes() - before.bytes() > ChildMemory.SMALL_BYTES) {
            onControl(() -> services.listener().grown(before, written));
        }
        if (change.changesRuns() || change.terminates()) {
            onControl(() -> {
                list();
                services.listener().runsChanged(write.process, change.endOfRun() != null);
            });
        }
        next(false);
        for (Confirmations.Awaited each : write.awaited) {
            services.confirmations().await(each, outcome, () -> writeAgain(write.process, each));
        }
    }

    private void writeAgain(RunningChild process, Confirmations.Awaited awaited) {
        CompletableFuture<Checkpoint> again = save(process, ChildChange.NONE, write -> {
            write.awaited.add(new Confirmations.Awaited(awaited.confirmed(), true));
            return awaited.confirmed();
        });
        if (again.isCompletedExceptionally()) {
            awaited.confirmed().completeExceptionally(wasReplaced());
        }
    }

    /** @param certain whether its callers may be told that it is not saved */
    private void fail(ByChild write, boolean certain) {
        Exception why = certain ? new NotCommittedException("its node has lost the child") : wasReplaced();
        write.awaited.forEach(each -> each.confirmed().completeExceptionally(why));
        next(false);
    }

    private static Exception wasReplaced() {
        return new IllegalStateException("this instance was replaced");
    }

    // ---- the changes of the host, on the control thread

    /** @param otherwise runs instead of {@code then} when the change was not written. Later changes wait for both */
    void change(UnaryOperator<ChildRecord> update, Runnable then, Runnable otherwise) {
        inTurn(() -> byHost(update, then, otherwise));
    }

    /** Like {@link #change}, but writes nothing if the record does not need it when its turn comes. */
    void changeIf(Predicate<ChildRecord> needed, UnaryOperator<ChildRecord> update, Runnable then) {
        inTurn(() -> {
            if (needed.test(record) || replaced) {
                byHost(update, then, () -> {});
            } else {
                then.run();
                next(true);
            }
        });
    }

    private void byHost(UnaryOperator<ChildRecord> update, Runnable then, Runnable otherwise) {
        attempt(record, update, services.control(), outcome -> {
            if (outcome != null && outcome.applied()) {
                recorded(outcome.current());
                stored = outcome.stored();
                then.run();
            } else {
                otherwise.run();
            }
            next(true);
        });
    }

    /** For the action that follows a change. */
    boolean isStored() {
        return stored;
    }

    /** Writes the record over an older one, or creates it when there is none. */
    void rewrite(@Nullable ChildRecord older, long now) {
        inTurn(() -> {
            var unused = services.records()
                    .compareAndSet(older, record.rewrittenOver(older, now))
                    .whenCompleteAsync(
                            (outcome, failure) -> {
                                recorded(outcome != null && outcome.applied() ? outcome.current() : null);
                                next(true);
                            },
                            services.control());
        });
    }

    /** Continues the child under a later record if that comes from a merge, and returns whether it does. */
    boolean adopt(ChildRecord later) {
        if (!RecordChanges.isOfMerge(later, record)) {
            return false;
        }
        inTurn(() -> {
            if (RecordChanges.isOfMerge(later, record)) { // an earlier change may have adopted it
                continueAs(later);
            }
            next(true);
        });
        return true;
    }

    /**
     * Makes the last change of a child that was fenced, unless it is known to be replaced.
     *
     * @param saves returns whether it saves the changed record
     */
    void afterFencing(UnaryOperator<ChildRecord> update, Predicate<ChildRecord> saves) {
        inTurn(() -> {
            if (giveUp()) {
                ChildRecord released = Registry.resultOf(record, update.apply(record));
                recorded(saves.test(released) ? released : null);
            }
            next(true);
        });
    }

    private void inTurn(Runnable step) {
        if (add(new ByHost(step))) {
            step.run();
        }
    }

    private void recorded(@Nullable ChildRecord written) {
        if (written != null) {
            record = written;
            list();
        }
    }

    private void list() {
        if (instance != null) { // otherwise this node would count it for ever
            services.catalog().hosts(record);
        }
    }

    // ---- one write

    /** Returns whether it is the only one, which its caller must then begin. */
    private synchronized boolean add(Write write) {
        writes = writes == null ? new ArrayDeque<>(2) : writes;
        writes.add(write);
        return writes.size() == 1;
    }

    private void next(boolean onControl) {
        Write next;
        synchronized (this) {
            Objects.requireNonNull(writes).remove();
            plannedReminders = null;
            next = writes.peek();
            writes = next == null ? null : writes;
        }
        if (next instanceof ByChild own) {
            begin(own);
        } else if (next instanceof ByTransaction held) {
            held.begin();
        } else if (next instanceof ByHost host && onControl) {
            host.step().run();
        } else if (next instanceof ByHost host) {
            onControl(host.step());
        }
    }

    /**
     * @param expected the record that was written last; null to create it again after the map has lost it
     * @param thread gets an outcome that was applied. All others go to the control thread
     * @param end gets the outcome; null when there is none
     */
    private void attempt(
            @Nullable ChildRecord expected,
            UnaryOperator<ChildRecord> update,
            Executor thread,
            Consumer<@Nullable Outcome> end) {
        if (replaced) { // a later state must not be saved without the reminders of the turn that was refused
            end.accept(null);
            return;
        }
        ChildRecord changed;
        try {
            changed = promised(update.apply(record));
        } catch (RuntimeException e) {
            LOG.error("cannot calculate a change of the record of child '{}'; the change is skipped", record.name(), e);
            end.accept(null);
            return;
        }
        var unused = services.records()
                .save(expected, changed)
                .whenCompleteAsync(
                        (outcome, failure) -> {
                            if (outcome == null) {
                                LOG.debug(
                                        "the supervisor was closed before the record of '{}' was written",
                                        record.name(),
                                        failure);
                                giveUp();
                                thread.execute(() -> end.accept(null));
                            } else if (outcome.applied()) {
                                thread.execute(() -> end.accept(outcome));
                            } else {
                                onControl(() -> refused(outcome, expected, update, end));
                            }
                        },
                        Runnable::run);
    }

    private void refused(
            Outcome outcome,
            @Nullable ChildRecord expected,
            UnaryOperator<ChildRecord> update,
            Consumer<@Nullable Outcome> end) {
        ChildRecord current = outcome.current();
        // after the child has left, a later record is that of its successor
        if (current != null && instance != null && RecordChanges.isOfMerge(current, record)) {
            continueAs(current);
            attempt(record, update, services.control(), end);
        } else if (current == null && expected != null) {
            LOG.warn("the record of child '{}' was missing and is written again", record.name());
            attempt(null, update, services.control(), end);
        } else if (current != null
                && RecordChanges.isEarlierOfSameHost(current, record)
                && !ChildRecord.same(current, expected)) {
            attempt(current, update, services.control(), end);
        } else {
            RunningChild running = instance;
            boolean first = giveUp();
            if (heldAlone) {
                end.accept(outcome); // before the stop, which would leave the outcome of all unsent writes unknown
            }
            if (first && running != null) {
                if (ChildRecord.same(current, expected) && services.records().outage() != null) {
                    LOG.debug("child '{}' stops here without its last status in the database", record.name());
                } else {
                    LOG.warn(
                            "another node has changed the record of child '{}', so the child stops here: {}",
                            record.name(),
                            current);
                }
                services.listener().replaced(running);
            }
            if (!heldAlone) {
                end.accept(outcome);
            }
        }
    }

    /** Gives a running instance the higher incarnation that its record got in the merge of a split cluster. */
    private void continueAs(ChildRecord merged) {
        LOG.info(
                "child '{}' continues with incarnation {} after the merge of a split cluster",
                record.name(),
                merged.incarnation());
        recorded(merged);
        RunningChild running = instance;
        if (running != null) {
            running.continueAs(merged.incarnation());
        }
    }

    private void onControl(Runnable action) {
        try {
            services.control().execute(action);
        } catch (RejectedExecutionException e) {
            LOG.debug("the supervisor was closed while the record of '{}' was written", record.name(), e);
        }
    }
}
