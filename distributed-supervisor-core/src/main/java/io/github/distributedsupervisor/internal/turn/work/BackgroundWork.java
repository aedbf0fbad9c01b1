package io.github.distributedsupervisor.internal.turn.work;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.TurnEnds;
import io.github.distributedsupervisor.internal.turn.Turns;
import io.github.distributedsupervisor.internal.turn.Work;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.instance.ChildObject;
import io.github.distributedsupervisor.internal.turn.instance.ChildThread;
import io.github.distributedsupervisor.internal.turn.instance.Ending;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.mailbox.HeldAnswers;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.state.Reminders;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * What one instance does between its messages: it serves streams and consumes publishers. The steps of this work take
 * turns with the messages, so that neither starves. Any thread, except where noted.
 */
public final class BackgroundWork {

    private static final Logger LOG = LogText.logger(BackgroundWork.class);
    private static final Unsaved NOBODY = () -> failure -> {};

    private final ChildObject child;
    private final Ending ending;
    private final ChildThread thread;
    private final Mailbox mailbox;
    private final Turns turns;
    private final TurnEnds ends;
    private final Reminders reminders;
    private final ProcessServices services;
    private final BooleanSupplier durableMessageWaits;
    /** Created on first use, because most children have no such work. Its content is guarded by this object. */
    private volatile @Nullable Open open;

    private @Nullable StopReason stopped;
    private boolean messageIsNext;
    private int stepsRun;

    /** Something that keeps the instance awake, and ends with it. */
    public interface Activity {

        /** Tells the subscriber. Runs no code of the application. */
        void instanceStopped(StopReason reason);

        /** Cancels the source, on a thread for children. */
        void cancelSource();
    }

    /** Something that waits until the state of a durable child is saved. */
    public interface Unsaved {

        /** Called just before the state is captured. The result hears why it may not be saved, or null. */
        Consumer<@Nullable Throwable> saving();
    }

    /** @param origin the step of the child that has begun this work */
    private record Step(int origin, Runnable action) {}

    private static final class Open {
        final Set<Activity> activities = new HashSet<>();
        final Set<Activity> indirect = new HashSet<>();
        final Queue<Runnable> steps = new ArrayDeque<>();
        /** Steps that the open answer of a child may depend on, because the same message has begun them. */
        final Queue<Step> ofAnswer = new ArrayDeque<>();

        Set<Unsaved> unsaved = new HashSet<>();
    }

    public BackgroundWork(
            InstanceParts parts, Turns turns, TurnEnds ends, Reminders reminders, BooleanSupplier durableMessageWaits) {
        this.durableMessageWaits = durableMessageWaits;
        this.child = parts.child();
        this.ending = parts.ending();
        this.thread = parts.thread();
        this.mailbox = parts.mailbox();
        this.services = parts.services();
        this.turns = turns;
        this.ends = ends;
        this.reminders = reminders;
    }

    private synchronized Open open() {
        Open known = open;
        if (known == null) {
            known = new Open();
            open = known;
        }
        return known;
    }

    /** Adds an activity. If the instance has stopped, the activity is told at once. */
    public void add(Activity activity) {
        StopReason reason;
        synchronized (this) {
            reason = stopped;
            if (reason == null) {
                open().activities.add(activity);
                return;
            }
        }
        activity.instanceStopped(reason);
    }

    public synchronized void remove(Activity activity) {
        open().activities.remove(activity);
        open().indirect.remove(activity);
        turns.changes.hasIndirectStreams(!open().indirect.isEmpty());
    }

    /** Cancels the source of an activity on the child's thread, ahead of messages and also while an answer is open. */
    public void cancel(Activity activity) {
        thread.order(() -> {
            remove(activity);
            cancelSources(List.of(activity), !hasStopped());
            stateMayHaveChanged();
        });
    }

    private synchronized boolean hasStopped() {
        return stopped != null;
    }

    /** A transactional child saves only in turns: its stop saves nothing, and the next turn may roll back. */
    private void cancelSources(List<Activity> activities, boolean stateCounts) {
        Runnable all = () -> activities.forEach(this::cancelSource);
        if (stateCounts
                && !activities.isEmpty()
                && child.isTransactional()
                && !ending.isRequested()
                && !turns.open.any()) {
            turns.take(Work.of(all));
        } else {
            all.run();
        }
    }

    /** Called for each element or end of a stream that waits for saves. */
    public void emitted() {
        if (isOwnThread()) {
            turns.changes.emitted();
        }
    }

    /** Notes that the publisher of such a stream works through other threads, so that any turn may have emitted into it. */
    public synchronized void emitsIndirectly(Activity stream) {
        if (open().activities.contains(stream) && open().indirect.add(stream)) {
            turns.changes.hasIndirectStreams(true);
        }
    }

    /** Has the state of a durable child saved, although nobody waits for that. */
    public void stateMayHaveChanged() {
        if (isDurable()) {
            whenSaved(NOBODY);
        }
    }

    private void cancelSource(Activity activity) {
        try {
            activity.cancelSource();
        } catch (Throwable e) {
            ending.reportIfFatal(e);
            LOG.warn("child '{}' failed to cancel a source", child.name, e);
        }
    }

    /** Runs a step on the child's thread, unless the instance stops first. An exception is a crash. */
    public void submit(Runnable step) {
        submit(0, step);
    }

    void submit(int origin, Runnable step) {
        synchronized (this) {
            if (stopped != null) {
                return;
            }
            if (origin == thread.step()) {
                open().ofAnswer.add(new Step(origin, step));
            } else {
                open().steps.add(step);
            }
        }
        thread.wake();
    }

