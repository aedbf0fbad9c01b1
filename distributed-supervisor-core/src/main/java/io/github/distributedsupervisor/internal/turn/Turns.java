package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.bridge.Transactions.Boundary;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.turn.classes.TransactionAnnotation;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.instance.ChildObject;
import io.github.distributedsupervisor.internal.turn.instance.Ending;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.HeldAnswers;
import io.github.distributedsupervisor.internal.turn.rules.EndOfTurn;
import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome;
import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome.Stage;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Instance;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Saved;
import io.github.distributedsupervisor.internal.turn.state.InstanceState;
import io.github.distributedsupervisor.internal.turn.state.Reminders;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.turn.transactions.SeparateSqlException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Takes the turns of one instance. A turn is one message, timer, run, merge or background step, and {@link #take} shows
 * it from top to bottom: admit it, run it, and carry out what {@link TurnRules} says about its end. Only a transaction blocks.
 * Used on the child's thread only.
 */
public final class Turns {

    public final TurnChanges changes;
    public final Commits commits;
    public final OpenTurns open;
    public final TransactionQueue queue;
    public final SharedCommit shared;
    public final FirstTurn first;
    public final TurnPublications publications;

    private final InstanceParts parts;
    private final TurnEnds ends;
    private final ChildObject child;
    private final Ending ending;
    private final Reminders reminders;

    /** Inserts the durable messages that were sent without a transaction. They stay while their turn is open. */
    private final List<Runnable> sent = new ArrayList<>(0);

    /** The turn whose code is running; null between turns. */
    private @Nullable Work running;

    /** The transaction of the current turn, around its method or after it; null when it has none. */
    private @Nullable Boundary boundary;

    /** Null unless SQL is reported that a transactional child commits by itself. */
    private @Nullable Runnable endOfWatch;

    /** When the method of the current durable message has begun, in nanoseconds. */
    private long beganAt;

    public Turns(InstanceParts parts, InstanceState state, Reminders reminders, TurnEnds ends) {
        this.parts = parts;
        this.ends = ends;
        this.child = parts.child();
        this.ending = parts.ending();
        this.reminders = reminders;
        this.changes = new TurnChanges(parts, state, reminders);
        this.commits = new Commits(parts, changes);
        this.open = new OpenTurns(parts);
        this.queue = new TransactionQueue(parts);
        this.shared = new SharedCommit(parts, changes, commits, queue);
        this.first = new FirstTurn(parts, commits);
        this.publications = new TurnPublications(parts, commits.held);
    }

    public void take(Work work) {
        Transactions transactions = parts.link().transactions();
        if (transactions != null) {
            Method method = work.method();
            boundary = method == null ? null : transactions.boundaryOf(child.get(), child.type(), method);
            if (!queue.admits(work, boundary == null ? null : boundary.gate())) {
                boundary = null;
                return;
            }
        }
        Delivery delivery = work.delivery();
        CurrentChild current = CurrentChild.enter(
                child.name, delivery == null ? List.of() : delivery.envelope().callers());
        publications.runs(work);
        try {
            Work.Admission admission = work.admit(boundary != null);
            first.count(work, admission);
            switch (admission) {
                case RUN -> run(work, transactions);
                case ANSWERED -> {
                    if (first.isOnly(work)) {
                        first.removeChild(work, null);
                    } else {
                        save(work);
                    }
                }
                case SKIPPED -> {}
            }
        } finally {
            leave();
            publications.runs(null);
            current.leave();
            work.left();
        }
    }

    private void leave() {
        running = null;
        boundary = null;
        if (endOfWatch != null) {
            endOfWatch.run();
            endOfWatch = null;
        }
        if (parts.link().transactions() != null) {
            CurrentChild.collect(null);
            queue.release();
        }
        if (!open.any()) {
            changes.end();
        }
    }

    private void run(Work work, @Nullable Transactions transactions) {
        running = work;
        changes.begin(work);
        if (transactions != null) {
            CurrentChild.collect(sent);
            if (boundary != null) {
                runIn(boundary, work);
                return;
            }
            endOfWatch = transactions.watch(child.name, child.type(), work.method());
        }
        Object result = null;
        Throwable failure = null;
        try {
            work.begins(false);
            beganAt = work.attempt() == null ? 0 : parts.services().time().nanos();
            result = work.run();
            if (result instanceof CompletionStage<?> stage) {
                keepOpen(work, stage.toCompletableFuture());
                return;
            }
        } catch (Throwable e) {
            failure = e;
        }
        conclude(work, result, failure, TransactionOutcome.NONE);
    }

    /** Finishes a turn when its stage is complete. Until then the next one waits, unless the child is reentrant. */
    private void keepOpen(Work work, CompletableFuture<?> stage) {
        open.add(work);
        if (child.traits().reentrant() && !stage.isDone() && reminders.anyUncommitted()) {
            // the stage may wait for one of these reminders, which must be written to run
            conclude(Work.of(() -> {}), null, null, TransactionOutcome.NONE);
        }
        Executor next = stage.isDone() ? Runnable::run : parts.thread()::order;
        var unused = stage.whenCompleteAsync(
                (result, failure) -> next.execute(() -> resume(work, result, failure)), Runnable::run);
    }

    private void resume(Work work, @Nullable Object result, @Nullable Throwable failure) {
        if (open.close(work)) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
            conclude(work, result, cause != null ? cause : failure, TransactionOutcome.NONE);
            leave();
        }
    }

    // ---- a method with a transaction

    private void runIn(Boundary ofMethod, Work work) {
        String outage = parts.owner().outage();
        TransactionOutcome outcome = outage == null
                ? new TransactionDriver(child.name, ofMethod, new OfMethod(work, ofMethod)).call(child.get(), work::run)
                : TransactionOutcome.notBegun(new NotCommittedException("the database does not answer: " + outage));
        if (outcome.stage() == Stage.COMMITTED) {
            boolean otherReceipt = afterAdvice(work, outcome);
            ofMethod.changesResultLater().compareAndSet(false, otherReceipt);
            finish(work, commits.afterTransaction(otherReceipt));
            return;
        }
        if (outcome.stage() == Stage.SKIPPED) {
            work.begins(false);
        }
        conclude(work, outcome.result(), outcome.failureOfTurn(work.kind().hasCaller()), outcome);
    }

    /** The same rules decide inside the transaction whether it commits. */
    private final class OfMethod extends RowCommit {
        private final Work work;
        private final Boundary ofMethod;
        private @Nullable EndOfTurn turn;

        OfMethod(Work work, Boundary ofMethod) {
            super(parts, changes, commits, attemptsOf(work));
            this.work = work;
            this.ofMethod = ofMethod;
        }

        @Override
        public Transaction begun(Transaction transaction) {
            work.begins(true);
            return super.begun(transaction);
        }

        @Override
        public boolean mayCommit(TransactionOutcome soFar) {
            turn = endOf(work, soFar.result(), soFar.failure(), soFar);
            return turn.savesAll();
        }

        @Override
        public void write(Transaction open) {
            open.demandNew(work.unprovenKeys().keys());
            super.write(open);
        }

        @Override
        ChildChange collect() {
            work.ended(Objects.requireNonNull(turn));
            if (ofMethod.changesResultLater().get()) {
                work.withholdResult();
            }
            return super.collect();
        }
    }

    private boolean afterAdvice(Work work, TransactionOutcome outcome) {
        ending.reportIfFatal(outcome.failure());
        try {
            return work.afterCommit(outcome.result(), outcome.failure());
        } catch (Throwable e) { // a codec of the application can throw anything
            return work.afterCommit(null, e);
        }
    }

    // ---- the end of a turn that no transaction has committed

    private EndOfTurn endOf(
            Work work, @Nullable Object result, @Nullable Throwable thrown, TransactionOutcome outcome) {
        Transactions watching = endOfWatch == null ? null : parts.link().transactions();
        Throwable separateSql = watching == null ? null : watching.refusedSql(); // the method may have caught it
        Throwable failure = separateSql != null ? separateSql : thrown;
        return ends.of(work, result, failure, outcome, boundary, thrown == null || changes.ranAlone());
    }

    private void conclude(Work work, @Nullable Object result, @Nullable Throwable failure, TransactionOutcome outcome) {
        EndOfTurn turn = endOf(work, result, failure != null ? failure : changeWhileReadOnly(work), outcome);
        turn = ends.unlessKeyIsUsed(work, turn, outcome);
        try {
            work.ended(turn);
        } catch (Throwable e) { // a codec of the application can throw anything
            turn = endOf(work, null, e, outcome);
            work.ended(turn);
        }
        carryOut(work, turn);
    }

    /** Refuses the changes of a read-only method of an entity, because JPA discards its part of them silently. */
    private @Nullable Throwable changeWhileReadOnly(Work work) {
        Method method = child.traits().entity() && boundary == null ? work.method() : null;
        if (method == null || !isReadOnly(method) || !(ending.terminates() || changes.ofState())) {
            return null;
        }
        return new SeparateSqlException("the entity '" + child.name + "' has saved nothing, because its method "
                + method.getName() + " has changed the entity although it is @Transactional(readOnly = true). Give"
                + " that method a @Transactional without readOnly, or its changes of JPA entities are lost");
    }

    private boolean isReadOnly(Method method) {
        Transactions transactions = parts.link().transactions();
        return transactions != null
                ? transactions.isReadOnly(child.type(), method)
                : TransactionAnnotation.isReadOnly(child.type(), method);
    }

    private void carryOut(Work work, EndOfTurn turn) {
        if (turn.savesAll()) {
            save(work);
            return;
        }
        sent.clear();
        if (!commitEarlier(work)) {
            return;
        }
        ends.warnOf(work, turn);
        Instance instance = turn.outcome().instance();
        boolean instanceEnds = instance != Instance.CONTINUES && (instance != Instance.NEW_IF_CHANGED || changes.any());
        publications.failed(work, instanceEnds, turn.failure());
        if (instanceEnds) {
            ends.endInstance(work, turn);
        } else if (turn.end() == End.RETRY_LATER || turn.outcome().caller() == TurnRules.Caller.EXCEPTION) {
            commitAndFinish(work); // the state is as before, but a checkpoint may have saved another one
            return;
        }
        if (turn.outcome().saved() == Saved.ANSWER) {
            finish(work, commits.commit(changes.answerAlone()));
        } else {
            work.notSaved(Objects.requireNonNull(turn.failure()));
            if (turn.end() == End.NO_TRANSACTION && !work.kind().hasCaller()) {
                queue.pause();
            }
            work.finished();
        }
    }

    private void save(Work work) {
        Transactions transactions = open.any() ? null : parts.link().transactions();
        if (transactions != null && (work.attempt() != null || !sent.isEmpty())) {
            if (!sharesCommit(work) && commitEarlier(work)) {
                commitWithMessages(work, transactions.afterMethod());
            }
        } else if (work.commits()
                || transactions != null // a rollback must find no earlier change
                || (publications.any() && !open.any())) {
            commitAndFinish(work);
        } else {
            work.finished();
        }
    }

    private boolean sharesCommit(Work work) {
        Attempt attempt = work.attempt();
        return attempt != null
                && work.mayShareCommit()
                && boundary == null
                && sent.isEmpty()
                && !publications.any()
                && !reminders.anyUncommitted()
                && shared.takes(attempt, parts.services().time().nanos() - beganAt);
    }

    /** Commits the messages that have waited for this one. Returns false when they are lost, and so this turn is too. */
    private boolean commitEarlier(Work work) {
        Throwable failure = shared.commit();
        if (failure != null) {
            sent.clear();
            publications.failed(work, true, null);
            attemptsOf(work).forEach(attempt -> attempt.ended(failure));
        }
        return failure == null;
    }

    /** Whether a durable message can follow those that wait for their commit. */
    public boolean mayJoinShared(Work work) {
        Method method = work.method();
        Transactions transactions = Objects.requireNonNull(parts.link().transactions());
        return method != null && transactions.boundaryOf(child.get(), child.type(), method) == null;
    }

    /** Commits them outside a turn. Returns whether that has succeeded. */
    public boolean commitShared() {
        CurrentChild current = CurrentChild.enter(child.name, List.of());
        try {
            return shared.commit() == null;
        } finally {
            current.leave();
        }
    }

    private static List<Attempt> attemptsOf(Work work) {
        Attempt attempt = work.attempt();
        return attempt == null ? List.of() : List.of(attempt);
    }

    /** A short transaction follows a method without one that has received or sent durable messages. */
    private void commitWithMessages(Work work, Boundary after) {
        boundary = after;
        queue.awaitToFinish(after.gate());
        RowCommit row = new RowCommit(parts, changes, commits, attemptsOf(work));
        TransactionOutcome outcome = new TransactionDriver(child.name, after, row).commit(() -> {
            sent.forEach(Runnable::run);
            sent.clear();
        });
        if (outcome.failure() == null) {
            finish(work, commits.afterTransaction(false));
        } else {
            conclude(work, null, outcome.failure(), outcome);
        }
    }

    private void commitAndFinish(Work work) {
        CompletableFuture<Checkpoint> commit;
        try {
            commit = commits.commitChanges();
        } catch (Throwable e) {
            EndOfTurn crash = ends.ofFailedCapture(work, e);
            work.ended(crash);
            carryOut(work, crash);
            return;
        }
        finish(work, commit);
    }

    private void finish(Work work, CompletableFuture<Checkpoint> commit) {
        publications.releaseAfter(commit);
        HeldAnswers.Answer answer = work.answer();
        if (answer != null) {
            commits.held.releaseAfter(commit, answer);
        }
        work.finished();
    }

    /** Commits the state and all else that the child has changed so far. */
    public CompletableFuture<Checkpoint> checkpoint() {
        if (boundary != null || !sent.isEmpty() || (running != null && running.attempt() != null)) {
            throw new IllegalStateException(
                    "child '" + EntityName.readable(child.name) + "' must not call checkpoint() from a method that has"
                            + " @Transactional or a durable message. Its turn commits as a whole when the method ends");
        }
        if (running != null && changeWhileReadOnly(running) != null) {
            throw new IllegalStateException(
                    "the entity '" + EntityName.readable(child.name) + "' must not save a change with checkpoint()"
                            + " in a method that is @Transactional(readOnly = true)");
        }
        CompletableFuture<Checkpoint> commit = commits.commit(changes.collect(true));
        publications.releaseAfter(commit);
        return commit;
    }
}
