package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.StopReason;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Receives the events of a child process. Called on the child's thread, except where noted; must not block. */
public interface ProcessOwner {

    /**
     * The process has work: its start, or the first after a call of {@link RunningChild#currentStep}. Called on any
     * thread.
     */
    void busy(RunningChild process);

    /** {@code onStart} has returned. The process handles no messages before {@link RunningChild#open}. */
    void started(RunningChild process);

    /** The start failed, and the process has ended. */
    void failedToStart(RunningChild process, Throwable failure);

    /** The child crashed or stopped by itself. {@code onStop} has run, and the process has ended. */
    void ended(RunningChild process, StopReason reason, @Nullable Throwable failure);

    /**
     * {@code onStart}, or the {@code onStop} of a child that stopped by itself, ignored its interruption. {@link
     * #failedToStart} or {@link #ended} follows, although a thread still runs the child's code. Called on any thread.
     */
    void abandoned(RunningChild process);

    /** Saves a state in the cluster. The future completes when the cluster has saved it. */
    CompletableFuture<Checkpoint> checkpoint(RunningChild process, byte[] state);

    /** Like {@link #checkpoint}, but succeeds only when the backups have the state, and the store if there is one. */
    default CompletableFuture<Checkpoint> commit(RunningChild process, byte[] state) {
        return checkpoint(process, state);
    }

    /**
     * Saves that the child ends for good, so that no node starts it again. {@link #ended} follows.
     *
     * @param receipts what its tombstone keeps; null for those that are saved already
     */
    default CompletableFuture<Checkpoint> terminating(RunningChild process, byte @Nullable [] receipts) {
        return CompletableFuture.completedFuture(Checkpoint.IN_CLUSTER);
    }

    /**
     * Sets or cancels a reminder. The future completes when the cluster has saved the change.
     *
     * @param due in epoch millis; null to cancel the reminder
     */
    CompletableFuture<Checkpoint> remind(RunningChild process, String reminder, @Nullable Long due);

    /** When the reminders of a child are due, by name, in epoch millis. Can be called on any thread. */
    Map<String, Long> reminders(RunningChild process);

    /** The state could not be captured. The next instance continues from the last checkpoint. */
    void stateNotCaptured(RunningChild process, String why);

    /** A saved state could not be read. The text says what the child does instead. */
    void stateUnreadable(RunningChild process, String why);
}
