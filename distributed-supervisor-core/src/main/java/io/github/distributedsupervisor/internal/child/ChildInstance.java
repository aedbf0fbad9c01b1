package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.ChildDeclinedException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the user's {@link Child} object and calls its methods. Used on the child's thread only, except where noted. */
final class ChildInstance {

    static final long CHECKPOINT_SECONDS = 30;

    private static final Logger LOG = LoggerFactory.getLogger(ChildInstance.class);

    private final String name;
    private final ChildContext context;
    private final InstanceMaker maker;
    private final ProcessServices services;
    private final MessageHandling messages;
    private final BackgroundWork background;
    private final ChildProcess process;
    private final InstanceState state;
    final RunHandling runs;
    final Commits commits;

    /** How often the child has set or cancelled a reminder. */
    int reminderChanges;

    private @Nullable ProcessOwner owner;
    private @Nullable Child child;
    /** The child, from its start until its factory is told that it stops. Guarded by this object. */
    private @Nullable Child active;

    private volatile boolean needsCapture;

    private volatile @Nullable CompletableFuture<?> checkpointing;
    /** Null unless the child is durable. */
    private volatile @Nullable DurableAnswers durable;

    private volatile boolean endRequested;
    private volatile @Nullable Termination termination;
    private volatile @Nullable Throwable failure;
    private @Nullable SupervisorException unconfirmed;

    ChildInstance(ChildProcess process, ChildContext context, InstanceMaker maker, ProcessServices services) {
        this.process = process;
        this.name = process.name();
        this.context = context;
        this.maker = maker;
        this.services = services;
        this.runs = new RunHandling(name, this, services.time());
        this.commits = new Commits(this, services);
        this.state = new InstanceState(this, process, services);
        this.messages = new MessageHandling(name, this, services, maker);
        this.background = new BackgroundWork(this, services);
    }

    void setOwner(ProcessOwner newOwner) {
        this.owner = newOwner;
    }

    void reportBusy() {
        if (owner != null) { // a process can be woken before its start
            owner.busy(process);
        }
    }

    /** False before the start was ordered. */
    boolean hasOwner() {
        return owner != null;
    }

    ProcessOwner owner() {
        return Objects.requireNonNull(owner);
    }

    /** Creates the child, restores its state and runs {@code onStart}. Returns the exception, or null on success. */
    @Nullable
    Throwable start(byte @Nullable [] saved) {
        CurrentChild current = CurrentChild.enter(name, List.of());
        try {
            child = make();
            durable = DurableAnswers.of(this, maker.factory(), services.codec(), services.timer());
            state.continueFrom(saved);
            messages.begin(child());
            child().onStart(context);
            if (termination != null) { // otherwise each waiting message would start the next child
                stop(StopReason.TERMINATED, true);
                throw new ChildDeclinedException("it has terminated itself in onStart");
            }
            state.inspect();
            activate();
            needsCapture = durable == null && child instanceof Stateful;
            return null;
        } catch (Throwable e) {
            reportIfFatal(e);
            dispose();
            return e;
        } finally {
            current.leave();
        }
    }

    private void activate() {
        ChildFactory factory = maker.factory();
        if (factory == null) {
            return;
        }
        try {
            factory.started(child());
        } catch (RuntimeException e) {
            stop(StopReason.CRASHED, true); // to release what onStart has acquired
            throw e;
        }
        synchronized (this) {
            active = child;
        }
    }

    /** Lets the factory end what calls the child from other threads. Can be called on any thread, and repeatedly. */
    void quiesce() {
        Child stopping;
        synchronized (this) {
            stopping = active;
            active = null;
        }
        if (stopping != null) {
            try {
                Objects.requireNonNull(maker.factory()).stopping(stopping);
            } catch (Throwable e) {
                reportIfFatal(e);
                LOG.warn("the factory of child '{}' failed to prepare its stop", name, LogText.of(e));
            }
        }
    }

    /** Can be called on any thread. */
    boolean needsCapture() {
        return needsCapture;
    }

    private Child make() throws Exception {
        return Objects.requireNonNull(maker.make(), "the factory returned null");
    }

    void makeAgain() throws Exception {
        dispose();
        child = make();
    }

    InstanceState state() {
        return state;
    }

    /** Can be called on any thread. */
    void continuedAs(long incarnation) {
        maker.continuedAs(incarnation);
    }

    /** Passes a message to the child. */
    void handle(Delivery taken) {
        Delivery delivery = taken.hasCaller() && maker.losesAnswer() ? taken.losingAnswer() : taken;
        DurableAnswers answers = durable;
        if (answers != null && delivery.hasCaller()) {
            messages.handle(answers.holding(delivery));
        } else {
            messages.handle(delivery);
            saveIfDurable();
        }
    }

    boolean isDurable() {
        return durable != null;
    }

    /** Saves the state of a durable child after work that has no answer. */
    void saveIfDurable() {
        DurableAnswers answers = durable;
        if (answers != null && !crashed() && termination == null) {
            guard(answers::save);
        }
    }

    /** Saves the state in the cluster and waits for the confirmation. Called by the child's own methods. */
    Checkpoint checkpoint() {
        if (!(child instanceof Stateful<?> stateful)) {
            throw new IllegalStateException("child '" + name + "' has no state to save; implement Stateful");
        }
        DurableAnswers answers = durable;
        return confirmed(
                "the checkpoint",
                answers == null ? owner().checkpoint(process, state.stateOf(stateful)) : answers.checkpoint());
    }

