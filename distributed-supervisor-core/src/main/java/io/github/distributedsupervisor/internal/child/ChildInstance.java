package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.ChildStateUnreadableException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.state.CapturedState;
import io.github.distributedsupervisor.internal.state.StateCodec;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.spi.MessageObserver;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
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
    private @Nullable ProcessOwner owner;
    private @Nullable Child child;
    /** The child, from its start until its factory is told that it stops. Guarded by this object. */
    private @Nullable Child active;

    private volatile boolean needsCapture;

    private volatile @Nullable CompletableFuture<?> checkpointing;
    /** Null unless the child is durable. */
    private volatile @Nullable DurableAnswers durable;
    /** The last state of another version. It is saved together with each new state. */
    private byte @Nullable [] otherState;

    private volatile boolean endRequested;
    private volatile @Nullable Throwable failure;

    ChildInstance(ChildProcess process, ChildContext context, InstanceMaker maker, ProcessServices services) {
        this.process = process;
        this.name = process.name();
        this.context = context;
        this.maker = maker;
        this.services = services;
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
    Throwable start(byte @Nullable [] state) {
        CurrentChild current = CurrentChild.enter(name, List.of());
        try {
            child = make();
            durable = DurableAnswers.of(this, maker.factory(), services.codec(), services.timer());
            if (state != null && child instanceof Stateful<?> stateful) {
                restore(CapturedState.of(state), stateful);
            }
            messages.begin(child());
            child().onStart(context);
            inspectState();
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

    /** Captures the state of a child that keeps running. The capture at its stop reports what fails. */
    void captureAhead(Consumer<byte[]> keep) {
        try {
            keep.accept(stateOf((Stateful<?>) child()));
        } catch (Throwable e) {
            reportIfFatal(e);
            LOG.debug("could not capture the state of child '{}' ahead of its stop", name, LogText.of(e));
        }
    }

    /** Reports a class of states that cannot be saved now, and not first when a node stops. */
    private void inspectState() {
        String why = child instanceof Stateful<?> stateful && services.codec() instanceof StateCodec codec
                ? codec.inspectOnce(stateful)
                : null;
        if (why != null) {
            LOG.error(
                    "the state of child '{}' and others of its type cannot be saved, and will be lost when they move: {}",
                    name,
                    LogText.of(why));
            owner().stateNotCaptured(process, why);
        }
    }

    private Child make() throws Exception {
        return Objects.requireNonNull(maker.make(), "the factory returned null");
    }

    /**
     * Restores the newest state. If this version of the class cannot read it, restores the last state of the other
     * version and keeps the newest one too. If neither can be read, the start fails, because a start without state
     * would overwrite the saved one.
     */
    private void restore(CapturedState kept, Stateful<?> stateful) throws Exception {
        try {
            CapturedState.restore(stateful, kept.newest(), kept.other() == null, services.codec());
            otherState = kept.otherThan(stateful.stateVersion());
        } catch (Throwable e) {
            reportIfFatal(e);
            byte[] before = kept.other();
            // a durable child has answered calls from the newest state
            if (before == null
                    || durable != null
                    || CapturedState.versionOf(kept.newest()) == stateful.stateVersion()) {
                throw unreadable(e);
            }
            dispose(); // the state may have been restored in part
            child = make();
            restoreOther(before, e);
            otherState = kept.newest();
        }
    }

    private void restoreOther(byte[] before, Throwable newestFailed) throws Exception {
        try {
            CapturedState.restore((Stateful<?>) child(), before, true, services.codec());
        } catch (Throwable e) {
            reportIfFatal(e);
            newestFailed.addSuppressed(e);
            throw unreadable(newestFailed);
        }
        String why = FailureText.summaryOf(newestFailed) + "; it continues from its last state of version "
                + CapturedState.versionOf(before);
        LOG.warn("child '{}' cannot read its newest state: {}", name, LogText.of(why));
        owner().stateUnreadable(process, why);
    }

    private ChildStateUnreadableException unreadable(Throwable cause) {
        String why = FailureText.summaryOf(cause);
        owner().stateUnreadable(process, why + "; the child does not start, and its saved state is kept");
        return new ChildStateUnreadableException(
                "child '" + name + "' does not start here, because its saved state cannot be read: " + why
                        + ". The state is kept, and the child continues from it on a node whose class can read it. To"
                        + " convert or discard the state, raise stateVersion and override upgradeState, or terminate the child",
                cause);
    }

    /**
     * Captures the state for the next instance. Returns null when the child has no state or the capture fails. After a
     * failure, the next instance continues from the last checkpoint.
     */
    byte @Nullable [] capture() {
        if (!(child instanceof Stateful<?> stateful)) {
            return null;
        }
        try {
            return stateOf(stateful);
        } catch (Throwable e) {
            reportIfFatal(e);
            LOG.warn(
                    "could not capture the state of child '{}'; it continues from its last checkpoint",
                    name,
                    LogText.of(e));
            owner().stateNotCaptured(process, FailureText.summaryOf(e));
            return null;
        }
    }

    /** Can be called on any thread. */
    void continuedAs(long incarnation) {
        maker.continuedAs(incarnation);
    }

    /**
     * Merges the state of another instance after a network split. If {@code mergeState} throws an exception, the child
     * crashes. If the state cannot be read, this is reported and the state is ignored.
     */
    void mergeState(byte[] other, byte @Nullable [] common) {
        if (!(child instanceof Stateful<?> stateful)) {
            return;
        }
        Runnable merging;
        try {
            merging = CapturedState.merging(stateful, other, common, services.codec());
        } catch (Throwable e) {
            reportIfFatal(e);
            String why = FailureText.summaryOf(e)
                    + "; this state of another instance, which ran during a network split, is ignored";
            owner().stateUnreadable(process, why);
            return;
        }
        guard(merging);
        saveIfDurable();
    }

    byte[] stateOf(Stateful<?> stateful) {
        DurableAnswers answers = durable;
        byte[] newest = CapturedState.captureChecked(
                stateful,
                services.codec(),
                state -> state.length > services.limits().state()
                        || (answers != null && answers.isNewest(withOther(state))));
        return withOther(services.limits().checkState(name, newest));
    }

    private byte[] withOther(byte[] newest) {
        return new CapturedState(newest, otherState).toBytes(services.limits().state());
    }

    /** Passes a message to the child. */
    void handle(Delivery delivery) {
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
        if (answers != null && !crashed()) {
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
                answers == null ? owner().checkpoint(process, stateOf(stateful)) : answers.checkpoint());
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
            throw new SupervisorException(what + " of child '" + name + "' was not confirmed and may be lost", e);
        } finally {
            checkpointing = null;
        }
    }

    /**
     * Sets a reminder, or cancels it when {@code due} is null, and waits for the confirmation. Called by the child's
     * own methods.
     */
    void remind(String reminder, @Nullable Long due) {
        confirmed("reminder '" + reminder + "'", owner().remind(process, reminder, due));
    }

    Map<String, Long> reminders() {
        return owner().reminders(process);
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

    boolean isDisposed() {
        return child == null;
    }

    boolean endRequested() {
        return endRequested;
    }

    boolean crashed() {
        return failure != null;
    }

    void end() {
        stop(failure == null ? StopReason.NORMAL : StopReason.CRASHED, true);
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
        StopReason reason = failure == null ? StopReason.NORMAL : StopReason.CRASHED;
        owner().ended(process, reason, failure);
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

    /** Tells the observer that a message is being handled. Returns null when there is no observer or it fails. */
    MessageObserver.@Nullable Handling observe(Envelope envelope, Object message) {
        Observing observing = services.observing();
        return observing == null ? null : observing.handling(envelope, message, maker.type(), context.incarnation());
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
