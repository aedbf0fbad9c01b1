package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.state.ChildChange;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.NotCommittedException;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Takes the turns of one instance. A turn is one message, timer, run, merge or background step, and {@link #take} shows
 * it from top to bottom: admit it, run it, collect its change, commit that, and release its answer. Only a transaction blocks.
 * Used on the child's thread only, except where noted.
 */
final class Turns {

    /** The time that a reentrant child which wants to end gets for its other open answers, such as those to long polls. */
    private static final Duration OTHER_ANSWERS = Duration.ofSeconds(1);

    private final ChildObject child;
    private final Ending ending;
    private final InstanceState state;
    private final Reminders reminders;
    private final ChildThread thread;
    private final Mailbox mailbox;
    private final ProcessServices services;
    private final HeldAnswers held;
    private volatile CommitPolicy policy;

    /** The policy if the child is transactional. */
    private volatile @Nullable TransactionalCommits transactional;

    /** The turns that wait for a stage. Created on first use, because most children answer at once. */
    private Set<Work> open = Set.of();

    private volatile boolean anyOpen;

    /** The open turn that has asked for the end of the instance, if one has. */
    private @Nullable Work asker;

    private boolean openTurnsAreLimited;
    private Waiting waiting = Waiting.NOTHING;

    /** The commit of the termination, for which the last answers wait; null until one does. */
    private @Nullable CompletableFuture<Checkpoint> termination;

    /** The last commit that has changed reminders, or ended a run. */
    private CompletableFuture<Checkpoint> lastWithRuns = CommitPolicy.NOTHING_TO_SAVE;

    /** The kind of work that waits for its transaction. A timer must not come first, or it would lose its place. */
    enum Waiting {
        NOTHING,
        MESSAGE,
        DURABLE_MESSAGE
    }

    Turns(InstanceParts parts, InstanceState state, Reminders reminders) {
        this.child = parts.child();
        this.ending = parts.ending();
        this.thread = parts.thread();
        this.mailbox = parts.mailbox();
        this.services = parts.services();
        this.state = state;
        this.reminders = reminders;
        this.held = new HeldAnswers(mailbox, services.timer(), services.time(), thread::wake);
        this.policy = new CommitPolicy.Plain(parts.owner());
    }

    /** Called before the first turn, when the class of the child is known. */
    void commitBy(CommitPolicy newPolicy) {
        policy = newPolicy;
        transactional = newPolicy instanceof TransactionalCommits commits ? commits : null;
    }

    // ---- one turn

    void take(Work work) {
        TransactionalCommits commits = transactional;
        if (commits != null && !commits.mayBegin(work.method())) {
            work.putBack();
            waiting = work.durableMessage() != null
                    ? Waiting.DURABLE_MESSAGE
                    : work.delivery() != null ? Waiting.MESSAGE : Waiting.NOTHING;
            return;
        }
        waiting = Waiting.NOTHING;
        CurrentChild current = enter(work);
        try {
            switch (work.admit()) {
                case RUN -> {
                    if (commits == null) {
                        run(work);
                    } else {
                        runTransactional(work, commits);
                    }
                }
                case ANSWERED -> finish(work);
                case SKIPPED -> {}
            }
        } finally {
            if (commits != null) {
                commits.end();
            }
            current.leave();
            work.left();
        }
    }

    private CurrentChild enter(Work work) {
        Delivery delivery = work.delivery();
        return CurrentChild.enter(
                child.name, delivery == null ? List.of() : delivery.envelope().callers());
    }

    private void run(Work work) {
        Object result = null;
        Throwable failure = null;
        try {
            work.begins();
            result = work.run();
            if (result instanceof CompletionStage<?> stage) {
                keepOpen(work, stage.toCompletableFuture());
                return;
            }
        } catch (Throwable e) {
            failure = e;
        }
        conclude(work, result, failure);
    }

    private void conclude(Work work, @Nullable Object result, @Nullable Throwable thrown) {
        Throwable failure = ended(work, result, thrown);
        TransactionalCommits commits = transactional;
        if (commits != null && !anyOpen && commits.endsInTransaction()) {
            commitAfterMethod(work, failure, commits);
        } else {
            finish(work);
        }
    }

    /** Tells the work how it has ended, and returns its failure. */
    private @Nullable Throwable ended(Work work, @Nullable Object result, @Nullable Throwable failure) {
        if (failure != null) {
            failed(work, failure);
            return failure;
        }
        try {
            work.returned(result);
            return null;
        } catch (Throwable e) { // a codec of the application can throw anything
            return ended(work, null, e);
        }
    }

    private void failed(Work work, Throwable failure) {
        boolean isCrash = work.isCrash(failure);
        TransactionalCommits commits = transactional;
        if (commits != null && commits.isSetback(failure, isCrash, work.isChosen(failure))) {
            Setback setback = commits.setbackOf(failure);
            ending.crash(failure, Crash.SETBACK);
            work.setBack(setback);
            return;
        }
        if (isCrash) {
            ending.crash(failure);
        }
        work.threw(failure, isCrash);
    }

    private void finish(Work work) {
        Throwable crash = ending.failure();
        if (crash != null && policy.savesState()) {
            takeBack(work, crash);
        } else if (work.commits() || (transactional != null && !anyOpen)) { // a rollback must find no earlier change
            commitAndRelease(work);
        }
        work.finished();
    }

    /** The exception of a crash can come from an outdated state too. That of a setback says nothing about the state. */
    private void takeBack(Work work, Throwable crash) {
        if (child.failsOverFast() && work.answersWithException() && ending.kind() != Crash.SETBACK) {
            release(work, commit(ChildChange.NONE, true));
        } else {
            work.takenBack(crash);
        }
    }

    private void commitAndRelease(Work work) {
        CompletableFuture<Checkpoint> commit;
        try {
            // a child that terminates itself commits its last turns together with its end
            commit = ending.terminates() ? termination() : commit(collect(policy.savesState()), work.showsState());
        } catch (Throwable e) {
            ending.crash(e);
            work.notCaptured(e);
            return;
        }
        release(work, commit);
    }

    private void release(Work work, CompletableFuture<Checkpoint> commit) {
        HeldAnswers.Answer answer = work.answer();
        if (answer != null) {
            held.releaseAfter(commit, answer);
        }
    }

    private ChildChange collect(boolean withState) {
        return withState ? state.collect().then(reminders.take()) : reminders.take();
    }

    /**
     * With {@code fastFailover}, another node may have taken the child although this one has its lease. Only a write that begins
     * after the turn shows that it has not.
     *
     * @param showsState whether somebody relies on the state when the commit is confirmed
     */
    private CompletableFuture<Checkpoint> commit(ChildChange change, boolean showsState) {
        CompletableFuture<Checkpoint> commit =
                showsState && child.failsOverFast() ? policy.commitAnew(change) : policy.commit(change);
        if (change.changesRuns()) {
            lastWithRuns = commit;
        }
        return commit;
    }

    // ---- a turn in a transaction

    private void runTransactional(Work work, TransactionalCommits commits) {
        Setback setback = commits.begin(work);
        TransactionOfTurn transaction = commits.transaction();
        if (setback != null) {
            notBegun(work, setback, commits);
        } else if (transaction == null) {
            run(work);
        } else {
            runIn(transaction, work, commits);
        }
    }

    private void runIn(TransactionOfTurn transaction, Work work, TransactionalCommits commits) {
        Object result = null;
        Throwable thrown = null;
        try {
            result = transaction.call(work::run, new OfMethod(work, transaction, commits));
        } catch (Throwable e) {
            thrown = e;
        }
        Throwable failure = transaction.failure(thrown, work.hasCaller());
        switch (transaction.result()) {
            case NOT_REACHED -> {
                commits.forgetTransaction();
                work.begins();
                conclude(work, result, thrown);
            }
            case NOT_BEGUN -> notBegun(work, commits.notBegun(Objects.requireNonNull(failure)), commits);
            case ROLLED_BACK -> rolledBack(work, ended(work, result, failure), commits);
            case COMMIT_FAILED -> commitFailed(work, result, failure, commits);
            case COMMITTED -> {
                boolean otherReceipt = afterAdvice(work, result, thrown);
                transaction.changesResultLater().compareAndSet(false, otherReceipt);
                committed(work, otherReceipt);
            }
        }
    }

    private final class OfMethod implements TransactionOfTurn.Turn {
        private final Work work;
        private final TransactionOfTurn transaction;
        private final TransactionalCommits commits;

        OfMethod(Work work, TransactionOfTurn transaction, TransactionalCommits commits) {
            this.work = work;
            this.transaction = transaction;
            this.commits = commits;
        }

        @Override
        public void begins() {
            work.begins();
        }

        @Override
        public boolean mayCommit(@Nullable Throwable failure) {
            return commits.mayCommit(failure)
                    && (failure == null || !(work.isCrash(failure) || commits.isSetback(failure, false, false)));
        }

        @Override
        public ChildChange collect(@Nullable Object value, @Nullable Throwable failure) {
            if (failure == null) {
                work.returned(value);
            } else {
                work.threw(failure, false);
            }
            if (transaction.changesResultLater().get()) {
                work.withholdResult();
            }
            return collectAll();
        }
    }

    private void notBegun(Work work, Setback setback, TransactionalCommits commits) {
        if (work.notBegun(setback)) {
            commits.queue.pause();
        }
        work.finished();
    }

    /** @param failure what the method has thrown */
    private void commitAfterMethod(Work work, @Nullable Throwable failure, TransactionalCommits commits) {
        if (!commits.mayCommit(failure)) {
            commits.dropOutgoing();
            rolledBack(work, failure, commits);
            return;
        }
        TransactionOfTurn transaction = commits.afterMethod();
        try {
            transaction.call(Work.of(commits::insertOutgoing)::run, (value, none) -> collectAll());
        } catch (Throwable e) {
            boolean begun = transaction.result() != TransactionOfTurn.Result.NOT_BEGUN;
            commitFailed(
                    work,
                    null,
                    begun ? e : new NotCommittedException("it cannot begin a transaction: " + LogText.explain(e), e),
                    commits);
            return;
        } finally {
            commits.dropOutgoing();
        }
        committed(work, false);
    }

    private void rolledBack(Work work, @Nullable Throwable failure, TransactionalCommits commits) {
        boolean unchanged = !ending.isRequested() && !reminders.anyPlanned() && commits.hasStateOfBefore();
        Throwable cause = failure != null ? failure : new SupervisorException("its transaction was rolled back");
        afterRollback(work, unchanged ? null : cause, commits);
        work.finished();
    }

    private void commitFailed(
            Work work, @Nullable Object result, @Nullable Throwable thrown, TransactionalCommits commits) {
        boolean notCaptured = ending.crashed();
        Throwable failure = ended(work, result, thrown);
        if (!notCaptured && ending.crashed() && ending.kind() == Crash.PLAIN && failure instanceof Exception) {
            Delivery delivery = work.delivery();
            ending.regardAs(delivery != null && delivery.task() == null ? Crash.TAKEN_BACK : Crash.FAILED_COMMIT);
        }
        afterRollback(work, failure != null ? failure : new SupervisorException("its commit has failed"), commits);
        work.finished();
    }

    private boolean afterAdvice(Work work, @Nullable Object result, @Nullable Throwable thrown) {
        ending.reportIfFatal(thrown);
        try {
            return work.afterCommit(result, thrown);
        } catch (Throwable e) { // a codec of the application can throw anything
            return work.afterCommit(null, e);
        }
    }

    /** Saves what callbacks and advice have changed after the commit, which is usually nothing. */
    private void committed(Work work, boolean otherReceipt) {
        CompletableFuture<Checkpoint> commit = policy.last();
        if (ending.isTerminationDecided()) {
            commit = otherReceipt ? commit(ChildChange.ofTermination(state.onlyReceipts()), false) : commit;
            termination = commit;
        } else if (!ending.crashed()) {
            try {
                commit = ending.terminates() ? termination() : commit(collect(true), false);
            } catch (Throwable e) {
                ending.crash(e);
            }
        }
        release(work, commit);
        work.finished();
    }

    private ChildChange collectAll() {
        try {
            ChildChange change = collect(true);
            return ending.terminates() ? change.then(ChildChange.ofTermination(state.onlyReceipts())) : change;
        } catch (RuntimeException | Error e) {
            ending.crash(e);
            throw e;
        }
    }

    /**
     * An answer keeps its receipt and ends its run, so that it is not repeated with another result.
     *
     * @param changedBy null when the instance is as before, and may go on
     */
    private void afterRollback(Work work, @Nullable Throwable changedBy, TransactionalCommits commits) {
        Throwable crash = ending.failure();
        if (crash != null) {
            takeBack(work, crash);
            return;
        }
        work.rolledBack();
        if (changedBy != null) {
            ending.crash(changedBy, Crash.ROLLED_BACK);
        }
        release(work, commit(commits.receiptsAlone().then(reminders.takeEndOfRun()), work.showsState()));
    }

    /** Null unless the child can receive durable messages. Can be called on any thread. */
    @Nullable
    MessageInbox inbox() {
        TransactionalCommits commits = transactional;
        return commits == null ? null : commits.inbox;
    }

    /** Whether the next turn waits for a save or for a connection. Can be called on any thread. */
    boolean waitForTransaction() {
        TransactionalCommits commits = transactional;
        return commits != null && commits.queue.waits();
    }

    Waiting waiting() {
        return waiting;
    }

    /** From when it is known that the child may start as such. Can be called on any thread. */
    boolean areTransactional() {
        return transactional != null;
    }

    /** Called when the child gives its thread back, or begins to stop. */
    void rest() {
        TransactionalCommits commits = transactional;
        if (commits != null) {
            commits.queue.release();
        }
    }

    // ---- commits outside the end of a turn

    /** Commits the state and all else that the child has changed so far. */
    CompletableFuture<Checkpoint> checkpoint() {
        TransactionalCommits commits = transactional;
        if (commits != null && commits.endsInTransaction()) {
            throw new IllegalStateException(
                    "child '" + child.name + "' must not call checkpoint() from a method that has"
                            + " @Transactional or a durable message. Its turn commits as a whole when the method ends");
        }
        return commit(collect(true), true);
    }

    CompletableFuture<Checkpoint> saveAhead(ChildChange change) {
        return policy.saveAhead(change);
    }

    private CompletableFuture<Checkpoint> termination() {
        termination = termination == null ? new CompletableFuture<>() : termination;
        return termination;
    }

    /**
     * Commits the end for good, with the receipts that the tombstone will keep. The last answers wait for that. Otherwise
     * the child could come back after the loss of its node, although its caller was told that it has ended.
     */
    CompletableFuture<Checkpoint> commitTermination() {
        if (ending.isTerminationDecided()) {
            return termination(); // a transaction has committed it
        }
        ending.decideTermination();
        CompletableFuture<Checkpoint> awaited = termination();
        var unused = commit(reminders.take().then(ChildChange.ofTermination(state.onlyReceipts())), true)
                .whenCompleteAsync(
                        (where, failure) -> {
                            if (failure == null) {
                                awaited.complete(where);
                            } else {
                                awaited.completeExceptionally(failure);
                            }
                        },
                        Runnable::run);
        return awaited;
    }

    /** Completes when the answers have left that wait for the commits so far. */
    CompletableFuture<@Nullable Void> settled() {
        CompletableFuture<@Nullable Void> settled = new CompletableFuture<>();
        if (termination != null && !ending.terminates()) {
            termination.completeExceptionally(new IllegalStateException("the child has crashed before its end"));
        }
        held.releaseAfter(policy.last(), failure -> settled.complete(null));
        return settled;
    }

    /** Tells all who wait for a commit that it may be lost. Can be called on any thread. */
    void giveUpCommits(String why) {
        Throwable failure = new IllegalStateException(why);
        policy.last().completeExceptionally(failure);
        held.giveUp(failure);
    }

    /** Whether a state that is captured now could be saved alone, without the reminders and runs of its turns being lost. */
    boolean stateStandsAlone() {
        return !reminders.anyUncommitted() && lastWithRuns.isDone() && !lastWithRuns.isCompletedExceptionally();
    }

    /** Can be called on any thread. */
    boolean isCommitting() {
        return !policy.last().isDone();
    }

    /** Whether the answers that wait for commits have used up the memory for messages. Can be called on any thread. */
    boolean holdTooMuch() {
        return held.areTooLarge();
    }

    // ---- open turns

    /** Finishes a turn when its stage is complete. Until then the next one waits, unless the child is reentrant. */
    private void keepOpen(Work work, CompletableFuture<?> stage) {
        if (open.isEmpty()) {
            open = Collections.newSetFromMap(new IdentityHashMap<>());
        }
        open.add(work);
        anyOpen = true;
        asker = ending.isRequested() ? work : asker; // no turn begins after that request
        mailbox.retain(Objects.requireNonNull(work.delivery()));
        if (child.traits().reentrant() && !stage.isDone() && reminders.anyUncommitted()) {
            finish(Work.of(() -> {})); // the stage may wait for one of these reminders, which must be written to run
        }
        Executor next = stage.isDone() ? Runnable::run : thread::order;
        var unused = stage.whenCompleteAsync(
                (result, failure) -> next.execute(() -> resume(work, result, failure)), Runnable::run);
    }

    private void resume(Work work, @Nullable Object result, @Nullable Throwable failure) {
        if (!open.contains(work)) {
            return; // the child has stopped, and the caller was told
        }
        close(work);
        boolean wrapped = failure instanceof CompletionException && failure.getCause() != null;
        conclude(work, result, failure != null && wrapped ? failure.getCause() : failure);
        TransactionalCommits commits = transactional;
        if (commits != null) {
            commits.end();
        }
    }

    private void close(Work work) {
        open.remove(work);
        anyOpen = !open.isEmpty();
        mailbox.release(Objects.requireNonNull(work.delivery()));
    }

    /**
     * Called while the instance wants to end, but has open turns. The one that has asked for the end may finish. After it,
     * the others have the same limit, whichever way the end was asked for.
     */
    void limitOpenTurns() {
        if (!openTurnsAreLimited && child.traits().reentrant() && (asker == null || !open.contains(asker))) {
            openTurnsAreLimited = true;
            Runnable cut = () -> thread.order(this::cutShort);
            services.timer().after(OTHER_ANSWERS, cut, cut);
        }
    }

    /** Ends all open turns without their answers, because the instance stops. */
    void cutShort() {
        List<Work> unfinished = List.copyOf(open);
        boolean halfDone = ending.terminates()
                ? anyOpen && !openTurnsAreLimited
                : unfinished.stream().anyMatch(Work::isRepeated);
        if (halfDone && policy.savesState()) {
            ending.takeBack();
        }
        for (Work work : unfinished) {
            close(work);
            work.cutShort();
        }
    }

    /** Can be called on any thread. */
    boolean anyOpen() {
        return anyOpen;
    }

    Duration ageOfOldestOpen() {
        long now = services.time().nanos();
        return Duration.ofNanos(open.stream()
                .mapToLong(work -> now - Objects.requireNonNull(work.delivery()).arrivedAtNanos())
                .max()
                .orElse(0));
    }
}
