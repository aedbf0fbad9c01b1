package io.github.distributedsupervisor.internal.turn.process;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.ChildDeclinedException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.HookedFactory;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.calls.content.ChildMethods;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.Attempt;
import io.github.distributedsupervisor.internal.turn.SharedCommit;
import io.github.distributedsupervisor.internal.turn.TurnEnds;
import io.github.distributedsupervisor.internal.turn.Turns;
import io.github.distributedsupervisor.internal.turn.Work;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.QueueOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.instance.ChildObject;
import io.github.distributedsupervisor.internal.turn.instance.Ending;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules;
import io.github.distributedsupervisor.internal.turn.state.EntityOwner;
import io.github.distributedsupervisor.internal.turn.state.FailedCommits;
import io.github.distributedsupervisor.internal.turn.state.InstanceState;
import io.github.distributedsupervisor.internal.turn.state.OnceCalls;
import io.github.distributedsupervisor.internal.turn.state.Reminders;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.turn.work.BackgroundWork;
import io.github.distributedsupervisor.internal.turn.work.CallHandling;
import io.github.distributedsupervisor.internal.turn.work.ChildTimers;
import io.github.distributedsupervisor.internal.turn.work.Invoker;
import io.github.distributedsupervisor.internal.turn.work.MessageTurn;
import io.github.distributedsupervisor.internal.turn.work.OrderedReader;
import io.github.distributedsupervisor.internal.turn.work.RunHandling;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Puts the parts of one instance together, and starts and stops the user's {@link Child} object. {@link ChildProcess}
 * decides when. Used on the child's thread only, except where noted.
 */
final class ChildInstance {

    private static final Logger LOG = LogText.logger(ChildInstance.class);

    private static final Method ON_START = ChildMethods.ofChild("onStart", ChildContext.class);

    final InstanceState state;
    final Turns turns;
    final BackgroundWork background;
    final TurnEnds ends;
    final Links links = new Links();
    private final FailedCommits commits;
    private final InstanceParts parts;
    private final ChildObject child;
    private final Ending ending;
    private final Reminders reminders;
    private final Waits waits;
    private final OnceCalls once;
    private final EntityOwner tenant;
    private final CallHandling messages;
    private final RunHandling runs;
    private final ProcessContext context;
    private volatile boolean needsCapture;

    /** Null unless the child can receive durable messages. */
    private volatile @Nullable OrderedReader inbox;

    /** Whether it has got a message or a run. */
    private boolean used;

    /** See {@link RunningChild#answerOfStart}. */
    volatile Reply.@Nullable Failed answerOfStart;

    /** Null unless it is a listener that has started. */
    volatile QueueOwner.@Nullable Attempts attempts;

    ChildInstance(InstanceParts parts, ChildTimers timers, Invoker invoker) {
        this.parts = parts;
        this.child = parts.child();
        this.ending = parts.ending();
        this.state = new InstanceState(parts);
        this.reminders = new Reminders(parts.link());
        this.commits = new FailedCommits(parts, state);
        this.ends = new TurnEnds(parts, commits);
        this.tenant = new EntityOwner(parts);
        this.turns = new Turns(parts, state, reminders, ends);
        this.background = new BackgroundWork(parts, turns, ends, reminders, this::hasDurableMessages);
        this.once = new OnceCalls(parts, state, reminders, tenant);
        this.messages = new CallHandling(parts, background, ends, once, invoker, tenant);
        this.runs = new RunHandling(parts, timers, reminders, ends);
        this.waits = new Waits(parts.name(), ending);
        this.context = new ProcessContext(parts, timers, reminders, turns, background, waits, tenant, links);
    }

    /** Creates the child and restores its state. Returns the exception, or null on success. */
    @Nullable
    Throwable create(byte @Nullable [] saved) {
        return starting(() -> child.beginWith(tenant.contextsOfStart()), () -> {
            state.makeChild();
            if (child.isDurable() && child.isTransactional()) {
                beTransactional();
            }
            readingLatest(() -> state.continueFrom(saved));
            if (child.isDurable() && saved != null && parts.link().startsFromStore()) {
                turns.commits.beginWith(state.asRestored(saved));
            }
        });
    }

    /** Throws an exception when the child may not start. */
    private void beTransactional() {
        Class<?> type = child.type();
        String why = ChildClass.whyNotAtomic(type);
        if (why != null) {
            throw new IllegalStateException(why + ". Remove reentrant = true." + ChildClass.adviceIfImplied(type));
        }
        Transactions transactions = parts.owner().transactions();
        MessageTable table = transactions.messages();
        OrderedReader reader = table == null ? null : new OrderedReader(parts, table, tenant.name());
        transactions.check(child.get(), type);
        inbox = reader;
        parts.link().use(transactions);
    }

    /** Runs {@code onStart} of the created child. Returns the exception, or null on success. */
    @Nullable
    Throwable start() {
        return starting(child.contexts()::enterDerived, () -> readingLatest(this::callOnStart));
    }

