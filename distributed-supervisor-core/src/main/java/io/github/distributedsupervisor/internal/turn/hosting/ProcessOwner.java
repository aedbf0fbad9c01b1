package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import io.github.distributedsupervisor.operations.FailedMessage;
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

    /**
     * Saves a change after the earlier ones of the child. Also an empty change is written. The future completes with the
     * confirmation, and fails after 30 seconds or when the instance was replaced. Can be called on any thread.
     */
    CompletableFuture<Checkpoint> save(RunningChild process, ChildChange change, Confirmation confirmation);

    /**
     * When the reminders of a child are due, by name, in epoch millis, after all changes that were given to {@link #save}.
     * Returns the same map while nothing changes, so nobody may modify it. Can be called on any thread.
     */
    Map<String, Long> reminders(RunningChild process);

    /** The state could not be captured. The next instance continues from the last checkpoint. */
    void stateNotCaptured(RunningChild process, String why);

    /** A saved state could not be read. The text says what the child does instead. */
    void stateUnreadable(RunningChild process, String why);

    /** Throws an exception when a transactional child may not start here now. */
    Transactions transactions();

    /** Completes when the earlier changes are written, or fails when the instance was replaced. */
    CompletableFuture<HeldRecord> hold(RunningChild process);

    /** A conflict or an outage has kept a turn from its commit, or has left its outcome unknown. */
    void setBack(RunningChild process, String why);

    /** Why no transaction could commit now; null when it may. */
    @Nullable
    String outage();

    /** Completes with whether another node may soon have the child, and the database that this one could not use. */
    default CompletableFuture<Boolean> mayMove(RunningChild process) {
        return CompletableFuture.completedFuture(false);
    }

    /** Null when the receipts of request keys stay in the record. */
    default @Nullable ReceiptStore receipts() {
        return null;
    }

    Reception receptionOf(String name, MessagePolicies policies);

    /** The row of a durable message has got this failure. */
    default void messageFailed(FailedMessage message, @Nullable Throwable unexpected) {}

    /** The row of a durable event has got this failure. Called on any thread. */
    default void eventFailed(FailedMessage event, @Nullable Throwable unexpected) {}

    /** An entity or a durable listener has thrown an unexpected exception, and goes on. Called on any thread. */
    default void workFailed(String name, String text, Throwable thrown) {}

    /** Logs a mistake of the application, unless one of this kind was logged before. */
    default void warnOnce(Object kind, String text) {}

    /** Whether the store certainly has the state with which this process starts. */
    default boolean startsFromStore(RunningChild process) {
        return false;
    }

    /** Whether the row alone decides about each save of this process, so that none waits for a lease. Any thread. */
    default boolean isHeldAlone(RunningChild process) {
        return false;
    }

    /** See {@link Reception#failedOverAt}. Any thread. */
    default long failedOverAt(String name) {
        return 0;
    }

    /** The id of the short lease by which this node holds a child; null for none. Any thread. */
    default @Nullable String shortLeaseOf(String name) {
        return null;
    }

    /** Whether no instance of this child has ever started. Any thread. */
    default boolean hasNeverRun(String name) {
        return false;
    }

    /** The tenant that an entity belongs to, after all changes that were given to {@link #save}; null for none. Any thread. */
    default @Nullable String tenantOf(String name) {
        return null;
    }

    /** Null unless the process is a linked child. */
    default LinkedChildren.@Nullable Parent parent() {
        return null;
    }

    /** Whether the child has had no instance before this one. Any thread. */
    default boolean isFirst(String name, long incarnation) {
        return false;
    }

    /** Whether a message has created the child, and not a request to start it. Any thread. */
    default boolean wasCreatedOnDemand(String name) {
        return false;
    }
}
