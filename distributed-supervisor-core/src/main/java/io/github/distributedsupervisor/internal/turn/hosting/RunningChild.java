package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.records.Recurrence;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import io.github.distributedsupervisor.internal.turn.rules.RunLimit;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One incarnation of a child, as its host sees it. */
public interface RunningChild {

    String name();

    long incarnation();

    /**
     * Gives this running instance a higher incarnation. Needed after a network split, when another instance of the
     * child ran too.
     */
    void continueAs(long newIncarnation);

    /**
     * Creates the child, restores its state and runs {@code onStart}. The result is reported to the owner.
     *
     * @param newShutdown how long {@code onStop} may take if the child stops by itself
     */
    void start(byte @Nullable [] state, Shutdown newShutdown, ProcessOwner owner);

    /**
     * Limits the time of a running {@code onStart}, because the child will be stopped. From now on it may take as long
     * as a stop. If it takes longer, the start fails. Does nothing when {@code onStart} has returned or is limited
     * already. Can be called on any thread.
     */
    void limitStart();

    /** Begins to handle messages and timers. */
    void open();

    /**
     * Stops the process after the current message. Seal the mailbox first.
     *
     * @param capture whether to capture the state
     * @param limits how long the stop may take; includes the wait for the current message if {@code giveUpAfter} is
     *     null
     * @param giveUpAfter the stop is cancelled when the current message takes longer than this; null to never cancel it
     */
    CompletableFuture<Stopped> stop(
            StopReason reason, boolean capture, Shutdown limits, @Nullable Duration giveUpAfter);

    /** Gives up a stop that has a {@code giveUpAfter} and has not begun yet. Returns whether there was one. */
    boolean giveUpStop();

    /** Interrupts the current method and ends the wait for answers, so that a stop can begin. Any thread. */
    void hurry();

    /** Runs a schedule or reminder that is due, after the current message. */
    void run(DueRun run);

    /**
     * How the child ended by itself: normally, by a crash, or terminated at its own request. Null when it did not, or
     * when it crashed because a stop had interrupted it. Can be called on any thread.
     */
    @Nullable
    StopReason ownEnd();

    /** Checks for work again, because this node may run children again. */
    void wake();

    /**
     * Completes when no thread runs the code of the child or of its linked children. This can be later than its stop, when the code ignores an
     * interruption. Can be called on any thread.
     */
    CompletableFuture<@Nullable Void> whenIdle();

    /**
     * Ends the wait for a checkpoint, because another instance may run and the checkpoint cannot be confirmed. Can be
     * called on any thread.
     */
    void giveUpCheckpoint();

    /** Known even if its object could not be created. */
    default boolean isEntity() {
        return false;
    }

    /** Whether it owns a durable listener, whose methods run beside its turns. */
    default boolean isListener() {
        return false;
    }

    /** Whether its answers wait for the save of its state. */
    default boolean isDurable() {
        return false;
    }

    /** Whether its object is made, and has a durable class that is not transactional. Any thread. */
    default boolean isOnlyDurable() {
        return false;
    }

    /** Known once its object is made. Any thread. */
    default boolean isTransactional() {
        return false;
    }

    /** The answer that {@code onStart} of a transactional child has thrown; null if it has not. Any thread. */
    default Reply.@Nullable Failed answerOfStart() {
        return null;
    }

    /** Whether such a save is under way. Any thread. */
    default boolean isSaving() {
        return false;
    }

    /**
     * Merges the last state of another instance into this one, after a network split.
     *
     * @param common the state that both instances started from; null when it is not known
     */
    void mergeState(byte[] other, byte @Nullable [] common);

    /** Whether the answer to a message is not complete yet. */
    boolean awaitsAnswer();

    /** Whether the child handles other messages while answers are open. Known once it has started. */
    default boolean isReentrant() {
        return false;
    }

    /** Whether a method runs or an answer is open, so that a stop would have to wait. Any thread. */
    default boolean delaysStop() {
        return false;
    }

    /** Whether the child must not wait for others. */
    default boolean isUrgent() {
        return false;
    }

    /** Whether the child has a state that is lost unless it is captured. Any thread. */
    default boolean needsCapture() {
        return false;
    }

