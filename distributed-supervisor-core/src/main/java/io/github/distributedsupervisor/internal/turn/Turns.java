package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.turn.TransactionOfTurn.Result;
import io.github.distributedsupervisor.internal.turn.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.TurnRules.Instance;
import io.github.distributedsupervisor.internal.turn.TurnRules.Saved;
import io.github.distributedsupervisor.internal.turn.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.classes.TransactionAnnotation;
import io.github.distributedsupervisor.internal.turn.transactions.SeparateSqlException;
import java.lang.reflect.Method;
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
 * it from top to bottom: admit it, run it, and carry out what {@link TurnRules} says about its end. Only a transaction blocks.
 * Used on the child's thread only, except where noted.
 */
final class Turns {

    /** The time that a reentrant child which wants to end gets for its other open answers, such as those to long polls. */
    private static final Duration OTHER_ANSWERS = Duration.ofSeconds(1);

    final TurnChanges changes;

    private final TurnEnds ends;
    private final ChildObject child;
    private final Ending ending;
    private final InstanceState state;
    private final Reminders reminders;
    private final ChildThread thread;
    private final Mailbox mailbox;
    private final ProcessServices services;
    private final HeldAnswers held;
    private volatile CommitPolicy policy;
    private volatile TurnTransactions transactions = TurnTransactions.NONE;

    /** The turns that wait for a stage. Created on first use, because most children answer at once. */
    private Set<Work> open = Set.of();

    private volatile boolean anyOpen;

    /** The open turn that has asked for the end of the instance, if one has. */
    private @Nullable Work asker;

    /** The turn whose code is running; null between turns. */
    private @Nullable Work running;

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

    Turns(InstanceParts parts, InstanceState state, Reminders reminders, TurnEnds ends) {
        this.ends = ends;
        this.changes = new TurnChanges(parts, state, reminders);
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
    void commitBy(CommitPolicy newPolicy, TurnTransactions newTransactions) {
        policy = newPolicy;
        transactions = newTransactions;
    }

    // ---- one turn

    void take(Work work) {
        if (!transactions.mayBegin(work)) {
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
                case RUN -> run(work);
                case ANSWERED -> save(work);
                case SKIPPED -> {}
            }
        } finally {
            leave();
            current.leave();
            work.left();
        }
    }

    /** Whether a call is next, although a message or run waits for a connection. Can be called on any thread. */
    boolean canOvertake() {
        return transactions.canGiveWay() && mailbox.hasNext() && !holdTooMuch();
    }

    /** Ends the wait of that message or run. Returns false if the wait goes on. */
    boolean overtake() {
        if (!canOvertake() || !transactions.giveWay()) {
            return false;
        }
        waiting = Waiting.MESSAGE;
        return true;
    }

    private CurrentChild enter(Work work) {
        Delivery delivery = work.delivery();
        return CurrentChild.enter(
                child.name, delivery == null ? List.of() : delivery.envelope().callers());
    }

    private void leave() {
        running = null;
        transactions.end();
        if (!anyOpen) {
            changes.end();
        }
    }

    private void run(Work work) {
        running = work;
        changes.begin(work);
        TransactionOfTurn transaction = transactions.ofMethod(work);
        if (transaction != null) {
            runIn(transaction, work);
            return;
        }
        Object result = null;
        Throwable failure = null;
        try {
            work.begins(false);
            result = work.run();
            if (result instanceof CompletionStage<?> stage) {
                keepOpen(work, stage.toCompletableFuture());
                return;
            }
        } catch (Throwable e) {
            failure = e;
        }
        conclude(work, result, failure, Result.NONE);
    }

    private EndOfTurn endOf(Work work, @Nullable Object result, @Nullable Throwable failure, Result transaction) {
        return ends.of(work, result, failure, transaction, transactions, failure == null || changes.ranAlone());
    }

    private void conclude(Work work, @Nullable Object result, @Nullable Throwable failure, Result transaction) {
        EndOfTurn turn = endOf(work, result, failure != null ? failure : changeWhileReadOnly(work), transaction);
        try {
            work.ended(turn);
        } catch (Throwable e) { // a codec of the application can throw anything
            turn = endOf(work, null, e, transaction);
            work.ended(turn);
        }
        carryOut(work, turn);
    }

    /** Refuses the changes of a read-only method of an entity, because JPA discards its part of them silently. */
    private @Nullable Throwable changeWhileReadOnly(Work work) {
        String mistake = "has changed the entity although it is @Transactional(readOnly = true)";
        String remedy = "Give that method a @Transactional without readOnly, or its changes of JPA entities are lost";
        if (changesWhileReadOnly(work)) {
            return new SeparateSqlException("the entity '" + child.name + "' has saved nothing, because its method "
                    + Objects.requireNonNull(work.method()).getName() + " " + mistake + ". " + remedy);
        }
        return null;
    }

    private boolean changesWhileReadOnly(Work work) {
        return child.traits().entity() && isReadOnly(work) && (ending.terminates() || changes.ofState());
    }

    private boolean isReadOnly(Work work) {
        if (child.isTransactional()) {
            return transactions.isReadOnly(work);
        }
        Method method = work.method();
        return method != null && TransactionAnnotation.isReadOnly(child.classOf(child.get()), method);
    }

