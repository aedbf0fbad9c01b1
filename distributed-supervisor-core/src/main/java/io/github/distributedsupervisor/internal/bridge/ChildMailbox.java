package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Lets a {@link HookedFactory} run code on the thread of one of its children, in turn with the child's messages.
 * The instances of a child that follow each other after crashes get equal objects. Thread-safe.
 */
public interface ChildMailbox {

    /**
     * The child's name.
     *
     * @return the name
     */
    String name();

    /**
     * Whether the child is on this node. That includes the time between a crash and the restart.
     *
     * @return false when it is stopping or has left
     */
    boolean isOpen();

    /**
     * Puts a task into the mailbox. Never waits. If the child crashes before the task's turn, the next instance runs
     * it. A task never leaves this node, and does not count as activity that keeps the child from sleeping.
     *
     * @param task what to run
     * @return completes when the task has ended, also if it threw an exception. Fails with a {@link
     *     MailboxFullException}, or with a {@link ChildUnavailableException} when the child leaves this node first
     */
    CompletableFuture<@Nullable Void> submit(Task task);

    /**
     * Keeps an object for the instances that replace this one after a rollback, such as the times of a periodic task. It is
     * forgotten when the child crashes, stops or leaves this node.
     *
     * @param <T> the class of the object
     * @param key names the object
     * @param first is kept if the key has no object yet
     * @return the kept object
     */
    <T> T keptAcrossRollbacks(Object key, T first);

    /** Code that runs like a message. */
    @FunctionalInterface
    interface Task {

        /**
         * Runs the task.
         *
         * @param child the instance that runs now
         * @return null, or a stage for which the next message waits as for the answer of {@link Child#onCall}
         * @throws Exception is logged or a crash, as one of {@link Child#onCast}
         */
        @Nullable
        CompletionStage<?> run(Child child) throws Exception;

        /**
         * The method of the child that this task calls. In a transactional child, it decides on the transaction.
         *
         * @return null by default, for a task without a transaction
         */
        default @Nullable Method method() {
            return null;
        }
    }
}