    /** Whether an exception has ended the child, also one that its interruption has caused. Any thread. */
    default boolean hasCrashed() {
        return false;
    }

    /** What kind of failure has ended the instance, if one has. Any thread. */
    default InstanceEnd instanceEnd() {
        return InstanceEnd.CRASH;
    }

    /** Captures the state between two messages, if the child has worked since the last such capture. Any thread. */
    default void captureIfChanged(Consumer<byte[]> keep) {}

    /** Applies those parts of a changed spec that need no new instance. Any thread. */
    default void follow(Set<String> answers, Shutdown newShutdown) {}

    /** Whether a timer is set, a stream is open, a publisher is being consumed, or a linked child is active. */
    boolean hasTimers();

    /**
     * The number of the current step; 0 when the child is idle. A step is one order, timer or message. It lasts until
     * the next message can be handled, so also while the child waits for its own answer. After this call, the next
     * work of the child is reported to {@link ProcessOwner#busy}. Can be called on any thread.
     */
    int currentStep();

    /** The current stack trace of the child; empty when no thread runs it. Can be called on any thread. */
    StackTraceElement[] currentStack();

    /** See {@link QueueOwner.Attempts#interruptionOfCurrent}. Any thread. */
    default Runnable interruptionOfCurrent() {
        return () -> {};
    }

    /** See {@link QueueOwner.Attempts#hinted}. False for a child that is no listener. Any thread. */
    default boolean hintListener() {
        return false;
    }

    /** See {@link QueueOwner.Attempts#recall}. Any thread. */
    default Map<String, Long> recall(String publisher) {
        return Map.of();
    }

    /** A run of a schedule or reminder that is due. Its methods are called on the child's thread and do not block. */
    interface DueRun {

        String name();

        /** Whether it is a reminder, not a run of a schedule. */
        boolean isReminder();

        /** The planned time of the run, in epoch millis. */
        long scheduledFor();

        /** Whether it is still planned: a reminder can be cancelled, and all runs can be paused. */
        boolean isPlanned();

        /**
         * Called when the run has ended and the child is ready for the next one. Not called when the child crashed,
         * because its next instance repeats the run.
         *
         * @param firedAt in epoch millis
         * @param failure the exception that the child reported; null when there was none
         * @param again when the child wants to be reminded again, in epoch millis; null for never
         * @return what the child must save; null when the run was put off, and stays planned
         */
        ChildChange.@Nullable EndOfRun ended(long firedAt, @Nullable String failure, @Nullable Long again);

        /** Tells the listeners of an end that the child is going to save, or has committed. */
        default void report(ChildChange.EndOfRun end) {}

        /** Tells the listeners of a failed attempt that is going to be retried. */
        default void reportAttempt(long firedAt, String failure) {}

        /**
         * Called when the run was no longer planned or was interrupted. If it is still planned, it is repeated, perhaps
         * by the next instance.
         */
        void notDone();

        /** Like {@link #notDone}, with a delay that grows with each attempt. */
        default void backOff(long firedAt, String failure, @Nullable Duration asked, boolean metObstacle) {
            notDone();
        }

        /** How many earlier attempts on this node have met an obstacle. See {@link RunLimit}. */
        default int obstacles() {
            return 0;
        }

        /** When a recurring reminder is due after this run, in epoch millis; null for never. */
        default @Nullable Long nextBy(Recurrence recurrence, long firedAt) {
            return null;
        }

        /** How many earlier attempts have backed off. */
        default int failures() {
            return 0;
        }

        /** Whether an earlier attempt has backed off. */
        default boolean isRetry() {
            return false;
        }
    }

    /**
     * The result of a stop.
     *
     * @param end what happened
     * @param state the captured state; null when it was not requested or could not be captured
     */
    record Stopped(End end, byte @Nullable [] state) {

        /** What happened to the process. */
        public enum End {
            /** It has ended. */
            DONE,
            /** The child did not finish its message in time, so the stop was cancelled. The child keeps running. */
            GIVEN_UP,
            /** The child ignored its interruption. It handles no more messages, but its thread still runs. */
            ABANDONED
        }
    }
}
