package io.github.distributedsupervisor.internal.turn.hosting;

import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A child that reads its durable messages by itself, and not one for each turn. Called on its thread. */
public interface QueueOwner {

    /** Called before {@code onStart}. */
    void attach(ProcessServices services, ProcessOwner host, Executor threads);

    /** There may be new messages. Must not block. */
    void hinted();

    /** Null before {@code onStart}. Can be called on any thread. */
    @Nullable
    Attempts attempts();

    /** The work that runs beside the turns of the child. Any thread; no method blocks. */
    interface Attempts {

        boolean any();

        /** There may be new messages. Returns false when they are left to another instance. */
        boolean hinted();

        /** Identifies the method call that has run longest; 0 when none runs. */
        int oldest();

        StackTraceElement[] stackOfOldest();

        /** Runs an action as soon as no attempt runs, and then begins no further one. The result takes both back. */
        Runnable holdWhenIdle(Runnable action);

        void interrupt();

        /** Returns what interrupts the methods that run now, and lets other events go on. */
        Runnable interruptionOfCurrent();

        /**
         * Forgets the events of a publisher that were read before their deletion. Returns the ids of those whose
         * attempts have begun all the same, by their keys.
         */
        Map<String, Long> recall(String publisher);
    }
}