    private interface StartStep {
        void run() throws Exception;
    }

    private @Nullable Throwable starting(Supplier<Runnable> enterContext, StartStep step) {
        CurrentChild current = CurrentChild.enter(child.name, List.of());
        Runnable leaveContext = () -> {};
        try {
            leaveContext = enterContext.get();
            current.starts(context);
            step.run();
            return null;
        } catch (Throwable e) {
            ending.reportIfFatal(e);
            if (e instanceof NotCommittedException) {
                ending.end(e, InstanceEnd.of(TurnRules.Instance.NEW_AFTER_PAUSE, InstanceEnd.Warning.NONE));
            }
            child.dispose();
            return e;
        } finally {
            leaveContext.run();
            current.leave();
        }
    }

    private void readingLatest(StartStep step) throws Exception {
        Transactions transactions = parts.link().transactions();
        Runnable endOfReads = transactions == null ? () -> {} : transactions.readLatest(child.name);
        try {
            step.run();
        } finally {
            endOfReads.run();
        }
    }

    private void callOnStart() throws Exception {
        attach();
        Transactions transactions = parts.link().transactions();
        if (transactions != null) {
            startTransactional(transactions);
        } else {
            context.callOnStart();
        }
        if (ending.terminates()) { // otherwise each waiting message would start the next child
            stop(StopReason.TERMINATED, true);
            throw new ChildDeclinedException("it has terminated itself in onStart");
        }
        state.inspect();
        needsCapture = !child.isDurable() && child.get() instanceof Stateful;
        commitReminders();
        turns.first.started();
    }

    /** Such a child loads its rows here. So an exception can be an answer, or come from an outage. */
    private void startTransactional(Transactions transactions) throws Exception {
        Runnable endOfWatch = transactions.watch(child.name, child.type(), ON_START);
        try {
            context.callOnStart();
        } catch (Exception e) {
            boolean listed = ends.rules().isListed(e);
            boolean setBack = ends.isTransient(e, listed, false);
            if (setBack) {
                parts.link().setBack(ends.explain(TurnRules.End.TRANSIENT_FAILURE, e, TransactionOutcome.NONE));
            }
            if (e instanceof RetryLaterException || setBack) {
                throw new NotCommittedException("it cannot start now: " + LogText.explain(e), e);
            }
            if (listed) {
                answerOfStart = Reply.Failed.of(
                        e,
                        false,
                        ends.keepsItsClass(e),
                        parts.services().calls().writer().write(e));
            }
            throw e;
        } finally {
            endOfWatch.run();
        }
    }

    private void attach() {
        if (child.get() instanceof QueueOwner queue) {
            queue.attach(parts.services(), parts.owner(), parts.thread().executor());
        }
        once.begin(child.type());
        if (child.maker.factory() instanceof HookedFactory factory) {
            factory.reportTransactions(child.get(), commits::begin);
            factory.attach(child.get(), new TaskMailbox(child.name, parts.mailbox(), parts.services()));
        }
    }

    /** Commits the state together with the reminders that code outside a turn has changed. */
    private void commitReminders() {
        if (reminders.anyUncommitted()) {
            turns.take(Work.of(() -> {}));
        }
    }

    void handle(Delivery delivery, long nowNanos) {
        if (inbox != null && delivery.envelope().headers().containsKey(MessageContent.HINT)) {
            inbox.hinted(delivery);
        } else if (child.get() instanceof QueueOwner queue) {
            queue.hinted();
            delivery.reply(OrderedReader.DONE);
        } else {
            Work work = messages.workFor(delivery, nowNanos);
            if (work == null) {
                return;
            }
            used = true;
            turns.take(work);
            if (inbox != null && turns.open.any()) {
                inbox.stop(); // a long poll must not hold a place
            }
        }
    }

    /** Frees what others wait for, although a thread may still run the child's code. Can be called on any thread. */
    void abandon() {
        background.abandon();
        turns.queue.withdraw();
        if (inbox != null) {
            inbox.freePlaces();
        }
    }

    /** Handles the next durable message. Returns false when there is none, or the mailbox has its turn. */
    boolean receive() {
        OrderedReader inbox = this.inbox;
        Attempt next = inbox == null ? null : inbox.next();
        if (inbox != null && inbox.wasCreatedForNothing() && endIfUnused(inbox)) {
            return true;
        }
        if (inbox == null || next == null) {
            return false;
        }
        MessageTurn delivery = new MessageTurn(parts, once, tenant, inbox, next);
        boolean waits = take(delivery);
        while (waits) {
            Attempt later = inbox.nextToShare();
            MessageTurn joining = later == null ? null : new MessageTurn(parts, once, tenant, inbox, later);
            if (joining == null || !turns.mayJoinShared(joining)) {
                break;
            }
            parts.thread().countStep();
            delivery = joining;
            waits = take(delivery);
        }
        if (turns.commitShared() && waits) {
            inbox.committed();
        }
        if (delivery.wasDuplicate() && inbox.hasServedItsCreator()) {
            endIfUnused(inbox);
        } else if (delivery.wasDuplicate()) {
            inbox.decideAtNextRead();
        }
        return true;
    }