    private void carryOut(Work work, EndOfTurn turn) {
        if (turn.savesAll()) {
            save(work);
            return;
        }
        transactions.dropSent();
        ends.warnOf(work, turn);
        Instance instance = turn.outcome().instance();
        if (instance != Instance.CONTINUES && (instance != Instance.NEW_IF_CHANGED || changes.any())) {
            ends.endInstance(work, turn);
        } else if (turn.end() == End.RETRY_LATER || turn.outcome().caller() == TurnRules.Caller.EXCEPTION) {
            commitAndRelease(work); // the state is as before, but a checkpoint may have saved another one
            return;
        }
        if (turn.outcome().saved() == Saved.ANSWER) {
            release(work, commit(changes.answerAlone(), work.showsState()));
        } else if (child.failsOverFast() && work.showsState() && turn.why().isEmpty()) {
            release(work, commit(ChildChange.NONE, true)); // its exception can come from an outdated state
        } else {
            work.notSaved(Objects.requireNonNull(turn.failure()));
        }
        if (turn.end() == End.NO_TRANSACTION && !work.kind().hasCaller()) {
            transactions.pause();
        }
        work.finished();
    }

    private void save(Work work) {
        TransactionOfTurn transaction = anyOpen ? null : transactions.afterMethod();
        if (transaction != null) {
            Throwable failure = transaction.commitAfterMethod(transactions::insertSent, this::collectAll);
            if (failure == null) {
                committed(work, false);
            } else {
                conclude(work, null, failure, Result.COMMIT_FAILED);
            }
        } else if (work.commits() || (child.isTransactional() && !anyOpen)) { // a rollback must find no earlier change
            commitAndRelease(work);
        } else {
            work.finished();
        }
    }

    private void commitAndRelease(Work work) {
        CompletableFuture<Checkpoint> commit;
        try {
            commit = commitChanges(work.showsState());
        } catch (Throwable e) {
            EndOfTurn crash = ends.ofFailedCapture(work, e);
            work.ended(crash);
            carryOut(work, crash);
            return;
        }
        release(work, commit);
        work.finished();
    }

    /** A child that terminates itself commits its last turns together with its end. */
    private CompletableFuture<Checkpoint> commitChanges(boolean showsState) {
        return ending.terminates() ? termination() : commit(changes.collect(policy.savesState()), showsState);
    }

    private void release(Work work, CompletableFuture<Checkpoint> commit) {
        HeldAnswers.Answer answer = work.answer();
        if (answer != null) {
            held.releaseAfter(commit, answer);
        }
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

    private void runIn(TransactionOfTurn transaction, Work work) {
        Object result = null;
        Throwable thrown = null;
        try {
            result = transaction.call(work::run, new OfMethod(work, transaction));
        } catch (Throwable e) {
            thrown = e;
        }
        if (transaction.result() == Result.COMMITTED) {
            boolean otherReceipt = afterAdvice(work, result, thrown);
            transaction.changesResultLater().compareAndSet(false, otherReceipt);
            committed(work, otherReceipt);
            return;
        }
        if (transaction.result() == Result.NONE) {
            work.begins(false);
        }
        conclude(work, result, transaction.failure(thrown, work.kind().hasCaller()), transaction.result());
    }

    /** The same rules decide inside the transaction whether it commits. */
    private final class OfMethod implements TransactionOfTurn.Turn {
        private final Work work;
        private final TransactionOfTurn transaction;
        private @Nullable EndOfTurn turn;

        OfMethod(Work work, TransactionOfTurn transaction) {
            this.work = work;
            this.transaction = transaction;
        }

        @Override
        public void begins() {
            work.begins(true);
        }

        @Override
        public boolean mayCommit(@Nullable Object value, @Nullable Throwable failure) {
            turn = endOf(work, value, failure, Result.OPEN);
            return turn.savesAll();
        }

        @Override
        public ChildChange collect() {
            work.ended(Objects.requireNonNull(turn));
            if (transaction.changesResultLater().get()) {
                work.withholdResult();
            }
            return collectAll();
        }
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
                commit = commitChanges(false);
            } catch (Throwable e) {
                ending.crash(e);
            }
        }
        release(work, commit);
        work.finished();
    }

    private ChildChange collectAll() {
        try {
            ChildChange change = changes.collect(true);
            return ending.terminates() ? change.then(ChildChange.ofTermination(state.onlyReceipts())) : change;
        } catch (RuntimeException | Error e) {
            ending.crash(e);
            throw e;
        }
    }

    /** Can be called on any thread. */
    TurnTransactions transactions() {
        return transactions;
    }

    Waiting waiting() {
        return waiting;
    }

    /** From when it is known that the child may start as such. Can be called on any thread. */
    boolean areTransactional() {
        return transactions instanceof TransactionalCommits;
    }

    // ---- commits outside the end of a turn

    /** Commits the state and all else that the child has changed so far. */
    CompletableFuture<Checkpoint> checkpoint() {
        if (transactions.endsInTransaction()) {
            throw new IllegalStateException(
                    "child '" + child.name + "' must not call checkpoint() from a method that has"
                            + " @Transactional or a durable message. Its turn commits as a whole when the method ends");
        }
        if (running != null && changesWhileReadOnly(running)) {
            throw new IllegalStateException("the entity '" + child.name + "' must not save a change with checkpoint()"
                    + " in a method that is @Transactional(readOnly = true)");
        }
        return commit(changes.collect(true), true);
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
            conclude(
                    Work.of(() -> {}),
                    null,
                    null,
                    Result.NONE); // the stage may wait for one of these reminders, which must be written to run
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
        conclude(work, result, failure != null && wrapped ? failure.getCause() : failure, Result.NONE);
        leave();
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
                : unfinished.stream().anyMatch(work -> work.kind() == WorkKind.ONCE_CALL);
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