    <T extends @Nullable Object> T confirmed(String what, CompletableFuture<T> kept) {
        checkpointing = kept;
        try {
            return kept.get(CHECKPOINT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SupervisorException("interrupted: " + what + " of child '" + name + "' may be lost", e);
        } catch (ExecutionException | TimeoutException e) {
            kept.cancel(false);
            unconfirmed =
                    new SupervisorException(what + " of child '" + name + "' was not confirmed and may be lost", e);
            throw unconfirmed;
        } finally {
            checkpointing = null;
        }
    }

    /**
     * Ends the wait for a checkpoint, because this instance may have been replaced and its checkpoint cannot be
     * confirmed. Can be called on any thread.
     */
    void giveUpCheckpoint() {
        DurableAnswers answers = durable;
        if (answers != null) {
            answers.giveUp("this instance may have been replaced");
        }
        CompletableFuture<?> waiting = checkpointing;
        if (waiting != null) {
            waiting.completeExceptionally(new IllegalStateException("this instance may have been replaced"));
        }
    }

    void stop(StopReason reason, boolean callOnStop) {
        background.stop(reason);
        quiesce();
        Child stopping = child;
        if (stopping != null && callOnStop) {
            CurrentChild current = CurrentChild.enter(name, List.of());
            try {
                stopping.onStop(reason);
            } catch (Throwable e) {
                reportIfFatal(e);
                LOG.warn("onStop of child '{}' failed", name, LogText.of(e));
            } finally {
                current.leave();
            }
        }
        DurableAnswers answers = durable;
        if (answers != null) {
            answers.settle(reason);
        }
        Termination ending = termination;
        if (ending != null) {
            ending.giveUp();
        }
        dispose();
    }

    private void dispose() {
        Child disposed = child;
        child = null;
        if (disposed != null) {
            try {
                maker.dispose(disposed);
            } catch (Throwable e) {
                reportIfFatal(e);
                LOG.warn("disposing of child '{}' failed", name, LogText.of(e));
            }
        }
    }

    /** Can be called on any thread. */
    void reportIfFatal(@Nullable Throwable thrown) {
        VirtualMachineError error = FatalError.of(thrown);
        if (error != null) {
            try {
                services.fatal().accept(error);
            } catch (Throwable e) {
                LOG.debug("the listener for fatal errors failed", e); // does not affect the child
            }
        }
    }

    /** Can be called on any thread. */
    void requestEnd(@Nullable Throwable newFailure) {
        reportIfFatal(newFailure);
        failure = newFailure;
        endRequested = true;
    }

    /** Lets a durable child continue from its last save, as after the loss of its node, because a call was cut short. */
    void takeBack() {
        if (isDurable() && !crashed()) {
            requestEnd(new SupervisorException("child '" + name + "' was stopped in the middle of a call"));
        }
    }

    boolean isDisposed() {
        return child == null;
    }

    boolean endRequested() {
        return endRequested;
    }

    boolean crashed() {
        return failure != null;
    }

    /** Whether a stop or a change without confirmation has caused the crash, so that the next instance may succeed. */
    boolean crashedThroughNoFault() {
        return crashed() && (process.wasInterrupted() || Objects.equals(failure, unconfirmed));
    }

    /** Can be called on any thread. */
    synchronized void requestTermination() {
        if (termination == null) {
            termination = new Termination(this);
        }
        endRequested = true;
    }

    /** Null unless the child ends for good at its own request. Can be called on any thread. */
    @Nullable
    Termination termination() {
        Termination ending = termination;
        return ending != null && (ending.isDecided() || !crashed()) ? ending : null;
    }

    private StopReason ownReason() {
        return termination() != null ? StopReason.TERMINATED : crashed() ? StopReason.CRASHED : StopReason.NORMAL;
    }

    void end() {
        Termination ending = termination();
        if (ending != null) {
            background.stop(StopReason.TERMINATED); // its last elements wait for the record, like its last answers
            ending.record(durable, services.permit().getAsBoolean());
        }
        Throwable thrown = failure;
        if (thrown != null) {
            commits.crashed(thrown);
        }
        stop(ownReason(), true);
    }

    /** Can be called on any thread. */
    void reportStartAbandoned() {
        owner().abandoned(process);
        owner().failedToStart(process, new SupervisorException("onStart did not return and ignored its interruption"));
    }

    /** Can be called on any thread. */
    void reportEndAbandoned() {
        owner().abandoned(process);
        reportEnded();
    }

    void reportEnded() {
        owner().ended(process, ownReason(), failure);
    }

    /** Runs an action of the child, such as a timer. Any exception is a crash of the child. */
    void guard(Runnable action) {
        CurrentChild current = CurrentChild.enter(name, List.of());
        try {
            action.run();
        } catch (Throwable e) {
            requestEnd(e);
        } finally {
            current.leave();
        }
    }

    BackgroundWork background() {
        return background;
    }

    @Nullable
    DurableAnswers durableAnswers() {
        return durable;
    }

    @Nullable
    ChildFactory factory() {
        return maker.factory();
    }

    MessageHandling messages() {
        return messages;
    }

    Child child() {
        return Objects.requireNonNull(child);
    }

    ChildProcess process() {
        return process;
    }
}