    /** Returns whether the message waits for a {@link SharedCommit}. */
    private boolean take(MessageTurn message) {
        int before = turns.shared.size();
        context.receives(message);
        turns.take(message);
        context.receives(null);
        used |= message.hasRun();
        return turns.shared.size() > before;
    }

    /** A message that has ended its receiver may create it again: if two nodes have found it, or if its key is sent once more. */
    private boolean endIfUnused(OrderedReader inbox) {
        if (parts.mailbox().hasNext()) { // which may be only the hint of another node
            inbox.decideAtNextRead();
            return false;
        }
        boolean unused = !used && turns.first.isOfNewChild();
        used = true;
        if (unused) {
            turns.first.removeChild(new SupervisorException("its first message was handled before"));
        }
        return unused;
    }

    /** Can be called on any thread. */
    boolean hasDurableMessages() {
        return inbox != null && inbox.isActive();
    }

    /** Can be called on any thread. */
    boolean awaitsDurableMessages() {
        return inbox != null && inbox.keepsAwake();
    }

    Work workFor(RunningChild.DueRun run) {
        used = true;
        return runs.workFor(run);
    }

    /** If {@code mergeState} throws an exception, the child crashes. */
    void mergeState(byte[] other, byte @Nullable [] common) {
        Runnable merging = state.merging(other, common);
        if (merging != null) {
            turns.take(Work.of(merging));
        }
    }

    /** Stops an instance that has crashed, or has asked for its end. */
    void end() {
        ending.hear(Ending.Heard.NOBODY);
        boolean mayWait = parts.services().permit().getAsBoolean()
                || parts.owner().isHeldAlone(parts.link().process());
        if (ending.terminates()) {
            background.stop(StopReason.TERMINATED); // its last elements wait for the commit, like its last answers
            CompletableFuture<Checkpoint> commit = turns.commits.commitTermination();
            if (mayWait) {
                await("the end", commit);
            }
            turns.commits.giveUp("the end of the child was not confirmed");
        }
        if (!ending.kind().isRollback()) {
            parts.mailbox().forgetKept();
        }
        ChildChange before = ending.crashed() ? commits.stateBefore() : null;
        if (before != null && mayWait && !await("the state", turns.commits.saveAhead(before))) {
            LOG.warn("child '{}' may continue from its last checkpoint after a failed commit", child.name);
        }
        stop(ending.reason(), true);
    }

    /** Stops an instance that was ordered to. Returns its state if that is wanted and can be captured. */
    byte @Nullable [] captureAndStop(StopReason reason, boolean capture, boolean callOnStop) {
        ending.hear(Ending.Heard.NOBODY);
        background.stop(reason); // before the capture, because a cancellation may change the state
        if (maySave(reason)) {
            commitReminders();
        }
        // the row of a transactional child has all that counts
        byte[] captured =
                capture && !child.isTransactional() && (maySave(reason) || stateStandsAlone()) ? state.capture() : null;
        stop(reason, callOnStop);
        return captured;
    }

    /** Whether a state that is captured now could be saved alone, without the reminders and runs of its turns being lost. */
    private boolean stateStandsAlone() {
        return !reminders.anyUncommitted() && turns.commits.haveSavedRuns();
    }

    /** False when another instance may run. */
    private static boolean maySave(StopReason reason) {
        return reason != StopReason.FENCED && reason != StopReason.SUPERSEDED;
    }

    void stop(StopReason reason, boolean callOnStop) {
        ending.hear(Ending.Heard.NOBODY);
        background.stop(reason);
        reminders.take(); // they belong to a state that is not saved
        context.afterLastTurn();
        if (inbox != null) {
            inbox.stop();
        }
        turns.publications.afterLastTurn(callOnStop ? () -> state.callOnStop(reason) : () -> {});
        if (maySave(reason)) { // the answers leave before the record says that the child has ended
            await("the state", turns.commits.settled());
        }
        turns.commits.giveUp("the child has stopped");
        turns.publications.end(maySave(reason));
        child.dispose();
    }

    private boolean await(String what, CompletableFuture<?> save) {
        try {
            waits.confirmed(what, save);
            return true;
        } catch (SupervisorException e) {
            LOG.debug("child '{}' stops before {} is confirmed", child.name, what, e);
            return false;
        }
    }

    /** Ends all waits for saves, because this instance may have been replaced. Can be called on any thread. */
    void giveUpSaves() {
        String why = "this instance may have been replaced";
        turns.commits.giveUp(why);
        waits.giveUp(why);
    }

    /** Can be called on any thread. */
    boolean needsCapture() {
        return needsCapture;
    }
}