    /**
     * Whether a step can run now.
     *
     * @param answerIsOpen whether messages and timers wait for the answer to an earlier message
     */
    public boolean hasNext(boolean answerIsOpen) {
        Open known = open;
        if (known == null) {
            return false;
        }
        synchronized (this) {
            while (!known.ofAnswer.isEmpty() && known.ofAnswer.element().origin() != thread.step()) {
                known.steps.add(known.ofAnswer.remove().action());
            }
            return !known.ofAnswer.isEmpty() || (!answerIsOpen && !(known.steps.isEmpty() && known.unsaved.isEmpty()));
        }
    }

    /** Runs the next step, unless there is none or it is the turn of a message. On the child's thread. */
    public boolean runNext(boolean answerIsOpen) {
        if (!hasNext(answerIsOpen)) {
            return false;
        }
        if (!answerIsOpen) {
            commit(true); // before the next message, whose answer may stay open for long
            if (ending.crashed()) {
                return true;
            }
        }
        if (messageIsNext && !answerIsOpen && messageWaits()) {
            messageIsNext = false;
            return false;
        }
        messageIsNext = true;
        stepsRun++;
        Runnable next;
        synchronized (this) {
            Step first = open().ofAnswer.poll();
            next = first != null ? first.action() : open().steps.poll();
        }
        if (next != null) {
            turns.take(new Uncommitted(next));
            if (reminders.anyUncommitted()) {
                stateMayHaveChanged();
            }
        }
        return true;
    }

    public synchronized boolean isActive() {
        return open != null && !open().activities.isEmpty();
    }

    /** Has the state of a durable child saved after its current message. All who ask until then share one capture. */
    public void whenSaved(Unsaved waiting) {
        boolean late;
        boolean first;
        synchronized (this) {
            late = stopped != null;
            first = open().unsaved.isEmpty();
            open().unsaved.add(waiting);
        }
        if (late) {
            commit(false);
        } else if (first) {
            thread.wake();
        }
    }

    private void commit(boolean possible) {
        Set<Unsaved> waiting;
        synchronized (this) {
            waiting = open().unsaved;
            open().unsaved = new HashSet<>();
        }
        if (waiting.isEmpty()) {
            return;
        }
        SharedCommit commit =
                new SharedCommit(waiting.stream().map(Unsaved::saving).toList());
        if (possible) {
            turns.take(commit);
        } else {
            commit.release(new IllegalStateException("the child has stopped"));
        }
    }

    /** A step leaves its changes to a {@link SharedCommit}, so that many elements of a stream need only one capture. */
    private record Uncommitted(Runnable step) implements Work {

        @Override
        public @Nullable Object run() {
            step.run();
            return null;
        }

        @Override
        public boolean commits() {
            return false;
        }
    }

    /** A turn without code, which commits the changes of the steps before it. */
    private record SharedCommit(List<Consumer<@Nullable Throwable>> waiters) implements Work, HeldAnswers.Answer {

        @Override
        public @Nullable Object run() {
            return null;
        }

        @Override
        public HeldAnswers.Answer answer() {
            return this;
        }

        @Override
        public void notSaved(Throwable failure) {
            release(failure);
        }

        @Override
        public void release(@Nullable Throwable failure) {
            waiters.forEach(each -> each.accept(failure));
        }
    }

    /** Ends all work, on the child's thread. This precedes {@code onStop}, which could make a stream look complete. */
    public void stop(StopReason reason) {
        boolean stateCounts = !ending.crashed()
                && !child.isDisposed()
                && reason != StopReason.FENCED
                && reason != StopReason.SUPERSEDED;
        cancelSources(end(reason, stateCounts), stateCounts);
    }

    /** Ends the work of an instance that has failed to start, or whose thread does not return. */
    public void abandon() {
        for (Activity activity : end(StopReason.CRASHED, false)) {
            try {
                services.executor().execute(() -> cancelSource(activity));
            } catch (RejectedExecutionException e) {
                cancelSource(activity); // the supervisor is closed
            }
        }
    }

    private List<Activity> end(StopReason reason, boolean stateCounts) {
        List<Activity> ended;
        synchronized (this) {
            if (open == null || stopped != null) {
                stopped = stopped == null ? reason : stopped;
                return List.of();
            }
            stopped = reason;
            ended = List.copyOf(open().activities);
            open().activities.clear();
            open().steps.clear();
            open().ofAnswer.clear();
        }
        ended.forEach(activity -> activity.instanceStopped(reason));
        commit(stateCounts);
        return ended;
    }

    String name() {
        return child.name;
    }

    int step() {
        return thread.step();
    }

    public boolean isOwnThread() {
        return thread.isCurrent();
    }

    /** The number of the step that the child's thread is in; 0 when it runs none. */
    public int runningStep() {
        return thread.runs() && !turns.open.any() ? thread.step() : 0;
    }

    /** A number that differs for each message, timer and handler. On the child's thread. */
    public int methodNumber() {
        return thread.step() + stepsRun;
    }

    public boolean messageWaits() {
        return mailbox.hasNext() || durableMessageWaits.getAsBoolean();
    }

    public boolean isDurable() {
        return child.isDurable();
    }

    public CallerContexts contexts() {
        return child.contexts();
    }

    public ProcessServices services() {
        return services;
    }

    /** The class that has the annotations of a child, which may be behind a proxy. */
    public Class<?> classOf(Child target) {
        return child.classOf(target);
    }

    /** The reply for the failure of a source. It ends a stream, and never the child. */
    public Reply failure(Child target, Throwable failure) {
        ending.reportIfFatal(failure);
        boolean asItself = child.isRefusal(target, failure) || ends.keepsItsClass(failure);
        return Reply.Failed.of(
                failure, false, asItself, services.calls().writer().write(failure));
    }
}
